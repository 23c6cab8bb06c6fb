/** Replays the steps of logs through the reducer, and checks that each has the result in the log. */

import { dropUndefinedIn } from "../../../impl/hosts/as-checked.ts";
import type { StepEntry, WrittenEntry } from "../../../impl/hosts/log.ts";
import type { Effect } from "../../../spec/effect.ts";
import type { Protocol } from "../../../spec/protocol.ts";
import type { Cluster, ProcessId } from "../../../spec/vocabulary.ts";
import { canonical, type StepAction } from "../../checker/index.ts";
import { stepActionOf } from "../../checker/semantics/step-action.ts";
import { ProtocolError, placeOf, said } from "../../checker/util/errors.ts";
import { checkHeap } from "../../output/input/limits.ts";
import { actionInWords } from "../../output/text/actions.ts";
import { findWriter, readAsFixed } from "./log-writer.ts";
import { continues, type Journal, listOf, problemAt } from "./logs.ts";

/** An event of a process, from its log. */
export type LoggedEvent = LoggedStep | Crashed;

interface AnyItem {
  readonly process: ProcessId;
  readonly journal: Journal;
  readonly line: number;
  readonly at: number;
}

/** A step whose state is on the disk. */
export interface LoggedStep extends AnyItem {
  readonly kind: "taken";
  readonly action: StepAction;
  readonly effects: readonly Effect[];
  readonly state: unknown;
  /** The boot of the process in which it was taken. */
  readonly incarnation: number;
  /** For a received message, the boot of its sender. */
  readonly sender: number | null;
  /** Whether its messages were sent. They were not if the process crashed right after the write. */
  readonly isSent: boolean;
}

/** The process crashed, or stopped regularly. */
export interface Crashed extends AnyItem {
  readonly kind: "crashed";
  readonly durable: unknown;
}

/** A difference between a log and the checked code. */
export interface Deviation {
  readonly path: string;
  readonly line: number;
  readonly process: ProcessId;
  readonly why: string;
  /** Present if the line does not fit the other logs. One of them may be missing. */
  readonly isBetweenLogs?: true;
  /** The state before the wrong step, and the steps of the same boot before it. */
  readonly state?: unknown;
  readonly recent?: readonly {
    readonly line: number;
    readonly action: StepAction;
    readonly effects: readonly Effect[];
  }[];
  /** The effects from the reducer and those in the log, if these differ. */
  readonly answers?: { readonly reducer: readonly Effect[]; readonly log: readonly Effect[] };
}

/** The number of steps that are shown before a deviation. */
const shown = 5;

/** The events in the logs of one process, or the first entry that is impossible. */
export function replayed(protocol: Protocol, journals: readonly Journal[]): readonly LoggedEvent[] | Deviation {
  const items: LoggedEvent[] = [];
  let left: Left | null = null;
  for (const journal of journals) {
    const replay = callReducer(journal, 1, () => new Replay(...findWriter(protocol, journal), journal));
    const how = left === null ? "start" : bootedFrom(left, journal);
    if (typeof how !== "string") return { ...how, isBetweenLogs: true };
    if (left !== null && !continues(journal, left.where.journal)) {
      // The last write before the crash reached the disk, although the log does not confirm it.
      if (how === "restart" && left.unsure !== null && bootsFrom(journal, left, left.unsureDurable)) {
        if (!bootsFrom(journal, left, left.durable)) items.push(left.unsure);
      }
      const isResized = listOf(journal) !== listOf(left.where.journal);
      items.push({ ...left.where, kind: "crashed", durable: isResized ? left.durable : journal.boot.durable });
    }
    const deviation = replay.run(how);
    if (deviation !== null) return deviation;
    // A long log has more steps than a call can have arguments.
    for (const item of replay.items) items.push(item);
    left = replay.left();
  }
  // At the end, a process without a further boot is down, after a crash or a regular stop.
  if (left !== null) items.push({ ...left.where, kind: "crashed", durable: left.durable });
  return items;
}

