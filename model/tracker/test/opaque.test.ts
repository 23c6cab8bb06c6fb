/** An epoch of `leadership` that the tracker cannot follow costs only the claims that read it. */
import { expect, test } from "vitest";
import { askOneTerm, yes } from "../one-term/test/ask.ts";
import type { Sketch } from "./toys.ts";
import { ask, expectObstacle, expectRealBug, expectYes, listViolated, pair, trackToy } from "./tracked.ts";

const size = "depends on the size of a term";

function packing(epoch: string, leads = 'role === "leader"'): Sketch {
  return {
    protocol: `leadership: ({ self }, { term, role }) => ({ leader: ${leads} ? self : null, epoch: ${epoch} })`,
  };
}

test.for([
  "(term << 8) | self",
  "(term * 3 + self) | 0",
  "term * 10000 + self",
  "term * 2 ** 20 + term + self",
  "term - 1",
  "((bits) => ((bits <<= 8), (bits |= self)))(term)",
])("a claim that reads no epoch gets a yes with the epoch %s", async (epoch) => {
  const own = 'always("only 1 leads", ({ processes }) => processes.every(({ leadership }) => leadership.leader !== 2))';
  const model = await trackToy({ ...packing(epoch), claims: `atMostOneLeads(), ${own}` });
  expect(expectYes(model)).toMatchObject({ rises: true, trackedFields: ["term"] });
});

// The epoch begins anew in the term 16, and process 2 leads only in its term 0.
const wrapping = packing("term & 15", "true");

test.for([
  "oneLeaderPerEpoch()",
  'everyStep("rises", (before, after) => !(after.leadership.epoch < before.leadership.epoch))',
  'always("not 0", ({ processes: [{ state, leadership }] }) => state.term === 0 || Boolean({ ...leadership }.epoch))',
])("a claim that reads it gets none, and the reason names the line: %s", async (claim) => {
  const start = "start: (state, { self }) => (self === 1 ? [{ ...state, term: 1 }, setTimer('round')] : [state])";
  const protocol = `${wrapping.protocol}, init: ({ self }) => ({ term: self === 1 ? 1 : 0, role: "idle" })`;
  const model = await trackToy({ protocol, on: start, claims: claim });
  expect(expectRealBug(model, pair, 20)).toEqual([expect.stringMatching(`\`term & 15\` in election.ts:\\d+ ${size}`)]);
  expect(askOneTerm(model)).not.toBe(yes);
});

test("the other claims of that model keep their yes", async () => {
  const model = await trackToy({ ...packing("term << 8"), claims: "oneLeaderPerEpoch(), atMostOneLeads()" });
  expect(ask(model)).toMatchObject({ yeses: ["at most one leads"], obstacles: [expect.stringContaining("term << 8")] });
});

test.for(["(term << 8) === 5120", "(term << 8) + 1 > 5000", "!((term + 1) & 15)", "term - (term << 1) < -19"])(
  "it is an obstacle if the leader depends on %s",
  async (condition) => {
    const model = await trackToy({
      ...packing("term << 8", `(role === "leader" || ${condition})`),
      on: "Round: (state, { term }) => [{ ...state, term }]",
    });
    expect(listViolated(model, pair, 22)).toEqual(["at most one leads"]);
    expect(expectObstacle(model)).toContain(size);
  },
);

test("it is an obstacle if a step stores such a number", async () => {
  const model = await trackToy({ on: "Round: (state, { term }) => [{ ...state, term: term << 8 }]" });
  expect(expectObstacle(model)).toMatch(new RegExp(`\`term << 8\` in election.ts:\\d+ ${size}`));
});
