/** Every algorithm in the runner that users import. */
import { describe, expect, test } from "vitest";
import { registry } from "../../../../model/catalogue/registry.ts";
import type { PartialCluster } from "../../../../spec/protocol.ts";
import { Agenda, chances } from "../../memory/agenda.ts";
import { arrangeCluster } from "../../portable/order.ts";
import { createRunner, type Runner } from "../../runner/index.ts";
import { requirementsByName } from "./requirements.ts";

const processes = [1, 2, 3];

/** Three processes that have not started. A message takes a hundredth of a tick, and waits for its receiver's first start. */
function deploy(name: string, seed = 1) {
  const { model } = registry[name]!;
  const agenda = new Agenda();
  const random = chances(seed);
  const runners = new Map<number, Runner>();
  const disks = new Map<number, string>();
  const early = new Map(processes.map((id) => [id, [] as string[]]));
  const leaders = new Set<number>();

  function deliver(to: number, text: string): void {
    if (runners.has(to)) runners.get(to)!.receive(text);
    else early.get(to)!.push(text);
  }

  async function start(self: number): Promise<void> {
    const runner = createRunner({
      protocol: model.protocol,
      cluster: arrangeCluster(model, { self, processes, parameters: model.parameters ?? null }) as PartialCluster,
      send: (to, text) => agenda.after(1, () => deliver(to, text)),
      storage: { load: () => disks.get(self), save: (text) => void disks.set(self, text) },
      onLeader: ({ leader }) => (leader === self ? leaders.add(self) : leaders.delete(self)),
      tickMs: 100,
      clock: { now: () => agenda.now, wait: (ms, then) => agenda.after(ms, then) },
      random,
    });
    runners.set(self, runner);
    for (const text of early.get(self)!.splice(0)) runner.receive(text);
  }
  return {
    start,
    stop: (id: number): Promise<void> => runners.get(id)!.stop(),
    pass: (ticks: number): void => agenda.advance(100 * ticks),
    listLeaders: (): readonly number[] => [...leaders],
  };
}

describe.each(Object.keys(registry))("%s", (name) => {
  const { needs, lacks } = requirementsByName[name]!;

  test.for([processes, processes.toReversed()])(
    "elects after a staggered start, %i first, and after a crash",
    async (order) => {
      const { start, stop, pass, listLeaders } = deploy(name);
      for (const id of order) {
        await start(id);
        pass(needs.includes("answers in time") ? 0.1 : 10);
      }
      pass(60);
      expect(listLeaders()).toHaveLength(1);
      await stop(listLeaders()[0]!);
      pass(60);
      expect(listLeaders()).toHaveLength(lacks.includes("failover") ? 0 : 1);
    },
  );

  if (lacks.includes("failover")) return;

  test("has one leader after each step of a rolling restart", { tags: "long" }, async () => {
    const { start, stop, pass, listLeaders } = deploy(name);
    for (const id of processes) await start(id);
    pass(30);
    for (const id of processes) {
      await stop(id);
      await start(id);
      pass(60);
      expect(listLeaders()).toHaveLength(1);
    }
  });
});

test("Raft seldom splits its votes after a crash", async () => {
  let splits = 0;
  for (let run = 0; run < 100; run++) {
    const { start, stop, pass, listLeaders } = deploy("raft", run);
    for (const id of processes) await start(id);
    while (listLeaders().length === 0) pass(1);
    await stop(listLeaders()[0]!);
    pass(5);
    if (listLeaders().length === 0) splits += 1;
  }
  expect(splits).toBeLessThan(10);
});

test("The primary of Viewstamped Replication leads at its first start only, so that start is written", async () => {
  const { start, stop, pass, listLeaders } = deploy("viewstamped");
  await start(1);
  await start(2);
  pass(0.1);
  expect(listLeaders()).toEqual([1]);
  await stop(1);
  await start(1);
  expect(listLeaders()).toEqual([]);
});
