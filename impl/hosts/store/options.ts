import { chooseGrace, findGraceMistake, type Grace } from "../grace.ts";
import { type Kind, readOptions } from "../known-options.ts";
import { describeCaller, errorsOf, HostError } from "../portable/error.ts";
import type { WarningOptions } from "../warnings.ts";
import type { Naming } from "./identity.ts";
import type { Store } from "./store.ts";

/** The options of a process in an election over a store. */
export interface StoreElectorOptions extends WarningOptions {
  /** The adapter of the store: `postgres(pool, { table })`, `redis(client)` and so on, or your own. */
  readonly store: Store;
  /** The name of the election, not empty. Processes with the same name and store have one leader. */
  readonly name: string;
  /**
   * How often the leader writes and the others read, in whole milliseconds from 10 to 600,000.
   *
   * @remarks
   * In each tick, the leader writes once and the others read once. A leader that cannot write
   * loses the lead after 4 ticks. After a crash, the next one leads 6 to 8 ticks after the last
   * write. A tick should be several times as long as an answer of the store usually takes.
   * @defaultValue 350, or the store's `defaultTickMs`: 3,000 over object storage
   */
  readonly tickMs?: number;
  /**
   * In place of `tickMs`: the timeout after which the others replace a silent leader, in milliseconds from 60 to
   * 3,600,000. A tick is then a sixth of it, rounded up. 10,000 suits most services.
   * @defaultValue 2,100; 18,000 over object storage
   */
  readonly leaseMs?: number;
  /**
   * How long `resign()` and `close()` keep the lead while they wait for the work to stop, in milliseconds.
   * @defaultValue 60,000, and at least one lease
   */
  readonly graceMs?: number;
  /** Whether this process competes for the lead. You can change it later. @defaultValue `true` */
  readonly mayLead?: boolean;
  /**
   * The `leaderName` that others see while this process leads, such as its address. Two processes may have the same
   * label.
   * @defaultValue the machine's name; `peer` in a browser
   */
  readonly label?: string;
  /**
   * In place of the clock: the lowest epoch in which this process may lead, a whole number from 1 to 2^53 - 1. Epochs
   * are then counted from the record, so they can repeat after the restore of a backup.
   * @defaultValue each new epoch is at least the clock's
   */
  readonly firstEpoch?: number;
  /**
   * Whether this process listens for wake-ups, if the store has them. Without them, it notices within a tick that the
   * lease is free.
   *
   * @remarks
   * Only an elector that waits for the lead listens, and only if its adapter has its own connection. A process that has
   * just lost the race for the lead can miss a wake-up, so allow one tick for a handover.
   * @defaultValue `true`
   */
  readonly wakeUps?: boolean;
  /**
   * Gets errors of the store, of listeners and of the leader's work, and also `no-leader` and `work-stuck`. The
   * election continues. A repeated error of the store is reported once.
   *
   * @remarks
   * An error of the store has the code `store` or `record`, a line for the cause and one for the remedy. Its `cause`
   * has the message and the code of the client's error, without passwords. Each kind is reported again only after 60
   * ticks without any error.
   * @defaultValue prints them
   */
  readonly onError?: (error: unknown) => void;
}

/** The options of an observer of an election over a store. */
export type StoreObserverOptions = Omit<
  StoreElectorOptions,
  "label" | "firstEpoch" | "graceMs" | "wakeUps" | "mayLead"
>;

const observerKinds: Readonly<Record<keyof StoreObserverOptions, Kind>> = {
  store: "object",
  name: "string",
  tickMs: "number",
  leaseMs: "number",
  onError: "function",
  onWarning: "function",
};

const kinds: Readonly<Record<keyof StoreElectorOptions, Kind>> = {
  ...observerKinds,
  label: "string",
  graceMs: "number",
  mayLead: "boolean",
  firstEpoch: "number",
  wakeUps: "boolean",
};

const jobFunctions = ["runOnce", "runOnSchedule", "runDue"] as const;

