import { expect, test } from "vitest";
import { pinned, pinnedRecoveries } from "../../../catalogue/pins.ts";
import { registry } from "../../../catalogue/registry.ts";
import { mapOf } from "../../../matrix/map.ts";
import { formatMark } from "../../../matrix/marks.ts";
import { columns } from "../../../output/text/layout.ts";
import { recorded } from "../../test/fixtures/recorder.ts";

const map = mapOf(pinned, pinnedRecoveries);

test("`matrix` prints the pinned answers for every fault, and explains their words", { tags: "long" }, async () => {
  const faults = 15;
  const { out, status } = await recorded(["matrix"], { algorithms: registry });
  const lines = out.split("\n");
  expect([status, lines.filter((line) => columns(line) > 80)]).toEqual([0, []]);
  const table = lines.slice(3, 3 + faults);
  for (const line of table) {
    const [fault] = Object.entries(map["raft"]!).find(([, { crisis }]) => line.startsWith(crisis))!;
    const cells = ["token-ring", "bully", "raft", "paxos"].map((row) => map[row]![fault]!.marks);
    const marks = [0, 1].flatMap((side) => cells.map((cell) => formatMark(cell[side]!))).join(" ");
    expect(line.slice(21).replaceAll(/ +/g, " ")).toBe(marks.replaceAll("recovers", "✓"));
  }
  expect(lines[0]).toContain("start together");
  expect(lines[3 + faults]).toMatch(/^no fault, late start fenced +–( +\(one\)){2} +✓ +– +✓ +✓$/);
  expect(lines[4 + faults]).toMatch(/^A minority elects\? +yes +yes +no +no$/);
  const legend = lines.slice(5 + faults).join(" ");
  const shown = new Set(table.flatMap((line) => line.slice(21).match(/\w+|[≤(✓]/g) ?? []));
  expect([...shown].filter((word) => word !== "one" && !legend.includes(word === "(" ? "( ):" : `${word}:`))).toEqual(
    [],
  );
  expect(legend).toContain("For ring, Raft and Paxos, one leader per epoch is proved if disks lose nothing.");
  expect(legend).toContain("slow network: unlimited delay");
  expect(legend).toContain("none is so late that it misses a message");
});
