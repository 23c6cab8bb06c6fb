// A program written against 0.5.0, which wraps the functions of the runner and derives types from them. It is only
// compiled, by `.ci/test/released-types.test.ts`. Do not change it: mend the package.
// biome-ignore-all lint/style/noParameterAssign: the programs of users do that
import type { Leadership, PartialCluster, Protocol, Vocabulary } from "interregnum";
import {
  type Arrival,
  boot,
  type Command,
  createRunner,
  feed,
  type Hosted,
  type Input,
  type Runner,
  type RunnerOptions,
  type Turn,
} from "interregnum/hosts/runner";
import { type Raft, raft } from "interregnum/raft";
import { expectTypeOf, vi } from "vitest";

declare const options: RunnerOptions<Raft>;
declare const cluster: PartialCluster<Raft>;
declare const hosted: Hosted<Raft>;
declare const input: Input<Raft>;
declare const ports: number[];
declare const inboxes: Map<number, string[]>;
declare function log(...numbers: (number | null)[]): void;
declare function logLeader(leadership: Leadership): void;
declare function logArrival<V extends Vocabulary>(arrival: Arrival<V>): void;
declare function carryOut<V extends Vocabulary>(commands: readonly Command<V>[]): void;
const { storage } = options;

// Wrappers whose parameters are inferred.

export const readsIds: typeof createRunner = (given) => {
  const { self, processes } = given.cluster;
  log(self + 1, ports[self] ?? 0, ...processes.map((process) => process * 2), processes.indexOf(1));
  inboxes.set(self, []);
  given.send(1, self.toFixed());
  given.onLeader?.({ leader: 1, epoch: 2 });
  let next = self;
  next += 1;
  log(next);
  return createRunner(given);
};

export const replacesCallbacks: typeof createRunner = (given) =>
  createRunner({
    ...given,
    send: (to, text) => given.send(to + 1, text),
    onLeader(leadership) {
      logLeader(leadership);
      given.onLeader?.(leadership);
    },
  });

export const replacesCluster: typeof createRunner = (given) =>
  createRunner({ ...given, cluster: { ...given.cluster, self: 1, processes: [...given.cluster.processes, 4] } });

export const takesApart: typeof createRunner = ({ send, cluster: { self, ...others }, ...rest }) =>
  createRunner({ ...rest, cluster: { ...others, self: self + 1 }, send: (to, text) => send(to - 1, text) });

export const takesOneOut: typeof createRunner = ({ tickMs = 10, ...rest }) => createRunner({ ...rest, tickMs });

export const reassigns: typeof createRunner = (given) => {
  given = { ...given, cluster: { self: 1, processes: [1] }, send: (to) => log(to) };
  return createRunner(given);
};

export const changesCopy: typeof createRunner = (given) => {
  const copy = { ...given };
  copy.tickMs = 10;
  copy.send = (to) => log(to);
  return createRunner(copy);
};

export const wrapsRunner: typeof createRunner = (given) => {
  const runner = createRunner(given);
  return { ...runner, request: (request) => runner.request(request) };
};

export const startsNothing: typeof createRunner = () => ({ receive() {}, request() {}, async stop() {} });
export const passesAllOn: typeof createRunner = (...all) => createRunner(...all);
export const satisfying = ((given) =>
  createRunner({ ...given, tickMs: given.cluster.self })) satisfies typeof createRunner;

export const tracedBoot: typeof boot = (protocol, where, incarnation, durable) => {
  log(where.self - 1, ...where.processes.filter((process) => process > where.self));
  const [state, ...commands] = boot(protocol, where, incarnation, durable);
  carryOut(commands);
  log(state.told.leader, state.known[1] ?? 0);
  return [
    { ...state, told: { leader: 1 } },
    ...commands.filter((command) => command.type !== "send" || command.to > 1),
  ];
};

