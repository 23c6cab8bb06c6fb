/** The raft package of etcd. Build the adapter first, with the script `build` beside this file. */
import { type Model, oneLeaderPerEpoch, type Vocabulary } from "interregnum";
import { foreign } from "interregnum/foreign";

interface Etcd extends Vocabulary {
  readonly State: { readonly disk: { readonly term: number } };
  readonly Parameters: { readonly preVote: boolean };
}

const model: Model<Etcd> = {
  protocol: foreign(["./adapter"], { name: "etcd-raft", directory: new URL(".", import.meta.url) }),
  parameters: { preVote: false },
  bounds: { term: ({ disk }) => disk.term },
  claims: [oneLeaderPerEpoch()],
};

export default model;
