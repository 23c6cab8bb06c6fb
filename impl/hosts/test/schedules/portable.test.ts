/**
 * The real code of the host between processes under the scheduler. With the default algorithm, three processes get
 * each single deviation: in one duration at each point, or in all with `INTERREGNUM_RUNS=15000`. Random schedules
 * have three to six deviations, and also run the lease, Paxos and Omni-Paxos. `program.ts` has the claims.
 */
import { describe, expect, test } from "vitest";
import { checkElection, exploreElection } from "../../../../model/testing/index.ts";
import { isLeaseMessage } from "../../../algorithms/lease/index.ts";
import { leaseModel } from "../../../algorithms/lease/model.ts";
import { isOmniPaxosMessage } from "../../../algorithms/omni-paxos/index.ts";
import { omniPaxosModel } from "../../../algorithms/omni-paxos/model.ts";
import { isPaxosMessage } from "../../../algorithms/paxos/index.ts";
import { paxosModel } from "../../../algorithms/paxos/model.ts";
import * as real from "../../portable/index.ts";
import { loadPlanted, type Plant } from "./planted.ts";
import { createPortableElection, type Host, storageClaims } from "./portable-election.ts";
import { claims, Program } from "./program.ts";
import { runs, sampleWalks } from "./walks.ts";

const elections = {
  withFaults: (host: Host) => createPortableElection(host, true),
  founding: (host: Host) => createPortableElection(host, true, {}, false, false, Program, false),
  voluntary: (host: Host) => createPortableElection(host, false),
  // A storage with `close` is read once, and one without is read again.
  voluntaryPlain: (host: Host) => createPortableElection(host, false, {}, false, true),
  replaced: (host: Host) => ({ ...createPortableElection(host, true), faults: ["replacement"] }) as const,
  replacedPlain: (host: Host) =>
    ({ ...createPortableElection(host, true, {}, false, true), faults: ["replacement"] }) as const,
  // Each connection that ends counts as a closed port, although its process may run.
  refused(host: Host) {
    const overMessages: Host["overMessages"] = (given) => ({
      ...host.overMessages(given),
      isRefused: async () => true,
    });
    return createPortableElection({ ...host, overMessages }, true, { allowTwoLeadersOnDisconnect: true });
  },
  // The default algorithm is only fenced. A lease has one leader, but only if the host keeps its timers.
  lease: (host: Host) =>
    ({
      ...createPortableElection(host, true, { algorithm: leaseModel, isMessage: isLeaseMessage }),
      safety: "one",
      // Nobody leads without the grantor.
      quorum: 3,
    }) as const,
};

test("No schedule with one deviation violates a claim", { tags: ["long"] }, async () => {
  // All durations take minutes. INTERREGNUM_RUNS=15000 tries them.
  const report = await checkElection({ ...elections.withFaults(real), walks: 0, mostDelays: Math.ceil(runs / 150) });
  expect(report).toMatchObject({ safety: "fenced", leaderReturns: true });
  const expected = [
    ...Object.values(claims).filter((claim) => claim !== claims.alone),
    ...Object.values(storageClaims),
  ];
  expect(report.checked).toEqual(expect.arrayContaining(expected));
});

test.each(["replaced", "replacedPlain"] as const)(
  "No replacement violates a claim: %s",
  { tags: ["long"] },
  async (name) => {
    const report = await checkElection({
      ...elections[name](real),
      walks: sampleWalks(0.2),
      mostDelays: Math.ceil(runs / 150),
    });
    expect(report.checked).toContain(storageClaims.current);
  },
);

test.each(["withFaults", "founding", "refused", "lease"] as const)(
  "No random schedule violates a claim: %s",
  { tags: ["random", "long", "gate"] },
  async (name) => {
    await checkElection({ ...elections[name](real), deviations: 0, walks: sampleWalks(0.3) });
  },
);

test.each([
  ["Paxos", { algorithm: paxosModel, isMessage: isPaxosMessage }, "restart"],
  ["Omni-Paxos", { algorithm: omniPaxosModel, isMessage: isOmniPaxosMessage }, "outage"],
] as const)(
  "With %s, a process can lead again in its epoch, but no other can",
  { tags: ["long"] },
  async (_, algorithm, fault) => {
    const strict = createPortableElection(real, true, algorithm);
    const { counterexample } = await exploreElection({ ...strict, faults: [fault], deviations: 0 });
    expect(counterexample?.claim).toBe(claims.grows);
    await checkElection({
      ...createPortableElection(real, true, algorithm, true),
      deviations: 0,
      walks: sampleWalks(0.1),
    });
  },
);

test("If the lead changes only voluntarily, two processes never work at once", { tags: ["long"] }, async () => {
  const { checked } = await checkElection({ ...elections.voluntary(real), walks: sampleWalks(0.2) });
  expect(checked).toContain(claims.alone);
});

describe("A planted fault is found", { tags: ["long"] }, () => {
  const member = "portable/member.ts";

  // To save time, each search has only the fault that it needs.
  test.each([
    [
      "nothing waits for the work",
      "voluntary",
      [],
      claims.alone,
      ["lifecycle.ts", 'if (life.runs.includes("stopping")) return [life];', ""],
    ],
    [
      "close keeps looking for a twin",
      "voluntaryPlain",
      [],
      claims.clean,
      ["portable/network.ts", "this.#twins.stop();", ""],
    ],
    [
      "close does not wait for a save",
      "voluntary",
      [],
      storageClaims.serial,
      ["portable/files.ts", "      this.#giveUp = resolve;", "resolve(); void this.#storage.close?.();"],
    ],
    [
      "a replacement does not read the storage again",
      "replacedPlain",
      ["replacement"],
      storageClaims.current,
      ["portable/gate.ts", "      await files.read();", ""],
    ],
    [
      "a failed save is not reported",
      "withFaults",
      [],
      storageClaims.fails,
      [member, "this.#errors.fail(markFatal(error));", ""],
    ],
    [
      "reign does not check the time",
      "lease",
      ["sleep"],
      "at most one leads",
      ["portable/elector.ts", "this.#member.catchUp();", "return;"],
    ],
    [
      "timers stop after the first election",
      "withFaults",
      ["crash"],
      "a leader returns",
      [member, "this.#guarded(ring)", "this.#leadership.leader === null && this.#guarded(ring)"],
    ],
  ] as const)("%s", async (_, name, faults, claim, plant: Plant) => {
    const host = await loadPlanted<Host>("portable/index.ts", plant);
    const { counterexample } = await exploreElection({ ...elections[name](host), faults, walks: 0, mostDelays: 2 });
    expect(counterexample?.claim).toBe(claim);
  });
});
