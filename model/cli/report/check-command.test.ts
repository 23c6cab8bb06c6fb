// @module-tag long
import { describe, expect, test } from "vitest";
import { catalogue } from "../../catalogue/index.ts";
import { lookedAtForRecovery } from "../../catalogue/recoveries.ts";
import { registry } from "../../catalogue/registry.ts";
import { recorded } from "../test/fixtures/recorder.ts";
import { checkCommand } from "./check-command.ts";

/** Splits a line into words as a shell does, without the quotes. */
const words = (line: string): readonly string[] =>
  [...line.matchAll(/'([^']*)'|(\S+)/g)].map(([, quoted, plain]) => quoted ?? plain!);

describe("the command that explores a cell of the matrix", () => {
  const shown = ["missing link", "late messages", "paused process", "leader crash", "store crash"];
  const cells = catalogue.filter(({ row, crisis }) => row !== null && shown.includes(crisis ?? ""));
  test.each(cells.map((entry) => [entry.id, entry] as const))("explores exactly that cell: %s", async (_id, entry) => {
    const [npx, program, ...args] = words(checkCommand(entry));
    expect([npx, program]).toEqual(["npx", "interregnum"]);
    const { out } = await recorded([...args, "--json", "--max-states", "20"], { algorithms: registry });
    const { scenario, parameters, relativeEpochs } = JSON.parse(out) as Record<string, unknown>;
    expect(scenario).toEqual(entry.scenario);
    expect(relativeEpochs).toBe(entry.relativeEpochs === true);
    expect(parameters).toEqual(entry.parameters ?? entry.model.parameters ?? null);
  });

  const looks = catalogue
    .filter(({ crisis, lookForRecovery }) => crisis === "slow network" || lookForRecovery !== undefined)
    // The graph in all epochs only says yes, so no command is shown.
    .filter(({ lookForRecovery }) => lookForRecovery?.isOneGraph !== true)
    .map(lookedAtForRecovery);
  test.each(looks.map((entry) => [entry.id, entry] as const))(
    "with --recovers explores the scenario in which the recovery was explored: %s",
    async (_id, entry) => {
      const args = words(checkCommand(entry)).slice(2);
      const { out } = await recorded([...args, "--recovers", "--json", "--max-states", "20"], { algorithms: registry });
      const { scenario, parameters, relativeEpochs } = JSON.parse(out) as Record<string, unknown>;
      expect(scenario).toEqual(entry.scenario);
      expect(relativeEpochs).toBe(entry.relativeEpochs === true);
      expect(parameters).toEqual(entry.parameters ?? entry.model.parameters ?? null);
    },
  );

  test("includes bounds that differ from the defaults, and quotes special characters", () => {
    const command = (id: string): string => checkCommand(catalogue.find((entry) => entry.id === id)!);
    expect(command("raft, crash and return")).toContain(" --bound spread=2 --relative-epochs");
    expect(command("raft, amnesia")).toBe("npx interregnum check raft --crisis amnesia");
    expect(command("raft-production (priorities), amnesia")).toContain(` --set 'priority={"1":2,"2":1}'`);
    expect(command("raft-production (priorities), amnesia")).toContain(" --bound inflight=none");
  });
});
