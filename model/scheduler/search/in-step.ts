/** The schedules in which all processes start together. */
import { outageOfAll, timedFaults } from "../run/schedule.ts";
import type { Timeline } from "../run/timeline.ts";
import { listDelays, thin } from "./delays.ts";
import { act, extend, listDeviations, type Runs } from "./extending.ts";
import type { Options } from "./options.ts";
import type { Runner } from "./runner.ts";

export class InStep {
  /** Whether `mostDelays` has left out durations. */
  isThinned = false;
  readonly #options: Options;
  readonly #runner: Runner;

  constructor(options: Options, runner: Runner) {
    this.#options = options;
    this.#runner = runner;
  }

  /** All schedules with few deviations, those with the fewest first. */
  *tryAll(calm: Timeline): Runs {
    for (let depth = 0; depth <= this.#options.deviations; depth++) yield* this.#tryDepth(calm, depth);
  }

  /** All schedules that add exactly `depth` deviations after those of a run. */
  *#tryDepth(run: Timeline, depth: number): Runs {
    yield depth === 0 ? run : null;
    if (depth === 0) return;
    const { mostDelays } = this.#options;
    for (const [turn, point] of run.allPoints.entries()) {
      const delays = point.kinds.some((kind) => timedFaults.has(kind)) ? listDelays(run, point.timeMs) : [];
      this.isThinned ||= delays.length > mostDelays;
      for (const deviation of listDeviations(point, thin(delays, mostDelays, turn))) {
        for (const next of extend(this.#runner, run, point, deviation, depth > 1 ? "points" : "nothing"))
          yield* this.#tryDepth(next, depth - 1);
      }
    }
  }

  /**
   * Each action of the program, such as `stop`, with a fault of the next thing that its process sends. The calm run never
   * reaches that code, so one deviation cannot disturb it, and walks seldom do.
   */
  *tryActions(calm: Timeline): Runs {
    for (const [turn, point] of calm.allPoints.entries()) {
      for (const [run, [next]] of act(this.#runner, calm, point)) {
        yield run.failure === null ? null : run;
        if (next === undefined) continue;
        const delays = thin(listDelays(run, next.timeMs), Math.min(4, this.#options.mostDelays), turn);
        for (const deviation of listDeviations(next, delays)) yield* extend(this.#runner, run, next, deviation);
      }
    }
  }

  /**
   * A long outage of all, at the start and later, for code that gives up after some attempts. It lasts half of
   * `recoveryMs`, so that code that doubles its wait after each attempt is still back in time.
   */
  *tryLongOutages(calm: Timeline): Runs {
    const points = calm.points.filter(({ kinds }) => kinds.includes(outageOfAll));
    for (const point of thin(points, 2, 0)) {
      const [outage] = listDeviations({ ...point, kinds: [outageOfAll] }, [Math.ceil(this.#options.recoveryMs / 2)]);
      yield* extend(this.#runner, calm, point, outage!);
    }
  }
}
