/** Looks for a run in which something rises again and again. It needs no search, so it is as quick for a large model. */
import type { Claim } from "../../../spec/claim.ts";
import type { Model } from "../../../spec/model.ts";
import { toJson } from "../../../spec/values.ts";
import type { Vocabulary } from "../../../spec/vocabulary.ts";
import { type Aim, type GlobalChoice, type LocalChoices, RandomWalker } from "../explicit/random-walk.ts";
import type { ExploreOptions } from "../explore/options.ts";
import { RelativeEpochs } from "../reduction/epochs/relative.ts";
import { findForeign } from "../semantics/foreign.ts";
import { measuresOf, nameBound } from "../semantics/measures.ts";
import type { Scenario } from "../semantics/scenario.ts";
import type { StepAction } from "../semantics/trace-types.ts";
import { globalTransitions, transitionKinds } from "../semantics/transition-kinds.ts";
import { selectedClaims } from "../state-space/claims.ts";
import type { Growth } from "../state-space/growth.ts";
import type { Progress } from "../state-space/limits.ts";
import { openStateSpace } from "../state-space/open.ts";
import type { StateSpace } from "../state-space/state-space.ts";
import { InputError } from "../util/errors.ts";
import { type Choose, choosingBy } from "../util/random.ts";
import { type Facts, recallGrowth } from "./facts.ts";
import { findRisingEpoch, risesOfAField } from "./rising-epoch.ts";

/** How often a field must rise if it is only to be bounded. A bound on a counter that has an end gives no wrong verdict. */
const risesForABound = 40;

/** The options of the search that may have no end. */
export interface GrowthOptions extends ExploreOptions {
  /** Whether the result only chooses a bound, so that far shorter walks are enough. */
  readonly isBrief?: boolean;
}

/** The length of an inbox that counts as growing, for each process that can send to it. */
const lengthOfAnInbox = 64;

/** A field that multiplies is not followed beyond this length: the states would fill the memory. */
const greatestLength = 100_000;

/** A walk ends after this many steps without a new maximum, for each process. */
const stepsInVain = 100;

/** How a walk is aimed. Elections fail again and again if all timers are equally long and run out before messages arrive. */
interface Habit {
  /** Timeouts come first while no inbox is longer than this, or in one of five steps. */
  readonly haste: number | "now and then";
  readonly hasEqualTimers: boolean;
  readonly hasFaults: boolean;
}

const habits: readonly Habit[] = [
  { haste: 4, hasEqualTimers: true, hasFaults: false },
  { haste: -1, hasEqualTimers: false, hasFaults: false },
  ...[true, true, false, false, false, false].map((hasEqualTimers) => ({ haste: 4, hasEqualTimers, hasFaults: true })),
  { haste: Number.POSITIVE_INFINITY, hasEqualTimers: false, hasFaults: false },
];

/** On a slow network, this also lets the term of a protocol rise that asks before it holds an election. */
const restless: Habit = { haste: "now and then", hasEqualTimers: false, hasFaults: false };

/** A walk yields after this many steps. All walks together can take seconds, and a Ctrl-C must not wait for them. */
const stepsAtOnce = 500;

/**
 * A field of the state or an inbox that keeps growing in some run; `null` if a few walks find none. The same each time,
 * unless it is interrupted. Yields now and then.
 */
export function* findGrowingRun(
  model: Model,
  scenario: Scenario,
  options: GrowthOptions,
): Generator<void, Growth | null> {
  if (scenario.bounds["depth"] !== undefined) return null;
  if (options.relativeEpochs === true) return yield* walkWith(() => [], model, scenario, options);
  // The walks evaluate no claim, but its history variable may be what grows.
  const listAll = (): readonly Claim[] => selectedClaims(model, options.claims).filter(({ history }) => history);
  if (options.isBrief === true) return yield* walkWith(listAll, model, scenario, options);
  // One that shifts with epochs makes each step slow if these rise. Then the states show it, so it comes last.
  const isSlow = ({ history }: Claim): boolean => history?.shift !== undefined;
  const found = yield* walkWith(() => listAll().filter((claim) => !isSlow(claim)), model, scenario, options);
  const walked = found ?? (model.claims.some(isSlow) ? yield* walkWith(listAll, model, scenario, options) : null);
  return walked ?? (yield* findRisingEpoch(model, scenario, options));
}