/** Runs code of the protocol on a line. No schema knows its messages and parameters, so it may fail on them. */
function callReducer<T>({ path }: Journal, line: number, call: () => T): T {
  try {
    return call();
  } catch (error) {
    if (error instanceof ProtocolError && error.code === "protocol-mutates") throw error;
    const why = `the protocol fails on it: ${said(error)}${placeOf(error)}`;
    throw problemAt(path, line, why, "Give the log as the host wrote it, and the protocol that the host ran.");
  }
}

/** The state that a process leaves for its next boot. */
interface Left {
  readonly where: AnyItem;
  /** The content of its disk, as far as the log shows; undefined if nothing was written. */
  readonly durable: unknown;
  /** The last step, if the log does not show whether it reached the disk. */
  readonly unsure: LoggedStep | null;
  readonly unsureDurable: unknown;
  readonly state: unknown;
  readonly armed: readonly string[];
}

/** How a process booted after its last end. Its disk must contain what was written. */
function bootedFrom(left: Left, journal: Journal): "restart" | "amnesia" | Deviation {
  const { boot, path } = journal;
  if (continues(journal, left.where.journal)) {
    const { state, durable, armed } = boot.resumed!;
    const fits = isSame([state, durable, armed.toSorted()], [left.state, left.durable, left.armed.toSorted()]);
    const why = "it does not continue from the state in which its previous part ends";
    return fits && left.unsure === null ? "restart" : { path, line: 1, process: boot.process, why };
  }
  if (boot.resumed !== undefined) return "restart";
  if (boot.durable === undefined) return left.durable === undefined ? "restart" : "amnesia";
  // With another list of processes, the host keeps the disk and raises its epoch.
  if (boot.isRaised === true && listOf(journal) !== listOf(left.where.journal)) return "restart";
  // It has skipped from the value that it wrote last, as after a stop of all.
  if (boot.held !== undefined && isSame(boot.held, left.durable)) return "restart";
  // It has skipped from another value, or from none.
  if (boot.isRaised === true) return left.durable === undefined ? "restart" : "amnesia";
  if (bootsFrom(journal, left, left.durable)) return "restart";
  if (left.unsure !== null && bootsFrom(journal, left, left.unsureDurable)) return "restart";
  // Steps that are missing may have changed the disk.
  if (boot.isAfterGap === true) return "restart";
  const why = `it boots from ${canonical(boot.durable)}, and its last boot left ${left.durable === undefined ? "nothing" : canonical(left.durable)} on the disk`;
  return { path, line: 1, process: boot.process, why };
}

/** Whether a process boots from a value that its last boot has written. A change between a fixed list and agreed voters translates it. */
function bootsFrom({ boot }: Journal, { where }: Left, written: unknown): boolean {
  const earlier = where.journal.boot;
  if ((boot.voters === undefined) === (earlier.voters === undefined)) return isSame(boot.durable, written);
  return isSame(readAsFixed(boot.durable, boot), readAsFixed(written, earlier));
}

function isSame(a: unknown, b: unknown): boolean {
  return a === undefined || b === undefined ? a === b : canonical(a) === canonical(b);
}

/** Replays one log, step by step. */
class Replay {
  readonly items: LoggedStep[] = [];
  readonly #protocol: Protocol;
  readonly #cluster: Cluster;
  readonly #journal: Journal;
  readonly #armed = new Set<string>();
  #state: unknown;
  #durable: unknown;
  #answers: NonNullable<Deviation["answers"]> | null = null;
  #pending: { readonly item: LoggedStep; readonly durable: unknown } | null = null;

  constructor(writer: Protocol, cluster: Cluster, journal: Journal) {
    const { durable, resumed } = journal.boot;
    const protocol = dropUndefinedIn(writer);
    this.#protocol = protocol;
    this.#journal = journal;
    this.#cluster = cluster;
    this.#durable = durable;
    this.#state = durable === undefined ? protocol.init(this.#cluster) : protocol.init(this.#cluster, durable);
    if (resumed === undefined) return;
    this.#state = resumed.state;
    for (const timer of resumed.armed) this.#armed.add(timer);
  }

