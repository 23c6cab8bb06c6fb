/** Chooses other runs through a new step. If dumps leave nothing out, each ends with the answer that is known. */
import { type Choose, choosingBy } from "../checker/util/random.ts";
import type { Step } from "./graph.ts";

/** How many runs are tried before the choice becomes sparing, and how many each new step adds to that. */
const [firstCredit, creditPerStep] = [10_000, 1];

/** A panic may cost a start of the program. */
const costOfPanic = 1_000;

/** How often in a row an event is tried that seems to change nothing. A hidden counter of ticks may be long. */
const repetitions = [2, 3, 4, 5, 6, 7, 8, 9, 10, 500];

/** The same steps in the same order get the same runs. */
export class Detours {
  readonly #choose: Choose = choosingBy(1);
  /** By cluster and event: the events that were tried after it. */
  readonly #tried = new Map<string, Set<string>>();
  readonly #repeated = new Set<string>();
  #credit = firstCredit;

  /** Paths through a step that was just added. */
  *list(step: Step, setsState: boolean): Generator<readonly Step[], void> {
    this.#credit += creditPerStep;
    const pairs = [
      ...(step.from?.into ?? []).map((before) => [before, step] as const),
      ...[...(step.to?.out.values() ?? [])].map((after) => [step, after] as const),
      // The usual way to a dump is no detour.
    ].filter(([first, second]) => setsState || first !== second.from!.into[0]);
    const offset = this.#choose(Math.max(1, pairs.length));
    for (const pair of [...pairs.slice(offset), ...pairs.slice(0, offset)]) {
      if (!this.#isNew(...pair) && this.#credit <= 0) continue;
      this.#credit = Math.max(0, this.#credit - (pair[1].to === null ? costOfPanic : 1));
      yield pair;
    }
    if (step.to === null) return;
    if (step.to === step.from) {
      // A follower and a leader count different things.
      const key = `${step.cluster}${step.input}${"leadership" in step.answer && step.answer.leadership}`;
      const isFirst = step.input.endsWith('"type":"timeout"}') && !this.#repeated.has(key);
      if (isFirst) this.#repeated.add(key);
      for (const times of isFirst ? repetitions : [2 + this.#choose(9)]) yield Array<Step>(times).fill(step);
    }
    for (let walks = this.#credit > creditPerStep ? 4 : 1; walks > 0; walks--, this.#credit--) yield this.#walk(step);
    this.#credit = Math.max(0, this.#credit);
  }

  #isNew(first: Step, second: Step): boolean {
    const key = first.cluster + first.input;
    const after = this.#tried.get(key) ?? new Set();
    this.#tried.set(key, after);
    return after.size < after.add(second.input).size;
  }

  /** A random path, for what is hidden in one step and shows several steps later. */
  #walk(step: Step): readonly Step[] {
    const path = [step];
    for (let left = this.#choose(10); left > 0; left--) {
      const before = this.#pick(path[0]!.from?.into ?? []);
      if (before !== undefined) path.unshift(before);
    }
    for (let left = this.#choose(6); left > 0; left--) {
      const after = this.#pick([...path.at(-1)!.to!.out.values()].filter(({ to }) => to !== null));
      if (after !== undefined) path.push(after);
    }
    return path;
  }

  /** Most steps change nothing, and would keep a path in one place. So these get a second draw. */
  #pick(steps: readonly Step[]): Step | undefined {
    if (steps.length === 0) return undefined;
    const step = steps[this.#choose(steps.length)]!;
    return step.from === step.to ? steps[this.#choose(steps.length)] : step;
  }
}
