import { expect, test } from "vitest";
import { registry } from "../../catalogue/registry.ts";
import { answering } from "../../checker/decide/index.ts";
import { calmScenario, type Progress, type Verdict } from "../../checker/index.ts";
import { watched } from "../process/progress.ts";
import { drawProgress } from "../process/terminal.ts";
import { ProvisionalVerdicts } from "./provisional.ts";

const holding: Verdict = { claim: "safe", kind: "always", verdict: "holds", claimed: true, under: [] };

test("a log gets verdicts that have stood for a while, once, and again if they change", () => {
  const logged: string[] = [];
  const provisional = new ProvisionalVerdicts({ width: 80, log: (text) => logged.push(text) }, 3);
  const wait = (...times: readonly number[]): void => times.forEach((now) => void provisional.log(now));
  wait(0, 5_000);
  provisional.note([holding]);
  wait(6_000, 6_100);
  expect(logged).toEqual([]);
  wait(7_000, 9_000);
  provisional.note([{ ...holding, verdict: "violated" }]);
  wait(10_000, 11_000);
  expect(logged).toEqual([
    "Provisional, for 3 processes: “safe” holds. Still searching.",
    "Provisional, for 3 processes: “safe” is violated. Still searching.",
  ]);
});

test("a claim whose witness has not been reached so far is left out", () => {
  const provisional = new ProvisionalVerdicts({ width: 80 }, 3);
  provisional.note([{ ...holding, notTested: { witness: "somebody leads" } }]);
  expect(provisional.listLines()).toEqual([]);
});

test("a terminal shows them above the progress line, without a tick, and removes them in the end", async () => {
  const shown: (string | null)[] = [];
  const provisional = new ProvisionalVerdicts({ width: 80 }, 3);
  function* search(): Generator<Progress, void> {
    provisional.note([holding, { ...holding, claim: "open", verdict: "undecided" }]);
    yield { states: 7, transitions: 9, depth: 1, frontier: 1 };
  }
  const terminal = { width: 80, out: () => {}, err: () => {}, progress: (text: string | null) => shown.push(text) };
  await watched(search(), terminal, { provisional, patience: 0 });
  expect(shown).toEqual([expect.stringMatching(/^Provisional.*\n {2}safe: holds\n7 states/), null]);
});

test("lines of progress neither wrap nor scroll, and the cursor returns to the first", () => {
  expect(drawProgress("名前名前\nb\nc\nstates", { columns: 6, rows: 4 })).toBe("\r\u001b[J名前\nb\nstate\r\u001b[2A");
});

test("the verdicts of Raft are known before its requests are tried", () => {
  const scenario = { ...calmScenario, bounds: { term: 2 } };
  let known: readonly Verdict[] = [];
  const search = answering(registry["raft"]!.model, scenario, {
    claims: ["one leader per epoch"],
    onVerdicts: (verdicts) => {
      known = verdicts;
    },
  });
  while (known.length === 0) expect(search.next().done).toBe(false);
  expect(known[0]).toMatchObject({ claim: "one leader per epoch", verdict: "holds within bounds" });
  expect(known[0]).not.toHaveProperty("withRequests");
});
