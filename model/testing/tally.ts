/** Counts the runs of a test, and notes which claims they have tested. */
import { type Claim, isLiveness } from "../../spec/claim.ts";
import { unmetNeedOf } from "../checker/explore/tested.ts";
import { counted, listed, printable } from "../output/text/words.ts";
import type { Runs } from "./run.ts";
import type { DrawnRun } from "./runs/draw.ts";
import type { Stepper } from "./runs/stepper.ts";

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

export class Tally {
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

  addDrawn({ scenario, setting, moves, watch }: DrawnRun): void {
    const explored = { scenario, configurations: setting.teams.configurations, hasEpochs: () => watch.hasEpochs };
    this.#add(explored, moves.length, [...watch.decided.keys()]);
  }

  addChecked({ stage: { space, claims }, moves, decided }: Stepper): void {
    const { scenario, protocol, observations } = space;
    const explored = { scenario, configurations: protocol.configurations, hasEpochs: () => observations.hasEpochs };
    this.#add(
      explored,
      moves.length,
      [...decided.keys()].map((claim) => claims[claim]!),
    );
  }

  #add(explored: Parameters<typeof unmetNeedOf>[1], steps: number, decided: readonly Claim[]): void {
    const { scenario } = explored;
    this.#runs += 1;
    this.#steps += steps;
    this.#sizes.add(scenario.nodes);
    const seen = decided.filter(({ kind }) => kind === "sometimes");
    for (const { name } of seen) this.#tested.add(name);
    const open = this.#source.watched.filter(({ name }) => !this.#tested.has(name));
    for (const claim of open.filter((each) => this.#source.isDemanded(each, scenario))) {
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
