import { expect, test } from "vitest";
import { pinned, pinnedRecoveries, pinnedRequests } from "../../catalogue/pins.ts";
import { mapOf } from "../../matrix/map.ts";
import { formatWithProof } from "../../matrix/marks.ts";
import { open } from "./address.ts";
import { decideRow } from "./own-row.ts";

const map = mapOf(pinned, pinnedRecoveries, pinnedRequests);

test.each([
  ["bully", "calm", "one", "recovers"],
  ["bully", "lost-message", "two", "recovers"],
  ["bully", "missing-link", "two", "stuck"],
  ["chang-roberts", "leader-crash", "one proved", "stuck"],
  ["chang-roberts", "missing-link", "not tested", "stuck"],
  ["token-ring", "fast-clock", "fenced proved", "recovers"],
])("A cell that the browser computes says what the matrix says: %s, %s", (algorithm, fault, mark, recovery) => {
  const setting = { algorithm, faults: [fault], nodes: 3 };
  const [cell] = [...decideRow({ setting, codes: null, maxStates: 50_000, about: "row" })].at(-1)!.cells!;
  expect([cell!.mark, cell!.recovery].map(formatWithProof)).toEqual([mark, recovery]);
  expect(map[algorithm]![fault]!.marks.map(formatWithProof)).toEqual([mark, recovery]);
  expect(open(cell!.address).problem).toBeNull();
});

test("Raft's own row has the words of its recorded row, since both include requests", { tags: "long" }, () => {
  const setting = { algorithm: "raft", faults: ["calm"], nodes: 3 };
  const [cell] = [...decideRow({ setting, codes: null, maxStates: 50_000, about: "row" })].at(-1)!.cells!;
  expect([cell!.mark.word, cell!.recovery.word]).toEqual(["fenced", "recovers"]);
  expect(map["raft"]!["calm"]!.marks.map(({ word }) => word)).toEqual(["fenced", "recovers"]);
});
