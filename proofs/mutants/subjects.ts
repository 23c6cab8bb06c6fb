/**
 * The reducers whose mutants are tried, by the algorithm whose claims are their
 * judges. What stands around them, models and symmetry, is held to its word by
 * `model/checker/test/reduction/symmetry.test.ts` and the catalogue.
 */
export const subjects = {
  synod: ["impl/algorithms/synod/synod.ts"],
  paxos: ["impl/algorithms/paxos/paxos.ts"],
  "omni-paxos": filesOf("omni-paxos", "omni-paxos", "ballots"),
  viewstamped: filesOf("viewstamped", "viewstamped", "normal", "view-change", "recovery"),
  zookeeper: filesOf("zookeeper", "zookeeper", "discovery"),
  lease: ["impl/algorithms/lease/lease.ts"],
  "record-lease": filesOf("record-lease", "record-lease", "store", "candidate", "leader"),
  raft: ["impl/algorithms/raft/raft.ts"],
  "raft-production": filesOf("raft-production", "production", "leading", "standing", "cluster"),
  "raft-log": filesOf(
    "raft-log",
    "raft-log",
    "elections",
    "replication",
    "batches",
    "membership",
    "commit",
    "snapshot",
  ),
  bully: ["impl/algorithms/bully/bully.ts"],
  "garcia-molina": ["impl/algorithms/garcia-molina/garcia-molina.ts"],
  stoller: ["impl/algorithms/stoller/stoller.ts"],
  invitation: ["impl/algorithms/invitation/invitation.ts"],
  "token-ring": ["impl/algorithms/token-ring/token-ring.ts"],
  lelann: ["impl/algorithms/lelann/lelann.ts"],
  "chang-roberts": [...filesOf("chang-roberts", "chang-roberts"), ...filesOf("ring", "news", "ring")],
  "hirschberg-sinclair": ["impl/algorithms/hirschberg-sinclair/hirschberg-sinclair.ts"],
  "dolev-klawe-rodeh": ["impl/algorithms/dolev-klawe-rodeh/dolev-klawe-rodeh.ts"],
  "itai-rodeh": ["impl/algorithms/itai-rodeh/itai-rodeh.ts"],
};

/** The algorithm whose mutants are tried, as `main.ts` hands it down to the tests; all where the tests run by themselves. */
export const chosen: string | undefined = process.env["INTERREGNUM_MUTANTS_OF"];

/** The algorithms that are judges now. */
export const judges: readonly string[] = chosen === undefined ? Object.keys(subjects) : [chosen];

/** Files of one directory of `impl`. */
function filesOf(directory: string, ...names: readonly string[]): readonly string[] {
  return names.map((name) => `impl/algorithms/${directory}/${name}.ts`);
}
