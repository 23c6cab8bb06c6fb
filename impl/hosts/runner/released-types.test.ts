/** Programs for 0.5.0, whose ids are numbers, still compile with the same types. `npm run check:types` checks this file. */
import { expect, expectTypeOf, test } from "vitest";
import type { Leadership, PartialCluster, Protocol, Vocabulary } from "../../../spec/index.ts";
import { type Raft, raft } from "../../algorithms/raft/index.ts";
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
} from "./index.ts";

const storage = { load: () => null, save() {} };
const cluster = { self: 1, processes: [1, 2, 3] };
const options: RunnerOptions<Raft> = { protocol: raft, cluster, storage, send: (_to: number, _text: string) => {} };

test("The callbacks of a runner get numbers, also if the cluster has no type", async () => {
  const runners = [
    createRunner({ protocol: raft, cluster, storage, send(_to: number) {}, onLeader(_known: Leadership) {} }),
    createRunner<Raft>({ protocol: raft, cluster, storage, send: (to) => expectTypeOf(to).toEqualTypeOf<number>() }),
    createRunner({
      protocol: raft,
      cluster: JSON.parse(JSON.stringify(cluster)),
      storage,
      send: (to) => expectTypeOf(to).toEqualTypeOf<number>(),
      onLeader: ({ leader }) => expectTypeOf(leader).toEqualTypeOf<number | null>(),
    }),
  ];
  expectTypeOf(runners).toEqualTypeOf<Runner<Raft>[]>();
  await Promise.all(runners.map((runner) => runner.stop()));
});

test("A program can wrap createRunner, and derive types from the functions", async () => {
  const faster: typeof createRunner = (given) => createRunner({ ...given, tickMs: 10 });
  const start = <V extends Vocabulary, Id extends number>(protocol: Protocol<V>, self: Id): Runner<V> =>
    createRunner({ protocol, cluster: { self, processes: [self] }, storage, send() {} });
  const narrow: (given: RunnerOptions<Raft>) => Runner<Raft> = createRunner;
  const runners = [faster(options), start(raft, 1), narrow(options), ...[options].map(createRunner)];
  await Promise.all(runners.map((runner) => runner.stop()));

  expectTypeOf<Parameters<typeof createRunner>[0]>().toEqualTypeOf<RunnerOptions>();
  expectTypeOf<Parameters<typeof createRunner<Raft>>[0]>().toEqualTypeOf<RunnerOptions<Raft>>();
  expectTypeOf<ReturnType<typeof createRunner<Raft>>>().toEqualTypeOf<Runner<Raft>>();
  expectTypeOf<ReturnType<typeof boot<Raft>>>().toEqualTypeOf<Turn<Raft>>();
  expectTypeOf<ReturnType<typeof feed>>().toEqualTypeOf<Turn>();
});

test("A program can wrap boot and feed", () => {
  const tracedBoot: typeof boot = (protocol, where, incarnation, durable) =>
    boot(protocol, where, incarnation, durable);
  const tracedFeed: typeof feed = (protocol, where, hosted, input) => feed(protocol, where, hosted, input);
  const [hosted] = tracedBoot(raft, cluster, 1);
  const turn = tracedFeed(raft, cluster, hosted, { type: "written" });
  expectTypeOf(turn).toEqualTypeOf<Turn<Raft>>();
  expect(turn[0].waiting).toEqual([]);
});

test("The exported types have numbers", () => {
  const whole: PartialCluster<Raft> = options.cluster;
  const [hosted] = boot<Raft>(raft, whole, 1);
  const input: Input<Raft> = { type: "meeting", with: 2, incarnation: 1 };
  const turn = feed(raft, cluster, hosted, input);
  expect(turn[0].waiting).toEqual([input]);

  expectTypeOf(hosted).toEqualTypeOf<Hosted<Raft>>();
  expectTypeOf(turn).toEqualTypeOf<Turn<Raft>>();
  expectTypeOf<Parameters<RunnerOptions["send"]>[0]>().toEqualTypeOf<number>();
  expectTypeOf<RunnerOptions["cluster"]["self"]>().toEqualTypeOf<number>();
  expectTypeOf<Arrival["from"]>().toEqualTypeOf<number>();
  expectTypeOf<Extract<Command, { type: "send" }>["to"]>().toEqualTypeOf<number>();
});
