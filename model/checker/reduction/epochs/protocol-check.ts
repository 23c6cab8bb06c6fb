/**
 * Tests that the protocol treats all epochs alike.
 */

import type { Effect } from "../../../../spec/effect.ts";
import type { Event } from "../../../../spec/event.ts";
import type { Model } from "../../../../spec/model.ts";
import type { Leadership, Protocol } from "../../../../spec/protocol.ts";
import type { Cluster, Vocabulary } from "../../../../spec/vocabulary.ts";
import { findMeasure } from "../../semantics/measures.ts";
import type { CallLog, StepResult } from "../../semantics/protocol-cache.ts";
import type { Part } from "../../state-space/epochs.ts";
import type { StateSpace } from "../../state-space/state-space.ts";
import { canonical, frozen, isExactCopy } from "../../util/canonical-json.ts";
import { InputError, ProtocolError, said, shown } from "../../util/errors.ts";
import { alikeInAllEpochs, ascending, type Raising, type Trial } from "./gaps.ts";
import { raiseLeadership } from "./lenses.ts";
import type { RelativeEpochs } from "./relative.ts";

/**
 * Repeats every call of the protocol with other epochs, and checks that
 * the answer is the same, with these epochs.
 *
 * @remarks
 * By default all epochs are higher by 1, by 1,000 and by 10^12 periods; saturation uses wider gaps. This is a
 * test, not a proof: it does not detect a protocol that treats epoch 57 specially. It detects one
 * that compares an epoch with a number, or takes it modulo a number.
 *
 * One transition can have several calls: a restart calls `init` and then `step`. Gaps are merged only between
 * transitions. So if `init` raises a term by 1, the stored gap above that term is narrower than the start step may
 * assume. A call that makes a new epoch is therefore tested together with the calls that follow it.
 */
export class EpochsCheck<V extends Vocabulary> {
  readonly #space: StateSpace<V>;
  readonly #model: Model<V>;
  readonly #relative: RelativeEpochs<V>;
  readonly #trial: Trial;
  /** The bounds of the scenario that measure local states. */
  readonly #bounds: readonly (readonly [name: string, measure: (state: V["State"]) => number])[];
  /**
   * What was found about values in this run: their epochs, and the same values with other epochs. The same states and
   * messages occur in many calls.
   */
  readonly #found = new Map<unknown, Map<string, unknown>>();
  /** Whether a step can be followed by `durable` in its transition: in a torn step, or to keep a write that may be lost. */
  readonly #writes: boolean;
  /** Whether history variables or claims about steps see a process before its gaps are merged. */
  readonly #isWatched: boolean;
  readonly #done = { steps: 0, boots: 0, durables: 0, leaderships: 0, measured: 0 };

