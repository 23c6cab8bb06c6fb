import { expect, test } from "vitest";
import { pinned, pinnedRecoveries } from "../../../catalogue/pins.ts";
import { registry } from "../../../catalogue/registry.ts";
import { mapOf } from "../../../matrix/map.ts";
import { columns } from "../../../output/text/layout.ts";
import { recorded } from "../../test/fixtures/recorder.ts";

test("the first screen fits, has the pinned answers, and explains them in four lines", { tags: "long" }, async () => {
  const { out, status } = await recorded([], { algorithms: registry });
  const lines = out.split("\n");
  expect([status, lines.length, lines.filter((line) => columns(line) > 80)]).toEqual([0, 23, []]);
  const map = mapOf(pinned, pinnedRecoveries);
  for (const [fault, { crisis }] of Object.entries(map["raft"]!)) {
    const cells = ["token-ring", "bully", "raft", "paxos"].map((row) => map[row]![fault]!.marks);
    const marks = [0, 1].flatMap((side) => cells.map((cell) => cell[side])).join(" ");
    const line = lines.find((one) => one.startsWith(crisis))!;
    expect(line.slice(21).replaceAll(/ +/g, " ")).toBe(marks.replaceAll(" proved", "").replaceAll("recovers", "✓"));
  }
  const legend = lines.slice(18, -1).join(" ");
  const shown = new Set(lines.slice(3, 18).flatMap((line) => line.slice(21).match(/\w+|[≤(]/g) ?? []));
  expect([...shown].filter((word) => word !== "one" && !legend.includes(word === "(" ? "( ):" : `${word}:`))).toEqual(
    [],
  );
  expect(legend).toContain("For ring, Raft and Paxos, safe writes without ( ) are proved.");
});
