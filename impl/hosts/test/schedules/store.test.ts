/**
 * The real code of the store host under the scheduler: every schedule of two processes with one deviation, in all
 * durations, and random schedules of three processes with three to six deviations. `program.ts` has the claims.
 */
import { describe, expect, test } from "vitest";
import { checkElection, exploreElection } from "../../../../model/testing/index.ts";
import { createStoreElector } from "../../store/index.ts";
import { loadPlanted, type Plant } from "./planted.ts";
import { claims } from "./program.ts";
import { createStoreElection, givenBack } from "./store-election.ts";
import { sampleWalks } from "./walks.ts";

const withFaults = createStoreElection(createStoreElector, true);
const voluntary = createStoreElection(createStoreElector, false);

test("No schedule with one deviation violates a claim", { tags: ["long"] }, async () => {
  const report = await checkElection({ ...withFaults, walks: 0, mostDelays: 100 });
  expect(report).toMatchObject({ safety: "one", leaderReturns: true, isThinned: false });
  const expected = [...Object.values(claims).filter((claim) => claim !== claims.alone), givenBack];
  expect(report.checked).toEqual(expect.arrayContaining(expected));
});

test("No random schedule violates a claim", { tags: ["random", "long", "gate"] }, async () => {
  await checkElection({ ...withFaults, processes: 3, deviations: 0, walks: sampleWalks(0.5) });
});

test.each(["releases", "disconnects"] as const)(
  "No random schedule violates a claim if the store tells of %s",
  { tags: ["random", "long", "gate"] },
  async (news) => {
    await checkElection({
      ...createStoreElection(createStoreElector, true, news),
      deviations: 0,
      walks: sampleWalks(0.2),
    });
  },
);

test("If the lead changes only voluntarily, two processes never work at once", {
  tags: ["random", "long", "gate"],
}, async () => {
  const { checked } = await checkElection({ ...voluntary, walks: sampleWalks(0.3) });
  expect(checked).toContain(claims.alone);
});

describe("A planted fault is found", { tags: ["long"] }, () => {
  const [elector, lifecycle] = ["store/elector.ts", "lifecycle.ts"];
  const reign = "get reign(): ReignWithEpoch<AbortSignal> | null {";
  const pretend = 'return this.#deliver({ type: "written", over, record: { epoch, version: over.version, holder } });';

  // To save time, each search has only the fault that it needs.
  test.each([
    [
      "reign does not check the time",
      "pause",
      "at most one leads",
      [elector, reign, `${reign} return this.#announcer.reign;`],
    ],
    ["others wait too little", "outage", "at most one leads", [elector, "Math.max(ms, this.#leaseMs)", "ms / 3"]],
    [
      "silence counts as success",
      "outage",
      "epochs tell leaders apart",
      [elector, "if (version === undefined) return;", `if (version === undefined) ${pretend}`],
    ],
    [
      "the lease of a silent leader never ends",
      "crash",
      "a leader returns",
      [elector, 'timer === "memory"', 'timer === "memory" || timer === "lease"'],
    ],
    ["close does not stop the clock", null, claims.clean, [elector, "this.#clock.stop();", ""]],
    ["close does not cancel requests", "lost reply", claims.clean, [elector, "this.#questions.close();", ""]],
    ["close keeps a lease that it was taking", null, claims.clean, [elector, 'await this.#outOf("taking");', ""]],
    [
      "nothing waits for the work",
      null,
      givenBack,
      [lifecycle, 'if (life.runs.includes("stopping")) return [life];', ""],
    ],
    [
      "a closed process can be elected",
      null,
      claims.begins,
      [lifecycle, '...newLife, stage: "closed"', '...life, stage: "open"'],
    ],
    ["stuck work is not reported", null, claims.stuck, [lifecycle, ', { type: "report", what: "stuck" }]', "]"]],
  ] as const)("%s", async (_, fault, claim, plant: Plant) => {
    const host = await loadPlanted<{ createStoreElector: typeof createStoreElector }>("store/create.ts", plant);
    const election = createStoreElection(host.createStoreElector, fault !== null);
    const { counterexample } = await exploreElection({
      ...election,
      faults: fault ? [fault] : [],
      walks: 0,
      mostDelays: 4,
    });
    expect(counterexample?.claim).toBe(claim);
  });
});
