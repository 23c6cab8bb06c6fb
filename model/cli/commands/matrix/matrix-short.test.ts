import { expect, test } from "vitest";
import { pinned, pinnedRecoveries } from "../../../catalogue/pins.ts";
import { registry } from "../../../catalogue/registry.ts";
import { mapOf } from "../../../matrix/map.ts";
import { columns } from "../../../output/text/layout.ts";
import { recorded } from "../../test/fixtures/recorder.ts";

const map = mapOf(pinned, pinnedRecoveries);

/** Checks that a command prints the pinned answers for so many faults, and explains their words. Returns its lines. */
async function expectPinned(args: readonly string[], faults: number): Promise<readonly string[]> {
  const { out, status } = await recorded(args, { algorithms: registry });
  const lines = out.split("\n");
  expect([status, lines.filter((line) => columns(line) > 80)]).toEqual([0, []]);
  const table = lines.slice(3, 3 + faults);
  for (const line of table) {
    const [fault] = Object.entries(map["raft"]!).find(([, { crisis }]) => line.startsWith(crisis))!;
    const cells = ["token-ring", "bully", "raft", "paxos"].map((row) => map[row]![fault]!.marks);
    const marks = [0, 1].flatMap((side) => cells.map((cell) => cell[side])).join(" ");
    expect(line.slice(21).replaceAll(/ +/g, " ")).toBe(marks.replaceAll(" proved", "").replaceAll("recovers", "✓"));
  }
  expect(lines[0]).toContain("start together");
  expect(lines[3 + faults]).toMatch(/^no fault, late start fenced( +\(one\)){3}( +✓){4}$/);
  expect(lines[4 + faults]).toMatch(/^A minority elects\? +yes +yes +no ≤ +no ≤$/);
  const legend = lines.slice(5 + faults).join(" ");
  const shown = new Set(table.flatMap((line) => line.slice(21).match(/\w+|[≤(✓]/g) ?? []));
  expect([...shown].filter((word) => word !== "one" && !legend.includes(word === "(" ? "( ):" : `${word}:`))).toEqual(
    [],
  );
  expect(legend).toContain("For ring, Raft and Paxos, one leader per epoch is proved if disks lose nothing.");
  return lines;
}

test("the first screen fits, has the pinned answers, and says what to use in a program", { tags: "long" }, async () => {
  const lines = await expectPinned([], 7);
  expect(lines.length).toBeLessThanOrEqual(23);
  expect(lines.join(" ")).toMatch(/createStoreElector.*createElector.*recovers from a missing link/);
  expect(map["raft-production"]!["missing-link"]!.recovery).toBe("recovers");
});

test("`matrix` has every fault, and says what a slow network is", { tags: "long" }, async () => {
  expect((await expectPinned(["matrix"], 15)).join(" ")).toContain("slow network: unlimited delay");
});
