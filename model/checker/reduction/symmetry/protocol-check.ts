/**
 * Tests that the protocol and the history variables treat all processes alike.
 */
import type { Vocabulary } from "../../../../spec/vocabulary.ts";
import type { CallLog, StepResult } from "../../semantics/protocol-cache.ts";
import type { StateSpace } from "../../state-space/state-space.ts";
import { canonical } from "../../util/canonical-json.ts";
import { InputError, ProtocolError, shown } from "../../util/errors.ts";
import type { Generator } from "./permutations.ts";
import type { Renaming } from "./renaming.ts";

/**
 * Repeats every call of the protocol and of history variables with renamed processes, and checks
 * that the answer is the same, with renamed processes.
 *
 * @remarks
 * It is enough to do this for the generators of the permutations, if the repeated calls are checked
 * in the same way. If f(g x) = g f(x) and f(h g x) = h f(g x) were checked, f(h g x) = h g f(x)
 * follows, and every permutation is a product of generators. So for each call of an exploration,
 * all of its images are called. These are at most the calls of an exploration without symmetry.
 * Their results are stored in the same tables, so no call is made twice.
 */
export class ProtocolCheck<V extends Vocabulary> {
  readonly #space: StateSpace<V>;
  readonly #renaming: Renaming<V>;
  readonly #done = { steps: 0, boots: 0, durables: 0, leaderships: 0, moved: 0 };
  #checked = 0;

  constructor(space: StateSpace<V>, renaming: Renaming<V>) {
    this.#space = space;
    this.#renaming = renaming;
  }

  /** Checks the durations of timers and the possible requests of each process in every configuration. */
  checkConfigurations(): void {
    const { protocol, size, scenario } = this.#space;
    for (let configuration = 0; configuration < protocol.configurations.length; configuration++) {
      for (let position = 0; position < size; position++) {
        for (const generator of this.#renaming.permutations.generators) {
          this.#checkTimers(generator, configuration, position);
          if (scenario.requests > 0) this.#checkRequests(generator, configuration, position);
        }
      }
    }
  }

  /** Whether there were calls since the last check. */
  get isDue(): boolean {
    const { steps, boots, durables, leaderships } = this.#space.protocol.callLog;
    const { moved } = this.#space.evaluator;
    const calls = steps.length + boots.length + durables.length + leaderships.length + moved.length;
    return calls !== this.#checked;
  }

  /** Checks all calls since the last run. */
  run(): void {
    const { callLog } = this.#space.protocol;
    const { moved } = this.#space.evaluator;
    const done = this.#done;
    // A check may cause new calls, which are then checked as well: the lists grow during the loops.
    while (this.isDue) {
      for (; done.boots < callLog.boots.length; done.boots++) this.#each(callLog.boots[done.boots]!, this.#boot);
      for (; done.durables < callLog.durables.length; done.durables++)
        this.#each(callLog.durables[done.durables]!, this.#durable);
      for (; done.leaderships < callLog.leaderships.length; done.leaderships++)
        this.#each(callLog.leaderships[done.leaderships]!, this.#leadership);
      for (; done.steps < callLog.steps.length; done.steps++) this.#each(callLog.steps[done.steps]!, this.#step);
      for (; done.moved < moved.length; done.moved++) this.#each(moved[done.moved]!, this.#history);
      this.#checked = done.steps + done.boots + done.durables + done.leaderships + done.moved;
    }
  }

  #each<Entry>(entry: Entry, check: (generator: Generator, entry: Entry) => void): void {
    for (const generator of this.#renaming.permutations.generators) check(generator, entry);
  }

