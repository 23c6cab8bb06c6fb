import { existsSync } from "node:fs";
import { resolve } from "node:path";
import { expect, test } from "vitest";
import { pinned, pinnedRecoveries } from "../../../catalogue/pins.ts";
import { registry } from "../../../catalogue/registry.ts";
import { mapOf } from "../../../matrix/map.ts";
import { formatMark } from "../../../matrix/marks.ts";
import { columns } from "../../../output/text/layout.ts";
import { interregnum } from "../../test/fixtures/program.ts";
import { recorded } from "../../test/fixtures/recorder.ts";

const map = mapOf(pinned, pinnedRecoveries);

const words: Readonly<Record<string, string>> = { one: "1", fenced: "2 fenced", two: "2 UNSAFE", recovers: "yes" };

test("It fits a screen, has the pinned answers, and explains their words", { tags: ["long", "gate"] }, async () => {
  const { status, out, err } = await interregnum([]);
  const lines = out.trimEnd().split("\n");
  expect([status, err, lines.filter((line) => columns(line) > 80)]).toEqual([0, "", []]);
  expect(lines.length).toBeLessThanOrEqual(23);
  expect(lines[0]).toContain("model checker");
  const faults = ["leader-crash", "crash-and-return", "lost-message", "late-messages", "missing-link", "partition"];
  const expected = faults.map((fault) =>
    [0, 1]
      .flatMap((side) => ["raft", "paxos", "token-ring", "bully"].map((row) => map[row]![fault]!.marks[side]!))
      .map((mark) => formatMark(mark).replace(/^\w+/, (word) => words[word] ?? word))
      .map((text) => text.replace(" ≤", "*")),
  );
  const table = lines.slice(5, 12).map((line) => line.slice(17).replaceAll(/ +/g, " "));
  expect(table).toEqual([...expected.map((cells) => cells.join(" ")), "no* no* YES YES (YES: needs no quorum)"]);
  const explained = ["1", "yes", "yes*", ...lines.slice(12).map((line) => line.slice(0, 10).trim())];
  expect([...expected.flat(), "*"].filter((cell) => !explained.includes(cell))).toEqual([]);
  expect(out).toContain("Raft, Paxos and ring: one leader per term has a proof");
  expect(out).toContain("PreVote and CheckQuorum");
  expect(map["raft-production"]!["missing-link"]!.recovery).toBe("recovers");
});

test("Without a search it has no answer, and its next steps work from any directory", async () => {
  const directory = import.meta.dirname;
  const { status, out } = await recorded([], { directory, interruptible: (work) => work({ aborted: true }) });
  expect(status).toBe(3);
  expect(out).toContain("Interrupted after 0 of 6 faults.");
  expect(out).not.toMatch(/yes|fenced|proof/i);
  const [command, ...pages] = out
    .split("\n")
    .slice(-3)
    .map((line) => line.slice(21));
  expect(pages.map((page) => existsSync(resolve(directory, page)))).toEqual([true, true]);
  const checked = await recorded(command!.split(" ").slice(2), { algorithms: registry });
  expect(checked.out).toMatch(/at most one leads: +violated/);
});
