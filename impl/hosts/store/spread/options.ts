import { types } from "node:util";
import { type Kind, readOptions } from "../../known-options.ts";
import { describeCaller, HostError } from "../../portable/error.ts";
import type { WarningOptions } from "../../warnings.ts";
import { nodeNaming } from "../node-naming.ts";
import { checkedOptions, type Settings } from "../options.ts";
import type { Store } from "../store.ts";
import { locateLongest } from "./records.ts";

/** The options of {@link spread}. */
export interface SpreadOptions<Key extends string | number = string> extends WarningOptions {
  /** The adapter of the store: `postgres(pool, { table })`, `redis(client)` and so on, or your own. */
  readonly store: Store;
  /** The name of the spread, not empty. Processes with the same name and store share their keys. */
  readonly name: string;
  /**
   * The keys that this process can work on: up to 10,000 strings or whole numbers, with 1,000,000 bytes together. Order
   * and duplicates do not matter, and `7` is the same key as `"7"`.
   */
  readonly keys: Iterable<Key>;
  /** Whether this process takes keys. You can change it later. @defaultValue `true` */
  readonly mayLead?: boolean;
  /**
   * How often this process renews its lease, in whole milliseconds from 10 to 600,000. A process that cannot write for
   * 4 ticks stops all its work.
   * @defaultValue as for `createStoreElector`
   */
  readonly tickMs?: number;
  /**
   * In place of `tickMs`: the timeout of 6 ticks after which the others take the keys of a silent process, in
   * milliseconds from 60 to 3,600,000.
   * @defaultValue as for `createStoreElector`
   */
  readonly leaseMs?: number;
  /**
   * How long the move of a key waits for work whose signal has aborted, in milliseconds.
   * @defaultValue 60,000, and at least one lease
   */
  readonly graceMs?: number;
  /** The name of this process in its metrics and in the store. @defaultValue the machine's name */
  readonly label?: string;
  /**
   * In place of the clock: the lowest epoch in which this process works on a key, a whole number from 1 to 2^52. Epochs
   * are then counted from the record, so they can repeat after the restore of a backup.
   * @defaultValue each new epoch is at least the clock's
   */
  readonly firstEpoch?: number;
  /** Gets errors of the store and of the work, and also `no-leader` and `work-stuck`. @defaultValue prints them */
  readonly onError?: (error: unknown) => void;
}

const kinds: Readonly<Record<keyof SpreadOptions, Kind>> = {
  store: "object",
  name: "string",
  keys: "unknown",
  mayLead: "boolean",
  tickMs: "number",
  leaseMs: "number",
  graceMs: "number",
  label: "string",
  firstEpoch: "number",
  onError: "function",
  onWarning: "function",
};

const mostKeys = 10_000;
const mostKeyBytes = 1_000_000;

const fail = (what: string): HostError => new HostError("option", `spread: ${what}`);

/** @throws HostError `option` */
export function checkSpreadOptions(given: SpreadOptions<string | number>, work: unknown): Settings {
  const { keys: _keys, ...common } = readOptions(given, kinds, describeCaller("spread"));
  const settings = checkedOptions(common, "spread", nodeNaming, locateLongest);
  // Each move needs a higher epoch.
  if (Number(settings.firstEpoch) > 2 ** 52)
    throw fail(`firstEpoch is ${settings.firstEpoch}\nGive at most ${2 ** 52}.`);
  if (typeof work !== "function") throw fail("the work is no function\nGive it as the second argument.");
  if (types.isGeneratorFunction(work))
    throw fail("the work is a generator, which would never run\nGive an async function.");
  return settings;
}

/**
 * The keys by their texts.
 *
 * @throws HostError `option`
 */
export function readKeys<Key extends string | number>(given: Iterable<Key>): ReadonlyMap<string, Key> {
  if (typeof given !== "object" || typeof given?.[Symbol.iterator] !== "function") {
    throw fail(`keys is ${describe(given)}\nGive an array or a set, such as ["a", "b"] or [0, 1, 2].`);
  }
  const keys = new Map<string, Key>();
  let bytes = 0;
  let index = 0;
  for (const key of given) {
    if (typeof key === "string" ? key === "" : !Number.isSafeInteger(key)) {
      throw fail(`the key at index ${index} is ${describe(key)}\nGive texts that are not empty, or whole numbers.`);
    }
    const text = String(key);
    index += 1;
    bytes += keys.has(text) ? 0 : Buffer.byteLength(text);
    keys.set(text, key);
    if (keys.size > mostKeys) {
      throw fail(`there are more than ${mostKeys} keys\nLet each key stand for a group, such as a hash modulo 1024.`);
    }
    if (bytes > mostKeyBytes) throw fail(`the keys have more than ${mostKeyBytes} bytes together\nGive shorter keys.`);
  }
  return keys;
}

function describe(value: unknown): string {
  if (value instanceof Promise) return "a promise";
  if (typeof value === "string") return value === "" ? "empty" : "a text";
  return typeof value === "number" || value === undefined || value === null ? String(value) : `of type ${typeof value}`;
}