  readonly #step = (generator: Generator, entry: CallLog["steps"][number]): void => {
    const [configuration, position, local, event, result] = entry;
    const { protocol } = this.#space;
    const renaming = this.#renaming;
    const [otherConfiguration, otherPosition] = this.#place(generator, configuration, position);
    const otherLocal = renaming.locals.of(generator, local);
    const otherEvent = this.#renaming.event(generator, event);
    const other = protocol.step(otherConfiguration, otherPosition, otherLocal, otherEvent);
    if (this.#textOf(result, generator) === this.#textOf(other, null)) return;
    const expected = renaming.locals.of(generator, result.local);
    const answer = (local: number, effects: StepResult["effects"]): string =>
      shown([protocol.locals.value(local), ...effects]);
    throw this.#error("step", generator, [
      `process ${protocol.process(configuration, position)} in the state ${shown(protocol.locals.value(local))}`,
      `  at the event ${shown(protocol.eventOf(configuration, event))}`,
      `  answered ${answer(result.local, result.effects)};`,
      `process ${protocol.process(otherConfiguration, otherPosition)} in the state ${shown(protocol.locals.value(otherLocal))}`,
      `  at the event ${shown(protocol.eventOf(otherConfiguration, otherEvent))}`,
      `  answered ${answer(other.local, other.effects)},`,
      expected === other.local
        ? "  but other effects were expected"
        : `  but the state ${shown(protocol.locals.value(expected))} was expected`,
    ]);
  };

  readonly #boot = (
    generator: Generator,
    [configuration, position, durable, local]: CallLog["boots"][number],
  ): void => {
    const { protocol } = this.#space;
    const [otherConfiguration, otherPosition] = this.#place(generator, configuration, position);
    const otherDurable = durable < 0 ? durable : this.#renaming.durables.of(generator, durable);
    const other = protocol.boot(otherConfiguration, otherPosition, otherDurable);
    const expected = this.#renaming.locals.of(generator, local);
    if (other === expected) return;
    const disk = (number: number): string => (number < 0 ? "nothing" : shown(protocol.durables.value(number)));
    throw this.#error("init", generator, [
      `process ${protocol.process(configuration, position)} boots with ${disk(durable)} in the state ${shown(protocol.locals.value(local))};`,
      `process ${protocol.process(otherConfiguration, otherPosition)} boots with ${disk(otherDurable)} in the state ${shown(protocol.locals.value(other))},`,
      `  but ${shown(protocol.locals.value(expected))} was expected`,
    ]);
  };

  readonly #durable = (
    generator: Generator,
    [configuration, position, local, durable]: CallLog["durables"][number],
  ): void => {
    const { protocol } = this.#space;
    const otherLocal = this.#renaming.locals.of(generator, local);
    const other = protocol.durableOf(...this.#place(generator, configuration, position), otherLocal);
    const expected = this.#renaming.durables.of(generator, durable);
    if (other === expected) return;
    throw this.#error("durable", generator, [
      `of the state ${shown(protocol.locals.value(local))} it keeps ${shown(protocol.durables.value(durable))};`,
      `of the state ${shown(protocol.locals.value(otherLocal))} it keeps ${shown(protocol.durables.value(other))},`,
      `  but ${shown(protocol.durables.value(expected))} was expected`,
    ]);
  };

  readonly #leadership = (
    generator: Generator,
    [configuration, position, local, leadership]: CallLog["leaderships"][number],
  ): void => {
    const { protocol } = this.#space;
    const [otherConfiguration, otherPosition] = this.#place(generator, configuration, position);
    const otherLocal = this.#renaming.locals.of(generator, local);
    const other = protocol.leadershipOf(otherConfiguration, otherPosition, otherLocal);
    const expected = this.#renaming.leadership(generator, leadership);
    if (canonical(other) === canonical(expected)) return;
    throw this.#error("leadership", generator, [
      `process ${protocol.process(configuration, position)} in the state ${shown(protocol.locals.value(local))} has ${shown(leadership)};`,
      `process ${protocol.process(otherConfiguration, otherPosition)} in the state ${shown(protocol.locals.value(otherLocal))} has ${shown(other)},`,
      `  but ${shown(expected)} was expected`,
    ]);
  };

  readonly #history = (generator: Generator, [values, number, after]: readonly [number, number, number]): void => {
    const { evaluator } = this.#space;
    const renaming = this.#renaming;
    const other = evaluator.historyValuesAfter(
      renaming.histories(generator, values),
      renaming.change(generator, number),
    );
    const expected = renaming.histories(generator, after);
    if (other === expected) return;
    const { historyValues } = evaluator;
    const history = historyValues.parts(other).findIndex((value, i) => value !== historyValues.parts(expected)[i]);
    throw new InputError(
      "symmetry-history",
      `the history variable ${shown(historyValues.histories[history]!.name)} distinguishes processes\n  from ${shown(historyValues.value(values, history))} it changed to ${shown(historyValues.value(after, history))};\n  with ${this.#inWords(generator)} it changed to ${shown(historyValues.value(other, history))},\n  but ${shown(historyValues.value(expected, history))} was expected\n  Compare names for equality only, and make sure that rename keeps sorted lists sorted; or explore without symmetry.`,
    );
  };

  #checkTimers(generator: Generator, configuration: number, position: number): void {
    const { protocol } = this.#space;
    const [otherConfiguration, otherPosition] = this.#place(generator, configuration, position);
    const table = (timers: ReturnType<typeof protocol.durations>): object =>
      Object.fromEntries([...timers].map(([timer, ticks]) => [protocol.timerNames.value(timer), ticks]));
    const one = table(protocol.durations(configuration, position));
    const other = table(protocol.durations(otherConfiguration, otherPosition));
    if (canonical(one) === canonical(other)) return;
    throw this.#error("timers", generator, [
      `process ${protocol.process(configuration, position)} has ${shown(one)};`,
      `process ${protocol.process(otherConfiguration, otherPosition)} has ${shown(other)}`,
    ]);
  }

  #checkRequests(generator: Generator, configuration: number, position: number): void {
    const { protocol } = this.#space;
    const [otherConfiguration, otherPosition] = this.#place(generator, configuration, position);
    const expected = protocol
      .requests(configuration, position)
      .map((request) => this.#renaming.request(generator, request));
    const other = protocol.requests(otherConfiguration, otherPosition);
    const sorted = (requests: readonly unknown[]): string => canonical(requests.map(canonical).sort());
    if (sorted(expected) === sorted(other)) return;
    throw this.#error("requests", generator, [
      `process ${protocol.process(configuration, position)} accepts the requests ${shown(protocol.requests(configuration, position))};`,
      `process ${protocol.process(otherConfiguration, otherPosition)} accepts the requests ${shown(other)}`,
    ]);
  }

  #place(generator: Generator, configuration: number, position: number): readonly [number, number] {
    const { configurations, permutations } = this.#renaming;
    return [configurations.of(generator, configuration), permutations.moved(generator, position)];
  }

  /**
   * The result of a step as text, renamed by a generator or as it is. The order of receivers and
   * the order of timers are ignored.
   */
  #textOf({ local, sends, timers }: StepResult, generator: Generator | null): string {
    const renaming = this.#renaming;
    const byReceiver = new Map<number, number[]>();
    for (const [to, envelope] of sends) {
      const receiver = generator === null ? to : renaming.permutations.moved(generator, to);
      const sent = generator === null ? envelope : renaming.envelopes.of(generator, envelope);
      byReceiver.set(receiver, [...(byReceiver.get(receiver) ?? []), sent]);
    }
    const state = generator === null ? local : renaming.locals.of(generator, local);
    const inOrder = ([a]: readonly [number, unknown], [b]: readonly [number, unknown]): number => a - b;
    return JSON.stringify([state, [...byReceiver].sort(inOrder), [...timers].sort(inOrder)]);
  }

  #inWords(generator: Generator): string {
    const processes = this.#space.protocol.configurations[0]!.processes;
    const { permutations } = this.#renaming;
    return processes
      .map((process, i) => `${process} renamed ${processes[permutations.moved(generator, i)]}`)
      .join(", ");
  }

  #error(name: string, generator: Generator, lines: readonly string[]): ProtocolError {
    return new ProtocolError(
      "symmetry-protocol",
      [
        `${this.#space.name}: ${name} distinguishes processes, or symmetry does not rename all of them (${this.#inWords(generator)})`,
        ...lines.map((line) => `  ${line}`),
        "  Compare names for equality only, make sure that symmetry renames every name in a value, or explore without symmetry.",
      ].join("\n"),
    );
  }
}
