/** Resumes a search whose checkpoint was written before its crisis, its algorithm or its claims changed. */

import { SubjectDifference } from "../../checker/explicit/checkpoint/subject.ts";
import { type Decision, type ExploreOptions, InputError, type Progress, type Scenario } from "../../checker/index.ts";

export type Search = (scenario: Scenario, options: ExploreOptions) => Generator<Progress, Decision>;

/** The parts of a checkpoint's subject that come from the model, and not from the command line. */
const ofTheModel: readonly string[] = ["timers", "possible requests", "claims"];

/**
 * What has changed in the model, if that is why a checkpoint was refused; otherwise `null`.
 *
 * @param hasNamedClaims - whether `--claim` was given. Then only the witnesses come from the model
 */
export function explainChange(error: unknown, hasNamedClaims: boolean): string | null {
  if (error instanceof SubjectDifference) {
    const { aspects, there, here } = error;
    const named = (claims: unknown): string =>
      String(Array.isArray(claims) && claims.filter((claim) => !String(claim).includes("(sometimes")));
    if (hasNamedClaims && named(there["claims"]) !== named(here["claims"])) return null;
    return aspects.every((aspect) => ofTheModel.includes(aspect)) ? `its ${aspects.join(" and ")} differ` : null;
  }
  if (!(error instanceof InputError)) return null;
  if (error.code === "checkpoint-protocol") return "its steps differ";
  if (error.code === "checkpoint-claims") return "its claims differ";
  return error.code === "checkpoint-bounds" ? "its bounds differ" : null;
}

/** The options that say what the user has chosen beside a crisis. */
interface CrisisGiven {
  readonly crisis: string | undefined;
  readonly crashing: unknown;
  readonly "missed-ticks": number | undefined;
  readonly "extra-ticks": number | undefined;
  readonly "late-ticks": number | undefined;
}

/** The ticks that these crises had before they were derived from the timers. */
const earlierTicks = [
  { crisis: "paused-process", option: "missed-ticks", field: "missedTicks", ticks: 3 },
  { crisis: "fast-clock", option: "extra-ticks", field: "extraTicks", ticks: 3 },
  { crisis: "late-messages", option: "late-ticks", field: "lateTicks", ticks: 2 },
] as const;

/**
 * The scenario that a crisis had in an earlier release, if the checkpoint was refused because it has that one;
 * otherwise `null`. Faults then had fixed ticks, and a crash could also stop the store of a lease.
 *
 * @param scenario - with the ticks that follow from the timers alone, which a pause also had for a while
 */
export function findEarlierScenario(error: unknown, scenario: Scenario, given: CrisisGiven): Scenario | null {
  if (!(error instanceof SubjectDifference)) return null;
  const { aspects, there } = error;
  const { crashing: _, ...anyCrash } = scenario;
  for (const { crisis, option, field, ticks } of earlierTicks) {
    if (given.crisis !== crisis || given[option] !== undefined) continue;
    const earlier = [ticks, scenario[field]].find((each) => each === there[field]);
    return aspects.includes(field) && earlier !== undefined ? { ...scenario, [field]: earlier } : null;
  }
  const wasAny = aspects.includes("crashing") && there["crashing"] === undefined;
  return given.crisis === "leader-crash" && given.crashing === undefined && wasAny ? anyCrash : null;
}

/** What is done if a checkpoint is refused. */
export interface Fallbacks {
  /** The scenario in which to resume it instead, if there is one. */
  findEarlier(error: unknown): Scenario | null;
  /** Whether to search again without it. */
  mayRestart(error: unknown): boolean;
}

/** Runs a search, from its checkpoint if that is possible. */
export function* resumeOrRestart(
  search: Search,
  scenario: Scenario,
  options: ExploreOptions,
  { findEarlier, mayRestart }: Fallbacks,
): Generator<Progress, Decision> {
  const { resume, ...afresh } = options;
  try {
    return yield* search(scenario, options);
  } catch (error) {
    const earlier = resume === undefined ? null : findEarlier(error);
    if (earlier !== null)
      return yield* resumeOrRestart(search, earlier, options, { findEarlier: () => null, mayRestart });
    if (resume === undefined || !mayRestart(error)) throw error;
  }
  return yield* search(scenario, afresh);
}
