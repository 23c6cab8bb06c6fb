/**
 * The log of a host: newline-delimited JSON that can be replayed through the reducers.
 *
 * A log begins with a `boot` and covers one incarnation of one process, or a part of it. Each line ends with a
 * checksum of itself and of all previous lines. So edited, incomplete or combined logs are
 * detected, with the first wrong line. A process that stops normally writes `end` last. One that is
 * killed does not.
 */

import type { Effect } from "../../spec/effect.ts";
import type { Event } from "../../spec/event.ts";
import type { Protocol } from "../../spec/protocol.ts";
import { toJson } from "../../spec/values.ts";
import type { Cluster, ProcessId, Vocabulary } from "../../spec/vocabulary.ts";
import { checksum } from "./checksum.ts";
import type { Hosted } from "./interpreter.ts";

/** The version of the format of logs. */
export const logFormat = 1;

/** A line of a log. */
export type LogEntry<V extends Vocabulary = Vocabulary> = BootEntry<V> | StepEntry<V> | WrittenEntry<V> | EndEntry;

/** The process boots. */
export interface BootEntry<V extends Vocabulary = Vocabulary> {
  readonly type: "boot";
  readonly format: typeof logFormat;
  /** The name of the protocol. */
  readonly protocol: string;
  /** The name of the cluster. Clusters whose logs could be mixed up need different names. */
  readonly cluster: string;
  readonly process: ProcessId;
  /** The name from which that number was computed, if the process has one. */
  readonly processName?: string;
  readonly processes: readonly ProcessId[];
  readonly parameters: V["Parameters"];
  /** Present if the steps are those of the reducer that agrees on the voters: what that has got besides `parameters`. */
  readonly voters?: {
    readonly identity: string;
    readonly clock: number;
    readonly firstEpoch: number | null;
    /** Absent in the logs of an earlier reducer, whose steps differ. */
    readonly mayOverride?: boolean;
  };
  readonly incarnation: number;
  /** The value on the disk; absent if there was none. */
  readonly durable?: V["Durable"];
  /** Whether the epochs in `durable` are later than on the disk: see `first-epoch.ts`. */
  readonly isRaised?: boolean;
  /** With `isRaised`, the value on the disk; absent if there was none. */
  readonly held?: V["Durable"];
  /** The number of this file among those of the incarnation, from 1. Absent if the host does not split logs. */
  readonly part?: number;
  /** From the second part on: where the previous part has ended. The process does not really boot. */
  readonly resumed?: Resumption<V>;
  /** Whether earlier steps of this process are missing: their files were deleted, or could not be written. */
  readonly isAfterGap?: boolean;
  /** Milliseconds since 1970, by the clock of this process; ticks in a cluster in memory. */
  readonly at: number;
}

/** A process between two steps, with no write in progress. */
export interface Resumption<V extends Vocabulary = Vocabulary> {
  readonly state: V["State"];
  readonly durable: V["Durable"];
  /** The timers that are set. */
  readonly armed: readonly string[];
}

/** The reducer took a step. */
export interface StepEntry<V extends Vocabulary = Vocabulary> {
  readonly type: "step";
  readonly event: Event<V>;
  /**
   * The effects of the step. They are carried out at once, or after `written` if the step changed
   * the durable value.
   */
  readonly effects: readonly Effect<V>[];
  /** For a message, the incarnation of its sender; otherwise `null`. */
  readonly incarnation: number | null;
  readonly at: number;
}

/** The durable value of the last step is on the disk. */
export interface WrittenEntry<V extends Vocabulary = Vocabulary> {
  readonly type: "written";
  readonly durable: V["Durable"];
  readonly at: number;
}

/** The process stops normally, or its log continues in the next part. */
export interface EndEntry {
  readonly type: "end";
  /** Whether a further part follows. */
  readonly isContinued?: boolean;
  readonly at: number;
}

/**
 * The first entry of a log, without its time.
 *
 * @param names - the names of the protocol and of the cluster
 * @param values - the value from which the process boots, and the one on the disk; undefined if there is none
 */
export function bootEntry(
  names: Pick<BootEntry, "protocol" | "cluster">,
  { self: process, processes, parameters }: Cluster,
  incarnation: number,
  values: { readonly durable: unknown; readonly held: unknown },
): Omit<BootEntry, "at"> {
  const { durable, held } = values;
  const about = { type: "boot", format: logFormat, ...names, process, processes, parameters, incarnation } as const;
  if (durable === undefined) return about;
  if (durable === held) return { ...about, durable };
  return { ...about, durable, isRaised: true, ...(held !== undefined && { held }) };
}

/** The state from which a log can continue; `null` while a write is in progress. */
export function findResumption(protocol: Protocol, hosted: Hosted | null): Resumption | null {
  if (hosted === null || hosted.held !== null) return null;
  return { state: hosted.state, durable: protocol.durable(hosted.state), armed: Object.keys(hosted.armed) };
}

/** Writes entries as lines. Each has the checksum of everything up to it. */
export class LogWriter {
  #sum = "";

  /** The line of the next entry, including the line break. */
  line(entry: LogEntry): string {
    const body = JSON.stringify(toJson(entry));
    this.#sum = checksum(body, this.#sum);
    return `${body.slice(0, -1)},"sum":"${this.#sum}"}\n`;
  }
}
