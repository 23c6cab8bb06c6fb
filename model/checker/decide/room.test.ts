import { describe, expect, test } from "vitest";
import {
  always,
  broadcast,
  isQuorum,
  type Model,
  oneLeaderPerEpoch,
  type ProcessId,
  recoverable,
  send,
  setTimer,
  type Vocabulary,
} from "../../../spec/index.ts";
import { calmScenario, type DecideOptions, decide, type Scenario } from "../index.ts";
import { withoutHunt } from "../test/decide/quick.ts";
import { heartbeats } from "../test/support/heartbeats.ts";
import { findMissingRoom } from "./room.ts";

test.each<[Partial<Scenario>, number | null]>([
  [{ lateTicks: 5 }, 10 + 3],
  [{ missedTicks: 5 }, 5 + 3],
  [{ partitions: 1, cutMessages: "wait" }, 10 + 3],
  [{ duplicates: 2 }, 2 + 3],
  [{ lateTicks: 5, bounds: { inflight: 13 } }, null],
  [{ lateTicks: 5, bounds: {} }, null],
  [{ partitions: 1 }, null],
  [{ crashes: 1, restarts: 1, losses: 1, extraTicks: 5 }, null],
  [{ timing: "asynchronous" }, null],
])("Under %j, two heartbeats in each tick need the bound %s", (faults, needed) => {
  const scenario = { ...calmScenario, bounds: { inflight: 2 }, ...faults };
  expect(findMissingRoom(heartbeats as unknown as Model, scenario, null)).toBe(needed);
});

interface Turns extends Vocabulary {
  readonly State: { readonly term: number };
  readonly Message: number;
}

describe("If the checker must bound the messages in flight,", { tags: "long" }, () => {
  /** Terms keep rising, and process 2 leads from term 2 on. A request sends 14 notes, which arrive in any order. */
  const chatty = {
    protocol: {
      name: "chatty",
      init: () => ({ term: 0 }),
      durable: () => null,
      leadership: (_cluster, { term }) => ({ leader: term < 2 ? 1 : 2 }),
      timers: () => ({ next: 4, beat: 1 }),
      step({ self }, state, event) {
        const other = 3 - self;
        if (event.type === "receive") return [state];
        if (event.type === "request") return [state, ...Array.from({ length: 14 }, (_, note) => send(other, note))];
        if (event.type === "start") return [state, setTimer("next"), setTimer("beat")];
        if (event.timer === "beat") return self === 1 ? [state, send(other, 0), setTimer("beat")] : [state];
        return [{ term: state.term + 1 }, setTimer("next")];
      },
    },
    requests: () => ["chat"],
    claims: [always("good", () => true)],
  } satisfies Model<Turns> as unknown as Model;
  const base: Scenario = { ...calmScenario, nodes: 2, requests: 1, network: "unordered" };
  const late = { ...base, lateTicks: 4 };
  const options: DecideOptions = { maxStates: 5_000, budget: { ...withoutHunt, work: 5 } };
  const narrow = { "state.term": 2, inflight: 2 };

  test.each<[Partial<Scenario>, string]>([
    [{ crashes: 1 }, "holds within bounds"],
    [{ lateTicks: 4 }, "undecided"],
    [{ missedTicks: 4 }, "undecided"],
    [{ duplicates: 1 }, "undecided"],
    [{ partitions: 1, cutMessages: "wait" }, "undecided"],
  ])("a claim under %j is %s", (faults, verdict) => {
    const decision = decide(chatty, { ...base, ...faults }, options);
    expect(decision.verdicts).toMatchObject([{ verdict }]);
    if (faults.partitions === undefined) expect(decision.covered?.bounds).toHaveProperty("inflight");
  });

  test("a bound that rises until it has room gives a verdict", () => {
    const waiting = { ...calmScenario, nodes: 2, partitions: 1, cutMessages: "wait" } as const;
    // Terms end at 2 here, so only the messages grow.
    const step: Model["protocol"]["step"] = (cluster, state, event) => {
      const [next, ...effects] = chatty.protocol.step(cluster, state, event);
      return [{ term: Math.min(2, (next as Turns["State"]).term) }, ...effects];
    };
    const model = { ...chatty, protocol: { ...chatty.protocol, step } };
    const budget = { ...withoutHunt, plain: 1, further: 1 };
    const { verdicts } = decide(model, waiting, { effort: "cell", triesRequests: false, budget });
    // The cut holds back five heartbeats, and the bound rises by thirds.
    expect(verdicts).toMatchObject([{ verdict: "holds within bounds", bounds: { inflight: 8 } }]);
  });

  test("a bound that is given keeps its verdict, and gets a note", () => {
    const { verdicts, boundWithoutRoom } = decide(chatty, { ...late, bounds: narrow }, options);
    expect([verdicts[0]!.verdict, boundWithoutRoom?.inflight]).toEqual(["holds within bounds", 2]);
  });

  test.each([
    [0, "holds within bounds"],
    [4, "undecided"],
  ])("with %i late ticks, a claim within the bound of an expected table is %s", (lateTicks, verdict) => {
    const recorded = { claims: ["good"], bounds: narrow };
    expect(decide(chatty, { ...base, lateTicks }, { ...options, recorded }).verdicts).toMatchObject([{ verdict }]);
  });

  test.each([
    [0, true],
    [4, false],
  ])("with %i late ticks, a way back within the bound of an expected table counts: %s", (lateTicks, counts) => {
    const model = { ...chatty, claims: [recoverable("any", () => true)] };
    const { verdicts } = decide(
      model,
      { ...base, lateTicks },
      { ...options, recorded: { claims: [], bounds: narrow } },
    );
    expect(verdicts[0]!.wayBack !== undefined).toBe(counts);
  });
});

