/** Tests all claims of a model in random runs. */
import { type Claim, isLiveness } from "../../spec/claim.ts";
import type { Model } from "../../spec/model.ts";
import type { Vocabulary } from "../../spec/vocabulary.ts";
import { unmetNeedOf } from "../checker/explore/tested.ts";
import { InputError } from "../checker/util/errors.ts";
import { createFailure } from "../output/text/failure.ts";
import { aText } from "../output/text/option-rules.ts";
import { counted, listed, printable } from "../output/text/words.ts";
import { drawTrace } from "./failure.ts";
import { aNumberFrom } from "./options.ts";
import { type RunOptions, Runs } from "./run.ts";
import { kindsOfMove } from "./runs/moves.ts";
import { decodeScript, performExactly } from "./runs/script.ts";
import { shrinkRun } from "./runs/shrink.ts";
import { createStage, type Stepper } from "./runs/stepper.ts";

/** The options of {@link checkRuns}. */
export interface CheckRunsOptions extends RunOptions {
  /** The number of runs. By default 300, and fewer in large clusters: 10 with 100 processes. */
  readonly runs?: number;
  /** The same seed gives the same runs; 1 by default. */
  readonly seed?: number;
  /** Takes only this run, which a failure has printed. */
  readonly replay?: string;
  /** The path of an SVG file, into which the trace of a failure is drawn. */
  readonly diagram?: string;
}

/** What runs without a violation have shown. It says nothing about other runs. */
export interface RunsReport {
  readonly runs: number;
  /** The steps of all runs together. */
  readonly steps: number;
  /** The claims that some run could have violated, and the `sometimes` claims that became true. */
  readonly tested: readonly string[];
  /** The other claims, each with the reason. */
  readonly notTested: Readonly<Record<string, string>>;
  /** The result for people. */
  readonly text: string;
}

const rules = { runs: aNumberFrom(1), seed: aNumberFrom(0), replay: aText, diagram: aText };

/**
 * Tests the claims of a model in random runs. It does not need fast-check. It prints a warning if the witness of a
 * claim was never seen, if a claim that the options name was not tested, or if no claim was.
 *
 * @throws Error with a shrunk trace and the way to replay it, if a claim is violated. Its `cause` is the run
 * @throws InputError if the model or an option is wrong, or if the protocol breaks its contract
 */
export function checkRuns<V extends Vocabulary>(model: Model<V>, options: CheckRunsOptions = {}): RunsReport {
  const source = new Runs("checkRuns", model, options, rules);
  const {
    replay,
    seed = 1,
    runs = Math.max(10, Math.min(300, Math.ceil(15_000 / source.plan.nodes[1] ** 2))),
  } = options;
  const tally = new Tally(source);
  for (let index = 0; index < (replay === undefined ? runs : 1); index++) {
    const stepper = replay === undefined ? source.generate(seed, index) : replayRun(source, replay);
    const [first] = source.present(stepper).violated;
    tally.add(stepper);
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

/** Counts runs, and notes which claims they have tested. */
class Tally {
  readonly #source: Runs;
  readonly #sizes = new Set<number>();
  readonly #tested = new Set<string>();
  readonly #reasons = new Map<string, string>();
  /** The claims that a run would have tested if it had reached their witness. */
  readonly #unwitnessed = new Set<string>();
  #runs = 0;
  #steps = 0;

  constructor(source: Runs) {
    this.#source = source;
  }

  add({ stage: { space, claims }, moves, decided }: Stepper): void {
    const { scenario, protocol, observations } = space;
    this.#runs += 1;
    this.#steps += moves.length;
    this.#sizes.add(space.size);
    const seen = [...decided.keys()].map((claim) => claims[claim]!).filter(({ kind }) => kind === "sometimes");
    for (const { name } of seen) this.#tested.add(name);
    const explored = { scenario, configurations: protocol.configurations, hasEpochs: () => observations.hasEpochs };
    for (const claim of claims.filter((each) => this.#source.isDemanded(each, scenario))) {
      const { name, witness } = claim;
      const need = unmetNeedOf(claim, explored);
      if (need !== undefined) this.#reasons.set(name, `it needs ${need}`);
      else if (witness === undefined || seen.some((other) => other.name === witness.name)) this.#tested.add(name);
      else {
        this.#reasons.set(name, `its witness “${witness.name}” was not seen`);
        this.#unwitnessed.add(name);
      }
    }
  }

  /** A warning for each unseen witness, for each other named claim that was not tested, or for a test of nothing. */
  listWarnings(named: readonly string[]): readonly string[] {
    const empty = this.#source.claims.filter(({ name }) => this.#unwitnessed.has(name) && !this.#tested.has(name));
    const witnesses = new Set(empty.map(({ witness }) => witness!.name));
    const unseen = [...witnesses].map((witness) => {
      const names = empty.filter((claim) => claim.witness!.name === witness).map(({ name }) => `“${name}”`);
      const where = this.#tested.has(witness) ? "under the promised faults" : `in ${counted(this.#runs, "run")}`;
      const remedy = "Check that the protocol can reach it, or give more runs, more steps or other faults.";
      return `Not tested: ${listed(names)}. The witness “${witness}” was not seen ${where}. ${remedy}`;
    });
    const others = Object.entries(this.report().notTested)
      .filter(([name]) => named.includes(name) && !this.#unwitnessed.has(name))
      .map(([name, why]) => `Not tested: “${name}” (${why}).`);
    const warnings = [...unseen, ...others];
    const hasTested = this.#source.claims.some(({ kind, name }) => kind !== "sometimes" && this.#tested.has(name));
    if (hasTested || warnings.length > 0) return warnings;
    return ["No run could have violated a claim. Give an invariant that is promised under these faults."];
  }

  report(): RunsReport {
    const explain = (claim: Claim): string => {
      if (isLiveness(claim)) return "it is about infinite runs; use checkAllStates";
      if (claim.kind === "sometimes") return "it became true in no run";
      return this.#reasons.get(claim.name) ?? "it is not made under the faults of any run";
    };
    const { claims } = this.#source;
    const untested = claims.filter(({ name }) => !this.#tested.has(name)).map((claim) => [claim.name, explain(claim)]);
    const [fewest, most] = [Math.min(...this.#sizes), Math.max(...this.#sizes)];
    const size = `${fewest < most ? `${fewest} to ` : ""}${counted(most, "process", "processes")}`;
    return {
      runs: this.#runs,
      steps: this.#steps,
      tested: claims.map(({ name }) => name).filter((name) => this.#tested.has(name)),
      notTested: Object.fromEntries(untested),
      text: [
        `No claim is violated in ${counted(this.#runs, "run")} (${size}, ${counted(this.#steps, "step")}).`,
        ...untested.map(([name, why]) => printable(`Not tested: ${name} (${why}).`)),
        ...this.#source.unused.map((sentence) => printable(`Not used: ${sentence}`)),
      ].join("\n"),
    };
  }
}
