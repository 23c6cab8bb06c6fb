/** The roles of an algorithm, and what leads from one to another: recorded while the explorer explores every state. */

import { changed } from "../../../model/catalogue/entry.ts";
import { catalogue } from "../../../model/catalogue/index.ts";
import { explore, type Scenario } from "../../../model/checker/index.ts";
import { headingOf } from "../../../model/output/text/values.ts";
import type { Event } from "../../../spec/event.ts";
import type { Model } from "../../../spec/model.ts";
import type { Protocol } from "../../../spec/protocol.ts";
import { timeoutInWords } from "./words.ts";

/** A role, as the state of a process names it. */
export interface Role {
  readonly name: string;
  /** Whether a process in this role takes itself for the leader. */
  readonly leads: boolean;
}

/** A change of role that was seen. */
export interface Change {
  /** `null` if the process starts, for the first time or after a crash. */
  readonly from: Role | null;
  readonly to: Role;
  /** The events that caused it, in words: `election timeout`, `AppendEntries`. */
  readonly causes: readonly Cause[];
}

/** An event that changes a role. */
export interface Cause {
  readonly event: string;
  /** Whether the process was in a later epoch afterwards, whenever this was seen. */
  readonly isNewEpoch: boolean;
}

/** All changes of role that were seen. */
export interface Roles {
  readonly changes: readonly Change[];
  /** In how many states. */
  readonly states: number;
}

/** The conditions under which roles are recorded. Together they show every way out of a role, such as a leader that is deposed. */
const faults = ["crash and return", "partition"];

/** Bounds where those of the crisis matrix take too long. They still let a leader be deposed. */
const ownBounds: Readonly<Record<string, Scenario["bounds"]>> = {
  "raft-log": { term: 2, log: 1 },
  "raft-production": { term: 2, inflight: 3 },
};

/**
 * Explores every state of an algorithm under a few faults, and records the changes of role.
 *
 * @remarks
 * The explorer calls the reducer for each local state with each event that can happen to it, so no change is missed.
 */
export function rolesOf(algorithm: string): Roles {
  const seen = new Map<string, { from: Role | null; to: Role; causes: Map<string, boolean> }>();
  const take: Take = (from, to, event, isNewEpoch) => {
    const key = JSON.stringify([from, to]);
    const change = seen.get(key) ?? { from, to, causes: new Map<string, boolean>() };
    seen.set(key, change);
    change.causes.set(event, isNewEpoch && change.causes.get(event) !== false);
  };
  const states = faults.map((fault) => {
    const {
      scenario,
      model,
      parameters,
      relativeEpochs = false,
    } = catalogue.find(({ id }) => id === `${algorithm}, ${fault}`)!;
    const options = { relativeEpochs, toTheEnd: true, ...(parameters === undefined ? {} : { parameters }) };
    const bounds = ownBounds[algorithm] ?? scenario.bounds;
    return explore(watching(model, take), { ...scenario, bounds }, { ...options, claims: [model.claims[0]!.name] })
      .states;
  });
  const changes = [...seen].sort(byName).map(([, { from, to, causes }]): Change => {
    const sorted = [...causes].sort(byName);
    return { from, to, causes: sorted.map(([event, isNewEpoch]) => ({ event, isNewEpoch })) };
  });
  return { changes, states: states.reduce((sum, count) => sum + count, 0) };
}

function byName([a]: readonly [string, unknown], [b]: readonly [string, unknown]): number {
  return a < b ? -1 : 1;
}

/** Called at each change of role. */
type Take = (from: Role | null, to: Role, event: string, isNewEpoch: boolean) => void;

/** The same model, whose reducer reports each change of role. */
function watching(model: Model, take: Take): Model {
  const { protocol } = model;
  const step: Protocol["step"] = (cluster, before, event) => {
    const result = protocol.step(cluster, before, event);
    const [after] = result;
    const [was, is] = [before, after].map((state) => {
      const { leader, epoch = 0 } = protocol.leadership(cluster, state);
      return { role: { name: nameOf(state), leads: leader === cluster.self }, epoch };
    }) as [Seen, Seen];
    const isNewEpoch = is.epoch > was.epoch;
    const isSame = was.role.name === is.role.name && was.role.leads === is.role.leads;
    if (event.type === "start") take(null, is.role, "", false);
    // A candidate that begins a new election stays a candidate.
    else if (!isSame || (event.type === "timeout" && isNewEpoch)) {
      take(was.role, is.role, eventInWords(event), isNewEpoch);
    }
    return result;
  };
  return changed(model, { protocol: { ...protocol, step } });
}

interface Seen {
  readonly role: Role;
  readonly epoch: number;
}

/** The role in a state. Viewstamped Replication calls it status, and Paxos has it in the synod of its epoch. */
function nameOf(state: unknown): string {
  const { role, status, synod } = state as Readonly<Record<string, unknown>>;
  return synod === undefined ? String(role ?? status) : nameOf(synod);
}

function eventInWords(event: Event): string {
  switch (event.type) {
    case "receive":
      return headingOf(event.message);
    case "timeout":
      return timeoutInWords(event.timer.replace(/ \d+$/, ""));
    case "request":
      return headingOf(event.request);
    case "start":
      return "start";
  }
}