interface Voter {
  readonly role: "follower" | "polling" | "candidate" | "leader";
  readonly term: number;
  readonly vote: ProcessId | null;
  readonly leader: ProcessId | null;
  readonly backers: readonly ProcessId[];
}

interface Voting extends Vocabulary {
  readonly State: Voter;
  readonly Message: { readonly type: "poll" | "willing" | "ask" | "vote" | "beat"; readonly term: number };
}

const fresh: Voter = { role: "follower", term: 0, vote: null, leader: null, backers: [] };

/** An election with a pre-vote. A process that polls and then hears a heartbeat forgets its vote. */
const forgetful: Model<Voting> = {
  protocol: {
    name: "forgetful",
    init: () => fresh,
    durable: () => null,
    leadership: (_cluster, { leader, term }) => ({ leader, epoch: term }),
    timers: () => ({ election: [3, 4], beat: 1 }),
    step({ self, processes }, before, event) {
      const others = processes.filter((process) => process !== self);
      const wait = setTimer("election");
      const beat = (state: Voter) =>
        [state, ...broadcast(others, { type: "beat", term: state.term } as const), setTimer("beat")] as const;
      if (event.type === "timeout" && event.timer === "beat") return before.role === "leader" ? beat(before) : [before];
      if (event.type === "timeout" && before.role !== "leader") {
        const polls = broadcast(others, { type: "poll", term: before.term } as const);
        return [{ ...before, role: "polling", leader: null, backers: [self] }, ...polls, wait];
      }
      if (event.type !== "receive") return event.type === "start" ? [before, wait] : [before];
      const { from, message } = event;
      const { type, term } = message;
      if (term < before.term) return [before];
      const state = term > before.term ? { ...fresh, term } : before;
      if (type === "beat") return [state.role === "follower" ? { ...state, leader: from } : { ...fresh, term }, wait];
      if (state.leader !== null) return [state];
      if (type === "poll") return [state, send(from, { type: "willing", term }), ...(state === before ? [] : [wait])];
      if (type === "ask")
        return state.vote === null ? [{ ...state, vote: from }, send(from, { type: "vote", term }), wait] : [state];
      if (state.role !== (type === "willing" ? "polling" : "candidate")) return [state];
      const backers = processes.filter((process) => process === from || state.backers.includes(process));
      if (!isQuorum(processes, backers)) return [{ ...state, backers }];
      if (type === "vote") return beat({ ...state, role: "leader", leader: self, backers: [] });
      const asks = broadcast(others, { type: "ask", term: term + 1 } as const);
      return [{ ...fresh, role: "candidate", term: term + 1, vote: self, backers: [self] }, ...asks, wait];
    },
  },
  claims: [oneLeaderPerEpoch()],
};

test("The lowest epochs show a double vote that a bound on messages would hide", { tags: "long" }, () => {
  const options = { effort: "cell", budget: withoutHunt } as const;
  const { verdicts } = decide(forgetful, { ...calmScenario, lateTicks: 5 }, options);
  expect([verdicts[0]!.verdict, verdicts[0]!.bounds]).toEqual(["violated", { "state.term": 1 }]);
});
