/** Lets the checker's own semantics take a run of the hunt again. Nothing else makes a finding a verdict. */
import { type Claim, isLiveness, type LivenessClaim } from "../../../spec/claim.ts";
import type { Model } from "../../../spec/model.ts";
import { copyWith } from "../../../spec/plain-state.ts";
import { isTracked, withTrackedEpochs } from "../all-epochs/index.ts";
import { catchExceptions, hideException, isException, noStepThrows } from "../explore/exception.ts";
import { exploring } from "../explore/explore.ts";
import type { ExploreOptions } from "../explore/options.ts";
import type { Verdict } from "../explore/result.ts";
import { type Retaken, type RetakeOptions, retake, retakeWithPredicates } from "../explore/retake.ts";
import { allowShortcut } from "../reduction/epochs/allowed.ts";
import { configurationsOf } from "../semantics/check-model.ts";
import type { Scenario } from "../semantics/scenario.ts";
import type { Trace } from "../semantics/trace-types.ts";
import { findEnd } from "../simulate/simulation.ts";
import type { Progress } from "../state-space/limits.ts";
import { isAftermath, withAftermath, withRoot } from "../state-space/state-space.ts";
import { type Schedule, scheduleOf } from "../trace/schedule.ts";
import { InputError } from "../util/errors.ts";

/** The limits of the search from the end of a suspicious run. */
const limits = { maxStates: 20_000, maxCells: 4_000, findsGrowth: false } as const;

/** A run, and the scenario in which it is to count. */
export interface Candidate {
  readonly model: Model;
  readonly scenario: Scenario;
  readonly schedule: Schedule;
}

function withClaim(model: Model, { witness: _, ...claim }: Claim): Model {
  return copyWith(model, { claims: [claim] });
}

/** `null` if a step is not possible, or if some step beside the run throws. A search of the scenario reports that. */
function replay(model: Model, scenario: Scenario, schedule: Schedule, options: RetakeOptions = {}): Retaken | null {
  try {
    const taken = retake(model, scenario, schedule, { parameters: schedule.parameters, ...options });
    return taken.refused === null ? taken : null;
  } catch (error) {
    if (isException(error)) return null;
    throw error;
  }
}

/** The run as a trace, whatever it decides. */
export function replayTrace({ model, scenario, schedule }: Candidate, claim: Claim): Trace | null {
  return replay(withClaim(model, claim), scenario, schedule)?.trace ?? null;
}

/** The trace up to the step that violates a claim, or that shows a `sometimes`; `null` if none does. */
export function confirmRun({ model, scenario, schedule }: Candidate, claim: Claim): Trace | null {
  const taken = replay(withClaim(model, claim), scenario, schedule);
  const [decided] = taken?.decided ?? [];
  return decided === undefined ? null : { ...taken!.trace, steps: taken!.trace.steps.slice(0, decided.step) };
}

/**
 * The trace to a step in which the protocol throws, with the error's message; `null` if it does not throw there.
 *
 * @throws InputError if the run breaks another part of the contract, or makes a claim throw
 */
export function confirmException({ model, scenario, schedule }: Candidate): ReturnType<typeof hideException> | null {
  const options = { parameters: schedule.parameters };
  const taken = retake(catchExceptions(model, scenario), scenario, schedule, options);
  const step = taken.decided.find(({ claim }) => claim === noStepThrows)?.step;
  if (step !== undefined) return hideException({ ...taken.trace, steps: taken.trace.steps.slice(0, step) });
  retake(model, scenario, schedule, options);
  for (const { name } of model.claims.filter(isLiveness)) retakeWithPredicates(model, scenario, schedule, name);
  return null;
}

/** An infinite run that violates a claim. */
export interface Loop {
  readonly trace: Trace;
  readonly liveness: NonNullable<Verdict["liveness"]>;
}

/**
 * Searches all that can follow a suspicious run. Yields progress.
 *
 * @param calm - the scenario with only the faults of the run, so that no other follows
 * @param triesOrders - whether to begin with the runs in which the processes take their steps in a fixed order. There are
 * far fewer of these, and a livelock seldom needs another
 * @returns a counterexample that begins with the run; `"none"` if there is none, and `"unknown"` if that is not known
 */
