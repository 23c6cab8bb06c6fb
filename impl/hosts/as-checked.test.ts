/** Sets, maps, `undefined` and classes in the hosts: on the wire, on the disk and in logs, as the model checker has them. */
import { afterEach, expect, test, vi } from "vitest";
import { checkModel } from "../../model/checker/index.ts";
import { journalOf, journalsOf, validated } from "../../model/cli/cluster/validate.ts";
import { atMostOneLeads, type Model, send, setTimer, type Vocabulary } from "../../spec/index.ts";
import { createMemoryCluster } from "./memory/index.ts";
import { parseFrame } from "./portable/frames.ts";
import { createElector, type Elector } from "./portable/index.ts";
import { Bus, createMemoryStorage } from "./test/bus.ts";

class Roll {
  heard: ReadonlySet<number> = new Set();
  note?: string | undefined = undefined;
  get first(): number | null {
    return [...this.heard][0] ?? null;
  }
}

interface Calling extends Vocabulary {
  readonly State: Roll;
  readonly Message: { readonly names: ReadonlyMap<number, ReadonlySet<number>>; readonly note?: string | undefined };
  readonly Durable: { readonly heard: ReadonlySet<number> };
}

/** Process 2 names itself and then 1, again and again. The first name that a process has heard leads. */
const model: Model<Calling> = {
  protocol: {
    name: "roll",
    init: (_, durable) => Object.assign(new Roll(), durable),
    durable: ({ heard }) => ({ heard }),
    leadership: (_, { first }) => ({ leader: first }),
    timers: () => ({ call: 1 }),
    step({ self }, state, event) {
      if (event.type === "receive") {
        if ("note" in event.message || "note" in state) throw new Error("the model checker never has this field");
        const heard = new Set([...state.heard, ...event.message.names.get(event.from)!]);
        return [Object.assign(new Roll(), { heard })];
      }
      const message = { names: new Map([[2, new Set([2, 1])]]), note: undefined };
      return self === 2 ? [state, send(1, message), send(2, message), setTimer("call")] : [state];
    },
  },
  claims: [atMostOneLeads()],
  plainState: {
    encode: (state) => ({ ...state }),
    decode: (data) => Object.assign(Object.create(Roll.prototype), data),
  },
};

function expectValid(logs: readonly string[]): void {
  const journals = journalsOf(logs.map((text, i) => journalOf(`log ${i}`, text, true)));
  const { deviation, messages, leaders } = validated(checkModel(model, "test"), journals);
  expect([deviation, leaders[0]]).toEqual([null, { process: 2 }]);
  expect(messages).toBeGreaterThan(2);
}

afterEach(() => void vi.useRealTimers());

test("A cluster in memory gives the reducer the values of the model checker, and its logs are valid", () => {
  const cluster = createMemoryCluster({ algorithm: model, size: 2 });
  cluster.advance(5);
  cluster.processes[0]!.restart();
  cluster.advance(5);
  expect(cluster.processes.map(({ leadership }) => leadership.leader)).toEqual([2, 2]);
  expectValid(cluster.processes.flatMap(({ logs }) => logs));
});

test("They pass through frames, a storage and logs", async () => {
  vi.useFakeTimers();
  const [bus, logs, errors] = [new Bus(), new Map<string, string>(), [] as unknown[]];
  const appendLog = (name: string, line: string): unknown => logs.set(name, (logs.get(name) ?? "") + line);
  const storages = [1, 2].map(() => ({ ...createMemoryStorage(), appendLog }));
  const start = (id: number): Promise<Elector> =>
    createElector({
      ...{ id, processes: [1, 2], transport: bus.connect(), storage: storages[id - 1]!, algorithm: model },
      isMessage: (_, value): value is Calling["Message"] => (value as Calling["Message"]).names instanceof Map,
      onError: (error) => errors.push(error),
    });
  const close = (electors: readonly Elector[]): Promise<unknown> =>
    Promise.all([...electors.map((elector) => elector.close()), vi.advanceTimersByTimeAsync(1000)]);
  const electors = [await start(1), await start(2)];
  await vi.advanceTimersByTimeAsync(3000);
  await close(electors);
  expect(storages[0]!.text).toContain('"durable":{"heard":{"$Set":[2,1]}}');
  // Alone, it can know the leader only from its storage.
  const again = await start(1);
  await vi.advanceTimersByTimeAsync(500);
  // A protocol that states no needs first waits for the others.
  expect(again.leadership.leader).toBeNull();
  await vi.advanceTimersByTimeAsync(2500);
  expect(again.leadership.leader).toBe(2);
  await close([again]);
  expect(errors).toEqual([]);
  expectValid([...logs.values()]);
});

test("A frame with sets that are nested without end is garbage", () => {
  expect(parseFrame(`[1,"c",1,1,2,1,"message",${"[".repeat(30_000)}{"$Set":[]}${"]".repeat(30_000)}]`)).toBe("garbage");
});
