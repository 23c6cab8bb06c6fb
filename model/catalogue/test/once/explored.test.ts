/** Explores every state of two calls of `runOnce`. Also changes lines of the reducer, to see that each claim can fail. */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, test } from "vitest";
import * as once from "../../../../impl/hosts/store/once/once.ts";
import { calmScenario, explore, type Scenario } from "../../../checker/index.ts";
import { exploreNaively } from "../../../checker/test/naive/explore.ts";
import { patched, type Replacement } from "../../../museum/patch.ts";
import { moduleOf } from "../../../museum/sources.ts";
import { anyModel } from "../../registry.ts";
import { createOnceModel } from "./claims.ts";
import type { Setting } from "./surroundings.ts";

const read = (file: string): string => readFileSync(join(import.meta.dirname, "..", "..", "..", "..", file), "utf8");
const file = "impl/hosts/store/once/once.ts";
const page = read("docs/invariants/hosts/jobs.md");
const scenario: Scenario = { ...calmScenario, nodes: 1, timing: "asynchronous" };

const settings = {
  "one slot": { slots: [0, 1], takesOver: false, writes: 4 },
  "one slot, with takeOver": { slots: [0, 1], takesOver: true, writes: 3 },
  "two slots": { slots: [0, 5], takesOver: false, writes: 3 },
  "two slots, with takeOver": { slots: [0, 5], takesOver: true, writes: 3 },
  "two slots, the first clock ahead": { slots: [0, 5], takesOver: false, writes: 3, clocks: [9, 3] },
  "two slots, the second clock ahead": { slots: [0, 5], takesOver: false, writes: 3, clocks: [3, 9] },
  "one slot, with takeOver and one clock ahead": { slots: [0, 1], takesOver: true, writes: 3, clocks: [3, 9] },
} as const satisfies Record<string, Setting>;
type Name = keyof typeof settings;

/** In the settings that name no clock, both clocks are behind the record, so epochs are counted. */
const expectedStates: Record<Name, number> = {
  "one slot": 4_165,
  "one slot, with takeOver": 10_847,
  "two slots": 5_948,
  "two slots, with takeOver": 5_948,
  "two slots, the first clock ahead": 5_948,
  "two slots, the second clock ahead": 5_698,
  "one slot, with takeOver and one clock ahead": 10_847,
};

describe("every claim holds and has its witness, in the expected number of states", { tags: "long" }, () => {
  for (const name of Object.keys(settings) as Name[]) {
    test(name, { tags: name === "one slot" ? ["gate"] : [] }, () => {
      const model = anyModel(createOnceModel(once, settings[name]));
      const { verdicts, states, transitions, exhaustive } = explore(model, scenario);
      expect(verdicts.filter(({ verdict }) => verdict !== "holds").map(({ claim }) => claim)).toEqual([]);
      const decided = verdicts.map(({ claim }) => claim);
      expect(decided).toEqual(
        expect.arrayContaining(model.claims.flatMap(({ name, witness }) => [name, witness!.name])),
      );
      expect(exhaustive).toBe(true);
      expect(states).toBe(expectedStates[name]);
      // The naive checker takes several times as long.
      if (name === "one slot" || "clocks" in settings[name])
        expect(exploreNaively(model, scenario)).toMatchObject({ states, transitions });
    });
  }
});

/** A mistake, its setting, the first words of the claim that detects it, and the change of the reducer. */
const mistakes: readonly (readonly [name: string, setting: Name, claim: string, ...change: Replacement])[] = [
  [
    "clocks must agree",
    "one slot",
    "without takeOver",
    "placeSlot(call, record)",
    "placeSlot({ ...call, tolerance: 0 }, record)",
  ],
  ["a dead run is always repeated", "one slot", "without takeOver", " || !call.takesOver))", "))"],
  ["a late answer starts the work", "two slots", "a run starts", "event.isLate ? see", "false ? see"],
  ["a tenure never ends", "two slots", "a run starts", '{ type: "extend" }, ...start', "...start"],
  ["a later slot does not wait", "two slots", "a run starts", 'record.status !== "running"', "true"],
  ["the epoch stays", "two slots", "each run has", "last + 1", "Math.max(1, last)"],
  ["the clock replaces the record", "two slots, the first clock ahead", "each run has", "last + 1", "1"],
  ["an old slot runs", "two slots", "each run has", 'place === "earlier"', "false"],
  ["a later slot is skipped", "two slots", "a call skips", 'place === "same" && (', "("],
  [
    "aborted work counts as done",
    "one slot, with takeOver",
    "a call skips",
    "hasFailed || state.isAborted",
    "hasFailed",
  ],
  ["a failure is recorded as done", "one slot", "no slot is lost", "hasFailed || state.isAborted", "false"],
  ["a skip always says done", "one slot", "no slot is lost", "finish(record.status)", 'finish("done")'],
  [
    "a lost result is not told",
    "one slot",
    "no slot is lost",
    'phase === "ending" ? finish("unrecorded")',
    'phase === "ending" ? finish("ran")',
  ],
  [
    "a dead run is not told",
    "two slots",
    "no slot is lost",
    "record.epoch, previous }",
    "record.epoch, previous: null }",
  ],
  [
    "work that was given up counts when it ends",
    "one slot",
    "no slot is lost",
    'phase === "ending" ? [state] : end(',
    "end(",
  ],
  ["each renewal starts the work", "one slot", "a call runs", 'start = state.phase === "taking"', "start = true"],
  [
    "a cancelled call leaves its work",
    "one slot",
    "a call runs",
    '"gave up") : abort(state)',
    '"gave up") : finish("unrecorded")',
  ],
  ["a dead run is awaited", "two slots", "a call waits", 'record }, { type: "watch" }]', "record }]"],
  ["a success is repeated", "one slot, with takeOver", "with takeOver", 'record.status === "done" || !', "!"],
  [
    "a success is recorded as a failure",
    "one slot, with takeOver",
    "with takeOver",
    "hasFailed || state.isAborted",
    "true",
  ],
];

describe("a planted mistake is detected", { tags: "long" }, () => {
  test.each(mistakes)("%s", async (_, setting, words, ...change) => {
    const wrong = await moduleOf<typeof once>(patched(read(file), [change], file), file);
    const model = anyModel(createOnceModel(wrong, { ...settings[setting], writes: 3 }));
    // The search would go on for a witness that the mistake has made unreachable.
    const { witness: _witness, ...claim } = model.claims.find(({ name }) => name.startsWith(words))!;
    const { verdicts } = explore({ ...model, claims: [claim] }, scenario);
    expect(verdicts).toMatchObject([{ verdict: "violated" }]);
  });
});

test("each claim has a planted mistake and a witness, and stands on the page", () => {
  for (const { name, witness } of Object.values(settings).flatMap((each) => createOnceModel(once, each).claims)) {
    expect(mistakes.filter(([, , words]) => name.startsWith(words))).not.toEqual([]);
    expect(witness).toBeDefined();
    expect(page).toContain(`\n- ${name}\n`);
  }
});
