/** Every proof, by its name. */

import type { Hazard } from "../../spec/crisis.ts";
import type { Conditions, Link } from "../../spec/proof/link.ts";
import { algorithmOf } from "../../spec/proof/specification.ts";
import type { Vocabulary } from "../../spec/vocabulary.ts";
import { changRobertsLink } from "./chang-roberts/link.ts";
import { garciaMolinaLink } from "./garcia-molina/link.ts";
import { garciaMolinaPremises } from "./garcia-molina/premises.ts";
import { leaseLink } from "./lease/link.ts";
import { leaseInTimeLink } from "./lease-time/link.ts";
import { paxosLink } from "./paxos/link.ts";
import { basics, disksKeep, notLateAndDoubled, type Premise, type Setting, timed, usual } from "./premises.ts";
import { raftLink } from "./raft/link.ts";
import { raftLogLink } from "./raft-log/link.ts";
import { mostEntries } from "./raft-log/proof.ts";
import { raftProductionLink } from "./raft-production/link.ts";
import { recordLeaseLink } from "./record-lease/link.ts";
import { recordLeaseInTimeLink } from "./record-lease-time/link.ts";
import { recordLeaseInTimePremises } from "./record-lease-time/premises.ts";
import { synodLink } from "./synod/link.ts";
import { tokenRingLink } from "./token-ring/link.ts";

/** A proof, and the clusters on which the reducer is compared with it. */
export interface Proof {
  readonly link: Link<Vocabulary>;
  readonly premises: readonly Premise[];
  /** How many things of each sort an election of three processes needs, such as terms, or their numbers. */
  readonly success: Readonly<Record<string, number | readonly number[]>>;
  /** Clusters that are explored completely. */
  readonly explored: readonly Conditions[];
}

/** The proofs by name. If an algorithm has only one proof, both have the same name. */
export const proofs: Readonly<Record<string, Proof>> = {
  "chang-roberts": {
    link: anyLink(changRobertsLink),
    premises: usual,
    success: {},
    explored: [
      { nodes: 3, bounds: {}, crashes: 1, restarts: 1 },
      { nodes: 4, bounds: {} },
    ],
  },
  "token-ring": {
    link: anyLink(tokenRingLink),
    premises: usual,
    success: { generation: 1 },
    explored: [
      { nodes: 3, bounds: { generation: 7 } },
      { nodes: 3, bounds: { generation: 4 }, crashes: 1, restarts: 1 },
      { nodes: 4, bounds: { generation: 5 } },
    ],
  },
  "garcia-molina": {
    link: anyLink(garciaMolinaLink),
    premises: garciaMolinaPremises,
    success: {},
    explored: [
      { nodes: 3, bounds: {}, crashes: 1, restarts: 1 },
      { nodes: 4, bounds: {}, crashes: 1 },
    ],
  },
  raft: {
    link: anyLink(raftLink),
    premises: usual,
    success: { term: 2 },
    explored: [
      { nodes: 3, bounds: { term: 2 } },
      { nodes: 3, bounds: { term: 1 }, crashes: 1, restarts: 1 },
      { nodes: 4, bounds: { term: 1 }, crashes: 1, restarts: 1 },
    ],
  },
  "raft-production": {
    link: anyLink(raftProductionLink),
    premises: basics,
    success: { term: 2 },
    explored: [{ nodes: 2, bounds: { term: 1 }, crashes: 1, restarts: 1 }],
  },
  "raft-log": {
    link: anyLink(raftLogLink),
    premises: usual,
    success: { term: 2, entry: [mostEntries + 1] },
    explored: [{ nodes: 3, bounds: { term: 1, log: 1 } }],
  },
  synod: {
    link: anyLink(synodLink),
    premises: usual,
    success: { ballot: 1, value: 1 },
    explored: [{ nodes: 3, bounds: { ballot: 2 }, crashes: 1, restarts: 1 }],
  },
  paxos: {
    link: anyLink(paxosLink),
    premises: usual,
    success: { epoch: 1, ballot: 1, value: 1 },
    explored: [{ nodes: 2, bounds: { epoch: 2, ballot: 2 }, crashes: 1, restarts: 1 }],
  },
  lease: {
    link: anyLink(leaseLink),
    premises: usual,
    success: { epoch: 1 },
    explored: [
      { nodes: 3, bounds: { epoch: 2 } },
      { nodes: 4, bounds: { epoch: 1 } },
    ],
  },
  "lease-time": {
    link: anyLink(leaseInTimeLink),
    premises: [...timed, notLateAndDoubled],
    success: { tick: 1 },
    explored: [
      { nodes: 3, bounds: { epoch: 3 }, crashes: 1, restarts: 1, losses: 1, lateTicks: 1 },
      { nodes: 4, bounds: { epoch: 3 }, lateTicks: 1 },
    ],
  },
  "record-lease": {
    link: anyLink(recordLeaseLink),
    premises: [disksKeep],
    success: { epoch: 2 },
    explored: [{ nodes: 3, bounds: { epoch: 1 } }],
  },
  "record-lease-time": {
    link: anyLink(recordLeaseInTimeLink),
    premises: recordLeaseInTimePremises,
    success: { record: 1, tick: 1 },
    explored: [{ nodes: 3, bounds: { epoch: 2 } }],
  },
};

/** The proofs that are about an algorithm of the package. */
export function proofsAbout(algorithm: string): readonly Proof[] {
  return Object.values(proofs).filter(({ link }) => algorithmOf(link.specification) === algorithm);
}

/** The proof of a claim of an algorithm, if there is one. */
export function proofOfClaim(algorithm: string, claim: string): Proof | undefined {
  return proofsAbout(algorithm).find(({ link }) =>
    link.specification.invariants.some(({ proves }) => proves === claim),
  );
}

/** Whether a claim has a proof whose conditions are met. `prove` checks the premises that are claims. */
export function isProvedUnder(
  algorithm: string,
  claim: string,
  hazards: readonly Hazard[],
  setting: Setting = {},
): boolean {
  const premises = proofOfClaim(algorithm, claim)?.premises;
  return premises?.every((premise) => "claim" in premise || premise.isMet(hazards, setting)) ?? false;
}

/** A link without the types of its vocabulary. It only reads states of its own model. */
function anyLink<V extends Vocabulary>(link: Link<V>): Link<Vocabulary> {
  return link as unknown as Link<Vocabulary>;
}
