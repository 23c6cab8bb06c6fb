// @module-tag long
/**
 * Explores every state of the interpreter of effects, with a simulated disk, network and clock. Also changes
 * lines of the interpreter, to see that its claims fail.
 */

import { readFileSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, test } from "vitest";
import { complaintsAbout } from "../../../../.ci/test/compiled.ts";
import { boot, feed } from "../../../../impl/hosts/interpreter.ts";
import { calmScenario, explore, type Scenario } from "../../../checker/index.ts";
import { exploreNaively } from "../../../checker/test/naive/explore.ts";
import { expectWalk } from "../../../checker/test/support/expect-walk.ts";
import { patched } from "../../../museum/patch.ts";
import { moduleOf } from "../../../museum/sources.ts";
import { anyModel } from "../../registry.ts";
import { hostModel } from "./claims.ts";
import type { Interpreter } from "./hosted.ts";
import { interpreterFile, mistakes } from "./mistakes.ts";
import { raftInHost } from "./raft.ts";

const root = join(import.meta.dirname, "..", "..", "..", "..");
const own = readFileSync(join(root, interpreterFile), "utf8");
const model = anyModel(hostModel({ boot, feed }));

const asynchronous: Scenario = { ...calmScenario, nodes: 2, timing: "asynchronous" };
const crashing: Scenario = { ...asynchronous, crashes: 1, restarts: 1 };

describe("a probe in its host keeps the claims about the interpreter in every state", () => {
  test.each([
    ["without a fault", asynchronous, 307, 586],
    ["with a crash and a return", crashing, 4_756, 10_944],
    [
      "with a crash and a return, over a network that reorders",
      { ...crashing, network: "unordered" as const },
      10_242,
      25_882,
    ],
  ])("%s", { tags: "gate" }, (_, scenario, states, transitions) => {
    const found = explore(model, scenario);
    const broken = found.verdicts.filter(({ claimed, verdict }) => claimed && verdict !== "holds");
    expect({ broken, states: found.states, transitions: found.transitions, isAll: found.exhaustive }).toEqual({
      // Without a crash there is only one incarnation.
      broken: scenario.crashes > 0 ? [] : [expect.objectContaining({ claim: "a message meets another incarnation" })],
      states,
      transitions,
      isAll: true,
    });
  });

  test("the naive explorer counts the same states", () => {
    for (const scenario of [asynchronous, crashing]) {
      const { states, transitions } = explore(model, scenario);
      expect(exploreNaively(model, scenario)).toMatchObject({ states, transitions });
    }
  });
});

describe("mistakes of a host are detected", () => {
  test.each(mistakes.map((mistake) => [mistake.name, mistake] as const))("%s", async (_, mistake) => {
    const { change, claim, network = "fifo", steps } = mistake;
    const interpreter = await moduleOf<Interpreter>(patched(own, change, interpreterFile), interpreterFile);
    const wrong = anyModel(hostModel(interpreter));
    const scenario: Scenario = { ...crashing, network };
    const verdict = explore(wrong, scenario, { claims: [claim] }).verdicts.find((each) => each.claim === claim)!;
    expect(verdict).toMatchObject({ verdict: "violated", claimed: true, steps });
    expectWalk(wrong, scenario, verdict.trace!);
  });

  test("the compiler detects none of them", () => {
    const texts = mistakes.map(
      ({ change }, i) => [join(root, `impl/hosts/mistake-${i}.ts`), patched(own, change, "")] as const,
    );
    expect(
      complaintsAbout(
        texts.map(([file]) => file),
        new Map(texts),
      ),
    ).toEqual([]);
  });
});

describe("Raft in its host", () => {
  const bounded = (armings: number): Scenario => ({ ...crashing, bounds: { term: 1, armings } });
  const raft = anyModel(raftInHost({ boot, feed }));

  test("reports one leader per term, and sends no vote before it is on the disk (figure 2)", () => {
    const { states, transitions, verdicts } = explore(raft, bounded(3));
    expect({ states, transitions }).toEqual({ states: 14_830, transitions: 52_194 });
    expect(verdicts.map(({ claim, verdict }) => [claim, verdict])).toEqual([
      ["one leader per epoch", "holds within bounds"],
      ["promises are on the disk", "holds within bounds"],
      ["somebody leads", "holds"],
      ["a vote is on its way", "holds"],
    ]);
  });

  test("has the same states in the naive explorer", () => {
    const scenario = { ...bounded(2), crashes: 0, restarts: 0 };
    const { states, transitions } = explore(raft, scenario);
    expect(exploreNaively(raft, scenario)).toMatchObject({ states, transitions });
    expect(states).toBe(707);
  });

  test("breaks its promises if messages are sent before data is on the disk", async () => {
    const [early] = mistakes;
    const interpreter = await moduleOf<Interpreter>(patched(own, early!.change, interpreterFile), interpreterFile);
    const claim = "promises are on the disk";
    const wrong = anyModel(raftInHost(interpreter));
    const verdict = explore(wrong, bounded(3), { claims: [claim] }).verdicts.find((each) => each.claim === claim)!;
    expect(verdict).toMatchObject({ verdict: "violated", claimed: true });
    expectWalk(wrong, bounded(3), verdict.trace!);
  });
});
