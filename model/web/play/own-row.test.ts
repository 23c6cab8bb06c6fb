import { expect, test } from "vitest";
import { pinned, pinnedRecoveries } from "../../catalogue/pins.ts";
import { mapOf } from "../../matrix/map.ts";
import { open } from "./address.ts";
import { decideRow } from "./own-row.ts";

const map = mapOf(pinned, pinnedRecoveries);

test.each([
  ["bully", "calm", "one", "stays"],
  ["bully", "lost-message", "two 11", "stays"],
  ["bully", "missing-link", "two 7", "stuck"],
  ["chang-roberts", "leader-crash", "one", "stuck"],
  ["chang-roberts", "missing-link", "nobody", "stuck"],
  ["token-ring", "fast-clock", "fenced", "stays"],
])("A cell that the browser computes says what the matrix says: %s, %s", (algorithm, fault, mark, recovery) => {
  const setting = { algorithm, faults: [fault], nodes: 3 };
  const [cell] = [...decideRow({ id: 1, setting, codes: ["0"], maxStates: 50_000, about: "row" })].at(-1)!.cells!;
  expect(cell).toMatchObject({ mark, recovery });
  expect(map[algorithm]![fault]).toMatchObject({ mark, recovery });
  expect(open(cell!.address).problem).toBeNull();
});