  constructor(
    space: StateSpace<V>,
    model: Model<V>,
    relative: RelativeEpochs<V>,
    trial: Trial = alikeInAllEpochs(relative.shifting.period),
  ) {
    this.#space = space;
    this.#trial = trial;
    this.#model = model;
    this.#relative = relative;
    this.#writes = space.scenario.tornSteps + space.scenario.lostWrites > 0;
    this.#isWatched = space.evaluator.readsChanges;
    this.#bounds = Object.keys(space.scenario.bounds).flatMap((name) => {
      const measure = findMeasure(model, name);
      return measure === undefined ? [] : [[name, measure] as const];
    });
  }

  /** Tests how the bounds of the scenario measure the states in which processes boot. */
  beginnings(): void {
    if (this.#bounds.length === 0) return;
    const { protocol, size } = this.#space;
    for (const configuration of protocol.configurations.keys()) {
      for (let position = 0; position < size; position++) {
        this.#measure(this.#model.protocol.init(protocol.cluster(configuration, position)));
      }
    }
  }

  /**
   * Tests every call since the last run.
   *
   * @param most - it leaves the steps after this many to the next run
   * @returns whether it has left none
   */
  run(most: number = Number.POSITIVE_INFINITY): boolean {
    const { callLog } = this.#space.protocol;
    const done = this.#done;
    const end = Math.min(callLog.steps.length, done.steps + most);
    for (; done.steps < end; done.steps++) this.#step(callLog.steps[done.steps]!);
    for (; done.boots < callLog.boots.length; done.boots++) this.#boot(callLog.boots[done.boots]!);
    for (; done.durables < callLog.durables.length; done.durables++) this.#durable(callLog.durables[done.durables]!);
    for (; done.leaderships < callLog.leaderships.length; done.leaderships++)
      this.#leadership(callLog.leaderships[done.leaderships]!);
    const { locals } = this.#space.protocol;
    if (this.#bounds.length > 0)
      for (; done.measured < locals.size; done.measured++) this.#measure(locals.value(done.measured));
    this.#found.clear();
    return done.steps === callLog.steps.length;
  }

  #step([configuration, position, local, numbered, result]: CallLog["steps"][number]): void {
    if (this.#trial.isOfShifts && numbered.type === "start" && this.#isWhereEpochsBegin(local)) return;
    const { protocol } = this.#space;
    const cluster = protocol.cluster(configuration, position);
    const before = protocol.locals.value(local);
    const event = protocol.eventOf(configuration, numbered) as Event<V>;
    const { shifting } = this.#relative;
    const message = numbered.type === "receive" ? protocol.envelopes.value(numbered.envelope).message : null;
    const received = message === null ? [] : shifting.epochsOf("message", message);
    const epochs = ascending([...shifting.epochsOf("state", local), ...received]);
    protocol.checkOnce(this.#trial.name, [configuration, position, local, numbered], () =>
      this.#raiseStep(cluster, before, event, epochs, result),
    );
    if (!this.#writes && !this.#isWatched) return;
    const after = protocol.locals.value(result.local);
    for (const by of this.#raisingsAfter(epochs, "state", result.local)) this.#followStep(cluster, after, by);
  }

  /** @param epochs - those in the state and the event */
  #raiseStep(
    cluster: Cluster<V>,
    before: V["State"],
    event: Event<V>,
    epochs: readonly number[],
    result: StepResult,
  ): void {
    const { protocol } = this.#space;
    const raisings = this.#trial.raisingsOf(
      () => epochs,
      () => this.#classify(cluster, before, event, result),
    );
    if (raisings.length === 0) return;
    // Equal messages become the same object, so that each is raised once.
    const sent = result.sends.map(([, envelope]) =>
      protocol.messages.value(protocol.envelopes.value(envelope).message),
    );
    const effects = result.effects.map((effect) =>
      effect.type === "send" ? { ...effect, message: sent.shift() } : effect,
    );
    const first = [protocol.locals.value(result.local), ...result.effects];
    // By the epochs in its arguments, each call with its answer. Above the greatest of them, a wider gap changes no
    // argument: for saturation this saves two of three calls.
    const answers = new Map<string, readonly unknown[]>([[epochs.join(), first]]);
    for (const by of raisings) {
      const key = epochs.map(by.shift).join();
      const answered = answers.get(key) ?? [
        ...this.#call("step", by, cluster, this.#raised("state", before, by), this.#raisedEvent(event, by)),
      ];
      answers.set(key, answered);
      const expected = [
        this.#raised("state", protocol.locals.value(result.local), by),
        ...effects.map((effect) => this.#raisedEffect(effect, by)),
      ];
      if (isExactCopy(answered, expected) || canonical(answered) === canonical(expected)) continue;
      throw this.#error("step", by, [
        `process ${cluster.self} in the state ${shown(before)}`,
        `  at the event ${shown(event)}`,
        `  answered ${shown([protocol.locals.value(result.local), ...result.effects])};`,
        `with ${by.words} it answered ${shown(answered)},`,
        `  but ${shown(expected)} was expected`,
      ]);
    }
  }

  /**
   * Whether a state is at the start of its epochs, where the start step may treat them specially.
   * As long as a process has not started and has an epoch too low to be shifted, no state is
   * shifted. So the process never starts with another epoch.
   */
  #isWhereEpochsBegin(local: number): boolean {
    const { scenario } = this.#space;
    const { shifting: epochs } = this.#relative;
    return scenario.restarts === 0 && epochs.ofValue("state", local).least < epochs.period;
  }

  /** The kind of a step: its event, whether the process leads, and what it does. Epochs and senders are left out. */
  #classify(cluster: Cluster<V>, before: V["State"], event: Event<V>, { effects }: StepResult): string {
    const leads = this.#model.protocol.leadership(cluster, before).leader === cluster.self;
    const cause = event.type === "receive" ? Object(event.message).type : event;
    // An epoch in a request is never shifted, so it is special in whichever role reads it.
    const role = event.type === "request" ? canonical(before).replaceAll(/\d+/g, "") : leads;
    return canonical([cause ?? null, role, effects.map(({ type }) => type)]);
  }

  #boot([configuration, position, durable, local]: CallLog["boots"][number]): void {
    // The first boot sets the first epochs.
    if (durable < 0) return;
    const { protocol } = this.#space;
    const cluster = protocol.cluster(configuration, position);
    const disk = protocol.durables.value(durable);
    const state = protocol.locals.value(local);
    for (const by of this.#raisings("init", "durable", disk)) this.#compareInit(cluster, disk, state, by);
    for (const by of this.#raisingsAfter(this.#epochsIn("durable", disk), "state", local))
      this.#followBoot(cluster, state, by);
  }

  #durable([configuration, position, local, durable]: CallLog["durables"][number]): void {
    const { protocol } = this.#space;
    const state = protocol.locals.value(local);
    const disk = protocol.durables.value(durable);
    for (const by of this.#raisings("durable", "state", state)) this.#compareDurable(state, disk, by);
    for (const by of this.#raisingsAfter(this.#epochsIn("state", state), "durable", durable))
      this.#followCrash(protocol.cluster(configuration, position), disk, by);
  }

  #leadership([configuration, position, local, leadership]: CallLog["leaderships"][number]): void {
    const { protocol } = this.#space;
    const cluster = protocol.cluster(configuration, position);
    const state = protocol.locals.value(local);
    protocol.checkOnce(this.#trial.name, [configuration, position, local, null], () => {
      const kind = leadership.leader === cluster.self ? "leads" : "does not lead";
      for (const by of this.#raisings(kind, "state", state)) this.#compareLeadership(cluster, state, leadership, by);
    });
  }

  /**
   * The other epochs for the calls that follow a call in its transition: those of that first call. There are none if it
   * has made no new epoch, since the tests of each later call then include them.
   */
  #raisingsAfter(given: readonly number[], part: Part, result: number): readonly Raising[] {
    if (this.#trial.isOfShifts) return [];
    const isNew = this.#relative.shifting.epochsOf(part, result).some((epoch) => !given.includes(epoch));
    return isNew ? this.#trial.raisingsOf(() => ascending(given)) : [];
  }

  /** Tests the start step of a restart, and what follows it. */
  #followBoot(cluster: Cluster<V>, state: V["State"], by: Raising): void {
    // If writes can be lost, the process keeps the durable value from before its start step.
    if (this.#writes) this.#compareDurable(state, this.#call("durable", by, state), by);
    const start = { type: "start" } as const;
    const [after, ...effects] = this.#call("step", by, cluster, state, start);
    const answered = this.#call("step", by, cluster, this.#raised("state", state, by), start);
    const expected = [this.#raised("state", after, by), ...effects.map((effect) => this.#raisedEffect(effect, by))];
    this.#compare("init with the start step after it", by, state, [after, ...effects], [...answered], expected);
    this.#followStep(cluster, after, by);
  }

  /** Tests the calls that get the state after a step. */
  #followStep(cluster: Cluster<V>, state: V["State"], by: Raising): void {
    if (this.#isWatched) this.#compareLeadership(cluster, state, this.#call("leadership", by, cluster, state), by);
    if (!this.#writes) return;
    const disk = this.#call("durable", by, state);
    this.#compareDurable(state, disk, by);
    this.#followCrash(cluster, disk, by);
  }

  /** A process that is down is seen in the state in which it would restart. */
  #followCrash(cluster: Cluster<V>, disk: V["Durable"], by: Raising): void {
    if (this.#isWatched) this.#compareInit(cluster, disk, this.#call("init", by, cluster, disk), by);
  }

  #compareInit(cluster: Cluster<V>, disk: V["Durable"], state: V["State"], by: Raising): void {
    const booted = this.#call("init", by, cluster, this.#raised("durable", disk, by));
    this.#compare("init", by, disk, state, booted, this.#raised("state", state, by));
  }

  #compareDurable(state: V["State"], disk: V["Durable"], by: Raising): void {
    const kept = this.#call("durable", by, this.#raised("state", state, by));
    this.#compare("durable", by, state, disk, kept, this.#raised("durable", disk, by));
  }

  #compareLeadership(cluster: Cluster<V>, state: V["State"], leadership: Leadership, by: Raising): void {
    const other = this.#call("leadership", by, cluster, this.#raised("state", state, by));
    this.#compare("leadership", by, state, leadership, other, raiseLeadership(leadership, by.shift));
  }

  /**
   * A bound may measure anything except epochs: a stored state has other epochs than the states
   * that it represents.
   */
  #measure(state: V["State"]): void {
    for (const by of this.#raisings("bounds", "state", state)) {
      const other = this.#raised("state", state, by);
      const bound = this.#bounds.find(([, measure]) => measure(state) !== measure(other));
      if (bound === undefined) continue;
      throw new InputError(
        "epochs-bound",
        `${this.#space.name}: the bound ${bound[0]} distinguishes epochs, but relative epochs store states with other epochs than they have\n  It measures ${shown(state)} differently with ${by.words}.\n  Bound the difference between epochs instead (spread), or explore without relative epochs.`,
      );
    }
  }

  /** Calls a function of the protocol with other epochs. It did not throw with the original ones. */
  #call<Name extends "init" | "step" | "durable" | "leadership">(
    name: Name,
    by: Raising,
    ...given: Parameters<Protocol<V>[Name]>
  ): ReturnType<Protocol<V>[Name]> {
    const { protocol } = this.#model;
    try {
      return Reflect.apply(protocol[name], protocol, given) as ReturnType<Protocol<V>[Name]>;
    } catch (error) {
      throw this.#error(name, by, [`for ${shown(given.slice(name === "durable" ? 0 : 1))} it threw ${said(error)}`]);
    }
  }

  #raisedEvent(event: Event<V>, by: Raising): Event<V> {
    if (event.type !== "receive") return event;
    return { ...event, message: this.#raised("message", event.message, by) };
  }

  #raisedEffect(effect: Effect, by: Raising): Effect {
    return effect.type === "send" ? { ...effect, message: this.#raised("message", effect.message, by) } : effect;
  }

  /** The other epochs to test for a call of some kind, with this value as its argument. */
  #raisings(kind: string, part: Part, value: unknown): readonly Raising[] {
    return this.#trial.raisingsOf(
      () => ascending(this.#epochsIn(part, value)),
      () => kind,
    );
  }

  /** The epochs in a value. */
  #epochsIn(part: Part, value: unknown): readonly number[] {
    return this.#known(value, part, () => this.#relative.shifting.epochsIn(part, value));
  }

  #raised<T>(part: Part, value: T, by: Raising): T {
    return this.#known(value, `${part} with ${by.words}`, () =>
      frozen(this.#relative.shifting.text(part, value, by.shift)),
    );
  }

  /** What was found about a value, computed once in a run. */
  #known<T>(value: unknown, what: string, find: () => T): T {
    let known = this.#found.get(value);
    if (known === undefined) this.#found.set(value, (known = new Map()));
    if (!known.has(what)) known.set(what, find());
    return known.get(what) as T;
  }

  #compare(name: string, by: Raising, input: unknown, output: unknown, other: unknown, expected: unknown): void {
    if (canonical(other) === canonical(expected)) return;
    throw this.#error(name, by, [
      `for ${shown(input)} it returned ${shown(output)};`,
      `with ${by.words} it returned ${shown(other)},`,
      `  but ${shown(expected)} was expected`,
    ]);
  }

  #error(name: string, by: Raising, lines: readonly string[]): ProtocolError {
    return new ProtocolError(
      this.#trial.code,
      [
        `${this.#space.name}: ${name} ${this.#trial.problem} (tested with ${by.words})`,
        ...lines.map((line) => `  ${line}`),
        `  ${this.#trial.remedy}`,
      ].join("\n"),
    );
  }
}