  run(how: "start" | "restart" | "amnesia"): Deviation | null {
    for (const [index, entry] of this.#journal.entries.entries()) {
      const line = index + 1;
      if (line % 256 === 0) checkHeap(`${this.#journal.path}, line ${line}`);
      const why = callReducer(this.#journal, line, () =>
        entry.type === "step" ? this.#step(entry, line, how) : entry.type === "written" ? this.#written(entry) : null,
      );
      if (why !== null) {
        const { path, boot } = this.#journal;
        const recent = this.items.slice(-shown).map(({ line: at, action, effects }) => ({ line: at, action, effects }));
        const answers = this.#answers === null ? {} : { answers: this.#answers };
        return { path, line, process: boot.process, why, state: this.#state, recent, ...answers };
      }
    }
    return null;
  }

  left(): Left {
    const { entries, boot } = this.#journal;
    const where = { process: boot.process, journal: this.#journal, line: entries.length, at: entries.at(-1)!.at };
    const unsure = this.#pending === null ? null : { ...this.#pending.item, isSent: false };
    return {
      where,
      durable: this.#durable,
      unsure,
      unsureDurable: this.#pending?.durable,
      state: this.#state,
      armed: [...this.#armed],
    };
  }

  /** Checks a step. Returns why it is impossible, or `null`. */
  #step(
    { event, effects, incarnation: sender, at }: StepEntry,
    line: number,
    how: "start" | "restart" | "amnesia",
  ): string | null {
    const isFirst = line === 2 && this.#journal.boot.resumed === undefined;
    if (this.#pending !== null) return "a step was taken during a write, which must end before anything else happens";
    if (isFirst !== (event.type === "start")) return "a process starts once, before anything else";
    if (event.type === "timeout" && !this.#armed.delete(event.timer))
      return `the timer ${event.timer} fired, and was not armed`;
    const before = canonical(this.#state ?? null);
    const [state, ...answered] = this.#protocol.step(this.#cluster, this.#state, event);
    // The claims would otherwise see the last state in place of every earlier one.
    if (canonical(this.#state ?? null) !== before) {
      const problem = `${this.#journal.path}, line ${line}: step has changed the state that it was given`;
      throw new ProtocolError("protocol-mutates", `${problem}\nReturn a new value, and leave the input unchanged.`);
    }
    if (canonical(answered) !== canonical(effects)) {
      this.#answers = { reducer: answered, log: effects };
      return `the reducer answers otherwise when ${actionInWords(stepActionOf(this.#cluster.self, event, how))}`;
    }
    const { incarnation, process } = this.#journal.boot;
    const action = stepActionOf(process, event, how);
    const item: LoggedStep = {
      kind: "taken",
      process,
      journal: this.#journal,
      line,
      at,
      action,
      effects,
      state,
      incarnation,
      sender,
      isSent: true,
    };
    const durable = this.#protocol.durable(state);
    if (isFirst || canonical(durable) !== canonical(this.#protocol.durable(this.#state)))
      this.#pending = { item, durable };
    else this.#commit(item);
    return null;
  }

  /** Checks a write. Returns why it is impossible, or `null`. */
  #written({ durable }: WrittenEntry): string | null {
    if (this.#pending === null) return "something was written that no step changed";
    const { item, durable: asked } = this.#pending;
    if (canonical(asked) !== canonical(durable))
      return `${canonical(durable)} was written in place of ${canonical(asked)}`;
    this.#pending = null;
    this.#durable = durable;
    this.#commit(item);
    return null;
  }

  #commit(item: LoggedStep): void {
    this.#state = item.state;
    for (const effect of item.effects) {
      if (effect.type === "setTimer") this.#armed.add(effect.timer);
      else if (effect.type === "cancelTimer") this.#armed.delete(effect.timer);
    }
    this.items.push(item);
  }
}
