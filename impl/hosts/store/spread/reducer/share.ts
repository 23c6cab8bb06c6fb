/**
 * The keys of one process and their work, as a pure reducer.
 *
 * A process starts the work of a key only at the moment when it first sees that key in a new epoch. So a report that
 * has seen this epoch and does not hold the key stays true: the work has ended, or will never start.
 */
import type { LossReason } from "../../../participant.ts";
import type { Assignment, Member, Report } from "./vocabulary.ts";

/**
 * The work on one key. It is `done` if it has returned, `stopping` if its signal has aborted, `stuck` if that was
 * longer ago than the limit, and `resting` during the delay after a failure.
 */
export interface Run {
  readonly key: string;
  readonly epoch: number;
  readonly status: "running" | "done" | "stopping" | "stuck" | "resting";
}

export interface Share {
  readonly stage: "open" | "closing" | "closed";
  /** The keys that the process accepts, in order. There are none while it may not lead. */
  readonly keys: readonly string[];
  readonly member: Member | null;
  readonly isNew: boolean;
  readonly seen: number;
  readonly runs: readonly Run[];
}

/** What happens to work: it returns, throws, outlasts the limit after its abort, or has rested after a failure. */
export type Outcome = "returned" | "failed" | "overdue" | "rested";

export type ShareEvent =
  | { readonly type: "seated"; readonly member: Member }
  | { readonly type: "unseated" | "close" }
  | { readonly type: "probation"; readonly isNew: boolean }
  | { readonly type: "accept"; readonly keys: readonly string[] }
  | { readonly type: "follow"; readonly assignment: Assignment }
  | { readonly type: "work"; readonly outcome: Outcome; readonly keys: readonly string[] };

export type ShareEffect =
  | { readonly type: "start"; readonly runs: readonly Run[] }
  | { readonly type: "abort"; readonly runs: readonly Run[]; readonly reason: LossReason }
  | {
      /** Set the timer for `rested`; report that the work is stuck. */
      readonly type: "rest" | "stuck";
      readonly runs: readonly Run[];
    }
  | {
      /** Free the seat. */
      readonly type: "leave";
    };

export type ShareStep = readonly [share: Share, ...effects: readonly ShareEffect[]];

export const newShare: Share = { stage: "open", keys: [], member: null, isNew: true, seen: 0, runs: [] };

export function stepShare(before: Share, event: ShareEvent): ShareStep {
  if (before.stage === "closed") return [before];
  const [after, ...effects] = react(before, event);
  const mayLeave = after.stage === "closing" && !after.runs.some(isHeld);
  return mayLeave ? [{ ...newShare, stage: "closed" }, ...effects, { type: "leave" }] : [after, ...effects];
}

function react(share: Share, event: ShareEvent): ShareStep {
  switch (event.type) {
    case "seated":
      return [{ ...share, member: event.member }];
    case "unseated":
      return stop({ ...share, member: null }, "not-confirmed", () => true);
    case "probation":
      return [{ ...share, isNew: event.isNew }];
    case "close":
      return stop({ ...share, stage: "closing", keys: [] }, "closed", () => true);
    case "accept":
      return share.stage === "open" ? accept(share, event.keys) : [share];
    case "follow":
      return follow(share, event.assignment);
    case "work":
      return settle(share, event.outcome, new Set(event.keys));
  }
}

function accept(share: Share, keys: readonly string[]): ShareStep {
  const accepted = new Set(keys);
  return stop({ ...share, keys }, "resigned", ({ key }) => !accepted.has(key));
}

/** Stops the work on keys that must move, and starts it on keys that the process has not seen in this epoch. */
function follow(share: Share, { members, entries }: Assignment): ShareStep {
  const seat = members.find(({ lease }) => lease === share.member?.lease)?.seat;
  const own = entries.filter(({ owner }) => owner === seat);
  const kept = new Map(own.filter(({ isRevoked }) => !isRevoked).map(({ key, epoch }) => [key, epoch]));
  const [next, ...aborts] = stop(share, "replaced", ({ key, epoch }) => kept.get(key) !== epoch);
  const unseen = own.filter(({ epoch }) => epoch > share.seen);
  if (unseen.length === 0) return [next, ...aborts];

  const accepted = new Set(share.keys);
  const busy = new Set(next.runs.map(({ key }) => key));
  const started = unseen
    .filter(({ key }) => kept.has(key) && accepted.has(key) && !busy.has(key))
    .map(({ key, epoch }): Run => ({ key, epoch, status: "running" }));
  const seen = unseen.reduce((highest, { epoch }) => Math.max(highest, epoch), 0);
  const runs = [...next.runs, ...started].sort((a, b) => (a.key < b.key ? -1 : 1));
  return [{ ...next, seen, runs }, ...aborts, { type: "start", runs: started }];
}

/** Aborts the signals of some keys. Work that still runs keeps its key until it has ended. */
function stop(share: Share, reason: LossReason, isOver: (run: Run) => boolean): ShareStep {
  const aborted = new Set(share.runs.filter((run) => isOwned(run) && isOver(run)));
  if (aborted.size === 0) return [share];
  const runs = share.runs
    .filter((run) => !(aborted.has(run) && run.status === "done"))
    .map((run): Run => (aborted.has(run) ? { ...run, status: "stopping" } : run));
  return [
    { ...share, runs },
    { type: "abort", runs: [...aborted], reason },
  ];
}

/** The status after an outcome; `null` if nothing is left of the run. Other pairs change nothing. */
const transitions: Readonly<Record<Outcome, Partial<Record<Run["status"], Run["status"] | null>>>> = {
  returned: { running: "done", stopping: null, stuck: null },
  failed: { running: "resting", stopping: null, stuck: null },
  overdue: { stopping: "stuck" },
  rested: { resting: null },
};

function settle(share: Share, outcome: Outcome, keys: ReadonlySet<string>): ShareStep {
  const runs: Run[] = [];
  const changed: Run[] = [];
  for (const run of share.runs) {
    const status = keys.has(run.key) ? transitions[outcome][run.status] : undefined;
    if (status === null) continue;
    runs.push(status === undefined ? run : { ...run, status });
    if (status !== undefined) changed.push(run);
  }
  const next = { ...share, runs };
  if (changed.length === 0 || outcome === "returned") return [next];
  if (outcome === "overdue") return [next, { type: "stuck", runs: changed }];
  return [next, { type: "abort", runs: changed, reason: "work-failed" }, { type: "rest", runs: changed }];
}

export function isOwned({ status }: Run): boolean {
  return status === "running" || status === "done";
}

function isHeld(run: Run): boolean {
  return isOwned(run) || run.status === "stopping";
}

/** The report that the host keeps in the store. It may arrive late, or be replaced by an older one for a while. */
export function composeReport({ member, seen, isNew, keys, runs }: Share): Report | null {
  if (member === null) return null;
  const held = runs.filter(isHeld).map(({ key }) => key);
  const refused = runs.filter((run) => !isHeld(run)).map(({ key }) => key);
  return { lease: member.lease, seen, isNew, keys, held, refused };
}
