/** Nothing is called proved outside the premises of a proof. */
import { expect, test } from "vitest";
import { recordLeaseModel } from "../../../impl/algorithms/record-lease/model.ts";
import { catalogue } from "../../../model/catalogue/index.ts";
import { checkPremises, isProvedIn, sampleClaims } from "../../../model/catalogue/proved.ts";
import { anyModel } from "../../../model/catalogue/registry.ts";
import { addFaults, findFaults } from "../../../model/matrix/breaking/faults.ts";
import { Simulation } from "../../../model/prover/comparison/simulation.ts";
import { isProvedUnder, proofs } from "../index.ts";

const claim = "at most one leads";
const listCells = (algorithm: string) => catalogue.filter(({ row }) => row === algorithm);

test.each([
  ["garcia-molina", 3],
  ["lease-time", 10],
  ["record-lease-time", 9],
])("the premises of %s hold in all %i entries in which it is proved", { tags: "long" }, (name, count) => {
  const checked = checkPremises(proofs[name]!, catalogue);
  expect(checked.filter(({ outcome }) => outcome !== "holds")).toEqual([]);
  expect(new Set(checked.map(({ where }) => where)).size).toBe(count);
});

test("every premise that is a claim belongs to a proof that the checker checks", () => {
  const unchecked = Object.values(proofs).filter(({ link }) => link.network === undefined);
  expect(unchecked.flatMap(({ premises }) => premises).filter((premise) => "claim" in premise)).toEqual([]);
});

/** The scenarios of the breaking points that have a fault more than once, and in which the claim is proved. */
function listProvedPoints(algorithm: string) {
  const cells = listCells(algorithm);
  const calm = cells.find(({ crisis }) => crisis === "calm")!;
  return findFaults(calm.scenario, cells)
    .flatMap((fault) => Array.from({ length: fault.most - 1 }, (_, i) => addFaults(calm.scenario, [[fault, i + 2]])))
    .filter((scenario) => isProvedIn(claim, { ...calm, scenario }));
}

test.each(["record-lease", "garcia-molina"])("%s is proved only where its premise is checked", (algorithm) => {
  expect(listProvedPoints(algorithm)).toEqual([]);
});

test("walks in a larger cluster find a reducer of garcia-molina that asks only two of the higher processes", {
  tags: "long",
}, () => {
  const proof = proofs["garcia-molina"]!;
  const { model } = proof.link;
  const step: typeof model.protocol.step = (cluster, state, event) => {
    const [next, ...effects] = model.protocol.step(cluster, state, event);
    return [next, ...effects.filter((effect) => effect.type !== "send" || effect.to <= cluster.self + 2)];
  };
  const link = { ...proof.link, model: { ...model, protocol: { ...model.protocol, step } } };
  expect(sampleClaims(proof)).toEqual([]);
  expect(sampleClaims({ ...proof, link })).toContainEqual(expect.objectContaining({ outcome: "violated" }));
});

test("a longer memory breaks the premise of record-lease under a partition", { tags: "long" }, () => {
  const { protocol } = recordLeaseModel;
  const timers: typeof protocol.timers = (cluster) => ({ ...protocol.timers(cluster), memory: 6 });
  const proof = proofs["record-lease-time"]!;
  const link = { ...proof.link, model: anyModel({ ...recordLeaseModel, protocol: { ...protocol, timers } }) };
  const cells = listCells("record-lease").filter(({ crisis }) => crisis === "partition");
  expect(checkPremises({ ...proof, link }, cells)[0]).toMatchObject({ outcome: "violated" });
});

const [store, first, second] = [0, 1, 2];

/** Three processes of record-lease. Only the messages from and to `first` can be late. */
function startCluster(versions: number) {
  const simulation = new Simulation(
    recordLeaseModel,
    { processes: [1, 2, 3], parameters: { versions } },
    [1, 2, 3],
    true,
    () => 0,
  );
  let all = simulation.begin();
  const apply = (type: "start" | "crash", process: number): void => {
    all = simulation.apply(all, { type, process });
  };
  const deliver = (from: number, to: number): boolean => {
    const letter = all[to]!.inbox.find((one) => one.from === from);
    if (letter !== undefined) all = simulation.apply(all, { type: "receive", process: to, letter, stays: false });
    return letter !== undefined;
  };
  const tick = (count: number): void => {
    for (let i = 0; i < count; i++) {
      while (deliver(second, store) || deliver(store, second));
      all = simulation.apply(all, { type: "tick", process: -1 });
      const findDue = () => all.flatMap((one) => simulation.listTimeouts(one))[0];
      for (let due = findDue(); due !== undefined; due = findDue()) all = simulation.apply(all, due);
      while (deliver(second, store) || deliver(store, second));
    }
  };
  const listLeaders = () => [first, second].filter((process) => all[process]!.leadership.leader === process);
  return { apply, deliver, tick, listLeaders };
}

test("record-lease has two leaders if late answers reach a process after its restart", () => {
  const { apply, deliver, tick, listLeaders } = startCluster(100);
  // The first reads twice, writes after one answer, and restarts. Two answers are still on their way.
  apply("start", store);
  apply("start", first);
  tick(1);
  deliver(first, store);
  deliver(first, store);
  deliver(store, first);
  deliver(first, store);
  apply("crash", first);
  apply("start", first);
  apply("start", second);
  // It takes them for the answers to new requests, and so counts its tenure from three ticks after the write.
  tick(3);
  deliver(store, first);
  deliver(store, first);
  tick(3);

  expect(listLeaders()).toEqual([first, second]);
  expect(isProvedUnder("record-lease", "at most one leads", ["crash", "restart", "delay"])).toBe(false);
  expect(isProvedUnder("record-lease", "at most one leads", ["crash", "restart"])).toBe(true);
});

test("record-lease has two leaders if a message is late until the versions of the model repeat", () => {
  const { versions } = recordLeaseModel.parameters!;
  const listLeadersWith = (count: number): readonly number[] => {
    const { apply, deliver, tick, listLeaders } = startCluster(count);
    apply("start", store);
    apply("start", second);
    tick(1);
    // The first sees a version, and later reads the same one: that is, after a whole round of versions.
    apply("start", first);
    deliver(first, store);
    tick(versions - 6);
    deliver(store, first);
    tick(6);
    while (deliver(first, store) || deliver(store, first));
    return listLeaders();
  };
  expect(listLeadersWith(versions)).toEqual([first, second]);
  expect(listLeadersWith(100)).toEqual([second]);
  expect(isProvedUnder("record-lease", "at most one leads", ["delay"])).toBe(false);
});

test.each(["amnesia", "lost write"] as const)("no proof covers %s", (hazard) => {
  expect(isProvedUnder("raft", "one leader per epoch", ["crash", "restart"])).toBe(true);
  expect(isProvedUnder("raft", "one leader per epoch", ["crash", hazard])).toBe(false);
});
