// @module-tag long
/** What the lease over a record needs from its store: versions that stay unique, and a record that stays. */
import { expect, test } from "vitest";
import { recordLeaseModel } from "../../../impl/algorithms/record-lease/model.ts";
import { withJumps } from "../../../proofs/inductive/record-lease/jumps.ts";
import type { RecordLease } from "../../../spec/algorithms/record-lease/vocabulary.ts";
import { always, sometimes } from "../../../spec/claim.ts";
import { send } from "../../../spec/effect.ts";
import type { History } from "../../../spec/history.ts";
import type { Protocol } from "../../../spec/protocol.ts";
import { leads } from "../../../spec/world.ts";
import { calmScenario, type Exploration, explore } from "../../checker/index.ts";

/**
 * A partition of any length. Candidates trust a record for `memory` ticks, and versions repeat after
 * `versions` writes.
 */
function withMemory(memory: number, versions: number): Exploration["verdicts"] {
  const { protocol, claims } = recordLeaseModel;
  const model = {
    ...recordLeaseModel,
    protocol: { ...protocol, timers: (cluster: never) => ({ ...protocol.timers(cluster), memory }) },
    claims: claims.filter(({ name }) => name === "at most one leads"),
    parameters: { versions },
  };
  return explore(model, { ...calmScenario, partitions: 1 }, { relativeEpochs: true }).verdicts;
}

test.each([4, 12])(
  "a candidate may trust a record for %i ticks after a lease without an answer, as long as its version is not repeated",
  (memory) => {
    expect(withMemory(memory, memory + 8)[0]).toMatchObject({ claim: "at most one leads", verdict: "holds" });
    expect(withMemory(memory, memory + 6)[0]).toMatchObject({ claim: "at most one leads", verdict: "violated" });
  },
);

/** For each process, the latest epoch in which it has seen another one hold the record. */
const witnessed: History<RecordLease, readonly number[]> = {
  name: "witnessed",
  words: "the epochs that the processes have seen",
  initial: [0, 0, 0, 0],
  next(history, _before, { process, state }) {
    if (state?.role !== "watching" || state.seen.holder === null || state.seen.holder === process) return history;
    return history.map((epoch, index) => (index === process ? state.seen.epoch : epoch));
  },
};

const witnessesWait = always<RecordLease, readonly number[]>(
  "witnesses wait",
  ({ processes, history }) => {
    const leaders = processes.filter(leads);
    return leaders.every((p) => leaders.every((q) => p === q || history[p.process] !== q.leadership.epoch));
  },
  {
    words: "A process that has seen a leader in the record never leads beside it.",
    formula: "□ ∀p ≠ q: leads(p) ∧ leads(q) ⇒ ¬ saw(p, epoch(q))",
    history: witnessed,
  },
);

/** Takes every free record at once. */
const hasty: Protocol<RecordLease> = {
  ...recordLeaseModel.protocol,
  step(cluster, state, event) {
    const isFree = event.type === "receive" && event.message.type === "record" && event.message.record.holder === null;
    const before = isFree && state.role === "watching" ? ({ role: "reading", epoch: state.epoch } as const) : state;
    return recordLeaseModel.protocol.step(cluster, before, event);
  },
};

test.each([
  ["is deleted", { amnesia: 1 }],
  ["goes back by a write", { restarts: 1, lostWrites: 1 }],
])("If the record %s, a process that has seen the leader never leads beside it", (_what, fault) => {
  const scenario = { ...calmScenario, crashes: 1, crashing: [1], ...fault, bounds: { epoch: 3 } };
  const check = (protocol: Protocol<RecordLease>): string | undefined =>
    explore({ ...recordLeaseModel, protocol, claims: [witnessesWait] }, scenario).verdicts[0]?.verdict;
  expect([check(recordLeaseModel.protocol), check(hasty)]).toEqual(["holds", "violated"]);
});

/** Takes the epoch of its clock, even if the record has passed that. */
const credulous: Protocol<RecordLease> = {
  ...recordLeaseModel.protocol,
  step(cluster, state, event) {
    if (event.type !== "receive" || event.message.type !== "record" || event.message.leastEpoch === undefined) {
      return recordLeaseModel.protocol.step(cluster, state, event);
    }
    const { record, leastEpoch } = event.message;
    if (state.role !== "reading" || record.holder !== null) return [state];
    const write = { type: "write", over: record, epoch: leastEpoch, holder: cluster.self } as const;
    return [{ role: "taking", epoch: leastEpoch, seen: record }, send(1, write)];
  },
};

test.each([
  ["no fault", {}],
  ["a crash of a candidate", { crashes: 1, crashing: [2] }],
])("With clocks that are behind or ahead, and %s, every claim holds up to the epoch 4", (_what, fault) => {
  const claims = recordLeaseModel.claims.filter(({ kind }) => kind !== "sometimes");
  const jump = sometimes<RecordLease>("a leader has skipped an epoch", ({ processes }) =>
    processes.some((view) => leads(view) && view.leadership.epoch === 3),
  );
  const scenario = { ...calmScenario, ...fault, requests: 2, bounds: { epoch: 4 } };
  const listBroken = (protocol: Protocol<RecordLease>): readonly string[] => {
    const requests = () => [{ type: "resign" } as const];
    const model = withJumps({ ...recordLeaseModel, protocol, requests, claims: [...claims, jump] }, [0, 3]);
    const { verdicts } = explore(model, scenario);
    return verdicts.filter(({ verdict }) => !verdict.startsWith("holds")).map(({ claim }) => claim);
  };
  expect(listBroken(recordLeaseModel.protocol)).toEqual([]);
  expect(listBroken(credulous)).toContain("one leader per epoch");
});