export const movedBoot: typeof boot = (protocol, { self, ...rest }, ...others) =>
  boot(protocol, { ...rest, self: self + 1 }, ...others);

export const tracedFeed: typeof feed = (protocol, where, state, given) => {
  logLeader(state.told);
  log(state.known[where.self] ?? 0);
  if (given.type === "meeting") return [state, { type: "refuse", from: given.with, why: "for another incarnation" }];
  if (given.type === "arrival") {
    logArrival(given);
    if (given.from > where.self) return [state];
    return feed(protocol, where, state, { ...given, from: given.from + 1 });
  }
  const turn = feed(protocol, where, { ...state, known: { 1: 2 } }, given);
  for (const command of turn.slice(1)) if ("to" in command) log(command.to);
  return turn;
};

export const batchedFeed: typeof feed = (protocol, where, state, given) => {
  const inputs = [given];
  inputs.push({ type: "meeting", with: 2, incarnation: 1 });
  log(...inputs.filter((each) => each.type === "arrival").map((each) => ("from" in each ? each.from : 0)));
  for (const each of inputs) [state] = feed(protocol, where, state, each);
  return [state];
};

export const completingBoot: typeof boot = (protocol, where, incarnation) => {
  const copy = { ...where };
  copy.self = 2;
  let [state, ...commands] = boot(protocol, where, incarnation);
  [state, ...commands] = feed(protocol, where, state, { type: "written" });
  commands.push({ type: "refuse", from: 1, why: "for another incarnation" });
  return [state, ...commands];
};

export const changingFeed: typeof feed = (protocol, where, state, given) => {
  const before = { ...state };
  before.known = { 2: 1 };
  const copy = { ...given };
  if (copy.type === "arrival") copy.from = 2;
  const [next, ...commands] = feed(protocol, where, before, copy);
  const after = { ...next };
  after.armings += 1;
  return [after, ...commands.map((command) => (command.type === "send" ? { ...command, to: 1 } : command))];
};

export const keepsIds: typeof createRunner = (given) => {
  const { self, processes } = given.cluster;
  const names: Record<number, string> = { [self]: "self" };
  const others = new Set(processes);
  others.delete(self);
  others.add(4);
  const sorted = [...others].sort((a, b) => a - b);
  const sum = processes.reduce((total, process) => total + process, 0);
  const sent = new Map(processes.map((process) => [process, 0]));
  for (let to = 1; to <= sum; to++) if (to !== self && processes.includes(to)) given.send(to, names[self] ?? "");
  switch (self) {
    case 1:
      log(Math.max(...sorted), sent.get(1) ?? -self);
  }
  return createRunner({ ...given, onLeader: ({ leader }) => log(leader === self ? leader + 1 : leader) });
};

export const sortsList: typeof createRunner = (given) =>
  createRunner({
    ...given,
    cluster: { ...given.cluster, processes: given.cluster.processes.toSorted((a, b) => a - b) },
  });

export const replacesList: typeof createRunner = (given) =>
  createRunner({ ...given, cluster: { ...given.cluster, processes: [1, 2, 3] } });

export const addsSelf: typeof createRunner = ({ cluster: { self, processes, parameters = null }, ...rest }) =>
  createRunner({ ...rest, cluster: { self, processes: [self, ...processes], parameters } });

export const copyingBoot: typeof boot = (protocol, where, ...others) => boot(protocol, { ...where }, ...others);

export const filteringFeed: typeof feed = (protocol, { self, processes }, state, given) =>
  feed(protocol, { self, processes: processes.filter((process) => process !== 4) }, state, given);

export const passingBoot: typeof boot = (...all) => boot(...all);
export const passingFeed: typeof feed = (...all) => feed(...all);

// Wrappers whose parameters are written, and test doubles.

