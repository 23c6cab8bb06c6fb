/** An algorithm whose processes skip to a later epoch when they boot, as `impl/hosts/skips.ts` lets them. */
import { raised } from "../../../../impl/hosts/first-epoch.ts";
import { type Claim, sometimes } from "../../../../spec/claim.ts";
import type { Model } from "../../../../spec/model.ts";
import type { Cluster } from "../../../../spec/vocabulary.ts";
import { leads } from "../../../../spec/world.ts";

/** Above every epoch that a run reaches without a skip, and a multiple of each period. */
export const floor = 600;

const safetyKinds: readonly string[] = ["always", "never", "everyStep", "monotone"];

/** A skip raises an epoch without an election, and can depose a leader. That leader may learn of it late. */
const givenUp: readonly string[] = [
  "at most one leads",
  "nobody is deposed",
  "whom a majority hears is not deposed",
  "the highest leads",
  "a pre-vote changes no term",
  "views rise with a majority",
];

const leadsAfterSkip: Claim = sometimes("a process leads after a skip", ({ processes }) =>
  processes.some((view) => leads(view) && view.leadership.epoch! >= floor),
);

/** Returns the value from which a process boots. */
export type Skip = (model: Model, cluster: Cluster, stored: unknown) => unknown;

/** Each restart skips. In a host, only some do. */
export const atRestart: Skip = (model, cluster, stored) =>
  stored === undefined ? undefined : raised(model, cluster, stored, floor);

/** Each new process has a later clock than the one before it in the list. */
export const atFirstStart: Skip = (model, cluster, stored) =>
  stored ?? raised(model, cluster, undefined, floor + 6 * cluster.processes.indexOf(cluster.self));

/**
 * The model with its invariants and claims about steps. Its bound `elections` counts epochs from 0, and again from the
 * floor.
 */
export function makeSkippingModel(model: Model, skip: Skip): Model {
  const { protocol, parameters = null, requests, configurations } = model;
  const safety = model.claims.filter(({ kind, name }) => safetyKinds.includes(kind) && !givenUp.includes(name));
  const countElections = (state: unknown): number => {
    let highest = 0;
    model.epochs!.state(state, (epoch) => (highest = Math.max(highest, epoch)) && epoch, 3);
    return highest % floor;
  };
  return {
    protocol: { ...protocol, init: (cluster, stored) => protocol.init(cluster, skip(model, cluster, stored)) },
    claims: [...safety, leadsAfterSkip],
    parameters,
    bounds: { ...model.bounds, elections: countElections },
    ...(requests && { requests }),
    ...(configurations && { configurations }),
  };
}
