/** Every algorithm in the host of the page "Write a host", with the page's own code. */
import { transformSync } from "esbuild";
import { afterEach, beforeEach, describe, expect, test, vi } from "vitest";
import { snippetsOfPage } from "../../../../docs/test/snippets.ts";
import { registry } from "../../../../model/catalogue/registry.ts";
import type { Event } from "../../../../spec/event.ts";
import { Agenda } from "../../memory/agenda.ts";
import { arrangeCluster } from "../../portable/order.ts";
import { seedRandom } from "../bus.ts";
import { requirementsByName } from "./requirements.ts";

interface Hosted {
  happen(event: Event): void;
  leader(): number | null;
}

/** The first block of the page's program. */
const source = snippetsOfPage("docs/reference/hosts/own-host.md")[0]!.code.split(/^import \{/m)[0]!;
const host: (...given: readonly unknown[]) => Hosted = new Function(
  `${transformSync(source, { loader: "ts" }).code}; return host;`,
)();

const processes = [1, 2, 3];

/** Three hosts that have not started, on a network with a delay of a hundredth of a tick. */
function deploy(name: string) {
  const { model } = registry[name]!;
  const agenda = new Agenda();
  const dead = new Set<number>();
  const create = (self: number): Hosted =>
    host(model.protocol, arrangeCluster(model, { self, processes, parameters: model.parameters ?? null }), {
      load() {},
      save() {},
      send(to: number, message: unknown) {
        if (!dead.has(self)) agenda.after(0.01, () => hosts.get(to)!.happen({ type: "receive", from: self, message }));
      },
      wake: (ticks: number, then: () => void) => agenda.after(ticks, then),
    });
  const hosts = new Map(processes.map((id) => [id, create(id)]));
  return {
    dead,
    start: (id: number): void => hosts.get(id)!.happen({ type: "start" }),
    pass: (ticks: number): void => agenda.advance(ticks),
    listLeaders: (): readonly number[] => processes.filter((id) => !dead.has(id) && hosts.get(id)!.leader() === id),
  };
}

beforeEach(() => void vi.spyOn(Math, "random").mockImplementation(seedRandom(1)));
afterEach(() => void vi.restoreAllMocks());

describe.each(Object.keys(registry))("%s", (name) => {
  test.for([processes, processes.toReversed()])(
    "elects after a staggered start, %i first, and after a crash",
    (order) => {
      const { dead, start, pass, listLeaders } = deploy(name);
      for (const id of order) {
        start(id);
        pass(requirementsByName[name]!.needs.includes("answers in time") ? 0.1 : 10);
      }
      pass(60);
      expect(listLeaders()).toHaveLength(1);
      dead.add(listLeaders()[0]!);
      pass(60);
      expect(listLeaders()).toHaveLength(requirementsByName[name]!.lacks.includes("failover") ? 0 : 1);
    },
  );
});

test("Raft seldom splits its votes after a crash", () => {
  let splits = 0;
  for (let run = 0; run < 100; run++) {
    const { dead, start, pass, listLeaders } = deploy("raft");
    for (const id of processes) start(id);
    while (listLeaders().length === 0) pass(1);
    dead.add(listLeaders()[0]!);
    pass(5);
    if (listLeaders().length === 0) splits += 1;
  }
  expect(splits).toBeLessThan(10);
});

describe("If the outside fails once,", () => {
  const fail = (): never => {
    throw new Error("broken");
  };

  /** The highest process of Bully, which leads from its start. */
  function create(outside: object): readonly [Hosted, Agenda] {
    const agenda = new Agenda();
    const usual = { load() {}, save() {}, send() {}, wake: agenda.after.bind(agenda) };
    return [host(registry["bully"]!.model.protocol, { self: 3, processes }, { ...usual, ...outside }), agenda];
  }

  test.each([fail, async () => fail()])("a send is a lost message: %s", async (failing) => {
    const warn = vi.spyOn(console, "warn").mockImplementation(() => {});
    const send = vi.fn().mockImplementationOnce(failing);
    const [hosted, agenda] = create({ send });
    hosted.happen({ type: "start" });
    agenda.advance(3.5);
    expect([hosted.leader(), send.mock.calls.length]).toEqual([3, 8]);
    await vi.waitFor(() => expect(warn).toHaveBeenCalledOnce());
  });

  test.each(["save", "wake"])("%s ends the host, which then names no leader", (name) => {
    const [hosted] = create({ [name]: vi.fn().mockImplementationOnce(fail) });
    expect(() => hosted.happen({ type: "start" })).toThrow("broken");
    hosted.happen({ type: "start" });
    expect(hosted.leader()).toBeNull();
  });
});
