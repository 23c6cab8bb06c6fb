/** The cells of a user's protocol, which has no tuned bounds. */
import { expect, test } from "vitest";
import { leaseModel } from "../../impl/algorithms/lease/model.ts";
import { setTimer } from "../../spec/effect.ts";
import type { Model } from "../../spec/model.ts";
import { anyModel } from "../catalogue/registry.ts";
import { finish } from "../checker/explore/explore.ts";
import type { Scenario } from "../checker/index.ts";
import { formatMarksOf } from "../cli/report/answers.ts";
import { commandOf } from "../cli/report/found.ts";
import { entriesFor } from "./any-protocol.ts";
import { type CellResult, foundIn } from "./cell-result.ts";
import { decideEntry } from "./findings.ts";

interface Shifts {
  State: { readonly beats: number };
  Message: never;
  Durable: null;
  Timer: "beat";
  Request: never;
  Parameters: null;
}

/** Process 1 leads until its clock has beaten `end` times, and process 2 from `begin` beats on. Both count to `most`. */
function shifts(end: number, begin: number, most = Number.POSITIVE_INFINITY): Model {
  return anyModel<Shifts>({
    protocol: {
      name: "shifts",
      init: () => ({ beats: 0 }),
      durable: () => null,
      timers: () => ({ beat: 1 }),
      step: (_cluster, { beats }, { type }) =>
        beats >= most ? [{ beats }] : [{ beats: beats + (type === "timeout" ? 1 : 0) }, setTimer("beat")],
      leadership: ({ self }, { beats }) => ({ leader: (self === 1 ? beats < end : beats >= begin) ? self : null }),
    },
    claims: [],
    bounds: { beats: ({ beats }) => beats },
  });
}

function decide(model: Model, crisis: string, bounds: Scenario["bounds"], nodes = 2): CellResult {
  const entry = entriesFor({ name: "./mine.ts", model, nodes, bounds, parameters: null }).find(
    (one) => one.crisis === crisis,
  )!;
  const question = { safety: true, recovery: true, mostStates: 20_000 };
  const answer = finish(decideEntry(entry, question, { signal: { aborted: false }, memory: () => 0 }));
  return foundIn([{ entry, answer }])[0]!;
}

test("bounds rise until a leader is replaced within them", { tags: "long" }, () => {
  const found = decide(shifts(2, 4), "reordered messages", { beats: 2 });
  expect([formatMarksOf(found)[0], found.entry.scenario.bounds]).toEqual(["one ≤", { beats: 4 }]);
});

test("the answer is undecided if no leader is replaced within bounds that cut off states", { tags: "long" }, () => {
  expect(formatMarksOf(decide(shifts(900, 902), "reordered messages", { beats: 2 }))[0]).toBe("undecided");
});

test("walks find two leaders far beyond the bounds, and the command has bounds that show them", {
  tags: ["long", "gate"],
}, () => {
  const found = decide(shifts(25, 20), "calm", { beats: 2 });
  expect(formatMarksOf(found)[0]).toBe("two");
  expect(commandOf(found, "epochs tell leaders apart")).toContain("--bound beats=20 ");
});

test("a pause is made longer if the protocol counts its timeout in its state", () => {
  const found = decide(shifts(1, 8, 8), "paused process", {});
  expect(formatMarksOf(found)[0]).toMatch(/^two/);
  expect(found.entry.scenario.missedTicks).toBeGreaterThan(3);
});

test("relative epochs replace a bound where they end; the store has a crash of its own", { tags: "long" }, () => {
  const lease = anyModel({ ...leaseModel, claims: [] });
  expect(formatMarksOf(decide(lease, "leader crash", { epoch: 1 }, 3))).toEqual(["one", "recovers"]);
  expect(formatMarksOf(decide(lease, "store crash", {}, 3))).toEqual(["one", "stuck"]);
});
