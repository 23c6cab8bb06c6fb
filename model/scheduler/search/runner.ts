/** Runs schedules, and refuses a verdict if a run is not under control. */
import { InputError } from "../../checker/util/errors.ts";
import type { Setting } from "../run/election.ts";
import { type Deviation, describeDeviation, type Point, type Schedule } from "../run/schedule.ts";
import { Shapes } from "../run/shapes.ts";
import { type Detail, Timeline } from "../run/timeline.ts";
import { formatEntry, type TraceEntry } from "../run/trace.ts";
import { findPlace } from "../runtime/places.ts";
import { Run } from "./run.ts";

const replayRemedy =
  "Something survives from one run to the next, or comes from outside: a variable of a module, a file, or a function " +
  "that was kept before the check. Create all state in shared() and process(), and load the code with loadUnderControl.";

function refuseVerdict(code: string, message: string, schedule: Schedule): InputError {
  return new InputError(code, `no verdict: ${message}\nThe schedule: ${JSON.stringify(schedule)}`);
}

/**
 * Whether two lines differ only in random identifiers. Packages such as uuid and nanoid keep random bytes from one run
 * to the next. Others count microseconds on. That does no harm if the values only compare as before; otherwise the steps differ, too.
 */
function isSameText(one = "", other = ""): boolean {
  const [words, others] = [one, other].map((text) => text.split(/([\w+/=-]+)/)) as [string[], string[]];
  const isIdentifier = (word: string): boolean => word.length >= (/[^\d-]/.test(word) ? 8 : 16);
  return (
    one.length === other.length &&
    words.every((word, i) => word === others[i] || (isIdentifier(word) && word.length === others[i]?.length))
  );
}

/** Is thrown if a run has shown that earlier ones took a call for something else. The search must begin again. */
export const relearn: unique symbol = Symbol("earlier runs have misread a call");

/** Whether a run goes on after a violation of this claim. */
export type Tolerance = (claim: string) => boolean;

export class Runner {
  /** The run that began last. */
  current: Timeline | null = null;
  readonly shapes: Shapes = new Shapes();
  /** The default for all runs. */
  tolerates: Tolerance = () => false;
  readonly #setting: Setting;

  constructor(setting: Setting) {
    this.#setting = setting;
  }

  /** @throws InputError if there is no verdict; `relearn` */
  run(schedule: Schedule, detail: Detail, tolerates: Tolerance = this.tolerates): Timeline {
    const { shapes } = this;
    shapes.beginSchedule();
    for (;;) {
      const timeline = this.#begin(schedule, detail, tolerates);
      const hasEnded = new Run(timeline).execute();
      if (shapes.lesson === "all runs") throw relearn;
      if (shapes.lesson === "this run") continue;
      this.#checkBoundary(timeline);
      if (!hasEnded) throw this.explainLoop(timeline, "takes steps without end, and no time passes");
      return timeline;
    }
  }

  #begin(schedule: Schedule, detail: Detail, tolerates: Tolerance): Timeline {
    this.shapes.begin();
    return (this.current = new Timeline(this.#setting, schedule, detail, this.shapes, tolerates));
  }

  /** @throws InputError `scheduler-escape`, `scheduler-boundary` */
  #checkBoundary({ refusal, schedule, tolerates }: Timeline): void {
    const locate = (stack: Error | undefined): string => findPlace(stack) || "an unknown place";
    if (refusal !== null) {
      const { code, process, what, remedy, stack } = refusal;
      const who = process === 0 ? "the shared object" : `process ${process}`;
      throw refuseVerdict(code, `${who} ${what}${findPlace(stack) && ` at ${locate(stack)}`}\n${remedy}`, schedule);
    }
    const shape = this.shapes.findDoubt();
    if (shape === undefined) return;
    const { name, doubt } = shape;
    const traced = this.#begin(schedule, "trace", tolerates);
    new Run(traced).execute();
    const message = `the call of ${name} at ${locate(traced.places.get(name))} is ambiguous: it ${doubt!.why}\n${doubt!.remedy}`;
    throw refuseVerdict("scheduler-boundary", message, schedule);
  }

  /**
   * Runs a schedule with one more deviation. Up to that, the run must be the same as before.
   *
   * @throws InputError `scheduler-replay` otherwise
   */
  extend({ schedule }: Timeline, point: Point, deviation: Deviation, detail: Detail): Timeline {
    const longer = { ...schedule, deviations: [...schedule.deviations, deviation] };
    const run = this.run(longer, detail);
    if (run.taken.at(-1) === deviation && run.historyAtDeviation === point.history) return run;
    this.trace(longer);
    const where = describeDeviation(deviation);
    throw refuseVerdict("scheduler-replay", `a replay differs before this: ${where}\n${replayRemedy}`, longer);
  }

  /**
   * Runs a schedule twice, with a trace.
   *
   * @param earlier - a run of the same schedule
   * @throws InputError `scheduler-replay` if the runs differ
   */
  trace(schedule: Schedule, earlier?: Timeline, tolerates?: Tolerance): readonly [Timeline, readonly TraceEntry[]] {
    // Both runs begin at one place, which the code can see in the stack of an error.
    const [run, again] = [1, 2].map(() => this.run(schedule, "trace", tolerates)) as [Timeline, Timeline];
    const trace = run.readTrace();
    // What the code prints decides nothing. A logger may number its lines, or print a warning only once.
    const first = trace.filter(({ type }) => type !== "note");
    const second = again.readTrace().filter(({ type }) => type !== "note");
    for (let i = 0; i < Math.max(first.length, second.length); i++) {
      const [a, b] = [first[i], second[i]];
      if (isSameText(a?.text, b?.text) && a?.timeMs === b?.timeMs && a?.process === b?.process) continue;
      const [one, other] = [a, b].map((entry) => (entry === undefined ? "the run has ended" : formatEntry(entry)));
      const message = `a replay differs\nfirst: ${one}\nthen:  ${other}\n${replayRemedy}`;
      throw refuseVerdict("scheduler-replay", message, schedule);
    }
    if (earlier === undefined || earlier.failure === run.failure) return [run, trace];
    const message = `a run violated "${earlier.failure}", but its replay does not\n${replayRemedy}`;
    throw refuseVerdict("scheduler-replay", message, schedule);
  }

  /** Repeats a run without some processes, for at most as many steps. */
  traceWithout({ schedule, steps, tolerates }: Timeline, absent: readonly number[]): readonly TraceEntry[] {
    const timeline = this.#begin(schedule, "trace", tolerates);
    new Run(timeline, absent).execute(steps + 1);
    return timeline.readTrace();
  }

  /** The error for a run that did not end. It repeats the run up to its last step, for the trace. */
  explainLoop({ schedule, steps, tolerates }: Timeline, what: string): InputError {
    const timeline = this.#begin(schedule, "trace", tolerates);
    new Run(timeline).execute(steps);
    const lines = timeline.readTrace().slice(-10).map(formatEntry).join("\n");
    const remedy = "Simulated time passes only while the code waits for a timer or a reply. Let the loop wait for one.";
    return refuseVerdict("scheduler-endless", `the code ${what}. The last steps:\n${lines}\n${remedy}`, schedule);
  }
}
