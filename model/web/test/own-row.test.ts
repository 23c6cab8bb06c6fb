import { expect, test } from "vitest";
import { pinned, pinnedRecoveries, pinnedRequests } from "../../catalogue/pins.ts";
import { registry } from "../../catalogue/registry.ts";
import { mapOf } from "../../matrix/map.ts";
import { formatWithProof } from "../../matrix/marks.ts";
import { decideRow } from "../../matrix/own-row.ts";
import { plainName } from "../../output/text/words.ts";
import { open } from "../play/address.ts";
import { addressOfCellRun } from "../play/cell-run.ts";

const map = mapOf(pinned, pinnedRecoveries, pinnedRequests);

test.each([
  ["bully", "calm", "one", "recovers"],
  ["bully", "lost message", "two", "recovers"],
  ["bully", "missing link", "two", "stuck"],
  ["chang-roberts", "leader crash", "one proved", "stuck"],
  ["chang-roberts", "missing link", "not tested", "stuck"],
  ["token-ring", "fast clock", "fenced proved", "recovers"],
])("A cell that is decided anew has the recorded marks, and its run plays: %s, %s", (name, crisis, ...marks) => {
  const { model, bounds } = registry[name]!;
  const protocol = { name, model, nodes: 3, bounds, parameters: model.parameters ?? null, crises: [crisis] };
  const [row] = decideRow(protocol, { maxStates: 50_000 });
  const cell = row!.cells[0]!;
  expect(cell.marks.map(formatWithProof)).toEqual(marks);
  expect(map[name]![plainName(crisis)]!.marks.map(formatWithProof)).toEqual(marks);
  const { run, problem } = open(addressOfCellRun(name, cell.run));
  expect(problem).toBeNull();
  expect(run.at).toBe(cell.run.trace?.steps.length ?? 0);
});
