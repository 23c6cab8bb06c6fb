/** The one way to a verdict. `plan.ts` has its steps. */

import type { Model } from "../../../spec/model.ts";
import type { Vocabulary } from "../../../spec/vocabulary.ts";
import { finish } from "../explore/explore.ts";
import { dropOptions, readInput } from "../explore/input.ts";
import { markUncalled } from "../explore/tested.ts";
import { checkModel } from "../semantics/check-model.ts";
import { checkScenario } from "../semantics/check-scenario.ts";
import type { Scenario } from "../semantics/scenario.ts";
import { checkLimits, type Progress } from "../state-space/limits.ts";
import { conclude, listVerdictsSoFar } from "./conclude.ts";
import { countRuns } from "./count-runs.ts";
import { type Decision, replaceResults } from "./decision.ts";
import { isElsewhere } from "./evidence.ts";
import { areAlike } from "./facts.ts";
import { Inquiry } from "./inquiry.ts";
import { addNotes, noteGrowth } from "./notes.ts";
import { type DecideOptions, decideKeys } from "./options.ts";
import { decideOtherLinks } from "./other-links.ts";
import { followPlan } from "./plan.ts";
import { decidePromises, isPartlyPromised } from "./store-promises.ts";
import { addTrial } from "./trial.ts";

export type { DecideOptions };

/**
 * Decides the claims of a model in a scenario, as the command `check` does. {@link judge} says whether that is a pass.
 *
 * @remarks
 * It begins breadth first, takes random runs, and tries other searches if there are many states. The same input gives the
 * same result.
 *
 * @throws InputError if the model, the scenario or an option is invalid
 * @throws ProtocolError if the protocol breaks its contract; a {@link StepError} with a run if it throws in a step
 *
 * @example
 * ```ts
 * import { calmScenario, decide } from "interregnum/model";
 * import { raftModel } from "interregnum/raft/model";
 *
 * const { verdicts } = decide(raftModel, calmScenario, { claims: ["at most one leads"] });
 * ```
 */
export function decide<V extends Vocabulary>(
  model: Model<V>,
  scenario: Scenario,
  options: DecideOptions = {},
): Decision {
  return finish(deciding(model, scenario, options));
}

/** Does the same as {@link decide}, and yields its progress. */
export function* deciding<V extends Vocabulary>(
  model: Model<V>,
  scenario: Scenario,
  options: DecideOptions = {},
): Generator<Progress, Decision> {
  return addTrial(yield* answering(model, scenario, options));
}

/** Does the same, and leaves out the field `trial`. The commands, the pages and the functions for tests all call this. */
export function* answering<V extends Vocabulary>(
  model: Model<V>,
  scenario: Scenario,
  options: DecideOptions,
): Generator<Progress, Decision> {
  const complete = checkModel<Vocabulary>(model, "decide");
  const unknown = readInput(complete, scenario, options, "decide", decideKeys);
  checkScenario(complete, scenario);
  checkLimits(options);
  const decideOne = options.linkPlacements === undefined ? decideScenario : decidePair;
  const given = yield* decideOne(complete, dropOptions(scenario), options);
  const forOthers = { ...narrowToPart(options), linkPlacements: undefined };
  const decision = yield* decideOtherLinks(complete, given, options, (asked, part) =>
    decideOne(asked, part, forOthers),
  );
  const unused = [...new Set([...unknown, ...(decision.unused ?? [])])];
  return { ...decision, ...(unused.length > 0 && { unused }) };
}

function* decideScenario(model: Model, scenario: Scenario, options: DecideOptions): Generator<Progress, Decision> {
  // The first violation of such a claim may break no promise, and the other claims still need their verdicts.
  const hasParts = model.claims.some((claim) => isPartlyPromised(claim, scenario, model, options.fairness));
  const forWhole = hasParts ? { ...options, endAtViolation: false } : options;
  const whole = yield* inquire(new Inquiry(model, scenario, forWhole));
  return yield* decidePromises(model, whole, options, (promised, part, fairness) =>
    inquire(new Inquiry(promised, part, { ...narrowToPart(forWhole), fairness, symmetry: false })),
  );
}

/** An expected table has one set of bounds for all places of a missing link. Where these do not fit, others are chosen. */
function* decidePair(model: Model, scenario: Scenario, options: DecideOptions): Generator<Progress, Decision> {
  const found = yield* decideScenario(model, scenario, options);
  const open = found.verdicts.filter((one) => one.verdict === "undecided" && !(one.wayBack ?? one.longWalk));
  if (options.recorded === undefined || open.length === 0 || found.stopped === "violated") return found;
  const again = yield* decideScenario(model, scenario, { ...options, recorded: undefined });
  return replaceResults(
    found,
    again.verdicts.filter(({ claim }) => open.some((one) => one.claim === claim)),
  );
}

/** The options for a part. The files, the threads and the page belong to the given scenario. */
function narrowToPart(options: DecideOptions): DecideOptions {
  const { claims, checkpoints, resume, disk, crew, profile, fitted, onVerdicts, ...forParts } = options;
  return forParts;
}

function* inquire(inquiry: Inquiry): Generator<Progress, Decision> {
  for (const progress of followPlan(inquiry)) {
    inquiry.options.onVerdicts?.(listVerdictsSoFar(inquiry));
    yield addGrowth(inquiry, progress);
  }
  const found = inquiry.refusals.explain(yield* noteGrowth(inquiry, conclude(inquiry)));
  // Each counterexample is taken in the given scenario, and then in its own.
  const decision = found.verdicts
    .filter((one) => isElsewhere(one, found.scenario))
    .reduce(
      (known, one) => countRuns(inquiry.model, known, [one], one.evidence.scenario),
      countRuns(inquiry.model, found, found.verdicts),
    );
  const noted = yield* addNotes(inquiry, decision);
  return { ...noted, verdicts: markUncalled(noted.verdicts) };
}

/** Adds what long walks have seen to grow in the given scenario. */
function addGrowth({ facts, given }: Inquiry, progress: Progress): Progress {
  const known = facts.growths.find(
    ({ scenario, isBrief, growth }) => growth && !isBrief && areAlike(scenario, given.scenario),
  );
  return known === undefined ? progress : { ...progress, endless: known.growth! };
}
