/** A run as tests see it, and the options that say which runs are generated. */

import type { Claim } from "../../spec/claim.ts";
import { isLiveness } from "../../spec/claim.ts";
import type { Model } from "../../spec/model.ts";
import type { Scenario } from "../../spec/scenario.ts";
import type { Vocabulary } from "../../spec/vocabulary.ts";
import { Setting } from "../checker/hunt/setting.ts";
import { Teams } from "../checker/hunt/teams.ts";
import { checkModel } from "../checker/semantics/check-model.ts";
import { listUnused, readParameters } from "../checker/semantics/known-keys.ts";
import { refuseLostClaims } from "../checker/semantics/lost-claims.ts";
import { circumstances } from "../checker/semantics/scenario.ts";
import type { Action, Snapshot, Trace } from "../checker/semantics/trace-types.ts";
import { selectedClaims } from "../checker/state-space/claims.ts";
import { snapshotOf } from "../checker/state-space/snapshots.ts";
import { traceOfActions } from "../checker/trace/trace.ts";
import { InputError } from "../checker/util/errors.ts";
import { choosingBy } from "../checker/util/random.ts";
import { claimInWords } from "../output/text/claims.ts";
import type { Rules } from "../output/text/option-rules.ts";
import { counted, printable } from "../output/text/words.ts";
import { printTrace, warnOfUnused } from "./failure.ts";
import { aNumberFrom, checkOptions, createScenario, type Faults, isDemanded, type ModelOptions } from "./options.ts";
import { checkRun, type DrawnRun, drawRun } from "./runs/draw.ts";
import { drawScenario, type Plan } from "./runs/scenarios.ts";
import { encodeScript, recordScript } from "./runs/script.ts";
import { shrinkRun } from "./runs/shrink.ts";
import { checkRunScenario, createStage, mostProcesses, type Stepper } from "./runs/stepper.ts";

/** Which runs are generated. */
export interface RunOptions extends ModelOptions {
  /**
   * The number of processes, at most 100, or the fewest and the most; `[3, 7]` by default. A failed run shrinks to
   * the fewest, or from a single number to 2.
   */
  readonly nodes?: number | readonly [fewest: number, most: number];
  /**
   * Each run has some of these faults; `{}` means none, and no requests. By default, each run has a random mix of all
   * faults.
   *
   * @remarks
   * If you give this option, the runs make requests only if you name them, as in `{ crashes: 1, requests: 2 }`.
   */
  readonly faults?: Faults;
  /** The most steps of a run. By default some runs have 12 for each process, and the others at least 300. */
  readonly steps?: number;
}

/** One run of a model. As a string, it is its trace and the way to replay it. */
export interface Run<State = unknown> {
  /** The size of the cluster, and the faults that were allowed. */
  readonly scenario: Scenario;
  /** What happened in each step. */
  readonly actions: readonly Action[];
  /** The state after the last step. */
  readonly end: Snapshot<State>;
  /** All steps, with their effects and the state after each. It is made when it is first read. */
  readonly trace: Trace<State>;
  /** The claims that must hold in this scenario and do not, each with the number of steps before the violation. */
  readonly violated: readonly { readonly claim: string; readonly step: number }[];
  /** The names of the `sometimes` claims that became true. */
  readonly witnessed: readonly string[];
  /** Give it to `checkRuns` as the option `replay`. */
  readonly replay: string;
}

const isSize = (value: unknown): boolean =>
  Number.isInteger(value) && Number(value) >= 1 && Number(value) <= mostProcesses;

const rules: Rules = {
  nodes: [
    (value) =>
      Array.isArray(value) ? value.length === 2 && value.every(isSize) && value[0] <= value[1] : isSize(value),
    `a number from 1 to ${mostProcesses}, or the fewest and the most, such as [3, 9]`,
  ],
  steps: aNumberFrom(1),
};

/** `checkAllStates` tries requests unasked, so its users would expect them here. A replay has its own scenario. */
function listUnusedRequests(model: Model, { faults, replay }: RunOptions & { readonly replay?: string }): string[] {
  const areLeftOut = faults !== undefined && faults.requests === undefined && replay === undefined;
  if (model.requests === undefined || !areLeftOut) return [];
  return [
    "The model has requests, but these runs make none. Add requests: 1 to faults, or requests: 0 if you want none.",
  ];
}

/** Generates the runs of a model, and judges them. */
export class Runs {
  readonly plan: Plan;
  /** With their witnesses. */
  readonly claims: readonly Claim[];
  /** Those that a finite run can decide. */
  readonly watched: readonly Claim[];
  /** A sentence for each part of the model that has no effect. */
  readonly unused: readonly string[];
  readonly #names: readonly string[] | undefined;

