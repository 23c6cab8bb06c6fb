// @module-tag long
/** Each option and declaration that the manual recommends for a large model has its effect on a whole election. */
import { describe, expect, test } from "vitest";
import { registry } from "../../model/catalogue/registry.ts";
import { calmScenario, explore } from "../../model/checker/index.ts";
import { recorded } from "../../model/cli/test/fixtures/recorder.ts";
import { everyStep, type Model } from "../../spec/index.ts";
import model, { type Voting } from "./voting.ts";

const oneCrash = { ...calmScenario, crashes: 1 };
const twoTerms = { ...oneCrash, bounds: { "state.term": 2 } };

const declared: Model<Voting> = {
  ...model,
  epochs: {
    state: (state, shift) => ({ ...state, term: shift(state.term) }),
    message: (message, shift) => ({ ...message, term: shift(message.term) }),
    durable: (disk, shift) => ({ ...disk, term: shift(disk.term) }),
  },
};

describe("In a program", () => {
  test.each([
    [{}, 15_648],
    [{ symmetry: true }, 2_715],
    [{ reduction: true }, 8_160],
    [{ strategy: "diagrams", rounds: true }, 15_648],
  ] as const)("a search of two terms with %o stores %i states", (options, states) => {
    expect(explore(model, twoTerms, options).states).toBe(states);
  });

  test("relative epochs end the search without a bound, also with symmetry", () => {
    const { states, verdicts } = explore(declared, oneCrash, { relativeEpochs: true });
    expect([states, verdicts[0]?.verdict]).toEqual([8_285, "holds"]);
    expect(explore(declared, oneCrash, { relativeEpochs: true, symmetry: true }).states).toBe(1_443);
  });

  test("a claim that only subtracts terms holds with relative epochs", () => {
    const risesByOne = everyStep<Voting>(
      "a timeout raises the term by at most 1",
      (before, after, _world, { event }) => event?.type !== "timeout" || after.state!.term - before.state!.term <= 1,
      { relativeEpochs: true },
    );
    const { verdicts } = explore({ ...declared, claims: [risesByOne] }, calmScenario, { relativeEpochs: true });
    expect(verdicts[0]?.verdict).toBe("holds");
  });
});

const crashing = "check ./voting.ts --crisis leader-crash";
const bounded = `${crashing} --bound state.term=2`;
const withinBounds = "✓ one leader per epoch: holds within bounds";
const recovers = ["✓ eventually one leader stays: holds with probability 1", "✓ one leader is always reachable: holds"];

/** Each command with its exit status and parts of its report. */
const commands: readonly (readonly [line: string, status: number, parts: readonly string[]])[] = [
  [crashing, 0, ["✓ one leader per epoch: holds for all terms"]],
  [
    `${bounded} --notes`,
    0,
    [withinBounds, "15,648 states (8 initial), 64,311 transitions, depth 26", "the bounds cut 216 successors"],
  ],
  [
    `${bounded} --profile`,
    0,
    [
      "any receives Ask 19,008 15,456 any receives Lead 12,840 any receives Vote 4,608 768",
      "any times out: election 1,632 216 any times out: heartbeat 720",
      "cut by bounds state.term 216 longest inbox 2 messages at process 3, any",
    ],
  ],
  [`${bounded} --symmetry --notes`, 0, [withinBounds, "2,715 orbits (4 initial), 11,253 transitions, depth 26"]],
  [
    `${bounded} --nodes 4 --strategy diagrams --notes`,
    0,
    [withinBounds, "1,584,306 states (16 initial), 10,544,821 transitions, depth 32"],
  ],
  ["check raft --nodes 4 --symmetry --relative-epochs --requests 0", 0, ["✓ one leader per epoch: holds"]],
  [
    "check raft --nodes 2 --crashes 1 --restarts 1 --saturation 2 --claim one-leads-again-and-again",
    1,
    ["↻ these steps repeat forever, each time with some epochs higher:"],
  ],
  [
    "check raft --crisis partition --recovers --requests 0",
    0,
    [...recovers, "Every reachable state is covered, in all epochs."],
  ],
  [
    "check raft-production --crisis reordered-messages --recovers --relative-epochs --strategy diagrams --requests 0 --notes",
    0,
    [...recovers, "strategy decision diagrams, all states"],
  ],
  ["walks raft --nodes 5 --seeds 3 --walks 20 --steps 50", 0, ["one leader per epoch: undecided"]],
  ["check bully --strategy depth --max-depth 200", 0, ["✓ at most one leads: holds"]],
  // This violation lies beyond the default bounds.
  ["check raft-log --crisis slow-network --claim at-most-one-leads", 1, ["✗ at most one leads: violated"]],
  [
    "check raft --crisis slow-network --claim one-leader-per-epoch",
    0,
    ["“one leader per epoch” holds for all terms", "with any delays and any number of crashes"],
  ],
];

test.each(commands)("%s", async (line, expected, parts) => {
  const { status, out } = await recorded(line.split(" "), { algorithms: registry, directory: import.meta.dirname });
  const report = out.replaceAll(/\s+/g, " ");
  for (const part of parts) expect(report).toContain(part);
  expect(status).toBe(expected);
});
