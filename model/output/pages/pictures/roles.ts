/** The roles of a protocol, and what leads from one to another: recorded while the checker explores it. */
import type { Event } from "../../../../spec/event.ts";
import type { Leadership, Protocol } from "../../../../spec/protocol.ts";
import { headingOf } from "../../text/values.ts";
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

/** A protocol that notes its changes of role. */
export interface RoleRecorder {
  readonly protocol: Protocol;
  /** The changes so far. */
  listChanges(): readonly Change[];
}

/** How roles and events are called. */
export interface RoleNames {
  /** The role in a state. Where there is none, a process is named by what it knows of a leader. */
  readonly nameRole?: (state: unknown) => string | undefined;
  readonly nameTimeout?: (timer: string) => string;
}

/**
 * Wraps a protocol so that it notes its changes of role.
 *
 * @remarks
 * The checker calls the reducer for each local state with each event that can happen to it, so no change is missed.
 */
export function recordRoles(protocol: Protocol, names: RoleNames = {}): RoleRecorder {
  const { nameRole = findRole, nameTimeout = timeoutInWords } = names;
  const { note, listChanges } = collectChanges();
  const step: Protocol["step"] = (cluster, before, event) => {
    const result = protocol.step(cluster, before, event);
    const look = (state: unknown): { readonly role: Role; readonly epoch: number } => {
      const leadership = protocol.leadership(cluster, state);
      const leads = leadership.leader === cluster.self;
      return {
        role: { name: nameRole(state) ?? nameLeadership(leadership, leads), leads },
        epoch: leadership.epoch ?? 0,
      };
    };
    try {
      const [was, is] = [look(before), look(result[0])];
      const isNewEpoch = is.epoch > was.epoch;
      const isSame = was.role.name === is.role.name && was.role.leads === is.role.leads;
      if (event.type === "start") note(null, is.role, "", false);
      // A candidate that begins a new election stays a candidate.
      else if (!isSame || (event.type === "timeout" && isNewEpoch)) {
        note(was.role, is.role, nameEvent(event, nameTimeout), isNewEpoch);
      }
    } catch {
      // The step or its leadership breaks the contract. The checker finds that too, and names the right function.
    }
    return result;
  };
  return { protocol: overrideStep(protocol, step), listChanges };
}

/** The changes of several recorders, as if one had seen them all. */
export function joinChanges(changes: readonly Change[]): readonly Change[] {
  const { note, listChanges } = collectChanges();
  for (const { from, to, causes } of changes) {
    for (const { event, isNewEpoch } of causes) note(from, to, event, isNewEpoch);
  }
  return listChanges();
}

interface Collector extends Pick<RoleRecorder, "listChanges"> {
  note(from: Role | null, to: Role, event: string, isNewEpoch: boolean): void;
}

function collectChanges(): Collector {
  const seen = new Map<string, { from: Role | null; to: Role; causes: Map<string, boolean> }>();
  const note = (from: Role | null, to: Role, event: string, isNewEpoch: boolean): void => {
    const key = JSON.stringify([from, to]);
    const change = seen.get(key) ?? { from, to, causes: new Map<string, boolean>() };
    seen.set(key, change);
    change.causes.set(event, isNewEpoch && change.causes.get(event) !== false);
  };
  const byName = ([a]: readonly [string, unknown], [b]: readonly [string, unknown]): number => (a < b ? -1 : 1);
  return {
    note,
    listChanges: () =>
      [...seen].sort(byName).map(([, { from, to, causes }]) => {
        return { from, to, causes: [...causes].sort(byName).map(([event, isNewEpoch]) => ({ event, isNewEpoch })) };
      }),
  };
}

/** The same protocol with another step. Its other methods keep their `this`, which may have private fields. */
function overrideStep(protocol: Protocol, step: Protocol["step"]): Protocol {
  const members: Record<string, PropertyDescriptor> = { step: { value: step, enumerable: true } };
  for (const name of ["init", "durable", "leadership", "timers"] as const) {
    members[name] = { value: protocol[name].bind(protocol), enumerable: true };
  }
  return Object.create(protocol, members) as Protocol;
}

/** A state that is a string, or the first of the usual fields for a role that holds one. */
export function findRole(state: unknown): string | undefined {
  const fields = ["role", "status", "type", "kind", "phase", "mode", "tag", "state"];
  const values = [state, ...fields.map((field) => (state as Readonly<Record<string, unknown>> | null)?.[field])];
  return values.find((value) => typeof value === "string");
}

function nameLeadership({ leader }: Leadership, leads: boolean): string {
  if (leads) return "leads";
  return leader === null ? "knows no leader" : "follows";
}

function nameEvent(event: Exclude<Event, { type: "start" }>, nameTimeout: (timer: string) => string): string {
  if (event.type === "timeout") return nameTimeout(event.timer.replace(/ \d+$/, ""));
  return headingOf(event.type === "receive" ? event.message : event.request);
}
