/** Explains what makes a state space infinite, and how to bound it. */

import type { Growth, Progress } from "../../checker/index.ts";
import { nameBound } from "../../checker/semantics/measures.ts";
import { actionInWords } from "../../output/text/actions.ts";
import { quoted } from "../../output/text/shell.ts";
import { grouped, printable } from "../../output/text/words.ts";

/** The milliseconds before the warning. An exploration that ends earlier says the same in its report. */
const patience = 2_000;

/**
 * What seems to grow, the step that makes it grow, and the name of its bound. It advises no number: a bound that was not
 * tested may end every run before a second process can lead.
 */
export function growthInWords(growth: Growth): string {
  const { field, of, bound } = growth;
  const name = field === null ? "inflight" : of === undefined ? (bound ?? nameBound(field)) : "depth";
  const purpose =
    field === null ? "to replace a leader, and for the messages that faults hold back" : "to replace a leader";
  const advice = `To limit it, use --bound ${quoted(`${name}=N`)}. N must be high enough ${purpose}.`;
  return `${describeGrowth(growth)} ${advice}`;
}

/** The same without advice. */
export function describeGrowth(growth: Growth): string {
  return `The number of states seems to grow without end: ${describeCause(growth)}.`;
}

function describeCause({ field, of, most, step }: Growth): string {
  if (field === null) return `one process has up to ${grouped(most)} messages in its inbox, and more arrive`;
  const place = { state: "the state", message: "a message", history: "a history variable" }[of ?? "state"];
  const what = field === "" ? `${place} itself` : `“${printable(field)}” in ${place}`;
  const when = step === null ? "" : ` when ${actionInWords(step)}`;
  return `${what} ${of === undefined ? `keeps growing, to ${grouped(most)} so far` : "keeps taking new values"}${when}`;
}

/** Warns once if the state space seems to be infinite, in an exploration that the checker may not give up. */
export class EndlessWarning {
  #begun: number | null = null;
  #isGiven = false;
  readonly #next: string;

  /** @param triesEpochs - whether relative epochs may still decide the claims */
  constructor(triesEpochs: boolean) {
    this.#next = triesEpochs ? " Relative epochs are tried first: they may need no bound." : "";
  }

  get isGiven(): boolean {
    return this.#isGiven;
  }

  /** @returns the warning if it is due, otherwise `null` */
  note({ endless }: Progress, now: number): string | null {
    this.#begun ??= now;
    if (endless === undefined || this.#isGiven || now - this.#begun < patience) return null;
    this.#isGiven = true;
    return growthInWords(endless) + this.#next;
  }
}