/** What {@link findGrowingRun} sees grow, unless earlier walks have answered that. Yields progress. */
export function* recallOrFindGrowth(
  model: Model,
  scenario: Scenario,
  options: GrowthOptions,
  facts: Facts,
): Generator<Progress, Growth | null> {
  const { isBrief = false, relativeEpochs = false, signal } = options;
  const histories = selectedClaims(model, undefined).flatMap(({ history }) => history?.name ?? []);
  const asked = { scenario, isBrief, relativeEpochs, histories };
  const known = recallGrowth(facts, asked);
  if (known !== undefined) return known;
  const walks = findGrowingRun(model, scenario, options);
  let next = walks.next();
  for (; next.done !== true; next = walks.next()) yield { states: 0, transitions: 0, depth: 0, frontier: 0 };
  const growth = next.value;
  if (signal?.aborted !== true) facts.growths.push({ ...asked, growth });
  return growth;
}

function* walkWith(
  selectHistories: () => readonly Claim[],
  model: Model,
  scenario: Scenario,
  options: GrowthOptions,
): Generator<void, Growth | null> {
  try {
    const opened = openStateSpace("decide", model, scenario, selectHistories, options.parameters);
    const isRestless = options.isBrief === true && scenario.timing === "asynchronous";
    for (const [seed, habit] of (isRestless ? [...habits, restless, restless] : habits).entries()) {
      if (
        habit.hasFaults &&
        opened.space.localKinds(firstEnvironment(opened.space)).length === 1 &&
        scenario.partitions === 0
      )
        continue;
      const found = yield* walk(opened.model, opened.space, habit, choosingBy(seed), options);
      if (found !== null) return found;
    }
    return null;
  } catch (error) {
    // The search itself reports a faulty protocol, with a run, if it gets that far.
    if (error instanceof InputError) return null;
    throw error;
  }
}

function firstEnvironment({ environments, evaluator }: StateSpace<Vocabulary>): number {
  return environments.initial(0, evaluator.historyValues.initial());
}

function* walk(
  model: Model,
  space: StateSpace<Vocabulary>,
  habit: Habit,
  choose: Choose,
  { relativeEpochs = false, isBrief = false, signal }: GrowthOptions,
): Generator<void, Growth | null> {
  const { cells, protocol, size, scenario } = space;
  const longestInbox = (state: Int32Array): number =>
    Math.max(...cells.tables.map(({ inFlight }, i) => inFlight[state[i]!]!));
  const walker = new RandomWalker(space, aim(habit, choose, longestInbox));
  const relative = relativeEpochs ? new RelativeEpochs(space, space.epochs!) : null;
  const draw: Choose = habit.hasEqualTimers ? () => 0 : choose;
  let state = walker.begin(draw);
  // A program that cannot set its state repeats the whole run for each step.
  const usualRises = findForeign(model.protocol)?.setsState === false ? risesOfAField / 10 : risesOfAField;
  // This network keeps every message. So its inboxes grow with any field that is sent, and the field is the better bound.
  const briefRises = scenario.network === "duplicating" ? risesForABound / 4 : risesForABound;
  const rises = isBrief ? briefRises : usualRises;
  const ofStates = new Maxima(rises);
  const loose = { state: new Maxima(rises), message: new Maxima(rises), history: new Maxima(rises) };
  const histories = space.evaluator.historyValues.values;
  let [messagesSeen, historiesSeen] = [0, 0];
  const seen = new Set<number>();
  let first: unknown;
  for (let inVain = 0, longest = 0, steps = 1; inVain < stepsInVain * size; inVain++, steps++) {
    if (steps % stepsAtOnce === 0) yield;
    if (signal?.aborted === true) return null;
    const step = walker.step(state, draw);
    if (step === null || step === "quiet") return null;
    state = step.state;
    relative?.normalise(state);
    if (longestInbox(state) > longest) [longest, inVain] = [longestInbox(state), 0];
    if (longest > lengthOfAnInbox * size && scenario.bounds["inflight"] === undefined) {
      return { field: null, most: longest, step: null, bound: "inflight" };
    }
    const { status, local } =
      step.by === undefined ? { status: "gone", local: -1 } : cells.core(step.by.position, state[step.by.position]!);
    const isNew = status === "up" && !seen.has(local);
    const values = isNew ? [protocol.locals.value(local)] : [];
    if (isNew) seen.add(local);
    first ??= values[0];
    const action = (): StepAction | null => (step.by === undefined ? null : (toJson(step.action) as StepAction));
    if (ofStates.add(values)) inVain = 0;
    if (ofStates.grown !== null) {
      if (nameBound(ofStates.grown.field) in scenario.bounds) return null;
      const hasRisen = ([, measure]: [string, (state: unknown) => number]): boolean =>
        measure(values[0]) - measure(first) > rises / 10;
      const unset = Object.entries(model.bounds ?? {}).filter(([name]) => !(name in scenario.bounds));
      const bound = unset.find(hasRisen)?.[0] ?? null;
      return { ...ofStates.grown, step: action(), bound };
    }
    // A walk with relative epochs lowers them, and so makes values that no run has.
    if (relative !== null) continue;
    const others = { state: values, message: [] as unknown[], history: [] as unknown[] };
    while (messagesSeen < protocol.messages.size) others.message.push(protocol.messages.value(messagesSeen++));
    while (historiesSeen < histories.size) others.history.push(histories.value(historiesSeen++).value);
    for (const of of ["state", "message", "history"] as const) {
      if (loose[of].add(others[of], true)) inVain = 0;
      const { grown } = loose[of];
      if (grown !== null) return { ...grown, of, step: action(), bound: "depth" };
    }
  }
  return null;
}

