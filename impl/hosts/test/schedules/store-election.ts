/** The store host as an election for the scheduler. */
import { allFaults, type Election } from "../../../../model/testing/index.ts";
import type { createStoreElector, Store, StoredRecord } from "../../store/index.ts";
import { Memory } from "../stores/servers/memory.ts";
import { graceMs, Program, tickMs, Witness } from "./program.ts";

export const givenBack = "the work ends before the lease is given back";

/**
 * @param hasFaults - if not, processes only resign and close, and their work misbehaves
 * @param news - what the store tells: releases, by messages that suffer all faults; or also disconnects, after any read
 */
export function createStoreElection(
  create: typeof createStoreElector,
  hasFaults: boolean,
  news: "none" | "releases" | "disconnects" = "none",
  Kind: typeof Program = Program,
): Election<{ readonly memory: Memory; readonly witness: Witness }> {
  return {
    leaseMs: 6 * tickMs,
    processes: news === "none" ? 2 : 3,
    safety: news === "disconnects" ? "fenced" : "one",
    faults: hasFaults ? allFaults.filter((fault) => fault !== "duplicate") : [],
    // A pool has several connections, and a request may never be answered.
    ordered: false,
    connectionTimeoutMs: Number.POSITIVE_INFINITY,
    slowClockRate: 0.8,
    windowMs: 9 * tickMs,
    recoveryMs: 60 * tickMs,
    shared: () => ({ memory: new Memory(), witness: new Witness() }),
    async process({ memory }, self) {
      const program = new Kind(self, !hasFaults);
      const remote: Store = memory;
      const waiting = new Set<AbortSignal>();
      const track = <T>(signal: AbortSignal, answer: Promise<T>): Promise<T> => {
        program.use("the store");
        waiting.add(signal);
        return answer.finally(() => waiting.delete(signal));
      };
      let [wake, gone] = [null as (() => void) | null, (_version: string): void => {}];
      if (news !== "none") self.listen(() => wake?.());
      const timeouts: NodeJS.Timeout[] = [];
      const announce = (version: string | null): string | null => {
        for (const other of [1, 2, 3]) if (other !== self.id) self.send(other, "released");
        return version;
      };
      const disconnect = (record: StoredRecord | null): StoredRecord | null => {
        if (wake !== null && record?.holder && self.choose("connection", ["ends"]) === "ends")
          timeouts.push(setTimeout(gone, 1, record.version));
        return record;
      };
      const store: Store = {
        ...(news !== "none" && {
          watchReleases(_name, listener) {
            wake = listener;
            return () => (wake = null);
          },
        }),
        ...(news === "disconnects" && {
          watchDisconnects(_name, listener) {
            gone = listener;
            return () => {
              for (const timeout of timeouts) clearTimeout(timeout);
            };
          },
        }),
        read(name, signal) {
          const answer = track(signal, remote.read(name, signal));
          return news === "disconnects" ? answer.then(disconnect) : answer;
        },
        write(name, record, over, signal) {
          if (record.holder === null) self.claim(givenBack, !program.isWorking);
          const answer = track(signal, remote.write(name, record, over, signal));
          return news !== "none" && record.holder === null ? answer.then(announce) : answer;
        },
      };
      const { onError } = program;
      const elector = await create({ store, name: "jobs", label: `${self.id}`, tickMs, graceMs, onError });
      return program.start(elector, () => {
        if ([...waiting].some(({ aborted }) => !aborted)) return "a request";
        if (wake !== null) return "a watch";
        return !hasFaults && self.direct.memory.record?.holder === elector.identity ? "the lease" : null;
      });
    },
  };
}
