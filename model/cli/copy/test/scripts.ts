/** One story for each host, on a simulated clock and with a seed. Each returns all that can be seen from outside. */
import { vi } from "vitest";
import { createTabElector } from "../../../../impl/hosts/browser/index.ts";
import { createMemoryCluster } from "../../../../impl/hosts/memory/index.ts";
import { createElector, type Elector, overMessages } from "../../../../impl/hosts/portable/index.ts";
import { createRunner, type Runner } from "../../../../impl/hosts/runner/index.ts";
import { Bus, seedRandom } from "../../../../impl/hosts/test/bus.ts";
import { pageWith } from "../../../../impl/hosts/test/page.ts";
import type { Model } from "../../../../spec/model.ts";

export const names: readonly string[] = ["web-2", "web-0", "web-1"];
const tickMs = 250;

export const passTicks = (ticks: number): Promise<unknown> => vi.advanceTimersByTimeAsync(ticks * tickMs);

/** What has happened, a line for each thing. */
export class Story {
  readonly lines: string[] = [];
  readonly #name: string;

  constructor({ protocol }: Model) {
    this.#name = protocol.name;
  }

  /** A copy has another name, so the name is left out where a host writes it. So is the checksum that covers it. */
  note(what: string, value: unknown): void {
    const text = value instanceof Error ? `${value.name} ${Object(value).code} ${value.message}` : value;
    const line = (typeof text === "string" ? text : JSON.stringify(text ?? null)).replace(/\}\n\w+\n$/, "}");
    this.lines.push(`${Date.now()} ${what}: ${line.replaceAll(this.#name, this.#name.replace(/^my-/, ""))}`);
  }

  /** Notes the error of a call that may be refused. */
  async attempt<T>(what: string, call: () => T | Promise<T>): Promise<T | undefined> {
    try {
      return await call();
    } catch (error) {
      this.note(`${what} throws`, error);
      return undefined;
    }
  }

  listen(who: unknown): { onError(error: unknown): void; onWarning(warning: unknown): void } {
    return {
      onError: (error) => this.note(`error of ${who}`, error),
      onWarning: (warning) => this.note(`warning of ${who}`, warning),
    };
  }
}

/** Tells a story from the same moment and with the same random numbers. */
export async function record(model: Model, tell: (story: Story) => Promise<void>): Promise<readonly string[]> {
  vi.useFakeTimers({ now: Date.UTC(2026, 0, 1) });
  vi.spyOn(Math, "random").mockImplementation(seedRandom(7));
  try {
    const story = new Story(model);
    await tell(story);
    return story.lines;
  } finally {
    vi.useRealTimers();
    vi.unstubAllGlobals();
    vi.restoreAllMocks();
  }
}

/** The processes of `createElector`. `hosts/node` is this host with sockets and a file. */
export class Electors {
  readonly running: Map<string, Elector> = new Map();
  readonly disks: Map<string, string> = new Map();
  readonly #bus = new Bus();
  readonly #story: Story;
  readonly #options: object;

  constructor(story: Story, options: object) {
    this.#story = story;
    this.#options = options;
  }

  get leader(): readonly [string, Elector] | undefined {
    return [...this.running].find(([, { reign }]) => reign !== null);
  }

