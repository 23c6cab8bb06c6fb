// @module-tag long
/** The sections on recovery say what the crisis matrix says, and only their changes are to blame for their loops. */

import { describe, expect, test } from "vitest";
import { standard } from "../../impl/hosts/portable/standard.ts";
import { optionsOf } from "../../model/catalogue/explore-entry.ts";
import { catalogue } from "../../model/catalogue/index.ts";
import { modelOf } from "../../model/catalogue/recoveries.ts";
import { registry } from "../../model/catalogue/registry.ts";
import { explore } from "../../model/checker/index.ts";
import { recordedAsJson } from "../../model/cli/test/fixtures/recorder.ts";
import { decideRecovery } from "../../model/matrix/cell.ts";
import { formatMark } from "../../model/matrix/marks.ts";
import { writePage } from "../../model/output/pages/page.ts";
import type { Explained } from "../../model/output/pages/subject.ts";
import { findCellWithoutRequests } from "../generator/cells.ts";
import { recoveryLessons } from "../generator/invariants/lessons/recovery.ts";
import { findRecoveryEntry } from "../generator/invariants/recovery.ts";
import { gatherPage } from "../generator/pages.ts";

describe.each(Object.entries(recoveryLessons))("The recovery of %s", (id, { change }) => {
  test("is broken by a loop, in a scenario in which the unchanged reducer recovers", async () => {
    const { trace } = (await findRecovery(id)).teaching!.broken!;
    expect(trace.repeatsFrom).toBeLessThan(trace.steps.length);

    const entry = findRecoveryEntry(change);
    const { verdicts } = explore(modelOf(entry), entry.scenario, optionsOf(entry));
    const hasEpochs = entry.model.epochs !== undefined;
    const answer = decideRecovery({ recovery: verdicts, others: [], hasEpochs, isUnearned: false });
    expect(answer).toMatchObject({ word: "recovers", isWithinBounds: false });
  });

  test("has the answer of the matrix for each fault, and no other section denies it", async () => {
    const pages = [...writePage(await gatherPage(id))].filter(([file]) => file.endsWith(".md"));
    const sections = pages.flatMap(([, page]) => page.split(/^## /m));
    const own = sections.find((section) => section.startsWith("Liveness: recovery\n"))!;
    const items = [...own.matchAll(/^- \*\*(.*?)\*\* under (.*?):/gm)];
    for (const { crisis } of catalogue.filter(({ row }) => row === id)) {
      const shown = items.filter(([, , faults]) => faults!.includes(`*${crisis}*`)).map(([, mark]) => mark);
      expect(shown, crisis!).toEqual([formatMark(findCellWithoutRequests(id, crisis!).marks[1])]);
    }
    const parts = sections.filter((section) => /in files is “one (leads|can lead) /.test(section));
    expect(parts.join()).not.toMatch(/(not|never) promised/i);
  });
});

async function findRecovery(id: string): Promise<Explained> {
  const { claims } = await gatherPage(id);
  return claims.find(({ claim }) => claim.name === "recovery")!;
}

test("Recovery speaks of epochs only if the algorithm has them", async () => {
  const { claim, premises, evidence } = await findRecovery("bully");
  expect([claim.words, premises, evidence].join()).not.toMatch(/epoch|\bterms?\b|half/);
  expect((await findRecovery("raft")).claim.words).toContain("your data accepts its term");
});

test("Recovery says which answers hold for all terms, and which only for a shorter fault", async () => {
  const items = (await findRecovery("paxos")).premises!.split("\n");
  const findItem = (crisis: string): string => items.find((item) => item.includes(`*${crisis}*`))!;
  expect(findItem("partition")).toMatch(/for all terms \(epochs\)\.$/);
  expect(findItem("late messages")).toContain("only for a fault of 2 ticks");
  expect(findItem("slow network")).not.toContain("all terms");
});

test("The token ring does not recover if the processes that are up cannot reach each other", async () => {
  const args = "check token-ring --crisis missing-link --crashes 1 --claim one-leads-for-good".split(" ");
  const { verdicts } = await recordedAsJson(args, { algorithms: registry });
  expect(verdicts).toContainEqual(expect.objectContaining({ claim: "one leads for good", verdict: "violated" }));
});

test("The recovery of raft-production is explained for the options of `createElector`", () => {
  const { parameters, model } = findRecoveryEntry(recoveryLessons["raft-production"]!.change);
  expect(parameters ?? model.parameters).toEqual(standard.parameters);
  const on = Object.entries(standard.parameters!).flatMap(([name, value]) => (value === true ? name : []));
  expect(on).toEqual(["preVote", "checkQuorum", "transfer"]);
});
