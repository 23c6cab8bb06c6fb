/** The rules for an adapter that can be tested without control of its server. */
import { randomUUID } from "node:crypto";
import { readOptions } from "../known-options.ts";
import { describeCaller, HostError } from "../portable/error.ts";
import { untilAborted } from "./own-connection.ts";
import { checkedRecord, type ElectionRecord, type Store, type StoredRecord } from "./store.ts";

/** The options of {@link checkStore}. */
export interface StoreCheckOptions {
  /** Deletes the record of an election. With it, deleted records are tested too, and no record stays behind. */
  readonly remove?: (election: string) => unknown;
  /** How long a rule may take, in milliseconds: 30,000 by default. */
  readonly timeoutMs?: number;
}

/** An election that is new to the store, as several processes see it. */
interface Trial {
  readonly name: string;
  readonly stores: readonly Store[];
  readonly remove: (election: string) => unknown;
  read(by?: number, election?: string): Promise<StoredRecord | null>;
  write(record: ElectionRecord, over: string | null, by?: number, election?: string): Promise<string | null>;
  /** Writes, and demands that this succeeds. */
  put(record: ElectionRecord, over: string | null, election?: string): Promise<string>;
}

const processes = 4;
const record: ElectionRecord = { epoch: 5, holder: "web-1", leaseMs: 6_000 };

function demand(isTrue: boolean, otherwise: string): void {
  if (!isTrue) throw new Error(otherwise);
}

/** All processes write over one version at the same time, twice each. Returns the new version. */
async function race(trial: Trial, over: string | null): Promise<string> {
  const holders = Array.from({ length: 2 * processes }, (_, index) => `${index}-${randomUUID()}`);
  const versions = await Promise.all(holders.map((holder, index) => trial.write({ ...record, holder }, over, index)));
  const winners = holders.filter((_, index) => versions[index] !== null);
  demand(winners.length === 1, `${winners.length} of ${holders.length} did. Compare and write in one atomic step.`);
  const found = await trial.read();
  demand(found?.holder === winners[0], "the record is that of a write that was refused.");
  return found!.version;
}

const rules: Readonly<Record<string, (trial: Trial) => Promise<void>>> = {
  async "a missing record is null, and cannot be written over"(trial) {
    demand((await trial.read()) === null, "read returned a record. Keep one for each election.");
    const version = await trial.put(record, null, `${trial.name}-b`);
    demand((await trial.read()) === null, "read returned the record of another election.");
    demand((await trial.write(record, version)) === null, "write created it. Do that only if over is null.");
  },
  async "every process reads what was written last"(trial) {
    let over: string | null = null;
    // Kubernetes has 31 bits for the epoch, and whole seconds for the lease.
    const odd = { epoch: 2 ** 31 - 1, holder: `ü'"\\ $1 ? %s 😀`, leaseMs: 3_600_000 };
    for (const next of [record, { ...record, leaseMs: 2_100 }, { ...record, holder: null }, odd]) {
      over = await trial.put(next, over);
      for (let by = 0; by < processes; by++) {
        const found = await trial.read(by);
        const isSame = found?.version === over && found.epoch === next.epoch && found.holder === next.holder;
        const lasts = next.holder === null || (found?.leaseMs ?? 0) >= next.leaseMs;
        const texts = [{ ...next, version: over }, found].map((each) => JSON.stringify(each));
        demand(isSame && lasts, `${texts[0]} came back as ${texts[1]}. Use no cache and no replica.`);
      }
    }
  },
  async "one of many writes at the same time succeeds"(trial) {
    let over: string | null = null;
    for (let round = 0; round < 4; round++) over = await race(trial, over);
  },
  async "each write gives a new version, even with the same content"(trial) {
    const versions: string[] = [];
    for (const holder of ["a", "a", "a", "b", "a", null, "a"]) {
      const version = await trial.put({ ...record, holder }, versions.at(-1) ?? null);
      demand(!versions.includes(version), "a version came twice. If it is a hash, add a random value to the content.");
      versions.push(version);
    }
  },
  async "a write over an earlier version returns null, and changes nothing"(trial) {
    const first = await trial.put(record, null);
    const second = await trial.put({ ...record, epoch: 6 }, first);
    for (const over of [first, null]) {
      demand((await trial.write({ ...record, epoch: 7 }, over, 1)) === null, `a write over ${over} succeeded.`);
    }
    const found = await trial.read();
    demand(found?.version === second && found.epoch === 6, "the record has changed.");
  },
  async "the store works after a request was given up, and after close"(trial) {
    const controller = new AbortController();
    const reading = (async () => trial.stores[0]!.read(trial.name, controller.signal))();
    controller.abort();
    await reading.catch(() => {});
    const version = await trial.put(record, null);
    trial.stores[0]!.close?.();
    demand((await trial.read())?.version === version, "the record is gone after close.");
  },
};

