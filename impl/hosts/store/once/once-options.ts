/** The options of `runOnce`, and the warnings about them. */
import { readOptions } from "../../known-options.ts";
import { describeCaller, HostError } from "../../portable/error.ts";
import type { WarningOptions } from "../../warnings.ts";
import { checkedOptions } from "../options.ts";
import type { Store } from "../store.ts";

/** The options of {@link runOnce}. */
export interface RunOnceOptions extends WarningOptions {
  /** The adapter of the store: `postgres(pool)`, `redis(client)` and so on, or your own. */
  readonly store: Store;
  /** The name of the job, not empty. Its record is that of the name with `.once` appended. */
  readonly name: string;
  /** The slot: the time for which this run was scheduled, as a date or in milliseconds since 1970. */
  readonly at: Date | number;
  /**
   * What happens if the work throws or its process dies. With `false`, the default, the slot is lost. With `true`,
   * the other calls wait for the run, and one of them repeats it in a higher epoch.
   */
  readonly takeOver?: boolean;
  /**
   * Times that differ by at most this many milliseconds are one slot: 30,000 by default. It must be shorter than
   * the interval of the job.
   */
  readonly toleranceMs?: number;
  /**
   * The length of a tick in milliseconds: a whole number from 10 to 600,000. By default 1,000, or the
   * `defaultTickMs` of the store. A run that cannot write for 4 ticks is aborted, and counts as dead after 6.
   */
  readonly tickMs?: number;
  /**
   * Ends the wait of this call, or aborts the signal of its work.
   *
   * @remarks
   * After an abort, the call still tries to record the result, for at most 18 ticks. If it aborts while the call takes
   * the slot, the run counts as failed.
   */
  readonly signal?: AbortSignal;
  /** Gets errors of the store, after which the call tries again. By default they are printed. */
  readonly onError?: (error: unknown) => void;
}

const kinds = {
  store: "object",
  name: "string",
  at: "unknown",
  takeOver: "risk",
  toleranceMs: "number",
  tickMs: "number",
  signal: "object",
  onError: "function",
  onWarning: "function",
} as const;

/** The options with their defaults. */
export type OnceSettings = ReturnType<typeof checkedOptions> & {
  readonly atMs: number;
  readonly takeOver: boolean;
  readonly toleranceMs: number;
  readonly signal: AbortSignal | undefined;
};

/** The slot of the last call for each name. */
const lastSlots = new Map<string, number>();

/** @throws HostError `option` */
export function checkOnceOptions(given: RunOnceOptions, work: unknown): OnceSettings {
  const fail = (what: string): HostError => new HostError("option", `runOnce: ${what}`);
  const options = readOptions(given, kinds, describeCaller("runOnce"));
  const { at, takeOver = false, toleranceMs = 30_000, signal, ...common } = options;
  const checked = checkedOptions({ tickMs: common.store?.defaultTickMs ?? 1_000, ...common }, "runOnce");
  const isTime = typeof at === "number" || typeof Object(at).getTime === "function";
  const atMs = isTime ? new Date(Number(at)).getTime() : Number.NaN;
  if (Number.isNaN(atMs)) {
    throw fail(`at is ${typeof at === "string" ? "a text" : String(at)}\nGive the time of the slot as a Date.`);
  }
  if (!(Number.isFinite(toleranceMs) && toleranceMs >= 0)) {
    throw fail(`toleranceMs is ${toleranceMs}\nGive milliseconds from 0, fewer than the interval of the job.`);
  }
  if (signal !== undefined && typeof signal.addEventListener !== "function") {
    throw fail("signal is no AbortSignal\nGive the signal of an AbortController.");
  }
  if (typeof work !== "function") throw fail("the work is no function\nGive it as the second argument.");

  // A job that is more frequent than its tolerance would lose runs, and nobody would notice.
  const sinceMs = atMs - (lastSlots.get(checked.name) ?? atMs);
  if (lastSlots.size >= 10_000) lastSlots.clear();
  lastSlots.set(checked.name, atMs);
  if (sinceMs > 0 && sinceMs <= toleranceMs) {
    const cause = `runOnce takes two calls for ${JSON.stringify(checked.name)} as one slot, since they are within ${toleranceMs} ms`;
    checked.onWarning(new HostError("option", `${cause}\nIf both should run, set toleranceMs to half the interval.`));
  }
  return { ...checked, atMs, takeOver, toleranceMs, signal };
}
