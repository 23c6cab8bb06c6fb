// @module-tag long
import { expect, test } from "vitest";
import { tokenRingModel } from "../../../impl/algorithms/token-ring/model.ts";
import { oneLeaderPerEpoch } from "../../../spec/claims/election.ts";
import { anyModel } from "../../catalogue/registry.ts";
import { createElection } from "../../cli/test/fixtures/polls.ts";
import { finish } from "../explore/explore.ts";
import { calmScenario, decide } from "../index.ts";
import { findRisingEpoch } from "./rising-epoch.ts";

const withPolls = (lastTerm = -1) => anyModel(createElection({ polls: true, lastTerm }, [oneLeaderPerEpoch()]));

test("The term of an election with PreVote has no limit", { tags: "gate" }, () => {
  expect(finish(findRisingEpoch(withPolls(), calmScenario, {}))).toMatchObject({ field: "term" });
});

test.each([5, 40, 1_000])("A cap at term %i is a limit", (lastTerm) => {
  expect(finish(findRisingEpoch(withPolls(lastTerm), calmScenario, {}))).toBeNull();
});

test("So are the faults, if each election needs one", () => {
  expect(finish(findRisingEpoch(anyModel(tokenRingModel), { ...calmScenario, losses: 30 }, {}))).toBeNull();
});

test("A first check goes on beyond a hundred levels, since they have few elections with PreVote", () => {
  const model = createElection({ polls: true }, [oneLeaderPerEpoch()]);
  // Polls count only without a leader and for the next term, which keeps the levels small. Term 7 forgets votes.
  const protocol: typeof model.protocol = {
    ...model.protocol,
    timers: () => ({ timer: [3, 4], heartbeat: 1 }),
    step(cluster, state, event) {
      const isPoll = event.type === "receive" && ["poll", "yes"].includes(event.message.type);
      if (isPoll && (state.leader !== null || event.message.term !== state.term + 1)) return [state];
      return model.protocol.step(cluster, { ...state, hasVoted: state.hasVoted && state.term !== 7 }, event);
    },
  };
  const [found] = decide({ ...model, protocol }, calmScenario, {}).verdicts;
  expect(found!.verdict).toBe("violated");
  expect(found!.steps).toBeGreaterThan(100);
});

test("A check bounds the term, unless the model is finite", () => {
  expect(decide(withPolls(), calmScenario).verdicts[0]).toMatchObject({
    verdict: "holds within bounds",
    bounds: { "state.term": expect.any(Number) },
  });
  expect(decide(withPolls(40), calmScenario)).toMatchObject({ exhaustive: true });
});
