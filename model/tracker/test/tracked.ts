/**
 * Gives the model of a small file a tracker, and asks the graph directly. Through the planner, the first search would
 * find a shallow bug by itself, and so hide a false yes.
 */
import { mkdirSync, mkdtempSync, rmSync, symlinkSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { fileURLToPath } from "node:url";
import { expect } from "vitest";
import type { Model } from "../../../spec/model.ts";
import type { Findings } from "../../checker/all-epochs/index.ts";
import { calmScenario, explore, type Scenario } from "../../checker/index.ts";
import { listYeses, searchGraph } from "../../checker/test/all-epochs/graph.ts";
import { modelIn } from "../../cli/load/load.ts";
import { offeredImports } from "../../cli/load/own-package.ts";
import { trackModel } from "../index.ts";
import { type Sketch, writeToy } from "./toys.ts";

export const pair: Scenario = { ...calmScenario, nodes: 2 };

const findInRepository = (path: string): string => fileURLToPath(new URL(`../../../${path}`, import.meta.url));

/**
 * Loads a toy as the file `election.ts`. Vitest imports it, so it shares the sources of the kit with the test.
 *
 * @param isImported - see {@link trackModel}
 */
export function trackToy(sketch: Sketch, isImported?: (file: string) => boolean): Promise<Model> {
  return trackText(writeToy(sketch), sketch.files, isImported);
}

/** The same for any text of a module, with the texts of further files beside it. */
export async function trackText(
  text: string,
  files: Sketch["files"] = {},
  isImported: (file: string) => boolean = () => true,
): Promise<Model> {
  const directory = mkdtempSync(join(tmpdir(), "interregnum-tracked-"));
  try {
    const file = join(directory, "election.ts");
    symlinkSync(findInRepository("node_modules"), join(directory, "node_modules"), "junction");
    writeFileSync(file, text.replace('"interregnum"', JSON.stringify(findInRepository("spec/index.ts"))));
    for (const [name, other] of Object.entries(files)) {
      mkdirSync(dirname(join(directory, name)), { recursive: true });
      writeFileSync(join(directory, name), other);
    }
    const model = modelIn({ ...(await import(file)) }, file);
    return await trackModel(model, { file, directory, compilerOptions: {}, offered: offeredImports }, isImported);
  } finally {
    rmSync(directory, { recursive: true });
  }
}

/** What the graph has said. */
export interface Answer {
  /** The names of the claims with a yes. */
  readonly yeses: readonly string[];
  /** Why the tracker has given up, on the protocol or on single claims. */
  readonly obstacles: readonly string[];
  readonly findings: Findings | undefined;
}

export function ask(model: Model, scenario: Scenario = pair, maxStates = 5_000): Answer {
  const obstacles: string[] = [];
  const outcome = searchGraph(model, scenario, maxStates, {
    onRefusal: ({ code, message }) => void (code.startsWith("symmetry") || obstacles.push(message)),
  });
  return { yeses: listYeses(outcome), obstacles, findings: typeof outcome === "string" ? undefined : outcome };
}

/** The names of the claims that a run with real terms up to `term` violates. */
export function listViolated(model: Model, scenario: Scenario, term: number): readonly string[] {
  const bounds = { term: (state: unknown) => (state as { readonly term: number | null }).term ?? 0 };
  const { verdicts } = explore({ ...model, bounds }, { ...scenario, bounds: { term } }, { traces: false });
  return verdicts.filter(({ verdict }) => verdict === "violated").map(({ claim }) => claim);
}

/** Expects that the graph says yes to each claim. */
export function expectYes(model: Model, scenario: Scenario = pair): Findings {
  const { findings, ...answer } = ask(model, scenario);
  expect(answer).toEqual({ yeses: model.claims.map(({ name }) => name), obstacles: [] });
  return findings!;
}

/** Expects that a run with real terms up to `term` violates each claim, and that none gets a yes. Returns the obstacles. */
export function expectRealBug(model: Model, scenario: Scenario = pair, term = 12): readonly string[] {
  expect(listViolated(model, scenario, term)).toEqual(model.claims.map(({ name }) => name));
  const { yeses, obstacles } = ask(model, scenario);
  expect(yeses).toEqual([]);
  return obstacles;
}

/** Expects that the tracker gives up, and that no claim gets a yes. Returns the reason. */
export function expectObstacle(model: Model, scenario: Scenario = pair): string {
  const { yeses, obstacles } = ask(model, scenario);
  expect({ yeses, obstacles }).toEqual({ yeses: [], obstacles: [expect.any(String)] });
  return obstacles[0]!;
}
