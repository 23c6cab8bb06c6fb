import { expect, test } from "vitest";
import { always, eventuallyAlways } from "../../../spec/claim.ts";
import { missingLink } from "../../../spec/crisis.ts";
import { send, setTimer } from "../../../spec/effect.ts";
import type { Model } from "../../../spec/model.ts";
import { findCrisis, findLinkPlacements, listMissingLinks } from "../../catalogue/crises.ts";
import { calmScenario, type Decision, decide, judge } from "../index.ts";

interface Watch {
  State: number;
  Message: "beat";
  Durable: null;
  Timer: "beat" | "patience";
  Request: never;
  Parameters: null;
}

const mostMisses = 40;

/** Process 3 counts the heartbeats of process 1 that it has missed in a row. It leads at the limit, or once it hears one. */
const watch: Model<Watch> = {
  protocol: {
    name: "watch",
    init: () => 0,
    durable: () => null,
    leadership: ({ self }, missed) => ({ leader: missed === -1 || missed === mostMisses ? self : null }),
    timers: () => ({ beat: 1, patience: 2 }),
    step({ self }, missed, { type }) {
      if (self === 1) return [missed, send(3, "beat"), setTimer("beat")];
      if (self === 2 || missed === -1 || missed === mostMisses) return [missed];
      return type === "receive" ? [-1] : [missed + Number(type === "timeout"), setTimer("patience")];
    },
  },
  claims: [
    always("never at the limit", ({ processes }) => processes.every(({ state }) => state !== mostMisses), {
      under: [missingLink],
    }),
    eventuallyAlways("3 leads", ({ processes }) => processes[2]!.leadership.leader === 3, { under: [missingLink] }),
  ],
};

const linkPlacements = listMissingLinks(3);
const scenario = { ...calmScenario, links: linkPlacements[0]! };

/** The short searches end before the limit. */
function decideAll(claim: string): Decision {
  const budget = { first: 10, moves: 0 };
  return decide(watch, scenario, { claims: [claim], linkPlacements, budget, staysAfter: true });
}

test("A failing link is not joined by a missing one", () => {
  expect(findLinkPlacements(missingLink, { isOwn: true })).toEqual(linkPlacements);
  expect(findLinkPlacements(findCrisis("failing link"), { isOwn: true })).toBeUndefined();
});

test("A violation that only a whole search with another link finds counts", () => {
  expect(judge(decide(watch, scenario)).outcome).toBe("passed");
  const [result] = decideAll("never at the limit").verdicts;
  expect(result!.verdict).toBe("violated");
  expect(result!.evidence.scenario.links).toEqual(linkPlacements[2]);
});

test("A pair that stays undecided does not hide the violation of a later one", { tags: ["long", "gate"] }, () => {
  // Without its link to process 3, process 2 counts without end.
  const step: typeof watch.protocol.step = (cluster, state, event) => {
    if (cluster.self === 2) return event.type === "receive" ? [0] : [state - 2, send(3, "beat"), setTimer("beat")];
    return event.type === "receive" && event.from === 2
      ? [state, send(2, "beat")]
      : watch.protocol.step(cluster, state, event);
  };
  const counting = { ...watch, protocol: { ...watch.protocol, step } };
  const options = { claims: ["never at the limit"], maxStates: 3_000, budget: { first: 10, moves: 0, longMoves: 0 } };
  expect(decide(counting, scenario, options).verdicts[0]!.verdict).not.toMatch(/^(holds|violated)$/);
  expect(decide(counting, scenario, { ...options, linkPlacements }).verdicts[0]!.verdict).toBe("violated");
});

test("A yes covers all links, and has the longest time of them", () => {
  const decision = decideAll("3 leads");
  expect(decision).toMatchObject({ coversAllLinks: true, scenario, verdicts: [{ verdict: "holds" }] });
  expect(decision.verdicts[0]!.liveness!.staysAfter!.worst).toBe(2 * mostMisses);
});

test("An interrupt after the first link leaves no yes", () => {
  const signal = { aborted: false };
  const onVerdicts = (verdicts: readonly unknown[]): void => void (signal.aborted ||= verdicts.length > 0);
  const decision = decide(watch, scenario, { claims: ["never at the limit"], linkPlacements, signal, onVerdicts });
  expect(decision.stopped).toBe("interrupted");
  expect(decision.verdicts[0]!.verdict).not.toBe("holds");
});