/** Counts how often each field of some values has had a new maximum. */
class Maxima {
  /** The plainest field that has risen often enough. */
  grown: { readonly field: string; readonly most: number } | null = null;
  readonly #tops = new Map<string, { most: number; rises: number }>();
  readonly #rises: number;

  constructor(rises: number) {
    this.#rises = rises;
  }

  /** @returns whether there is a new maximum */
  add(values: readonly unknown[], isLoose = false): boolean {
    // A field of the state is named before one that copies it, since it can be bounded.
    const enough = isLoose ? 2 * this.#rises : this.#rises;
    let hasRisen = false;
    for (const [field, most] of values.flatMap((value) => [...measuresOf(value, isLoose)])) {
      const top = this.#tops.get(field) ?? { most: Number.NEGATIVE_INFINITY, rises: 0 };
      if (most <= top.most) continue;
      this.#tops.set(field, { most, rises: top.rises + 1 });
      hasRisen = true;
      const isGrown = top.rises >= enough || (most > greatestLength && /(^|\.)(length|size)$/.test(field));
      if (isGrown && field.length < (this.grown?.field.length ?? Number.POSITIVE_INFINITY))
        this.grown = { field, most };
    }
    return hasRisen;
  }
}

/** Takes timeouts first or last, and faults now and then. A partition stays. */
function aim({ haste, hasFaults }: Habit, choose: Choose, longestInbox: (state: Int32Array) => number): Aim {
  return {
    begin: () => {},
    pick: (state, choices) => {
      const single = choices.flatMap((choice): readonly (LocalChoices | GlobalChoice)[] =>
        "action" in choice
          ? [choice]
          : choice.enabledActions.map((enabled) => ({ ...choice, enabledActions: [enabled] })),
      );
      const isHasty = haste === "now and then" ? choose(5) === 0 : longestInbox(state) <= haste;
      const mayFail = hasFaults && choose(20) === 0;
      const rank = (choice: LocalChoices | GlobalChoice): number => {
        const kind = "action" in choice ? choice.action.kind : choice.kind;
        if (kind === globalTransitions.heal) return 5;
        if (kind === globalTransitions.tick) return 3;
        if (kind !== transitionKinds.free && kind !== transitionKinds.cutOff) return mayFail ? 0 : 4;
        const isTimeout = (choice as LocalChoices).enabledActions[0]!.from < 0;
        return isTimeout === isHasty ? 1 : 2;
      };
      const best = Math.min(...single.map(rank));
      const some = single.filter((choice) => rank(choice) === best);
      return some[choose(some.length)]!;
    },
  };
}
