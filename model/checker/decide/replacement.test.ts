import { describe, expect, test } from "vitest";
import { always, type Model, setTimer, type Vocabulary } from "../../../spec/index.ts";
import { calmScenario, decide, type Scenario } from "../index.ts";
import type { Foreign } from "../semantics/foreign.ts";

interface Turns extends Vocabulary {
  readonly State: { readonly term: number };
}

describe("The note on the bounds of a program", { tags: "long" }, () => {
  const foreign: Foreign = { setsState: false, confirm() {}, follow() {} };

  /** Terms rise without end. Process 1 leads before the term `handover`, and process 2 from then on. */
  function check(handover: number, faults: Partial<Scenario>): { hasNote: boolean; highestTerm: number } {
    let highestTerm = 0;
    const protocol: Model<Turns>["protocol"] = {
      name: "turns",
      init: () => ({ term: 0 }),
      durable: () => null,
      leadership: (_cluster, { term }) => ({ leader: term < handover ? 1 : 2 }),
      timers: () => ({ next: 1 }),
      step(_cluster, { term }) {
        highestTerm = Math.max(highestTerm, term);
        return [{ term: term + 1 }, setTimer("next")];
      },
    };
    const model = { protocol: { ...protocol, foreign }, claims: [always<Turns>("good", () => true)] };
    const decision = decide(model, { ...calmScenario, nodes: 2, ...faults, bounds: { "state.term": 3 } });
    return { hasNote: decision.boundsWithoutFailover !== undefined, highestTerm };
  }

  test.each([{}, { crashes: 1 }])("takes few steps beyond the bound if no leader is replaced: %j", (faults) => {
    const { hasNote, highestTerm } = check(Number.POSITIVE_INFINITY, faults);
    expect(hasNote).toBe(true);
    expect(highestTerm).toBeLessThan(30);
  });

  test("is left out if a leader is replaced within the bounds", () => {
    expect(check(2, {}).hasNote).toBe(false);
  });

  test("stays if walks are too short to show that the fault replaces no leader, although a crash does", () => {
    // No message is sent, so none is duplicated.
    expect(check(2, { duplicates: 1 }).hasNote).toBe(true);
  });
});
