/** Entries for both lease algorithms outside the matrix: processes that resign, wrong notices, and a long pause. */

import { leaseModel, leaseModelWithNotices } from "../../../impl/algorithms/lease/model.ts";
import { recordLeaseModel } from "../../../impl/algorithms/record-lease/model.ts";
import { calmScenario } from "../../checker/index.ts";
import type { Entry, Row } from "../entry.ts";
import { anyModel, registry } from "../registry.ts";

const common = { algorithm: "lease", row: null, crisis: null } as const;
const overRecord = { ...common, algorithm: "record-lease" } as const;

/** Only “at most one leads” needs many versions, and it is not claimed here. */
const disconnects = { versions: 3, disconnects: true };

/** The row of `allowTwoLeadersOnDisconnect`. In each crisis, one process may be told at any moment that the holder is gone. */
export const disconnectsRow: Row = {
  id: "record-lease (disconnects)",
  algorithm: "record-lease",
  title: `${registry["record-lease"]!.title}, which ends with the holder's connection`,
  model: anyModel({
    ...recordLeaseModel,
    parameters: disconnects,
    claims: recordLeaseModel.claims.filter(({ name }) => name !== "at most one leads"),
  }),
  parameters: disconnects,
  promise: "one leader per epoch",
  requests: 1,
  bounds: { epoch: 3 },
  boundsIn: {
    "slow network": { epoch: 2, depth: 16 },
    amnesia: { epoch: 2, depth: 24 },
    "lost write": { epoch: 2, depth: 24 },
  },
  inAllEpochs: {
    calm: {},
    "leader crash": {},
    "crash and return": {},
    "lost message": {},
    "duplicated message": {},
    "reordered messages": {},
    partition: {},
    "torn step": {},
    "paused process": { inflight: 3, depth: 24 },
    "fast clock": {},
    "missing link": {},
    "late messages": {},
    "store crash": {},
  },
  lateTicks: 1,
};

/** The entries of both leases that belong to no row. */
export const leases: readonly Entry[] = [
  {
    ...common,
    id: "lease, two resignations",
    title: "Lease whose holders resign, twice",
    scenario: { ...calmScenario, requests: 2 },
    model: anyModel(leaseModel),
    why: "the lead is given up in good order, as a tab does that is about to be frozen",
  },
  {
    ...common,
    id: "lease, wrong notices",
    title: "Lease where anybody may be told, wrongly, that the holder is gone",
    scenario: { ...calmScenario, requests: 2 },
    model: anyModel(leaseModelWithNotices),
    why: "what a lock says is not needed for epochs to have one leader each",
  },
  {
    ...common,
    id: "lease, a late resignation",
    title: "Lease in a slow network, where somebody resigns",
    scenario: { ...calmScenario, network: "duplicating", timing: "asynchronous", requests: 1, bounds: { epoch: 2 } },
    model: anyModel(leaseModel),
    why: "a resignation that arrives late must not take back the next lease of the same holder",
  },
  {
    ...common,
    id: "lease, a long pause",
    title: "Lease whose holder stands still for longer than its lease runs",
    scenario: { ...calmScenario, missedTicks: 6, bounds: { epoch: 2 } },
    // Only the claim that is known to fail here. The matrix covers the others.
    model: anyModel({ ...leaseModel, claims: leaseModel.claims.filter(({ name }) => name === "at most one leads") }),
    why: "why a holder that wakes up has to look at the time before it does anything",
  },
  {
    ...overRecord,
    id: "record-lease, two resignations",
    title: "Lease over a record, with two resignations or wake-ups",
    scenario: { ...calmScenario, requests: 2 },
    relativeEpochs: true,
    model: anyModel(recordLeaseModel),
    why: "a process that is stopped in good order gives the record back",
  },
  {
    ...overRecord,
    id: "record-lease, wake-ups",
    title: "Lease over a record, with a crash, and three resignations or wake-ups",
    scenario: { ...calmScenario, crashes: 1, requests: 3 },
    relativeEpochs: true,
    model: anyModel(recordLeaseModel),
    why: "a wake-up may be lost, late, repeated or false",
  },
];
