/** Explains what makes a state space infinite, and how to bound it. */
import type { Growth, Progress } from "../../checker/index.ts";
import { actionInWords } from "../../output/text/actions.ts";
import { grouped, printable } from "../../output/text/words.ts";

/** The milliseconds before the warning about a seemingly infinite state space. Most finite ones end earlier. */
const patience = 5_000;

/** What seems to grow, the step that makes it grow, and how to bound it. */
export function growthInWords({ field, most, step, bound }: Growth): string {
  if (field === null) {
    return `The number of states seems to grow without end: one process has up to ${grouped(most)} messages in its inbox, and more arrive. To explore only states with up to 6 messages in flight, use --bound inflight=6.`;
  }
  const what = field === "" ? "the state itself" : `“${printable(field)}” in the state`;
  const when = step === null ? "" : ` when ${actionInWords(step)}`;
  const grows = `The number of states seems to grow without end: ${what} keeps growing, to ${grouped(most)} so far${when}.`;
  if (bound !== null) return `${grows} To explore only values up to 3, use --bound ${bound}=3.`;
  const name = (field.match(/\w+/g) ?? ["most"]).at(-1)!;
  const isPlain = /^\w+(\.\w+)*$/.test(field);
  const measure = field === "" ? "(state) => state" : isPlain ? `(state) => state.${field}` : "(state) => …";
  return `${grows} To limit it, add bounds: { ${name}: ${measure} } to the model, next to its claims, and use --bound ${name}=3.`;
}

/** Warns once during an exploration if the state space seems to be infinite. */
export class EndlessWarning {
  #begun: number | null = null;
  #asked = 0;

  /** @returns the warning if it is due, otherwise `null` */
  note({ growth }: Progress, now: number): string | null {
    this.#begun ??= now;
    // Checked a few times at growing intervals, because slow growth is not visible at first.
    if (growth === undefined || now - this.#begun < patience * 4 ** this.#asked) return null;
    this.#asked++;
    const found = growth();
    if (found === null) return null;
    this.#asked = Number.POSITIVE_INFINITY;
    return growthInWords(found);
  }
}
