/** Asks the built-in cells with their requests, and compares the answers that the pages show. */
import { describe, expect, test } from "vitest";
import { leavesOutRequests } from "../catalogue/entry.ts";
import { catalogue, type Entry } from "../catalogue/index.ts";
import { pinned, pinnedRecoveries, pinnedRequests, requestsFile } from "../catalogue/pins.ts";
import { expectRecorded, isRecording } from "../catalogue/test/recording.ts";
import { requestsPinOf } from "../catalogue/test/requests-pin.ts";
import { finish } from "../checker/explore/explore.ts";
import { sharingChecks } from "../checker/semantics/checked-calls.ts";
import { plainName } from "../output/text/words.ts";
import { addRequests, readVerdict } from "./cell.ts";
import { foundIn, safetyOf, shownOf } from "./cell-result.ts";
import { decideEntry } from "./findings.ts";
import { mapOf } from "./map.ts";
import { decideWithRequests } from "./with-requests.ts";

const cells = catalogue.filter((entry) => entry.row !== null && leavesOutRequests(entry));
const pins = { file: requestsFile, keys: cells.map(({ id }) => id) };
const plain = mapOf(pinned, pinnedRecoveries);

// `interregnum --all` makes the same searches, which take most of an hour. So `docs/test/matrix.test.ts` compares them.
describe("the answer with requests is the recorded one:", { tags: "long" }, () => {
  for (const cell of cells) {
    test(cell.id, ({ skip }) => {
      skip(!isRecording() && cell.id !== "lease, calm", "the test of the command compares it");
      const { safety, recovery } = plain[cell.row!]![plainName(cell.crisis!)]!;
      const entry = { ...cell, model: sharingChecks(cell.model) };
      const answer = finish(decideWithRequests(entry, { safety, recovery }, {}));
      expectRecorded(pins, cell.id, answer && requestsPinOf(cell, answer));
    });
  }
});

test("every cell that a request could make worse has a record", () => {
  const isOpen = ({ row, crisis }: Entry): boolean => {
    const { safety, recovery } = plain[row!]![plainName(crisis!)]!;
    return safety !== "two" || recovery === "recovers" || recovery === "undecided";
  };
  expect(Object.keys(pinnedRequests)).toEqual(cells.filter(isOpen).map(({ id }) => id));
});

test.each([
  ["holds", "holds", "holds"],
  ["holds", "violated", "violated"],
  ["holds", "holds within bounds", "holds within bounds"],
  ["holds", "undecided", "holds within bounds"],
  ["holds within bounds", "holds", "holds"],
  ["undecided", "holds within bounds", "undecided"],
  ["violated", "undecided", "violated"],
] as const)("a claim that is %s without requests and %s with them is %s in its cell", (before, requested, verdict) => {
  const claim = "at most one leads";
  const all = addRequests([{ claim, verdict: before }], [{ claim, verdict: requested }]);
  expect(readVerdict({ isUnearned: false }, all, claim)).toBe(verdict);
});

test("the page and the command both say that a request gives Raft two leaders", { tags: ["long", "gate"] }, () => {
  const entry = cells.find(({ id }) => id === "raft, calm")!;
  const limits = { signal: { aborted: false }, memory: () => 0 };
  const answer = finish(decideEntry(entry, { safety: true, recovery: false }, limits));
  const [cell] = foundIn([{ entry, answer }]);
  expect([plain["raft"]!["calm"]!.safety, safetyOf(cell!).word]).toEqual(["one", "fenced"]);
  expect(mapOf(pinned, pinnedRecoveries, pinnedRequests)["raft"]!["calm"]!.safety).toBe("fenced");
  expect(shownOf(cell!, "at most one leads").entry.scenario.requests).toBeGreaterThan(0);
});
