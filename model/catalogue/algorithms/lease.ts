/** Entries for both lease algorithms outside the matrix: processes that resign, wrong notices, and a long pause. */

import { leaseModel, leaseModelWithNotices } from "../../../impl/algorithms/lease/model.ts";
import { recordLeaseModel } from "../../../impl/algorithms/record-lease/model.ts";
import { calmScenario } from "../../checker/index.ts";
import type { Entry } from "../entry.ts";
import { anyModel } from "../registry.ts";

const common = { algorithm: "lease", row: null, crisis: null } as const;
const overRecord = { ...common, algorithm: "record-lease" } as const;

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
    title: "Lease over a record, whose holders resign, twice",
    scenario: { ...calmScenario, requests: 2 },
    relativeEpochs: true,
    model: anyModel(recordLeaseModel),
    why: "a process that is stopped in good order gives the record back",
  },
];