const rulesWithRemoval: typeof rules = {
  async "the versions of a deleted record do not return"(trial) {
    const first = await trial.put(record, null);
    const versions = [first, await trial.put(record, first)];
    await trial.remove(trial.name);
    demand((await trial.write(record, versions[1]!)) === null, "a write over the deleted record succeeded.");
    demand((await trial.read()) === null, "read still returns it.");
    const created = await trial.put(record, null);
    const again = [created, await trial.put(record, created)];
    demand(!again.some((version) => versions.includes(version)), "they begin again. Use random ones, not a counter.");
  },
};

/**
 * Tests an adapter against its real store. It writes some records whose names begin with `interregnum-check-`.
 *
 * @remarks
 * It cannot test what needs control of the server: that writes outlast a crash, and that a request
 * that is given up also ends there.
 *
 * @param open - returns the adapter as one process has it. It is called four times: give each its own client
 * @returns the rules, which all hold
 * @throws HostError `store` with each rule that is broken
 * @example
 * ```ts
 * import { checkStore, type Store } from "interregnum/hosts/store";
 * declare function connectMyStore(): Promise<Store>;
 *
 * for (const rule of await checkStore(connectMyStore)) console.log(rule);
 * ```
 */
export async function checkStore(
  open: () => Store | Promise<Store>,
  options: StoreCheckOptions = {},
): Promise<readonly string[]> {
  if (typeof open !== "function") throw new HostError("option", "checkStore: open is no function\nGive () => store.");
  const known = { remove: "function", timeoutMs: "number" } as const;
  const { remove, timeoutMs = 30_000 } = readOptions(options, known, describeCaller("checkStore"));
  const stores: Store[] = [];
  const chosen = Object.entries(remove === undefined ? rules : { ...rules, ...rulesWithRemoval });
  const broken: string[] = [];
  try {
    while (stores.length < processes) stores.push(await open());
    for (const [rule, check] of chosen) {
      const controller = new AbortController();
      const timeout = setTimeout(() => controller.abort(new Error(`no end within ${timeoutMs} ms.`)), timeoutMs);
      const written = new Set<string>();
      const trial = makeTrial(stores, remove ?? (() => {}), written, controller.signal);
      await untilAborted(check(trial), controller.signal).catch((error: unknown) => {
        broken.push(`- ${rule}: ${error instanceof Error ? error.message : String(error)}`);
      });
      const removing = [...written].map(async (name) => remove?.(name));
      await untilAborted(Promise.allSettled(removing), controller.signal).catch(() => {});
      clearTimeout(timeout);
    }
  } finally {
    for (const store of stores) store?.close?.();
  }
  if (broken.length === 0) return chosen.map(([rule]) => rule);
  throw new HostError("store", `the store breaks ${broken.length} of ${chosen.length} rules\n${broken.join("\n")}`);
}

function makeTrial(stores: readonly Store[], remove: Trial["remove"], written: Set<string>, late: AbortSignal): Trial {
  const name = `interregnum-check-${randomUUID()}`;
  // As in an election, each request has its own signal.
  const trial: Trial = {
    name,
    stores,
    remove,
    async read(by = 0, election = name) {
      const found = await stores[by % processes]!.read(election, AbortSignal.any([late]));
      const isValid = await (async () => checkedRecord(election, found))().then(
        () => true,
        () => false,
      );
      demand(isValid, `read returned ${JSON.stringify(found)}. Return null, or two numbers, a holder and a version.`);
      return found;
    },
    async write(next, over, by = 0, election = name) {
      written.add(election);
      const version: unknown = await stores[by % processes]!.write(election, next, over, AbortSignal.any([late]));
      const isValid = version === null || (typeof version === "string" && version !== "");
      demand(isValid, `write returned ${JSON.stringify(version)}. Return the new version as a text, or null.`);
      return version as string | null;
    },
    async put(next, over, election = name) {
      const version = await trial.write(next, over, 0, election);
      demand(version !== null, `a write over ${over ?? "a missing record"} was refused, although nothing had changed.`);
      return version!;
    },
  };
  return trial;
}
