/** A crisis means the same to every command. */
import { expect, test } from "vitest";
import { findCrisis, furtherCrises, listCrises } from "../../catalogue/crises.ts";
import { catalogue } from "../../catalogue/index.ts";
import { registry } from "../../catalogue/registry.ts";
import type { Scenario } from "../../checker/index.ts";
import { entriesFor } from "../../matrix/any-protocol.ts";
import { enlargeEntry } from "../../matrix/more-processes.ts";
import { plainName } from "../../output/text/words.ts";
import { fitSetting, scenarioWith } from "../../web/play/game.ts";
import type { Subject } from "../load/subject.ts";
import { everyCrisisOptions, readProtocol } from "../options/every-crisis.ts";
import { parsed } from "../options/options.ts";
import { scenarioFrom, settingOptions } from "../options/scenario.ts";
import { checkCommand } from "../report/check-command.ts";
import { recorded } from "./fixtures/one-scenario.ts";

/** The scenario of `check`, `walks` and `explore`. */
function readScenario(subject: Subject, args: readonly string[]): Scenario {
  return scenarioFrom(parsed("check", settingOptions, 0, args).given, subject);
}

const cases = ["raft", "lease", "./mine.ts"].flatMap((name) => [3, 4, 5].map((nodes) => [name, nodes] as const));

test.each(cases)("All commands begin with the same scenarios for %s with %i processes", (name, nodes) => {
  const isBuiltIn = name in registry;
  const { model, bounds } = registry[name] ?? { ...registry["lease"]!, bounds: {} };
  const subject: Subject = { name, title: name, line: "", model, bounds, isBuiltIn };
  for (const crisis of [...listCrises(model), ...furtherCrises]) {
    if ((findCrisis(crisis.name).fields?.nodes ?? nodes) !== nodes) continue;
    const args = ["--crisis", plainName(crisis.name), "--nodes", `${nodes}`];
    const ofCheck = readScenario(subject, args);
    const [ofMatrix] = entriesFor(readProtocol(name, subject, parsed("matrix", everyCrisisOptions, 0, args).given));
    expect(ofMatrix!.scenario).toEqual(ofCheck);
    expect(readScenario(subject, checkCommand(ofMatrix!).split(" ").slice(4))).toEqual(ofCheck);
    if (crisis.name === "missing link") expect(ofCheck.links).toHaveLength(nodes * (nodes - 1) - 2);
    if (!isBuiltIn || furtherCrises.includes(crisis)) continue;
    expect({ ...scenarioWith(fitSetting(name, [plainName(crisis.name)], nodes)), bounds }).toEqual(ofCheck);
    // A recorded row has its own bounds, and may have its own ticks.
    const { scenario } = enlargeEntry(catalogue.find(({ id }) => id === `${name}, ${crisis.name}`)!, nodes);
    expect({ ...scenario, bounds, lateTicks: ofCheck.lateTicks, extraTicks: ofCheck.extraTicks }).toEqual(ofCheck);
  }
});

test("Four processes of Raft get two leaders if a link is missing", { tags: ["long", "gate"] }, async () => {
  const line = "check raft --crisis missing-link --nodes 4 --claim at-most-one-leads --bound term=2";
  expect(await recorded(line.split(" "), { algorithms: registry })).toMatchObject({ status: 1 });
});

test("Two processes have no link between processes 2 and 3 that could be missing", async () => {
  const result = await recorded("check bully --crisis missing-link --nodes 2".split(" "), { algorithms: registry });
  expect(result).toMatchObject({ status: 2, err: expect.stringContaining("[scenario-links]") });
});