  async start(id: string, changes: object = {}): Promise<void> {
    const story = this.#story;
    const { send, listen } = this.#bus.messages;
    const options = {
      ...{ id, processes: names, tickMs, ...story.listen(id) },
      log: (line: string) => story.note(`log of ${id}`, line),
      transport: overMessages({ listen, send: (to, text) => [story.note("sent", text), send(to, text)][1] }),
      storage: {
        load: () => this.disks.get(id) ?? null,
        save: (text: string) => story.note("saved", this.disks.set(id, text).get(id)),
      },
    };
    const elector = await story.attempt(`start of ${id}`, () =>
      createElector({ ...options, ...this.#options, ...changes }),
    );
    if (elector === undefined) return;
    this.running.set(id, elector);
    void elector.lead(({ epoch }) => story.note("leads", { id, epoch }));
  }

  async startAll(changes: object = {}): Promise<void> {
    for (const id of names) await this.start(id, changes);
    await passTicks(24);
  }

  async close(...ids: readonly string[]): Promise<void> {
    const closed = ids.map((id) => this.running.get(id)?.close());
    for (const id of ids) this.running.delete(id);
    await passTicks(8);
    await Promise.all(closed);
  }
}

/** Elections, a restart, the loss of all disks, and processes with another order, another tick or no wish to lead. */
export async function betweenProcesses(story: Story, algorithm: Model, parameters: unknown): Promise<void> {
  const electors = new Electors(story, { algorithm, parameters });
  await electors.startAll();
  const [first = "web-0"] = electors.leader ?? [];
  await electors.close(first);
  await electors.start(first);
  await passTicks(12);
  void electors.leader?.[1].resign();
  await passTicks(12);
  for (const changes of [{ processes: names.toReversed() }, { tickMs: 300 }, { mayLead: false }, { firstEpoch: 2e9 }]) {
    await electors.close("web-0");
    await electors.start("web-0", changes);
    await passTicks(12);
  }
  await electors.close(...names);
  electors.disks.clear();
  await electors.startAll();
  await electors.close(...names);
}

export async function inMemory(story: Story, algorithm: Model, parameters: unknown): Promise<void> {
  const options = { algorithm, parameters, size: 3, seed: 3, firstEpoch: 500, ...story.listen("cluster") };
  const cluster = await story.attempt("start", () => createMemoryCluster(options));
  if (cluster === undefined) return;
  const changes = [
    () => {},
    () => cluster.leaders[0]?.crash(),
    () => cluster.processes.find(({ isUp }) => !isUp)?.restart(),
    () => Object.assign(cluster.process(2), { mayLead: false }),
    () => void cluster.leaders[0]?.resign(),
    () => cluster.cut([1, 2], [3]),
  ];
  for (const change of changes) {
    await story.attempt("change", change);
    for (let tick = 0; tick < 15; tick++) {
      cluster.advance(1);
      await passTicks(0);
      const known = cluster.processes.map(({ leadership }) => leadership);
      story.note("known", known);
    }
  }
}

/** Three runners, a restart, and then some input that the algorithm refuses. */
export async function inRunners(story: Story, { protocol }: Model, parameters: unknown): Promise<void> {
  const runners = new Map<number, Runner | undefined>();
  const disks = new Map<number, string>();
  async function start(self: number, processes = [1, 2, 3]): Promise<void> {
    await runners.get(self)?.stop();
    const options = {
      ...{ protocol, cluster: { self, processes, parameters: parameters as never }, ...story.listen(self) },
      send(to: number, text: string): void {
        story.note("sent", text);
        setTimeout(() => runners.get(to)?.receive(text), 1);
      },
      storage: {
        load: () => disks.get(self),
        save: (text: string) => story.note("saved", disks.set(self, text).get(self)),
      },
      onLeader: (leadership: unknown) => story.note(`leader of ${self}`, leadership),
    };
    runners.set(self, await story.attempt("start", () => createRunner(options)));
  }
  for (const self of [1, 2, 3]) await start(self);
  await passTicks(20);
  await start(3);
  await passTicks(15);
  await start(2, [2, 1, 3]);
  await passTicks(15);
  for (const runner of runners.values()) await runner?.stop();
  const cluster = { self: 1, processes: [1, 2, 3], parameters };
  for (const durable of [null, "", {}, "{}", { row: 1 }]) {
    story.note("init", await story.attempt("init", () => protocol.init(cluster, durable)));
  }
  story.note("init", await story.attempt("init", () => protocol.init({ ...cluster, processes: [2, 3, 3] })));
}

/** Two tabs, of which the first closes. They take only the lease. */
export async function amongTabs(story: Story, { protocol }: Model): Promise<void> {
  const databases = new Map();
  for (const [name, value] of Object.entries(pageWith(databases))) vi.stubGlobal(name, value);
  const tabs = [1, 2].map((tab) =>
    createTabElector({ name: "e", locks: false, tickMs, algorithm: protocol as never, ...story.listen(tab) }),
  );
  for (const tab of tabs) void tab.lead(({ epoch }) => story.note("leads", { epoch }));
  for (const tab of tabs) {
    await passTicks(20);
    void tab.close();
  }
  await passTicks(4);
}
