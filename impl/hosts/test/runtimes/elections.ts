/** Elections that run in any runtime. This file imports nothing but types: it gets the built package from its caller. */
import type * as portable from "../../portable/index.ts";

/** Starts a process. */
export type Begin = (id: string, storage: portable.Storage) => Promise<portable.Elector>;

/** What happened in an election. */
export interface Outcome {
  /** The epochs in which work began, in order. */
  readonly epochs: readonly number[];
  /** The number of runs of the work that have not ended. */
  readonly working: number;
  /** The number of processes that have saved a text, and of those that have written a log. */
  readonly saved: number;
  readonly logged: number;
}

const names = ["a", "b", "c"];

async function waitUntil(isTrue: () => boolean): Promise<void> {
  while (!isTrue()) await new Promise((resolve) => setTimeout(resolve, 10));
}

/** Elects a leader, calls `disturb`, closes the leader, and waits for the next one. */
export async function holdElection(begin: Begin, disturb: () => Promise<unknown> = async () => {}): Promise<Outcome> {
  const [saved, logged] = [new Set<string>(), new Set<string>()];
  const epochs: number[] = [];
  let working = 0;
  const electors = await Promise.all(
    names.map((id) => begin(id, { load: () => null, save: () => void saved.add(id), appendLog: () => logged.add(id) })),
  );
  for (const elector of electors) {
    void elector.lead(async ({ epoch = 0, signal }) => {
      epochs.push(epoch);
      working += 1;
      await waitUntil(() => signal.aborted);
      working -= 1;
    });
  }
  await waitUntil(() => epochs.length > 0 && electors.every(({ connected }) => connected.length === 2));
  const before = epochs.length;
  await disturb();
  await Promise.race(electors.map((elector) => elector.whenLeader()));
  await electors.find(({ reign }) => reign !== null)?.close();
  await waitUntil(() => epochs.length > before && electors.some(({ reign }) => reign !== null));
  await Promise.all(electors.map((elector) => elector.close()));
  return { epochs, working, saved: saved.size, logged: logged.size };
}

/** An election with a `MessageChannel` between each two processes. */
export function electOverPorts({ createElector, overPorts }: typeof portable): Promise<Outcome> {
  const [ab, ac, bc] = [new MessageChannel(), new MessageChannel(), new MessageChannel()];
  const ports: Readonly<Record<string, Record<string, portable.Port>>> = {
    a: { b: ab.port1, c: ac.port1 },
    b: { a: ab.port2, c: bc.port1 },
    c: { a: ac.port2, b: bc.port2 },
  };
  const begin: Begin = (id, storage) =>
    createElector({ id, processes: names, transport: overPorts(ports[id]!), storage });
  return holdElection(begin).finally(() => {
    for (const { port1, port2 } of [ab, ac, bc]) for (const port of [port1, port2]) port.close();
  });
}
