// @module-tag long
/** Under a named crisis, `check` gives a built-in algorithm at least the answers of its page, and refutes none of them. */
import { expect, test } from "vitest";
import { plainName } from "../../output/text/words.ts";
import { writeRecoveryOptions } from "../report/check-command.ts";
import { cells, listFalsePasses, listWeakerAnswers, listWeakerRecoveries } from "./fixtures/pages.ts";
import { interregnum } from "./fixtures/program.ts";

/** In the first, only a request violates a claim. In the last two, the other steps alone give less than the page. */
const sample = [
  "viewstamped, amnesia",
  "bully, partition",
  "raft, missing link",
  "raft-production, fast clock",
  "raft-production, slow network",
];

const sampleOfRecovery = ["bully, missing link", "raft-production, slow network"];

for (const cell of cells) {
  test(cell.id, { tags: sample.includes(cell.id) ? ["gate"] : [] }, async () => {
    // A page also has the two claims about the number of leaders, which an algorithm may lack.
    const claims = cell.model.claims.map(({ name }) => name);
    const options = ["--crisis", plainName(cell.crisis!), ...claims.flatMap((name) => ["--claim", name]), "--json"];
    const { status, out, err } = await interregnum(["check", cell.algorithm, ...options]);
    expect([0, 1, 3], err).toContain(status);
    const decision = JSON.parse(out);
    expect(decision.verdicts.length).toBeGreaterThanOrEqual(claims.length);
    expect(listWeakerAnswers(cell, decision)).toEqual([]);
    expect(listFalsePasses(cell, decision)).toEqual([]);
  });

  const isSample = sampleOfRecovery.includes(cell.id);
  test(`${cell.id}: recovery`, { tags: isSample ? ["gate"] : [] }, async () => {
    // These pins are without requests. Those take most of the time, and the test of `--all` compares them.
    const requests = isSample ? [] : ["--requests", String(cell.scenario.requests)];
    const options = ["--crisis", plainName(cell.crisis!), ...writeRecoveryOptions(cell).split(" "), ...requests];
    const { status, out, err } = await interregnum(["check", cell.algorithm, ...options, "--json"]);
    expect([0, 1, 3], err).toContain(status);
    expect(listWeakerRecoveries(cell, JSON.parse(out))).toEqual([]);
  });
}
