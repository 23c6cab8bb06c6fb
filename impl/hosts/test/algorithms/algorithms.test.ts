/** Every algorithm in every host that accepts it. It must do what `needs.ts` says, and the host must name what it cannot. */
import { afterEach, beforeEach, describe, expect, test, vi } from "vitest";
import { countRuns } from "../../../../.config/runs.ts";
import { registry } from "../../../../model/catalogue/registry.ts";
import type { Capability } from "../../../../spec/host-requirements.ts";
import { describeLacks, findRequirements } from "../../needs.ts";
import { seedRandom } from "../bus.ts";
import { hosts } from "./hosts.ts";
import { requirementsByName } from "./requirements.ts";
import { ids, Trial } from "./trial.ts";

/** One seed for every 150 random runs. */
const seeds = Array.from({ length: Math.ceil(countRuns(400) / 150) }, (_, i) => i + 1);

beforeEach(() => void vi.useFakeTimers({ now: Date.UTC(2026, 0, 1) }));
afterEach(() => {
  vi.useRealTimers();
  vi.unstubAllGlobals();
  vi.restoreAllMocks();
});

test("Each algorithm says what it needs and gives", () => {
  expect(Object.values(requirementsByName).map(({ of }) => of)).toEqual(Object.keys(registry));
});

test.each(Object.entries(registry))(
  "A wrapper of %s that drops its needs gets the cautious ones",
  (name, { model }) => {
    const cluster = { self: 1, processes: [1, 2, 3], parameters: model.parameters ?? null };
    const { hostRequirements: _, ...protocol } = model.protocol;
    const assumed = findRequirements({ ...model, protocol }, cluster);
    expect(assumed).toMatchObject({ isAssumed: true, needs: expect.arrayContaining(["answers in time", "one order"]) });
    expect(describeLacks(protocol, cluster, assumed)?.message).toMatch(/has no hostRequirements.*\nIf it wraps ours/);
    expect(describeLacks({ ...protocol, name: `my-${name}` }, cluster, assumed)).toBeNull();
  },
);

const cases = Object.entries(registry).flatMap(([name, algorithm]) =>
  hosts
    .filter((host) => host.accepts(algorithm))
    .flatMap((host) => seeds.map((seed) => ({ name, algorithm, host, seed }))),
);

describe.each(cases)("$name, $host.name, seed $seed:", ({ name, algorithm, host, seed }) => {
  const { lacks, needs } = requirementsByName[name]!;
  const gives = (capability: Capability): boolean => !lacks.includes(capability);
  const tags = name === "raft-production" || host.name === "in memory" ? [] : ["long"];
  let trial: Trial;

  beforeEach(() => {
    vi.spyOn(Math, "random").mockImplementation(seedRandom(seed));
    trial = new Trial(host, algorithm, seed);
  });

  afterEach(async () => {
    const { refused, warnings, errors } = trial;
    await trial.closeAll();
    expect(errors.filter(({ code }) => !["work", "no-leader", "duplicate"].includes(code))).toEqual([]);
    const limits = warnings.filter(({ code }) => code === "algorithm");
    expect(limits).toHaveLength(lacks.length === 0 ? 0 : host.isStaggered ? trial.starts : 1);
    if (gives("rising epochs")) expect(refused).toEqual([]);
  });

  async function begin(): Promise<void> {
    await trial.start(...ids);
    expect(await trial.settle()).toBe(true);
  }

  /** Nobody leads, and some process says why. */
  async function expectNamedCause(cause: RegExp): Promise<void> {
    expect(await trial.settle()).toBe(false);
    const reports = trial.errors.filter(({ code }) => code === "no-leader").map(({ message }) => message);
    expect(reports).toContainEqual(expect.stringMatching(cause));
    expect(reports.join()).not.toContain("tickMs");
  }

  if (host.isStaggered)
    test.for([ids, ids.toReversed()])(
      "a staggered start, %i first, gives one leader and no error",
      { tags },
      async (order) => {
        for (const id of order) {
          await trial.start(id);
          await trial.pass(45 + seed);
        }
        expect(await trial.settle()).toBe(true);
        expect(trial.errors).toEqual([]);
      },
    );

  test("a killed leader is replaced, and returns; or the host says why not", { tags }, async () => {
    await begin();
    const id = trial.kill(trial.leaders[0]!);
    if (!gives("failover")) return expectNamedCause(/elects no other leader after a process has stopped/);
    expect(await trial.settle()).toBe(true);
    await trial.start(id);
    expect(await trial.settle()).toBe(true);
    // The same again, before anybody has noticed.
    await trial.start(trial.kill(trial.leaders[0]!));
    expect(await trial.settle()).toBe(true);
  });

  if (gives("failover"))
    test("a rolling restart keeps a leader", { tags }, async () => {
      await begin();
      for (const id of ids) {
        await trial.close(trial.find(id));
        await trial.pass(seed);
        await trial.start(id);
        expect(await trial.settle()).toBe(true);
      }
    });

  test("after a restart of all one leads, or the host says why not", { tags }, async () => {
    await begin();
    await trial.closeAll();
    await trial.start(...ids);
    if (gives("restart of all")) expect(await trial.settle()).toBe(true);
    else await expectNamedCause(/never elects again after half of the processes were down/);
  });

  if (host.allowsOverlap)
    test("new programs replace old ones that go on electing", { tags }, async () => {
      await begin();
      // An algorithm that needs the memory of a majority is replaced one process at a time.
      for (const some of gives("restart of all") ? [ids] : ids.map((id) => [id])) {
        const old = some.map((id) => trial.find(id));
        await trial.start(...some);
        for (let i = 0; i < 2; i++) {
          await trial.pass(8);
          trial.leaders[0]?.elector.resign();
          expect(await trial.settle()).toBe(true);
        }
        await trial.close(...old);
        expect(await trial.settle()).toBe(true);
      }
    });

  test("after each resignation one leads", { tags }, async () => {
    await begin();
    for (let i = 0; i < 3; i++) {
      const { elector } = trial.leaders[0]!;
      const { signal } = elector.reign!;
      elector.resign();
      expect([signal.aborted, await trial.settle()]).toEqual([true, true]);
    }
    if (needs.includes("no restarts")) expect(trial.errors).toEqual([]);
  });

  test("after work has thrown three times one leads", { tags }, async () => {
    trial.failures = 3;
    await begin();
    expect(trial.errors.filter(({ code }) => code === "work")).toHaveLength(3);
  });
});