declare function ownRunner<V extends Vocabulary>(given: RunnerOptions<V>): Runner<V>;
declare function ownBoot<V extends Vocabulary>(
  protocol: Protocol<V>,
  where: PartialCluster<V>,
  incarnation: number,
  durable?: V["Durable"],
): Turn<V>;
declare function ownFeed<V extends Vocabulary>(
  protocol: Protocol<V>,
  where: PartialCluster<V>,
  state: Hosted<V>,
  given: Input<V>,
): Turn<V>;
declare function inject(parts: { createRunner: typeof createRunner; boot: typeof boot; feed: typeof feed }): void;

inject({ createRunner: ownRunner, boot: ownBoot, feed: ownFeed });
inject({
  createRunner: (given) => ownRunner(given),
  boot: (protocol, where, incarnation) => ownBoot(protocol, where, incarnation),
  feed: (protocol, where, state, given) => ownFeed(protocol, where, state, given),
});
export const readsOneField: typeof createRunner = (given: { cluster: { self: number } }) => {
  throw new Error(given.cluster.self.toFixed());
};
export const withTypeParameter: typeof createRunner = <V extends Vocabulary>(given: RunnerOptions<V>) =>
  createRunner<V>(given);
export const asOwn: [typeof ownRunner, typeof ownBoot, typeof ownFeed] = [createRunner, boot, feed];
export const narrow: (given: RunnerOptions<Raft>) => Runner<Raft> = createRunner;
export const either = (Math.random() < 0.5 ? createRunner : ownRunner)(options);

const mock = vi.fn<typeof createRunner>((given) => {
  log(given.cluster.self + 1);
  return createRunner(given);
});
log(mock.mock.calls[0]![0].cluster.self);
vi.fn<typeof boot>().mockImplementation(ownBoot);
vi.fn<typeof feed>().mockReturnValue([hosted]);
vi.mocked(createRunner).mockImplementation((given) => ownRunner(given));
inject({ createRunner: vi.fn(), boot: vi.fn(), feed: vi.fn() });
inject({ createRunner: vi.mocked(createRunner), boot: vi.mocked(boot), feed: vi.mocked(feed) });
vi.spyOn({ boot }, "boot").mockImplementation((protocol, where) => boot(protocol, where, where.self + 1));
inject({ createRunner: ownRunner as typeof createRunner, boot: vi.fn() as typeof boot, feed: ownFeed as typeof feed });

// Derived types.

expectTypeOf<Parameters<typeof createRunner>>().toEqualTypeOf<[RunnerOptions]>();
expectTypeOf<Parameters<typeof boot>[1]>().toEqualTypeOf<PartialCluster>();
expectTypeOf<Parameters<typeof feed>[3]>().toEqualTypeOf<NoInfer<Input>>();
expectTypeOf<ReturnType<typeof createRunner>>().toEqualTypeOf<Runner>();
expectTypeOf<ReturnType<typeof feed>>().toEqualTypeOf<Turn>();
expectTypeOf(createRunner<Raft>).toEqualTypeOf<(given: RunnerOptions<Raft>) => Runner<Raft>>();
expectTypeOf<ReturnType<typeof boot<Raft>>>().toEqualTypeOf<Turn<Raft>>();
expectTypeOf<Parameters<typeof feed<Raft>>[2]>().toEqualTypeOf<Hosted<Raft>>();
export const onlyRaft: typeof createRunner<Raft> = (given) => ownRunner({ ...given, tickMs: given.cluster.self });

declare function stateOf<V extends Vocabulary>(state: Hosted<V>): V["State"];
declare function lastOf<V extends Vocabulary>(turn: Turn<V>): Command<V>;
export const inferring: typeof feed = (protocol, where, state, given) => {
  protocol.durable(stateOf(state));
  const turn = feed(protocol, where, state, given);
  return [turn[0], lastOf(turn)];
};
expectTypeOf(lastOf(boot(raft, cluster, 1))).toEqualTypeOf<Command<Raft>>();
export const general: [Hosted, Input, Turn] = [hosted, input, boot(raft, cluster, 1)];
export const generalRunner: Runner = createRunner(options);
export const generalFeed: typeof feed<Vocabulary> = ownFeed;

