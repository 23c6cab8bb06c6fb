import { isRaftProductionMessage } from "../../../spec/algorithms/raft-production/messages.ts";
import type { RaftProduction } from "../../../spec/algorithms/raft-production/vocabulary.ts";
import type { ProcessId, Vocabulary } from "../../../spec/vocabulary.ts";
import { plainParameters } from "../../algorithms/raft-production/cluster.ts";
import { raftProductionEpochs } from "../../algorithms/raft-production/epochs.ts";
import { raftProduction } from "../../algorithms/raft-production/production.ts";
import { readOptions } from "../known-options.ts";
import { Elector } from "./elector.ts";
import { describeCaller, HostError } from "./error.ts";
import { Names, numberOf } from "./names.ts";
import { checked, type ElectorOptions, kinds } from "./options.ts";

/** The options if processes have names, such as `web-0`. */
export interface NamedElectorOptions<V extends Vocabulary> extends Omit<ElectorOptions<V>, "id" | "processes"> {
  /** The name or number of this process. */
  readonly id: ProcessId | string;
  /**
   * The addresses of all processes, this one included, such as `127.0.0.1:7001`. They must be the
   * same in all processes.
   */
  readonly processes: Readonly<Record<ProcessId | string, string>>;
}

/**
 * The options without an algorithm. The default is Raft with pre-votes, the check of the quorum,
 * and transfer of the lead.
 */
export interface DefaultElectorOptions extends Omit<NamedElectorOptions<RaftProduction>, "algorithm" | "isMessage"> {
  readonly algorithm?: undefined;
  readonly isMessage?: undefined;
}

/** The model without its claims, which are needed only for exploration. */
const standard: ElectorOptions<RaftProduction>["algorithm"] = {
  protocol: raftProduction,
  parameters: { ...plainParameters, preVote: true, checkQuorum: true, transfer: true },
  epochs: raftProductionEpochs,
  requests: (self, { processes }) =>
    processes.filter((process) => process !== self).map((to) => ({ type: "transfer", to })),
};

/**
 * Takes part in an election with other processes over TCP.
 *
 * @returns once this process listens and has read its disk; it boots right after that
 * @throws HostError if an option is invalid, if the address or the directory is in use, or if the
 * disk is damaged
 */
export function createElector(options: DefaultElectorOptions): Promise<Elector>;
export function createElector<V extends Vocabulary>(options: NamedElectorOptions<V>): Promise<Elector>;
export function createElector<V extends Vocabulary>(options: ElectorOptions<V>): Promise<Elector>;
export async function createElector(unread: DefaultElectorOptions | NamedElectorOptions<Vocabulary>): Promise<Elector> {
  const given = readOptions(unread, kinds, describeCaller("createElector"));
  const { algorithm = standard } = given;
  const isStandard = algorithm.protocol?.name === standard.protocol.name;
  // The types are lost here, but values of a vocabulary only go to the protocol that they come from.
  const options = {
    ...given,
    ...numbered(given),
    algorithm,
    isMessage: given.isMessage ?? (isStandard ? isRaftProductionMessage : undefined),
  } as unknown as ElectorOptions<Vocabulary>;
  const names = new Names([...Object.keys(given.processes ?? {}), String(given.id)]);
  const elector = new Elector(options, checked(options, names));
  await elector.begin();
  return elector;
}

/** The options with numbers instead of names. */
function numbered({ id, processes }: Partial<Pick<DefaultElectorOptions, "id" | "processes">>): object {
  const entries = Object.entries(processes ?? {}).map(([name, address]) => [numberOf(name), address] as const);
  const names = Object.keys(processes ?? {});
  const twice = names.find((name, i) => names.findIndex((other) => numberOf(other) === numberOf(name)) < i);
  if (twice !== undefined)
    throw new HostError(
      "option",
      `createElector: processes names ${twice} twice\nGive each process a name of its own.`,
    );
  return {
    ...(typeof id === "string" ? { id: numberOf(id) } : {}),
    ...(entries.length === 0 ? {} : { processes: Object.fromEntries(entries) }),
  };
}
