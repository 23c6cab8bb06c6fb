/** Gives the timers of a state with lazy timers their real durations, in a second state space. */
import type { Vocabulary } from "../../../spec/vocabulary.ts";
import { type ArmedTimer, withTimer } from "../semantics/cell.ts";
import { listDrawnRemainders } from "../semantics/timings.ts";
import type { StateSpace } from "../state-space/state-space.ts";
import { canonical } from "../util/canonical-json.ts";
import type { Interner } from "../util/interner.ts";

type Space = StateSpace<Vocabulary>;

/** Each state space has its own numbers for values, cells and environments. This translates them. */
export class Durations {
  readonly #lazy: Space;
  readonly #drawn: Space;
  /** By position and lazy cell: the cells that it stands for. */
  readonly #cells: readonly Map<number, readonly number[]>[];
  readonly #environments = new Map<number, number>();

  /** @param drawn - has the same model and scenario, and some of the history variables */
  constructor(lazy: Space, drawn: Space) {
    this.#lazy = lazy;
    this.#drawn = drawn;
    this.#cells = lazy.cells.tables.map(() => new Map());
  }

  /** Gives `take` each state that a state with lazy timers stands for. */
  draw(state: Int32Array, take: (vector: Int32Array, environment: number) => void): void {
    const { size } = this.#lazy;
    const environment = this.#translateEnvironment(state[size]!);
    const vector = new Int32Array(size);
    const drawFrom = (position: number): void => {
      if (position === size) {
        take(vector, environment);
        return;
      }
      for (const cell of this.#drawCell(position, state[position]!)) {
        vector[position] = cell;
        drawFrom(position + 1);
      }
    };
    drawFrom(0);
  }

  #drawCell(position: number, number: number): readonly number[] {
    const known = this.#cells[position]!.get(number);
    if (known !== undefined) return known;
    const from = this.#lazy.protocol;
    const to = this.#drawn.protocol;
    const cell = this.#lazy.cells.cell(position, number);
    const isDown = cell.status === "down";
    const local = isDown ? move(from.durables, to.durables, cell.local) : move(from.locals, to.locals, cell.local);
    const overwritten = move(from.durables, to.durables, cell.overwritten);
    const inbox = cell.inbox.map((envelope) => {
      const { from: sender, message } = from.envelopes.value(envelope);
      return to.envelope(sender, move(from.messages, to.messages, message));
    });
    let outcomes: readonly (readonly ArmedTimer[])[] = [[]];
    for (const [timer, remainder] of cell.timers) {
      const remainders = listDrawnRemainders(remainder, from.duration(cell.configuration, position, timer));
      outcomes = withTimer(outcomes, move(from.timerNames, to.timerNames, timer), remainders);
    }
    const cells = outcomes.map((timers) =>
      this.#drawn.cells.number(position, { ...cell, local, overwritten, inbox, timers }),
    );
    this.#cells[position]!.set(number, cells);
    return cells;
  }

  #translateEnvironment(environment: number): number {
    const known = this.#environments.get(environment);
    if (known !== undefined) return known;
    const { environments, evaluator } = this.#lazy;
    const values = evaluator.historyValues.valuesOf(environments.historyValues[environment]!);
    const { historyValues } = this.#drawn.evaluator;
    const parts = historyValues.histories.map(({ name }, i) => historyValues.rememberText(i, canonical(values[name])));
    const translated = this.#drawn.environments.number(
      environments.faultState(environment),
      historyValues.number(parts),
    );
    this.#environments.set(environment, translated);
    return translated;
  }
}

/** The number of the same value in another table. The number -1 stands for no value. */
function move<T>(from: Interner<T>, to: Interner<T>, number: number): number {
  return number < 0 ? number : to.number(from.key(number), () => from.value(number));
}
