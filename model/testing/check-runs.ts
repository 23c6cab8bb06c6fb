/** Tests all claims of a model in random runs. */
import type { Model } from "../../spec/model.ts";
import type { Vocabulary } from "../../spec/vocabulary.ts";
import { InputError } from "../checker/util/errors.ts";
import { createFailure } from "../output/text/failure.ts";
import { aText } from "../output/text/option-rules.ts";
import { printable } from "../output/text/words.ts";
import { drawTrace } from "./failure.ts";
import { aNumberFrom } from "./options.ts";
import { type RunOptions, Runs } from "./run.ts";
import type { DrawnRun } from "./runs/draw.ts";
import { kindsOfMove } from "./runs/moves.ts";
import { decodeScript, performExactly } from "./runs/script.ts";
import { shrinkRun } from "./runs/shrink.ts";
import { createStage, type Stepper } from "./runs/stepper.ts";
import { type RunsReport, Tally } from "./tally.ts";

/** The options of {@link checkRuns}. */
export interface CheckRunsOptions extends RunOptions {
  /** The number of runs. By default 1,500, and fewer in large clusters: 10 with 100 processes. */
  readonly runs?: number;
  /** The same seed gives the same runs; 1 by default. */
  readonly seed?: number;
  /** Takes only this run, which a failure has printed. */
  readonly replay?: string;
  /** The path of an SVG file, into which the trace of a failure is drawn. */
  readonly diagram?: string;
}

/** A check of the contract takes ten times as long as its run. So only the first runs get one, and then one of so many. */
const sampleGap = 30;

const rules = { runs: aNumberFrom(1), seed: aNumberFrom(0), replay: aText, diagram: aText };

/**
 * Tests the claims of a model in random runs. It does not need fast-check. It prints a warning if the witness of a
 * claim was never seen, if a claim that the options name was not tested, or if no claim was.
 *
 * @remarks
 * Most runs call the reducer directly. Only the first runs, every 30th and those that fail also test its contract, such
 * as that it is deterministic. `arbitraryRuns` tests the contract in every run.
 *
 * @throws Error with a shrunk trace and the way to replay it, if a claim is violated. Its `cause` is the run
 * @throws InputError if the model or an option is wrong, or if the protocol breaks its contract
 */
export function checkRuns<V extends Vocabulary>(model: Model<V>, options: CheckRunsOptions = {}): RunsReport {
  const source = new Runs("checkRuns", model, options, rules);
  const usualRuns = Math.max(10, Math.min(1_500, Math.ceil(75_000 / source.plan.nodes[1] ** 2)));
  const { replay, seed = 1, runs = usualRuns } = options;
  const firstChecked = Math.max(3, Math.ceil(usualRuns / 75));
  const tally = new Tally(source);
  for (let index = 0; index < (replay === undefined ? runs : 1); index++) {
    const drawn = replay === undefined ? source.draw(seed, index) : null;
    const isInSample = index < firstChecked || index % sampleGap === 0;
    if (drawn !== null && !isInSample && !hasFinding(drawn)) {
      tally.addDrawn(drawn);
      continue;
    }
    const stepper = drawn === null ? replayRun(source, replay!) : source.check(drawn);
    const [first] = source.present(stepper).violated;
    tally.addChecked(stepper);
    if (first === undefined) continue;
    const fails = (other: Stepper): boolean =>
      other.broken === null && source.present(other).violated.some(({ claim }) => claim === first.claim);
    const run = source.present(replay === undefined ? shrinkRun(source.plan, stepper, fails) : stepper);
    const heading = printable(`${source.plan.model.protocol.name}: “${first.claim}” is violated`);
    throw createFailure([String(run), ...drawTrace(options.diagram, heading, run.scenario, run.trace)], run);
  }
  // Few tests read the report. A replay is one short run, which is not meant to test every claim.
  const warnings = replay === undefined ? tally.listWarnings(options.claims ?? []) : [];
  for (const warning of warnings)
    process.emitWarning(printable(`${model.protocol.name}: ${warning}`), "InterregnumWarning");
  return tally.report();
}

/** Whether a run has violated a claim, or a function of the model has thrown. */
function hasFinding({ error, watch }: DrawnRun): boolean {
  return error !== null || [...watch.decided.keys()].some(({ kind }) => kind !== "sometimes");
}

/** A replay that passes only because its steps no longer happen would look like a correction. */
function replayRun(source: Runs, text: string): Stepper {
  const script = decodeScript(text);
  const stage = createStage(source.plan.model, script.scenario, source.plan.parameters, source.watched);
  const run = source.refuseBroken(performExactly(stage, script));
  // The last move has no content if the reducer had thrown in it.
  const isComplete =
    run.moves.length >= script.moves.filter((move) => !(move.type in kindsOfMove) || move.content !== undefined).length;
  if (isComplete || source.present(run).violated.length > 0) return run;
  throw new InputError(
    "testing-replay",
    `no verdict: step ${run.moves.length + 1} of the replay is impossible\nThe model or its parameters have changed. Search again, without replay.`,
  );
}
