/** A program that uses the members of an elector, and notes what it sees. It runs in QuickJS. */
import { createStoreElector, type StoredRecord, type StoreElector } from "../../../browser/index.ts";
import { createElector, type Elector, joinMetrics, overMessages } from "../../../portable/index.ts";
import { makeStore } from "./store.ts";

type Process = Elector | StoreElector;

/** What the program has seen, by the name of each step. */
type Notes = Record<string, unknown>;

const names = ["a", "b", "c"];
const errors: Set<string> = new Set();
/** The name of the process that can reach nobody. */
let isolated: string | null = null;

const onError = (error: unknown): void => void errors.add(Object(error).code ?? String(error));
const sleep = (ms: number): Promise<void> => new Promise((resolve) => setTimeout(resolve, ms));
const nameError = (error: unknown): string => (error instanceof Error ? error.name : `no error: ${error}`);

function waitForAbort({ signal }: { readonly signal: AbortSignal }): Promise<never> {
  return new Promise((_resolve, reject) => signal.addEventListener("abort", () => reject(signal.reason)));
}

/** Waits until one of these processes leads, and the others know it. */
async function findLeader(processes: readonly Process[]): Promise<Process> {
  while (true) {
    await sleep(500);
    const leader = processes.find(({ reign }) => reign !== null);
    if (leader !== undefined && processes.every(({ leaderName }) => leaderName === leader.leaderName)) return leader;
  }
}

/** Aborts a running call with a signal of the user, and then begins a call with that signal. */
async function cancelCalls(process: Process): Promise<readonly string[]> {
  const controller = new AbortController();
  const call = (): Promise<string> => process.withLeader(waitForAbort, { signal: controller.signal }).catch(nameError);
  setTimeout(() => controller.abort(), 1_000);
  return [await call(), await call()];
}

/** Ends four reigns: by a partition, `resign`, `mayLead` and `close`. */
async function exercise(all: readonly Process[]): Promise<Notes> {
  const story: string[] = [];
  const epochs: number[] = [];
  const leading = all.map((process) =>
    process.lead(async (reign) => {
      story.push("work");
      epochs.push(reign.epoch!);
      await waitForAbort(reign).finally(() => story.push(nameError(reign.signal.reason)));
    }),
  );
  let losses = 0;
  for (const process of all) (process as Elector).on("lost", () => (losses += 1));

  await Promise.race(all.map((process) => process.whenLeader()));
  const first = await findLeader(all);
  const cancelled = await cancelCalls(first);
  const probes = all.every(({ isLive, isHealthy, isReady }) => isLive && isHealthy && isReady);
  const metrics = joinMetrics(all);

  const calling = all.map((process) => process.withLeader(waitForAbort).catch(nameError));
  isolated = first.leaderName;
  await findLeader(all.filter((process) => process !== first));
  const calls = await Promise.all(calling);
  isolated = null;

  const second = await findLeader(all);
  second.resign();
  const third = await findLeader(all);
  third.mayLead = false;
  await findLeader(all);
  await Promise.all([...all.map((process) => process.close()), ...leading]);
  return { story, epochs, losses, cancelled, probes, metrics, calls, errors: [...errors] };
}

export async function electOverMessages(): Promise<Notes> {
  const receivers: Map<string, (text: string) => void> = new Map();
  const disks: Map<string, string> = new Map();
  const begin = (id: string): Promise<Elector> => {
    const transport = overMessages({
      send(to, text) {
        if (id !== isolated && to !== isolated) receivers.get(to)?.(text);
      },
      listen(receive) {
        receivers.set(id, receive);
        return () => void receivers.delete(id);
      },
    });
    const storage = {
      load: () => disks.get(id) ?? null,
      save: (text: string) => void disks.set(id, text),
      appendLog: () => {},
    };
    return createElector({ id, processes: names, transport, storage, onError });
  };
  return exercise(await Promise.all(names.map(begin)));
}

export async function electOverStore(): Promise<Notes> {
  const writes: StoredRecord[] = [];
  const begin = (label: string): Promise<StoreElector> => {
    const store = makeStore(() => label === isolated, writes);
    return createStoreElector({ store, name: "room", label, onError });
  };
  return exercise(await Promise.all(names.map(begin)));
}
