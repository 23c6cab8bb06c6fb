/** Explains what makes a state space infinite, and how to bound it. */

import type { Growth, Progress } from "../../checker/index.ts";
import { nameBound } from "../../checker/semantics/measures.ts";
import { actionInWords } from "../../output/text/actions.ts";
import { grouped, printable } from "../../output/text/words.ts";
import { quoted } from "./check-command.ts";

/** The milliseconds before the warning. An exploration that ends earlier says the same in its report. */
const patience = 2_000;

/** What seems to grow, the step that makes it grow, and how to bound it. */
export function growthInWords({ field, of, most, step, bound }: Growth): string {
  if (field === null) {
    return `The number of states seems to grow without end: one process has up to ${grouped(most)} messages in its inbox, and more arrive. To explore only states with up to 6 messages in flight, use --bound inflight=6.`;
  }
  const place = { state: "the state", message: "a message", history: "a history variable" }[of ?? "state"];
  const what = field === "" ? `${place} itself` : `“${printable(field)}” in ${place}`;
  const when = step === null ? "" : ` when ${actionInWords(step)}`;
  if (of !== undefined) {
    return `The number of states seems to grow without end: ${what} keeps taking new values${when}. To explore only runs of up to 20 steps, use --bound depth=20.`;
  }
  const grows = `The number of states seems to grow without end: ${what} keeps growing, to ${grouped(most)} so far${when}.`;
  return `${grows} To explore only values up to 3, use --bound ${quoted(`${bound ?? nameBound(field)}=3`)}.`;
}

/** Warns once during an exploration if the state space seems to be infinite. */
export class EndlessWarning {
  #begun: number | null = null;
  #isGiven = false;
  readonly #next: string;

  /** @param triesEpochs - whether relative epochs may still decide the claims */
  constructor(triesEpochs: boolean) {
    this.#next = triesEpochs ? " Relative epochs are tried first: they may need no bound." : "";
  }

  /** @returns the warning if it is due, otherwise `null` */
  note({ endless }: Progress, now: number): string | null {
    this.#begun ??= now;
    if (endless === undefined || this.#isGiven || now - this.#begun < patience) return null;
    this.#isGiven = true;
    return growthInWords(endless) + this.#next;
  }
}
