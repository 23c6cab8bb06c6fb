/** Claims about Itai and Rodeh's algorithm. */
import { always, type Claim, eventually, type LivenessClaim, sometimes } from "../../claim.ts";
import { atMostOneLeads, followersAgree, somebodyLeads } from "../../claims/election.ts";
import { type Crisis, calm, everythingBut, type Hazard } from "../../crisis.ts";
import { titled } from "../../titles.ts";
import { leads, type View } from "../../world.ts";
import type { ItaiRodeh, ItaiRodehParameters } from "./vocabulary.ts";

const source = "Itai and Rodeh, 1990, after Fokkink and Pang, 2006";

/** Shows that a process becomes passive. */
const oneIsPassive = sometimes<ItaiRodeh>(
  "one is passive",
  ({ processes }) => processes.some(({ state }) => state?.role === "passive"),
  {
    ...titled("one is passive", "a process becomes passive"),
    words: "A process has met a higher identity.",
    formula: "EF ∃p: passive(p)",
    relativeEpochs: true,
  },
);

/** Shows that processes can draw the same identity. */
const theyDrawAgain: Claim<ItaiRodeh> = sometimes<ItaiRodeh>(
  "they draw again",
  ({ processes }) =>
    processes.some(({ inbox }) => inbox.some(({ message }) => message.type === "identity" && !message.unique)),
  {
    ...titled("they draw again", "two processes draw the same identity"),
    words: "Two processes have drawn the same identity.",
    formula: "EF ∃m: ¬unique(m)",
    relativeEpochs: true,
  },
);

/** Claims that as long as no process is elected, at least one still can be: not all become passive. */
export function somebodyStaysInTheRunning(under: readonly Crisis[]): Claim<ItaiRodeh> {
  return always<ItaiRodeh>(
    "somebody stays in the running",
    ({ processes }) => processes.some(isInTheRunning) || processes.some(leads),
    {
      words: "At least one process is always drawing an identity, active or elected.",
      formula: "□ ∃p: drawing(p) ∨ active(p) ∨ elected(p)",
      under,
      witness: oneIsPassive,
      source,
      relativeEpochs: true,
    },
  );
}

/** Claims that an elected process is the last one that could be elected. */
export function theElectedIsTheLast(under: readonly Crisis[]): Claim<ItaiRodeh> {
  return always<ItaiRodeh>(
    "the elected is the last",
    ({ processes }) => !processes.some(leads) || !processes.some(isInTheRunning),
    {
      ...titled("the elected is the last", "no candidate remains after an election"),
      words: "If a process is elected, no other process is drawing an identity or is active.",
      formula: "□ ∀p, q: elected(p) ⇒ ¬drawing(q) ∧ ¬active(q)",
      under,
      witness: somebodyLeads,
      source,
      relativeEpochs: true,
    },
  );
}

/**
 * The claims about Itai and Rodeh's algorithm that apply to `parameters`.
 *
 * @remarks
 * There are no claims if the size of the ring is not known, or if a process restarts, since its old
 * identity may still be in flight. If rounds are not numbered, only the order of messages shows
 * which round they belong to. So none may overtake another, and none may arrive twice.
 */
export function itaiRodehClaimsWith({ rounds, uncounted }: ItaiRodehParameters): readonly Claim<ItaiRodeh>[] {
  const forgetting: readonly Hazard[] = ["restart", "amnesia"];
  const inARow: readonly Hazard[] = rounds ? [] : ["duplication", "reordering"];
  const under = (...spared: readonly Hazard[]): readonly Crisis[] =>
    uncounted > 0 ? [] : everythingBut(...spared, ...forgetting, ...inARow);
  return [
    atMostOneLeads(under()),
    theElectedIsTheLast(under()),
    somebodyStaysInTheRunning(under("crash")),
    followersAgree(under()),
    theyDrawAgain,
  ];
}

/**
 * Claims that a leader is elected in the end, with probability 1 if identities are drawn at random.
 *
 * @remarks
 * It is not part of the other claims, since it requires another pass over all states, and numbered
 * rounds have infinitely many. If an adversary chooses the identities, all processes can draw the
 * same one forever.
 */
export const somebodyIsElected: LivenessClaim<ItaiRodeh> = eventually<ItaiRodeh>(
  "somebody is elected",
  ({ processes }) => processes.some(leads),
  {
    words: "In the end a process is elected.",
    formula: "◇ ∃p: elected(p)",
    under: [calm],
    source,
    relativeEpochs: true,
  },
);

/** Whether a process may still be elected. */
function isInTheRunning({ status, state }: View<ItaiRodeh>): boolean {
  return status !== "down" && (state.role === "drawing" || state.role === "active");
}