export function* confirmLoop(
  candidate: Candidate,
  claim: LivenessClaim,
  calm: Scenario,
  options: Pick<ExploreOptions, "signal" | "memory">,
  triesOrders = false,
): Generator<Progress, Loop | "none" | "unknown"> {
  const model = withClaim(candidate.model, claim);
  // A further fault or request may be the way back.
  const calmPrefix = claim.kind === "recoverable" ? null : replay(model, calm, candidate.schedule);
  // A lost write needs a restart to spare, so the calm scenario may not have the run.
  const scenario = calmPrefix === null ? candidate.scenario : calm;
  const prefix = (calmPrefix ?? replay(model, scenario, candidate.schedule))?.trace;
  if (prefix === undefined) return "none";
  const given = { ...options, parameters: prefix.parameters };
  const root: Parameters<typeof withRoot>[1] = (space) => findEnd(space, prefix);
  const positions = Array.from({ length: scenario.nodes }, (_, position) => position);
  const mayOrder = triesOrders && calmPrefix !== null && scenario.timing === "timely";
  const orders = mayOrder ? [positions, positions.toReversed()] : [];
  function* search(one: Model, isDeclared: boolean): Generator<Progress, Loop | "none" | "unknown"> {
    for (const rooted of [...orders.map((order) => withAftermath(one, root, order)), withRoot(one, root)]) {
      const shortcuts = (["relative epochs", "merged gaps"] as const).flatMap(
        (way) => allowShortcut(way, rooted, scenario, [claim])?.options ?? [],
      );
      // The tracker follows the claim, so that needs no mark.
      const ways = isDeclared ? [...shortcuts, {}] : shortcuts.map((way) => ({ ...way, needsMark: false }));
      const all = ways.map((way) => ({ ...given, ...way }));
      const found = yield* searchFromEnd({ ...candidate, model: one }, claim, { scenario, rooted }, all);
      if (typeof found !== "string" || !isAftermath(rooted)) return found;
    }
    return "unknown";
  }
  const found = yield* search(model, true);
  if (found !== "unknown" || !isTracked(model) || options.signal?.aborted === true) return found;
  const configurations = configurationsOf(model, scenario.nodes, prefix.parameters);
  const setting = { model, scenario, parameters: prefix.parameters, configurations };
  try {
    return (yield* withTrackedEpochs(setting, (one) => search(one, false))) ?? "unknown";
  } catch (error) {
    if (!(error instanceof InputError)) throw error;
    return "unknown";
  }
}

/** Tries one way after another, until one has an answer. Yields progress. */
function* searchFromEnd(
  candidate: Candidate,
  claim: LivenessClaim,
  { scenario, rooted }: { readonly scenario: Scenario; readonly rooted: Model },
  ways: readonly ExploreOptions[],
): Generator<Progress, Loop | "none" | "unknown"> {
  for (const way of ways) {
    try {
      const [found] = (yield* exploring(rooted, scenario, { ...limits, ...way })).verdicts;
      if (way.signal?.aborted === true) return "unknown";
      // What came before the end of the run may still wait for its answer.
      const forgetsPast = claim.kind === "eventually" || claim.kind === "leadsTo";
      if (found!.verdict === "holds") return forgetsPast ? "unknown" : "none";
      const trace = found!.trace && appendLoop(candidate, claim, found!.trace);
      if (trace) return { trace, liveness: found!.liveness! };
    } catch (error) {
      // Unless a tracker wants to begin again, this way does not suit the model.
      if (!(error instanceof InputError) || error.code.startsWith("tracker")) throw error;
    }
  }
  return "unknown";
}

/** The whole run with its loop, if the checker finds no fault with it. */
function appendLoop({ model, scenario, schedule }: Candidate, claim: LivenessClaim, rest: Trace): Trace | null {
  const whole = { ...schedule, steps: [...schedule.steps, ...scheduleOf(rest).steps] };
  const { epochsRise, saturation } = rest;
  const shifts = { ...(epochsRise && { epochsRise }), ...(saturation && { saturation }) };
  if (rest.repeatsFrom === undefined) {
    const trace = replay(model, scenario, whole)?.trace;
    return trace === undefined ? null : { ...trace, ...shifts };
  }
  const repeatsFrom = schedule.steps.length + rest.repeatsFrom;
  const endless = { claim: claim.name, repeatsFrom, ...shifts, epochsRise: epochsRise !== undefined };
  const taken = replay(model, scenario, whole, { endless });
  return taken?.doubt === null ? { ...taken.trace, repeatsFrom, ...shifts } : null;
}
