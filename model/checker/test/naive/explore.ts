import { type Claim, isLiveness, type StepClaim } from "../../../../spec/claim.ts";
import type { History } from "../../../../spec/history.ts";
import type { Model } from "../../../../spec/model.ts";
import type { Vocabulary } from "../../../../spec/vocabulary.ts";
import type { VerdictName } from "../../state-space/claims.ts";
import { loweredNaively, spreadOf } from "./epochs.ts";
import type { NaiveScenario } from "./scenario.ts";
import { inFlight, keyOf, type NaiveState, type Setting } from "./state.ts";
import { initialStates, type Move, type Row, rows, successors } from "./successors.ts";
import { viewOf, worldOf } from "./view.ts";

export { canonical } from "./state.ts";

/** The verdict on a claim, and the number of steps if a single state or step decided it. */
export interface NaiveVerdict {
  readonly claim: string;
  readonly verdict: VerdictName;
  readonly steps?: number;
}

/** The result, with the terms of docs/reference/semantics.md. */
export interface NaiveResult {
  readonly states: number;
  readonly initial: number;
  readonly transitions: number;
  readonly generated: number;
  readonly depth: number;
  readonly cut: number;
  readonly terminal: number;
  readonly verdicts: readonly NaiveVerdict[];
  /** The number of transitions for each row of the table of transitions. */
  readonly taken: Readonly<Record<Row, number>>;
}

/** The options of {@link exploreNaively}. */
export interface NaiveOptions {
  /** The names of the claims to decide; by default, all. Their witnesses are included. */
  readonly claims?: readonly string[];
  /** The most states to explore: an integer of at least 1. */
  readonly limit?: number;
  /** Whether to merge states that differ only by a shift of all epochs; `false` by default. */
  readonly relativeEpochs?: boolean;
  /** Whether it ends as soon as the first claim is decided. */
  readonly endsEarly?: boolean;
  /** Called for each stored state after its transitions were taken. Initial states come first. */
  readonly onState?: (visit: NaiveVisit) => void;
}

/** A stored state, and the results of its transitions. */
export interface NaiveVisit {
  readonly state: NaiveState;
  readonly depth: number;
  readonly transitions: number;
  readonly cut: number;
}

/**
 * Explores every reachable state of `model` in the simplest way.
 *
 * @remarks
 * This was written from docs/reference/semantics.md, without reading the engine, and the tests compare both. It should
 * be obviously correct, not fast. It explores to the end by default, and does not check its input.
 *
 * @returns the result, or `null` if there are more than `limit` states
 */
export function exploreNaively<V extends Vocabulary>(
  model: Model<V>,
  scenario: NaiveScenario,
  options?: Omit<NaiveOptions, "limit">,
): NaiveResult;
export function exploreNaively<V extends Vocabulary>(
  model: Model<V>,
  scenario: NaiveScenario,
  options?: NaiveOptions,
): NaiveResult | null;
export function exploreNaively<V extends Vocabulary>(
  model: Model<V>,
  scenario: NaiveScenario,
  {
    claims,
    limit = Number.POSITIVE_INFINITY,
    relativeEpochs = false,
    endsEarly = false,
    onState = () => {},
  }: NaiveOptions = {},
): NaiveResult | null {
  const setting = settingOf(model as unknown as Model, scenario, claims);
  const seen = new Set<string>();
  const decided = new Map<Claim, number>();
  const taken = Object.fromEntries(rows.map((row) => [row, 0])) as Record<Row, number>;
  const queue: { readonly state: NaiveState; readonly depth: number }[] = [];
  let [transitions, cut, terminal] = [0, 0, 0];

  const store = (reached: NaiveState, depth: number): void => {
    const state = relativeEpochs ? loweredNaively(setting, reached) : reached;
    const key = keyOf(state);
    if (seen.has(key)) return;
    seen.add(key);
    queue.push({ state, depth });
    for (const claim of setting.claims) {
      if (!decided.has(claim) && isDecidedByState(setting, claim, state)) decided.set(claim, depth);
    }
  };

  const show = (before: NaiveState, move: Move, depth: number): void => {
    for (const claim of setting.claims) {
      if (!decided.has(claim) && isDecidedByStep(setting, claim, before, move)) decided.set(claim, depth);
    }
  };

  for (const state of initialStates(setting, (before, move) => show(before, move, 0))) store(state, 0);
  const initial = queue.length;

  // Iterating over the queue also visits what is added meanwhile. This makes the search breadth-first.
  for (const { state, depth } of queue) {
    if (queue.length > limit) return null;
    if (endsEarly && decided.has(setting.claims[0]!)) break;
    const [transitionsBefore, cutBefore] = [transitions, cut];
    if (depth === scenario.bounds["depth"]) {
      cut += 1;
      onState({ state, depth, transitions: 0, cut: 1 });
      continue;
    }
    let stuck = true;
    for (const move of successors(setting, state)) {
      stuck = false;
      if (isBeyondBounds(setting, move.after)) {
        cut += 1;
        continue;
      }
      transitions += 1;
      taken[move.row] += 1;
      show(state, move, depth + 1);
      store(move.after, depth + 1);
    }
    if (stuck) terminal += 1;
    onState({ state, depth, transitions: transitions - transitionsBefore, cut: cut - cutBefore });
  }

  const { depth } = queue.at(-1)!;
  const verdicts = setting.claims.map((claim) => verdictOn(claim, decided.get(claim), cut > 0));
  const generated = transitions + initial;
  return { states: queue.length, initial, transitions, generated, depth, cut, terminal, verdicts, taken };
}