  /** @throws InputError if the model or an option is wrong */
  constructor(caller: string, given: unknown, options: RunOptions, moreRules: Rules = {}) {
    const model: Model = checkModel<Vocabulary>(given, caller);
    refuseLostClaims(given as object, caller);
    checkOptions(options, { ...rules, ...moreRules });
    this.unused = [
      ...readParameters(options.parameters, model),
      ...listUnused(model),
      ...listUnusedRequests(model, options),
    ];
    warnOfUnused(this.unused);
    const { faults, bounds = {}, steps, nodes = [3, 7] } = options;
    const [fewest, most] = typeof nodes === "number" ? [nodes, nodes] : nodes;
    const worst = createScenario(most, faults ?? {}, bounds);
    const namesProcesses = worst.links !== null || worst.crashing !== undefined;
    if (namesProcesses && fewest < most) {
      throw new InputError("testing-option", "links and crashing name processes\nGive nodes as a single number.");
    }
    checkRunScenario(model, worst);
    const parameters = options.parameters ?? model.parameters ?? null;
    const teams: Teams[] = [];
    this.plan = {
      model,
      parameters,
      findTeams: (size) => (teams[size] ??= new Teams(model, size, parameters)),
      worst: faults === undefined ? null : worst,
      bounds,
      nodes: [fewest, most],
      fewest: typeof nodes === "number" && !namesProcesses ? Math.min(2, nodes) : fewest,
      steps,
    };
    this.#names = options.claims;
    this.claims = selectedClaims(model, options.claims);
    this.watched = this.claims.filter((claim) => !isLiveness(claim));
  }

  /** A fast run that has not checked the contract. It watches the `sometimes` claims, and those that must hold in it. */
  draw(seed: number, index: number): DrawnRun {
    const { plan } = this;
    const choose = choosingBy(seed, index);
    const scenario = drawScenario(plan, choose);
    const faults = circumstances(scenario, plan.model);
    const claims = this.watched.filter((claim) => claim.kind === "sometimes" || isDemanded(claim, faults, this.#names));
    return drawRun(new Setting(plan.findTeams(scenario.nodes), scenario, claims), choose, plan.steps);
  }

  /** @throws InputError with a trace, if the model breaks its contract */
  generate(seed: number, index: number): Stepper {
    return this.check(this.draw(seed, index));
  }

  /**
   * Takes a run again by the checker's own semantics.
   *
   * @throws InputError with a trace, if the model breaks its contract
   */
  check(drawn: DrawnRun): Stepper {
    const { plan } = this;
    const run = checkRun(createStage(plan.model, drawn.scenario, plan.parameters, this.watched), drawn);
    const code = run.broken?.error.code;
    return this.refuseBroken(
      code === undefined ? run : shrinkRun(plan, run, ({ broken }) => broken?.error.code === code),
    );
  }

  refuseBroken(run: Stepper): Stepper {
    if (run.broken === null) return run;
    const { error } = run.broken;
    error.message += `\n\nThe run that leads there:\n${this.present(run)}`;
    error.stack = `${error.name}: ${error.message}`;
    throw error;
  }

  isDemanded(claim: Claim, scenario: Scenario): boolean {
    return claim.kind !== "sometimes" && isDemanded(claim, circumstances(scenario, this.plan.model), this.#names);
  }

  present(stepper: Stepper): Run {
    const { stage, states, actions, decided } = stepper;
    const { space, claims } = stage;
    const { scenario } = space;
    const found = [...decided].map(([claim, step]) => ({ claim: claims[claim]!, step }));
    const violated = found.filter(({ claim }) => this.isDemanded(claim, scenario));
    let trace: Trace | undefined;
    const run: Run = {
      scenario,
      actions: actions.map(({ action }) => action),
      violated: violated.map(({ claim, step }) => ({ claim: claim.name, step })),
      witnessed: found.filter(({ claim }) => claim.kind === "sometimes").map(({ claim }) => claim.name),
      get end() {
        return snapshotOf(space, stepper.state);
      },
      get trace() {
        return (trace ??= traceOfActions(space, states, actions));
      },
      get replay() {
        return encodeScript(recordScript(stepper));
      },
    };
    const print = (): string =>
      [
        ...violated.map(
          ({ claim, step }) =>
            `Violated: ${printable(claimInWords(claim.name, claim.kind))} (after ${counted(step, "step")})`,
        ),
        printTrace(scenario, run.trace),
        "",
        "To run it again, give checkRuns this option:",
        `  replay: "${run.replay}"`,
      ].join("\n");
    // Test runners read all enumerable fields of a cause, and a long trace of a large cluster takes seconds.
    const hidden = { enumerable: false };
    return Object.defineProperties(run, { end: hidden, trace: hidden, replay: hidden, toString: { value: print } });
  }
}
