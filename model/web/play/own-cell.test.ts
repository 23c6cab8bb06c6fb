import { expect, test } from "vitest";
import { pinned, pinnedRecoveries } from "../../catalogue/pins.ts";
import { mapOf } from "../../matrix/map.ts";
import { open } from "./address.ts";
import { lookAtRuns } from "./endless.ts";
import { fitSetting } from "./game.ts";
import { lookAhead } from "./lookahead.ts";
import { judgeCell } from "./own-cell.ts";
import { beginAtStart } from "./run.ts";

const map = mapOf(pinned, pinnedRecoveries);

test.each([
  ["bully", "calm", "one", "stays"],
  ["bully", "lost-message", "two 11", "stays"],
  ["bully", "missing-link", "two 7", "stuck"],
  ["chang-roberts", "leader-crash", "one", "stuck"],
  ["chang-roberts", "missing-link", "?", "stuck"],
  ["token-ring", "fast-clock", "fenced ?", "stays"],
])(
  "A cell that the browser computes says what the matrix says, or less: %s, %s",
  (algorithm, fault, mark, recovery) => {
    const setting = fitSetting(algorithm, [fault], 3);
    const question = { id: 1, setting, codes: ["0"], maxStates: 50_000 };
    const safety = [...lookAhead({ ...question, about: "beginning" })].at(-1)!;
    const runs = [...lookAtRuns({ ...question, about: "all runs" })].at(-1)!;
    const cell = judgeCell(beginAtStart(setting), safety, runs);
    expect(cell).toMatchObject({ mark, recovery });
    expect(map[algorithm]![fault]).toMatchObject(mark.endsWith("?") ? { recovery } : { mark, recovery });
    expect(open(cell.address).problem).toBeNull();
  },
);