/** The model in the scenario, with the selected claims and their witnesses. */
export function settingOf(model: Model, scenario: NaiveScenario, names: readonly string[] | undefined): Setting {
  const selected = model.claims.filter((claim) => names === undefined || names.includes(claim.name));
  const claims = new Map<string, Claim>(selected.map((claim) => [claim.name, claim]));
  for (const { witness } of selected) {
    if (witness !== undefined && !claims.has(witness.name)) claims.set(witness.name, witness);
  }
  const histories = new Map<string, History<Vocabulary, unknown>>();
  for (const { history } of claims.values()) if (history !== undefined) histories.set(history.name, history);
  return { model, scenario, claims: [...claims.values()], histories: [...histories.values()] };
}

/** Whether a state is beyond a bound, other than that on depth. */
export function isBeyondBounds(setting: Setting, state: NaiveState): boolean {
  const { model, scenario } = setting;
  return Object.entries(scenario.bounds).some(([name, greatest]) => {
    if (name === "depth") return false;
    if (name === "inflight") return inFlight(state) > greatest;
    if (name === "spread") return spreadOf(setting, state) > greatest;
    const running = state.processes.filter(({ status }) => status !== "down");
    return running.some((process) => model.bounds![name]!(process.state) > greatest);
  });
}

function isAboutSteps(claim: Claim): claim is StepClaim {
  return claim.kind === "everyStep" || claim.kind === "monotone";
}

/** Whether `state` alone decides `claim`, as a counterexample or as an example of a `sometimes`. */
export function isDecidedByState(setting: Setting, claim: Claim, state: NaiveState): boolean {
  if (isAboutSteps(claim) || isLiveness(claim)) return false;
  const holds = claim.holds(worldOf(setting, state, claim.history?.name));
  return claim.kind === "always" ? !holds : holds;
}

/** Whether a step of the acting process is a counterexample to `claim`. */
function isDecidedByStep(setting: Setting, claim: Claim, state: NaiveState, { actor, after, step }: Move): boolean {
  if (actor === null || !isAboutSteps(claim)) return false;
  const was = viewOf(setting, state, actor);
  const is = viewOf(setting, after, actor);
  return !claim.holds(was, is, worldOf(setting, after, claim.history?.name), step ?? { event: null, effects: [] });
}

function verdictOn(claim: Claim, steps: number | undefined, bounded: boolean): NaiveVerdict {
  // Claims about infinite runs do not depend on single states and steps: see judgeNaively.
  if (isLiveness(claim)) return { claim: claim.name, verdict: "undecided" };
  const found = claim.kind === "sometimes" ? "holds" : "violated";
  if (steps !== undefined) return { claim: claim.name, verdict: found, steps };
  if (claim.kind === "sometimes") return { claim: claim.name, verdict: bounded ? "undecided" : "violated" };
  return { claim: claim.name, verdict: bounded ? "holds within bounds" : "holds" };
}