export type JobFunction = (typeof jobFunctions)[number];

/** The options with their defaults. */
export interface Settings
  extends Required<Omit<StoreElectorOptions, "firstEpoch" | "leaseMs" | "graceMs">>,
    Pick<StoreElectorOptions, "firstEpoch"> {
  readonly grace: Grace;
}

/**
 * Returns the options of a function with their defaults.
 *
 * @param locate - the name of the record, if that is not `name` itself
 * @throws HostError `option`
 */
export function checkedOptions(
  given: StoreElectorOptions,
  of: "createStoreElector" | "createStoreObserver" | JobFunction | "readLastRun" | "askToResign" | "spread",
  naming: Naming,
  locate: (name: string) => string = String,
): Settings {
  const fail = (what: string): HostError => new HostError("option", `${of}: ${what}`);
  const options = readOptions(
    given,
    of === "createStoreElector" || of === "spread" ? kinds : observerKinds,
    describeCaller(of),
  );
  const { store, name, label = naming.findLabel(), firstEpoch } = options;
  const tickMs =
    readTick(options, fail) ?? store?.defaultTickMs ?? (jobFunctions.some((each) => each === of) ? 1_000 : 350);
  const { report, warn } = errorsOf(options);
  if (typeof store?.read !== "function" || typeof store.write !== "function") {
    throw fail("store has no functions read and write\nGive postgres(pool), redis(client) or another store.");
  }
  const { mostEpoch = Number.MAX_SAFE_INTEGER } = store;
  if (!(Number.isSafeInteger(mostEpoch) && mostEpoch >= 2 ** 31 - 1)) {
    const remedy = "Give a number from 2 ** 31 - 1. For a smaller range, leave it out, and give firstEpoch.";
    throw fail(`mostEpoch of the store is ${String(mostEpoch)}\n${remedy}`);
  }
  if (typeof name !== "string" || name === "") {
    throw fail(`name is ${JSON.stringify(name)}\nGive the election a name that is not empty.`);
  }
  try {
    store.checkName?.(locate(name));
  } catch (error) {
    throw fail(error instanceof Error ? error.message : String(error));
  }
  if (!(Number.isInteger(tickMs) && tickMs >= 10 && tickMs <= 600_000)) {
    throw fail(`tickMs is ${JSON.stringify(tickMs)}\nGive a whole number of milliseconds from 10 to 600000.`);
  }
  if (typeof label !== "string" || label === "") {
    throw fail(
      `label is ${JSON.stringify(label)}\nGive a text that is not empty, such as the address of this process.`,
    );
  }
  if (firstEpoch !== undefined && !(Number.isSafeInteger(firstEpoch) && firstEpoch >= 1)) {
    throw fail(`firstEpoch is ${JSON.stringify(firstEpoch)}\nGive a whole number from 1.`);
  }
  const graceMistake = findGraceMistake(options.graceMs);
  if (graceMistake !== null) throw fail(graceMistake);
  return {
    store,
    name,
    tickMs,
    grace: chooseGrace(options.graceMs, 6 * tickMs),
    label,
    mayLead: options.mayLead ?? true,
    wakeUps: options.wakeUps ?? true,
    onError: report,
    onWarning: warn,
    ...(firstEpoch === undefined ? {} : { firstEpoch }),
  };
}

/** The tick that the options ask for, if any. A lease has 6 ticks. */
function readTick({ tickMs, leaseMs }: StoreElectorOptions, fail: (what: string) => HostError): number | undefined {
  if (leaseMs === undefined) return tickMs;
  if (tickMs !== undefined) throw fail("both leaseMs and tickMs are set\nGive only one of them: a lease has 6 ticks.");
  if (!(leaseMs >= 60 && leaseMs <= 3_600_000)) {
    throw fail(`leaseMs is ${leaseMs}\nGive milliseconds from 60 to 3600000, such as 10000 for 10 seconds.`);
  }
  return Math.ceil(leaseMs / 6);
}
