/** Why the claims of the built-in algorithms hold. Only pages of invariants read this. */
import { bullyReasons } from "../../spec/algorithms/bully/reasons.ts";
import { changRobertsReasons } from "../../spec/algorithms/chang-roberts/reasons.ts";
import { dolevKlaweRodehReasons } from "../../spec/algorithms/dolev-klawe-rodeh/reasons.ts";
import { garciaMolinaReasons } from "../../spec/algorithms/garcia-molina/reasons.ts";
import { hirschbergSinclairReasons } from "../../spec/algorithms/hirschberg-sinclair/reasons.ts";
import { invitationReasons } from "../../spec/algorithms/invitation/reasons.ts";
import { itaiRodehReasons, itaiRodehWithoutRoundsReasons } from "../../spec/algorithms/itai-rodeh/reasons.ts";
import { leaseReasons } from "../../spec/algorithms/lease/reasons.ts";
import { leLannReasons } from "../../spec/algorithms/lelann/reasons.ts";
import { omniPaxosReasons } from "../../spec/algorithms/omni-paxos/reasons.ts";
import { paxosReasons } from "../../spec/algorithms/paxos/reasons.ts";
import { raftReasons } from "../../spec/algorithms/raft/reasons.ts";
import { raftLogReasons } from "../../spec/algorithms/raft-log/reasons.ts";
import { raftProductionReasons } from "../../spec/algorithms/raft-production/reasons.ts";
import { recordLeaseReasons } from "../../spec/algorithms/record-lease/reasons.ts";
import { stollerReasons } from "../../spec/algorithms/stoller/reasons.ts";
import { synodReasons } from "../../spec/algorithms/synod/reasons.ts";
import { tokenRingReasons, tokenRingWithoutGenerationsReasons } from "../../spec/algorithms/token-ring/reasons.ts";
import { viewstampedReasons } from "../../spec/algorithms/viewstamped/reasons.ts";
import { zookeeperReasons } from "../../spec/algorithms/zookeeper/reasons.ts";
import type { Claim } from "../../spec/claim.ts";
import type { Reasons } from "../../spec/claims/reasons.ts";
import type { AlgorithmName } from "./registry.ts";

const ofAlgorithms: Readonly<Record<AlgorithmName, Reasons>> = {
  raft: raftReasons,
  "raft-production": raftProductionReasons,
  "raft-log": raftLogReasons,
  synod: synodReasons,
  paxos: paxosReasons,
  "omni-paxos": omniPaxosReasons,
  viewstamped: viewstampedReasons,
  zookeeper: zookeeperReasons,
  lease: leaseReasons,
  "record-lease": recordLeaseReasons,
  bully: bullyReasons,
  "garcia-molina": garciaMolinaReasons,
  stoller: stollerReasons,
  invitation: invitationReasons,
  "token-ring": tokenRingReasons,
  "chang-roberts": changRobertsReasons,
  lelann: leLannReasons,
  "hirschberg-sinclair": hirschbergSinclairReasons,
  "dolev-klawe-rodeh": dolevKlaweRodehReasons,
  "itai-rodeh": itaiRodehReasons,
};

const ofRows: ReadonlyMap<string, Reasons> = new Map([
  ...Object.entries(ofAlgorithms),
  ["raft-production (priorities)", raftProductionReasons],
  ["record-lease (disconnects)", recordLeaseReasons],
  ["itai-rodeh (no rounds)", itaiRodehWithoutRoundsReasons],
  ["token-ring (bare)", tokenRingWithoutGenerationsReasons],
  ["token-ring (skip)", tokenRingWithoutGenerationsReasons],
  ["token-ring (skip, regenerate)", tokenRingWithoutGenerationsReasons],
]);

/** The reasons of an algorithm, or of a variant by the id of its row. */
export function findReasons(row: string): Reasons | undefined {
  return ofRows.get(row);
}

/** A claim of an algorithm or a variant, with its reason and the parts of it that are checked. */
export function addReason(row: string, claim: Claim): Claim & { readonly steps?: readonly string[] } {
  const reasons = findReasons(row);
  const reason = reasons?.claims[claim.name];
  if (reason === undefined) return claim;
  return { ...claim, reason, steps: Object.keys(reasons!.steps).filter((words) => reason.includes(words)) };
}
