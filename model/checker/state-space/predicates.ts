/** Calls the predicates of claims, and records what they read. */

import type { Claim } from "../../../spec/claim.ts";
import type { Link } from "../../../spec/scenario.ts";
import type { Vocabulary } from "../../../spec/vocabulary.ts";
import type { StepView, View, World } from "../../../spec/world.ts";
import { hasFailingLinks, listCutLinks } from "../semantics/cuts.ts";
import type { ProtocolCache } from "../semantics/protocol-cache.ts";
import type { Cells } from "./cells.ts";
import { answered } from "./claims.ts";
import type { Environments } from "./environments.ts";
import type { HistoryValues } from "./histories.ts";
import type { Change, Observations, ReadSet, WorldSource } from "./observations.ts";
import { WorldView } from "./observations.ts";

/** A state, or the step to it, on which a predicate is called. */
export interface Situation {
  readonly vector: ArrayLike<number>;
  readonly environment: number;
  /** For a step: the state before it, the change, and the number of the change or -1. */
  readonly step?: { readonly before: ArrayLike<number>; readonly change: Change; readonly number: number };
  /** Replaces the messages of the step, if its states were mapped and its call was not. */
  readonly mapStep?: (step: StepView) => StepView;
  /** The same under all other names, once symmetry has tested a claim on it. Stored answers are valid for these too. */
  renamed?: readonly Situation[];
}

/** Replaces the arguments of a predicate. It must read a part only when the predicate does. */
export interface Lens {
  view(view: View): View;
  world(world: World, claim: Claim): World;
  step(step: StepView): StepView;
}

/** Tests that a claim gives the same answer in all situations that a reduction merges. */
export interface ClaimTest {
  /**
   * @param further - runs the earlier tests on another situation, so that compositions are tested
   * @throws InputError if an answer differs
   */
  run(claim: number, answer: boolean, situation: Situation, further: (image: Situation) => void): void;
}

/**
 * The predicates of all claims.
 *
 * @remarks
 * The views that a predicate gets are created for each call, so that it cannot remember by them what
 * it has read before.
 *
 * What a predicate reads in the tests of a reduction counts as read in the situation itself. So a stored answer is
 * reused only where all tested images look the same as well.
 */
export class Predicates<V extends Vocabulary> {
  /**
   * What claims have read so far, other than projections, faults, history variables and the step
   * itself: whether they have read local states, and which claim has read messages, or -1.
   */
  readonly reads: { states: boolean; inboxOf: number } = { states: false, inboxOf: -1 };
  /** What the last predicate has read. */
  readonly lastRead: ReadSet;
  /** The tests of the reductions that are on. */
  readonly tests: ClaimTest[] = [];
  /** The claims that are known to pass these tests, and whose history variables are. */
  untested = 0;
  /** How often a predicate was called, also in tests. */
  calls = 0;

  readonly #claims: readonly Claim<V>[];
  readonly #protocol: ProtocolCache<V>;
  readonly #observations: Observations<V>;
  readonly #source: WorldSource;
  #cells!: Cells<V>;
  #current: Situation = { vector: [], environment: 0 };

