/** A counterexample counts for every claim that it violates, and in every scenario that has its run. */

import { type Claim, isLiveness } from "../../../spec/claim.ts";
import type { Model } from "../../../spec/model.ts";
import { identifyClaim } from "../../../spec/titles.ts";
import { isException } from "../explore/exception.ts";
import { failedParts } from "../explore/failed-parts.ts";
import type { Exploration, Verdict } from "../explore/result.ts";
import { type Retaken, type RetakeOptions, retake } from "../explore/retake.ts";
import { isClaimedIn } from "../explore/tested.ts";
import { fitFairness } from "../semantics/check-fairness.ts";
import { configurationsOf } from "../semantics/check-model.ts";
import type { Scenario } from "../semantics/scenario.ts";
import type { Trace } from "../semantics/trace-types.ts";
import { type Schedule, scheduleOf } from "../trace/schedule.ts";
import { isRefusal, withOnly } from "./search.ts";

/** A run, and the fairness that it has if it is infinite. */
export interface KnownRun {
  readonly trace: Trace;
  /** The claim for which it was found. */
  readonly claim?: string;
  readonly liveness?: Verdict["liveness"] | undefined;
}

/**
 * Takes runs again in a scenario, and looks at some claims on the way.
 *
 * @param where - the scenario, whose bounds are ignored, and the parameters
 * @returns a verdict for each claim that one of the runs violates
 */
export function replayRuns(
  model: Model,
  where: Pick<Exploration, "scenario" | "parameters">,
  claims: readonly Claim[],
  runs: readonly KnownRun[],
): readonly Verdict[] {
  const { parameters } = where;
  const scenario = { ...where.scenario, bounds: {} };
  const take = (some: readonly Claim[], schedule: Schedule, options: RetakeOptions = {}): Retaken | null => {
    try {
      return retake(
        withOnly(
          model,
          some.map(({ witness: _, ...claim }) => claim),
        ),
        scenario,
        schedule,
        { parameters, ...options },
      );
    } catch (error) {
      // Some step beside the run throws. A search of this scenario reports that.
      if (isException(error)) return null;
      // Gaps that could be merged where the loop was found may fail their test here.
      if (options.endless?.saturation !== undefined && isRefusal(error)) return null;
      throw error;
    }
  };
  const found = new Map<string, Verdict>();
  const add = (claim: Claim, trace: Trace, more: Partial<Verdict> = {}): void => {
    const claimed = isClaimedIn(
      claim,
      {
        scenario,
        configurations: configurationsOf(model, scenario.nodes, parameters),
      },
      model,
    );
    const { name, kind, under } = claim;
    const steps = trace.steps.length;
    const failed = failedParts(model, scenario, claim, trace);
    found.set(name, {
      ...identifyClaim(claim),
      kind,
      verdict: "violated",
      claimed,
      under,
      steps,
      trace,
      decidedBy: "replay",
      ...failed,
      ...more,
    });
  };
  for (const { claim: refuted, trace, liveness } of runs.toSorted(
    (a, b) => a.trace.steps.length - b.trace.steps.length,
  )) {
    const open = claims.filter(({ name, kind }) => kind !== "sometimes" && !found.has(name));
    const schedule = fitSchedule(scheduleOf(shortenLoop(trace, scenario)), scenario);
    const finite = open.filter((claim) => !isLiveness(claim));
    const taken = finite.length === 0 ? null : take(finite, schedule);
    // A run that does not begin here is taken from another initial state.
    for (const { claim: name, step } of taken?.refused?.step === 0 ? [] : (taken?.decided ?? [])) {
      const claim = finite.find((one) => one.name === name)!;
      add(claim, take([claim], { ...schedule, steps: schedule.steps.slice(0, step) })!.trace);
    }
    const { repeatsFrom, epochsRise, saturation } = trace;
    if (repeatsFrom === undefined || schedule.steps.length < trace.steps.length) continue;
    const shifts = { ...(epochsRise && { epochsRise }), ...(saturation && { saturation }) };
    // Only a loop to the very same state is certain to look the same to another claim in each pass.
    const isJudge = ({ name, kind }: Claim): boolean =>
      kind !== "recoverable" && (name === refuted || (epochsRise ?? saturation) === undefined);
    for (const claim of open.filter(isLiveness).filter(isJudge)) {
      const endless = { claim: claim.name, repeatsFrom, ...shifts, epochsRise: epochsRise !== undefined };
      const again = take([claim], schedule, { endless });
      if (again?.doubt === null)
        add(
          claim,
          { ...again.trace, repeatsFrom, ...shifts },
          { liveness: { ...liveness!, fairness: fitFairness(claim.fairness, scenario) } },
        );
    }
  }
  return [...found.values()];
}

/**
 * Replaces each missed, late or extra tick that a finite counterexample does not need by an ordinary one. A search for
 * a shortest run takes them alike, but a reader takes each for a cause.
 */
export function removeNeedlessPauses(
  model: Model,
  where: Pick<Exploration, "scenario" | "parameters">,
  claim: Claim,
  given: Trace,
): Trace {
  let trace = given;
  for (let at = 0; at < trace.steps.length && trace.repeatsFrom === undefined; at++) {
    const step = trace.steps[at]!;
    if (!step.action.type.endsWith("Tick")) continue;
    const steps = trace.steps.with(at, { ...step, action: { type: "tick" } });
    trace = replayRuns(model, where, [claim], [{ trace: { ...trace, steps } }])[0]?.trace ?? trace;
  }
  return trace;
}

/** The runs that violate a claim. */
export function listCounterexamples(verdicts: readonly Verdict[]): readonly KnownRun[] {
  return verdicts.flatMap(({ claim, verdict, trace, liveness }) =>
    verdict === "violated" && trace ? [{ claim, trace, liveness }] : [],
  );
}

/** The most steps of a loop that are taken on a duplicating network. */
const mostStepsOfALoop = 100;

/** A fair loop can have thousands of steps. A duplicating network keeps all their messages, so each would be slower. */
function shortenLoop(trace: Trace, { network }: Scenario): Trace {
  const { steps, repeatsFrom, epochsRise, saturation } = trace;
  const hasNewMessages = repeatsFrom !== undefined && (epochsRise ?? saturation) !== undefined;
  if (network !== "duplicating" || !hasNewMessages) return trace;
  return { ...trace, steps: steps.slice(0, repeatsFrom + mostStepsOfALoop) };
}

/** The same run on a slow network. There no tick passes, and a message that is lost or cut off just never arrives. */
function fitSchedule(schedule: Schedule, { timing, network }: Scenario): Schedule {
  if (timing !== "asynchronous") return schedule;
  const keeps = network === "duplicating";
  const { timers: _, ...rest } = schedule;
  const steps = schedule.steps.flatMap(({ action }): Schedule["steps"] => {
    if (/tick$/i.test(action.type) || (keeps && ["drop", "cut", "heal"].includes(action.type))) return [];
    return [{ action: keeps && action.type === "duplicate" ? { ...action, type: "deliver" } : action }];
  });
  return { ...rest, steps };
}
