/** Rules of the reducer that the explored scenarios do not reach, and the test of its messages. */
import fc from "fast-check";
import { expect, test } from "vitest";
import type { Cluster } from "../../../spec/vocabulary.ts";
import { hostParameters } from "../../algorithms/raft-production/cluster.ts";
import { isVotersMessage } from "./messages.ts";
import type { Voters, VotersMessage, VotersState } from "./vocabulary.ts";
import { agreedVoters } from "./voters.ts";

const processes = [1, 2, 3];
const cluster: Cluster<Voters> = {
  self: 1,
  processes,
  parameters: { raft: hostParameters, identity: "own", clock: 0, firstEpoch: null, mayOverride: false },
};
const roster = { identity: "first", voters: processes, term: 0, version: 1 };
const report = { roster, wish: processes, floor: 0 };
const voter: VotersState = { ...agreedVoters.init(cluster), roster };

function askForVote(state: VotersState, from: number, term: number, more: object = {}): VotersState {
  const message: VotersMessage = { type: "RequestVote", term, lastLogTerm: 0, lastLogIndex: 0, report, ...more };
  return agreedVoters.step(cluster, state, { type: "receive", from, message })[0];
}

test("A voter stays with its candidate until its pledge ends, or a leader hands over", () => {
  const pledged = askForVote(voter, 2, 1);
  const [free] = agreedVoters.step(cluster, pledged, { type: "timeout", timer: "pledge" });
  expect(askForVote(pledged, 3, 21).core).toMatchObject({ term: 1, votedFor: 2 });
  expect(askForVote(pledged, 3, 21, { disruptsLeader: true }).core.votedFor).toBe(3);
  expect(askForVote(free, 3, 21).core.votedFor).toBe(3);
});

test.each([
  ["an older roster", { roster: { ...roster, version: 0 } }],
  ["no roster", { roster: null }],
])("A candidate with %s gets no vote, and raises no term", (_, theirs) => {
  expect(askForVote(voter, 2, 5, { report: { ...report, ...theirs } }).core).toEqual(voter.core);
});

test.each([
  { wish: [] },
  { wish: [2, 1] },
  { floor: -1 },
  { isFixed: true },
  { roster: { ...roster, voters: [2, 2] } },
])("A report with %j is refused", (wrong) => {
  expect(isVotersMessage(cluster, { type: "Hello", report })).toBe(true);
  expect(isVotersMessage(cluster, { type: "Hello", report: { ...report, ...wrong } })).toBe(false);
});

test("A message with any value in its report is refused, is ignored as foreign, or gets a valid answer", () => {
  const keys = fc.constantFrom(...Object.keys(report), ...Object.keys(roster));
  const values = fc.oneof(fc.jsonValue(), fc.nat(), fc.array(fc.nat(5), { maxLength: 3 }));
  const property = fc.property(keys, values, (key, value) => {
    const changed = key in report ? { [key]: value } : { roster: { ...roster, version: 2, [key]: value } };
    const message = { type: "Hello", report: { ...report, ...changed } };
    if (!isVotersMessage(cluster, message)) return;
    const [state, answer] = agreedVoters.step(cluster, voter, { type: "receive", from: 2, message });
    const isForeign = key === "identity" && value !== null && value !== roster.identity;
    if (isForeign) expect([state, answer]).toEqual([voter, undefined]);
    else expect(answer?.type === "send" && isVotersMessage(cluster, answer.message)).toBe(true);
  });
  fc.assert(property, { numRuns: 500, examples: [["identity", "second"]] });
});