  constructor(
    claims: readonly Claim<V>[],
    protocol: ProtocolCache<V>,
    environments: Environments,
    observations: Observations<V>,
    historyValues: HistoryValues<V>,
    readSet: ReadSet,
  ) {
    this.#claims = claims;
    this.#protocol = protocol;
    this.#observations = observations;
    this.lastRead = readSet;
    const historyOf = claims.map(({ history }) =>
      historyValues.histories.findIndex(({ name }) => name === history?.name),
    );
    const failedLinks = (environment: number): readonly Link[] => {
      const { configuration, cut } = environments.faultState(environment);
      if (cut < 0) return [];
      const { sides, failing } = environments.cuts[cut]!;
      const name = (position: number): number => protocol.process(configuration, position);
      return listCutLinks({ cut: [sides[0].map(name), sides[1].map(name)], failing: failing! });
    };
    this.#source = {
      processes: () =>
        this.#cells.tables.map(({ observation }, i) => observations.view(observation[this.#current.vector[i]!]!)),
      history: (environment, claim) => {
        const history = historyOf[claim]!;
        return history < 0 ? undefined : historyValues.value(environments.historyValues[environment]!, history);
      },
      faults: (environment) => environments.struck(environment),
      isPartitioned: (environment) => environments.cutIn[environment]! >= 0,
      network: { links: environments.scenario.links, store: protocol.store },
      ...(hasFailingLinks(environments.scenario) && { failedLinks }),
    };
    readSet.inboxAt = (position, time) => {
      const vector = time === "now" ? this.#current.vector : this.#current.step!.before;
      return this.#cells.inbox(position, vector[position]!);
    };
  }

  /** Sets the cells; call it once, before anything else. */
  attach(cells: Cells<V>): void {
    this.#cells = cells;
  }

  /** What a claim says of a state or a step, after the tests of the reductions. */
  ask(claim: number, situation: Situation): boolean {
    const answer = this.askUntested(claim, situation);
    if ((this.untested & (1 << claim)) === 0) this.#test(claim, answer, situation, this.tests.length);
    const { state, world, inbox } = this.lastRead;
    if (state && (world || situation.step === undefined)) this.reads.states = true;
    if (inbox) this.reads.inboxOf = claim;
    return answer;
  }

  /** What a claim says of a situation that stands for no other. */
  askUntested(claim: number, situation: Situation): boolean {
    const { lastRead } = this;
    lastRead.state = lastRead.inbox = lastRead.environment = lastRead.history = lastRead.world = lastRead.step = false;
    return this.call(claim, situation);
  }

  /** Whether a claim about steps holds for a change of observation, whatever the step and the rest of the state are. */
  holdsAnywhere(claim: number, before: number, after: number): boolean {
    const { position } = this.#observations.origin(before);
    const anywhere = new Int32Array(this.#cells.tables.length);
    const step = { before: anywhere, change: { position, before, after, call: -1, sent: -1 }, number: -1 };
    const holds = this.askUntested(claim, { vector: anywhere, environment: 0, step });
    const { lastRead } = this;
    return holds && !lastRead.world && !lastRead.inbox && !lastRead.history && !lastRead.step;
  }

  /** Calls a predicate, and adds what it reads to {@link lastRead}. */
  call(claim: number, situation: Situation, lens?: Lens): boolean {
    this.calls++;
    const called = this.#claims[claim]!;
    const given = this.listArguments(claim, situation, lens);
    return answered(called.name, () => Reflect.apply(called.holds, called, given));
  }

  /** The arguments of a predicate. They show this situation until the next one is asked about. */
  listArguments(claim: number, situation: Situation, lens?: Lens): readonly object[] {
    this.#current = situation;
    const viewWorld = (after?: readonly [number, View]): World => {
      const whole = new WorldView(this.#source, this.lastRead, situation.environment, claim, after) as unknown as World;
      return lens === undefined ? whole : lens.world(whole, this.#claims[claim] as Claim);
    };
    if (situation.step === undefined) return [viewWorld()];
    const { change } = situation.step;
    const before = this.#observations.view(change.before, "before") as View;
    const after = this.#observations.view(change.after) as View;
    const world = viewWorld([change.position, after]);
    const taken = this.#viewStep(change);
    const step = situation.mapStep?.(taken) ?? taken;
    return lens === undefined
      ? [before, after, world, step]
      : [lens.view(before), lens.view(after), world, lens.step(step)];
  }

  #test(claim: number, answer: boolean, situation: Situation, count: number): void {
    for (let i = count - 1; i >= 0; i--) {
      this.tests[i]!.run(claim, answer, situation, (image) => this.#test(claim, answer, image, i));
    }
  }

  #viewStep({ call, sent }: Change): StepView {
    const [protocol, readSet] = [this.#protocol, this.lastRead];
    const logged = protocol.callLog.steps[call];
    return {
      get event() {
        readSet.step = true;
        return logged === undefined ? null : protocol.eventOf(logged[0], logged[3]);
      },
      get effects() {
        readSet.step = true;
        const effects = logged?.[4].effects ?? [];
        return sent < 0 ? [...effects] : effects.filter(({ type }) => type === "send").slice(0, sent);
      },
    };
  }
}
