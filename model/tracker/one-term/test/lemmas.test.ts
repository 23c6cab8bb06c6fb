// @module-tag long
/** Raft's claims about the history of votes get their yes from lemmas. No copy with a bad run may get one. */
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, expect, test } from "vitest";
import { everythingBut } from "../../../../spec/crisis.ts";
import { findLemma } from "../../../../spec/lemmas.ts";
import type { Model } from "../../../../spec/model.ts";
import { changed } from "../../../catalogue/entry.ts";
import { registry } from "../../../catalogue/registry.ts";
import { explore, type Scenario } from "../../../checker/index.ts";
import { copyAlgorithm } from "../../../cli/copy/copy.ts";
import { loadModel } from "../../../cli/load/load.ts";
import { patched } from "../../../museum/patch.ts";
import { askOneTerm, slow, yes } from "./ask.ts";

const directory = mkdtempSync(join(tmpdir(), "interregnum-lemmas-"));
afterAll(() => rmSync(directory, { recursive: true }));
let files = 0;

type Edit = readonly [from: string, to: string];

async function loadCopy(...edits: readonly Edit[]): Promise<Model> {
  const file = `raft-${files++}.ts`;
  writeFileSync(join(directory, file), patched(copyAlgorithm("raft", "mine"), edits, file));
  return (await loadModel(file, directory, true)).model;
}

const [oneVote, elected, upToDate] = ["one vote per term", "leaders were elected", "leaders are up to date"] as const;
const findClaim = (model: Model, name: string) => model.claims.find((claim) => claim.name === name)!;

function isViolated(model: Model, name: string, faults: Partial<Scenario>): boolean {
  const { witness: _, ...claim } = findClaim(model, name);
  const scenario = { ...slow, bounds: { term: 1 }, ...faults };
  const [found] = explore(changed(model, { claims: [claim] }), scenario, { traces: false }).verdicts;
  return found!.verdict === "violated";
}

test("An unchanged copy has all three", async () => {
  const model = await loadCopy();
  for (const name of [oneVote, elected, upToDate])
    expect(askOneTerm(model, { claim: findClaim(model, name) }), name).toBe(yes);
});

const restart = { crashes: 1, restarts: 1 };

test.for<readonly [string, string, Edit, Partial<Scenario>]>([
  ["a voter changes its vote", oneVote, ["!isFree ||", ""], {}],
  ["the vote is not on the disk", oneVote, ["...durable }", "...durable, votedFor: null }"], restart],
  ["a refusal counts", elected, ["message.voteGranted ? countVote", "true ? countVote"], {}],
  ["a voter does not note its vote", elected, ["{ ...voter, votedFor: from }", "voter"], {}],
  ["one vote is enough", elected, ['tally(cluster.processes, votes) !== "won"', "votes.length < 1"], {}],
  ["logs are not compared", upToDate, [" || !isUpToDate(log, voter.log)", ""], { requests: 1 }],
  ["a request exaggerates the log", upToDate, ["lastLogIndex: log.index,", "lastLogIndex: 9,"], { requests: 1 }],
])("There is a bad run, and no yes, if %s", async ([, name, edit, faults]) => {
  const model = await loadCopy(edit);
  expect(isViolated(model, name, faults)).toBe(true);
  expect(askOneTerm(model, { claim: findClaim(model, name) })).not.toBe(yes);
});

test("A claim with another history or kind has no lemma", () => {
  const claim = findClaim(registry["raft"]!.model, elected);
  expect(findLemma(claim)).toBeDefined();
  expect(findLemma({ ...claim, history: { ...claim.history!, next: () => [] } } as typeof claim)).toBeUndefined();
  expect(findLemma({ ...claim, kind: "sometimes" } as typeof claim)).toBeUndefined();
});

test("Leaders need not be up to date after amnesia, so that is not promised", () => {
  const { model } = registry["raft"]!;
  expect(isViolated(model, upToDate, { crashes: 1, amnesia: 1, requests: 2 })).toBe(true);
  expect(findClaim(model, upToDate).under).toEqual(everythingBut("amnesia", "lost write"));
});
