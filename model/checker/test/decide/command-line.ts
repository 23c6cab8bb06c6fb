/** Runs `check --json` in this process, for a model that a test has built. */
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { vi } from "vitest";
import type { Model } from "../../../../spec/model.ts";
import { type Checked, recordedAsJson } from "../../../cli/test/fixtures/one-scenario.ts";
import { calmScenario, type Scenario } from "../../index.ts";

/** Checks a model as a user's file. The file gets the model from a global variable, so its functions stay shared. */
export async function checkAsFile(
  model: Model,
  scenario: Scenario,
  args: readonly string[],
  now: () => number,
): Promise<Checked> {
  const directory = mkdtempSync(join(tmpdir(), "interregnum-model-"));
  writeFileSync(join(directory, "model.mjs"), "export default globalThis.modelOfTheTest;");
  vi.stubGlobal("modelOfTheTest", model);
  // The command line reads the processor time to choose its searches.
  const clock = vi.spyOn(process, "cpuUsage").mockImplementation(() => ({ user: 1_000 * now(), system: 0 }));
  try {
    return await recordedAsJson(["check", "./model.mjs", ...listOptions(scenario), ...args], { directory });
  } finally {
    clock.mockRestore();
    vi.unstubAllGlobals();
    rmSync(directory, { recursive: true });
  }
}

/** The options for a scenario in which all links work. */
function listOptions({ bounds, failingLinks, ...fields }: Scenario): readonly string[] {
  const changed = Object.entries(fields).filter(([field, value]) => value !== calmScenario[field as keyof Scenario]);
  const toOption = (field: string): string => `--${field.replaceAll(/[A-Z]/g, "-$&").toLowerCase()}`;
  return [
    ...(failingLinks === true ? ["--crisis", "failing-link"] : []),
    ...changed.flatMap(([field, value]) => [toOption(field), String(value)]),
    ...Object.entries(bounds).flatMap(([name, most]) => ["--bound", `${name}=${most}`]),
  ];
}
