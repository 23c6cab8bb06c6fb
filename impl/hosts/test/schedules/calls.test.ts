// @module-tag long
/** `mayLead` and `withLeader` under the scheduler, with three processes. `calling-program.ts` has the claims. */
import { describe, expect, test } from "vitest";
import { checkElection, exploreElection } from "../../../../model/testing/index.ts";
import * as portable from "../../portable/index.ts";
import { createStoreElector } from "../../store/index.ts";
import { CallingProgram, callClaims } from "./calling-program.ts";
import { loadPlanted, type Plant } from "./planted.ts";
import { createPortableElection } from "./portable-election.ts";
import { createStoreElection, givenBack } from "./store-election.ts";
import { sampleWalks } from "./walks.ts";

function overStore(create: typeof createStoreElector): ReturnType<typeof createStoreElection> {
  const election = createStoreElection(create, true, "none", CallingProgram);
  // A replacement runs beside a live process with its label, which it may name.
  const faults = election.faults!.filter((fault) => fault !== "replacement");
  // Of any two processes, one may lead.
  return { ...election, faults, processes: 3, quorum: 2 };
}

const betweenProcesses = createPortableElection(portable, true, {}, false, false, CallingProgram);

describe.each([
  ["over a store", (options: object) => checkElection({ ...overStore(createStoreElector), ...options })],
  ["between processes", (options: object) => checkElection({ ...betweenProcesses, ...options })],
])("%s", (_, check) => {
  test("no schedule with one deviation violates a claim", async () => {
    const report = await check({ walks: 0, mostDelays: 1 });
    expect(report.leaderReturns).toBe(true);
    expect(report.checked).toEqual(expect.arrayContaining(Object.values(callClaims)));
  });

  test("no random schedule violates a claim", { tags: ["random", "gate"] }, async () => {
    await check({ deviations: 0, walks: sampleWalks(0.2) });
  });
});

describe("A planted fault is found", () => {
  const elector = "store/elector.ts";
  test.each([
    [
      "the switch has no effect",
      callClaims.permitted,
      ["lifecycle.ts", "!life.mayLead || life.isResting", "life.isResting"],
    ],
    [
      "a label counts as an identity",
      callClaims.own,
      [elector, " || this.#mayFollowPredecessor()) return null;", ") return null; return labelOf(this.#holder);"],
    ],
    ["a call outlasts the reign", callClaims.aborts, ["leader-calls.ts", "[ofReign, given]", "[given]"]],
    ["a call is not woken", callClaims.served, ["leader-calls.ts", "this.#waiting.add(wake);", ""]],
    ["nothing waits for a call", givenBack, ["local-calls.ts", 'this.#feed({ type: "called" });', ""]],
  ] as const)("%s", async (_, claim, plant: Plant) => {
    const host = await loadPlanted<{ createStoreElector: typeof createStoreElector }>("store/create.ts", plant);
    const { counterexample } = await exploreElection({
      ...overStore(host.createStoreElector),
      walks: 0,
      mostDelays: 2,
    });
    expect(counterexample?.claim).toBe(claim);
  });
});