// Functions that take the functions.

declare function timed<All extends unknown[], Result>(run: (...all: All) => Result): (...all: All) => Result;
export const timedRunner = timed(createRunner);
export const timedBoot = timed(boot);
export const timedFeed = timed(feed);
expectTypeOf(timedRunner(options)).toEqualTypeOf<Runner<Raft>>();
expectTypeOf(timedBoot(raft, cluster, 1)).toEqualTypeOf<Turn<Raft>>();
expectTypeOf(timedFeed(raft, cluster, hosted, input)).toEqualTypeOf<Turn<Raft>>();
expectTypeOf([options].map(createRunner)).toEqualTypeOf<Runner<Raft>[]>();
expectTypeOf(Promise.resolve(options).then(createRunner)).toEqualTypeOf<Promise<Runner<Raft>>>();
export const bound = createRunner.bind(null)(options);
export const called: Turn = boot.call(null, raft, cluster, 1);
inject({ createRunner: timedRunner, boot: timedBoot, feed: timedFeed });

// Direct calls.

declare const branded: number & { readonly brand: "id" };
declare const literal: 1 | 2;
enum Site {
  North = 1,
  South = 2,
}

export const runners = [
  createRunner({ protocol: raft, cluster, storage, send(_to: number) {}, onLeader: logLeader }),
  createRunner({ send: (to) => log(to), protocol: raft, cluster: { self: 1, processes: [1, 2] }, storage }),
  createRunner<Raft>({ protocol: raft, cluster, storage, send: (to) => log(to) }),
  createRunner({
    protocol: raft,
    cluster: JSON.parse("{}"),
    storage,
    send: (to) => expectTypeOf(to).toEqualTypeOf<number>(),
    onLeader: ({ leader }) => expectTypeOf(leader).toEqualTypeOf<number | null>(),
  }),
];
expectTypeOf(runners).toEqualTypeOf<Runner<Raft>[]>();
expectTypeOf(createRunner(JSON.parse("{}"))).toEqualTypeOf<Runner>();

export const turns = [
  boot(raft, { self: branded, processes: [branded, 2] }, 1),
  boot(raft, { self: literal, processes: [1, 2, 3] }, 1),
  boot(raft, { self: Site.North, processes: [Site.North, Site.South] }, 1),
  boot(raft, { self: JSON.parse("1"), processes: [1] }, 1),
  boot(raft, { self: "1" as never, processes: [1] }, 1),
  boot(raft, {} as never, 1),
  boot(raft, JSON.parse("{}"), 1),
  boot<Raft>(raft, cluster, 1),
  feed(raft, JSON.parse("{}"), hosted, input),
  feed<Raft>(raft, cluster, hosted, { type: "meeting", with: 2, incarnation: 1 }),
];
expectTypeOf(turns).toEqualTypeOf<Turn<Raft>[]>();

export function start<V extends Vocabulary, Id extends number>(protocol: Protocol<V>, self: Id): Runner<V> {
  const where = { self, processes: [self, 2] };
  let [state, ...commands] = boot(protocol, where, 1);
  [state, ...commands] = feed(protocol, where, state, { type: "meeting", with: 2, incarnation: 1 });
  carryOut(commands);
  return createRunner({ protocol, cluster: where, storage, send: (to) => log(to + 1) });
}

export function startAny<V extends Vocabulary, Given extends RunnerOptions<V>>(given: Given): Runner<V> {
  return createRunner<V>(given);
}

export function startRaft<Given extends RunnerOptions<Raft>, Where extends PartialCluster<Raft>>(
  given: Given,
  where: Where,
) {
  return [createRunner(given), createRunner({ ...given, cluster: where }), boot(raft, where, 1)[0].state.role] as const;
}
