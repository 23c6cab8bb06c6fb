/** Which scenarios a plain `check` tries. `model/cli/test/promises.test.ts` tests its results. */
import { describe, expect, test } from "vitest";
import { type Claim, isClaimed, isLiveness } from "../../spec/claim.ts";
import { atMostOneLeads, oneLeaderPerEpoch } from "../../spec/claims/election.ts";
import { oneLeadsAgainAndAgain, oneLeadsForGood } from "../../spec/claims/recovery.ts";
import { calm, everythingBut, leaderCrash, partition } from "../../spec/crisis.ts";
import type { Model } from "../../spec/model.ts";
import { changed } from "../catalogue/entry.ts";
import { pinnedRecoveries } from "../catalogue/pins.ts";
import { registry } from "../catalogue/registry.ts";
import { createFacts } from "../checker/decide/index.ts";
import { circumstances } from "../checker/index.ts";
import { listLeaderless } from "./further.ts";
import { listImplied, listRecordedPremises } from "./implied.ts";
import { listMixtures } from "./mixtures.ts";
import { assumeReturns, listCombinations, listQuestions, type Setting } from "./questions.ts";

function describeSetting(model: Model, more: Partial<Setting> = {}): Setting {
  return { model, isOwn: true, parameters: model.parameters ?? null, bounds: {}, ...more };
}

const raftWith = (...claims: readonly Claim[]): Model => changed(registry["raft"]!.model, { claims });
const listFaults = (claim: Claim): readonly string[] =>
  listQuestions(describeSetting(raftWith(claim))).map(({ crisis }) => crisis);

describe.each(Object.keys(registry))("For %s with the implied claims", (algorithm) => {
  const own = registry[algorithm]!.model;
  const model = changed(own, { claims: [...own.claims, ...listImplied(own)] });
  const setting = describeSetting(model);

  test("each promise has a question, and no question lies outside its premises", () => {
    const questions = listQuestions(setting);
    for (const { scenario, claims } of questions)
      for (const claim of claims) expect(isClaimed(claim, circumstances(scenario, model)), claim.name).toBe(true);
    const asked = new Set(questions.flatMap(({ claims }) => claims.map(({ name }) => name)));
    const promised = model.claims.filter(({ under, kind }) => under.length > 0 && kind !== "sometimes");
    expect(promised.filter(({ name }) => !asked.has(name))).toEqual([]);
  });

  test("no mixture lies outside the premises of its claims", () => {
    const mixtures = listMixtures(setting, { claims: model.claims, isOutage: false });
    expect(mixtures.length).toBeGreaterThan(0);
    for (const { scenario, claims } of mixtures)
      for (const claim of model.claims.filter(({ name }) => claims.includes(name)))
        expect(isClaimed(claim, circumstances(scenario, model)), claim.name).toBe(true);
  });
});

describe("The questions", () => {
  test("of the default recovery are the transient faults", () => {
    expect(listFaults(oneLeadsForGood())).toEqual([
      "calm",
      "leader crash",
      "crash and return",
      "lost message",
      "duplicated message",
      "reordered messages",
      "partition",
      "paused process",
    ]);
  });

  test("follow other premises", () => {
    expect(listFaults(oneLeadsForGood([leaderCrash]))).toEqual(["calm", "leader crash"]);
    expect(listFaults(oneLeadsForGood([]))).toEqual([]);
  });

  test("include a slow network that loses nothing, if only loss is excluded", () => {
    const questions = listQuestions(describeSetting(raftWith(atMostOneLeads(everythingBut("lost message")))));
    const slow = questions.find(({ crisis }) => crisis === "slow network");
    expect(slow?.scenario).toMatchObject({ timing: "asynchronous", network: "unordered", losses: 0 });
  });
});

describe("The mixtures", () => {
  const list = (claim: Claim, isOutage: boolean, more?: Partial<Setting>) =>
    listMixtures(describeSetting(raftWith(claim), more), { claims: [claim], isOutage }).map(({ scenario }) => scenario);

  test("have four and five processes, unless a number is given", () => {
    const sizes = (more?: Partial<Setting>): ReadonlySet<number> =>
      new Set(list(oneLeaderPerEpoch(), false, more).map(({ nodes }) => nodes));
    expect(sizes()).toEqual(new Set([3, 4, 5]));
    expect(sizes({ nodes: 4 })).toEqual(new Set([4]));
  });

  test("leave a majority running against recovery, unless all restart", () => {
    const crashes = (scenarios: ReturnType<typeof list>) =>
      new Set(scenarios.map((one) => `${one.crashes}/${one.nodes}`));
    expect(crashes(list(oneLeadsForGood(), false))).toEqual(new Set(["1/3", "1/4", "2/5"]));
    const outages = list(assumeReturns(oneLeadsForGood()), true);
    expect(crashes(outages)).toEqual(new Set(["3/3", "4/4", "5/5"]));
    expect(outages.filter((one) => one.restarts < one.crashes)).toEqual([]);
  });
});

describe("The implied claims", () => {
  const listNames = (...claims: readonly Claim[]): readonly string[] =>
    listImplied(raftWith(...claims)).map(({ name }) => name);

  test("are two, and a claim with other premises takes the place of one", () => {
    expect(listNames(oneLeaderPerEpoch())).toEqual(["epochs tell leaders apart", oneLeadsForGood().name]);
    for (const claim of [oneLeadsForGood([calm]), oneLeadsForGood([]), oneLeadsAgainAndAgain()])
      expect(listImplied(raftWith(claim)).filter(isLiveness)).toEqual([]);
  });

  test.each(Object.keys(registry))("ask of a copy of %s just what its page says", (algorithm) => {
    const recovers = (crisis: string): boolean =>
      pinnedRecoveries[`${algorithm}, ${crisis}`]!.verdicts[oneLeadsForGood().name]?.startsWith("holds") === true;
    const asked = listRecordedPremises([algorithm]).map(({ name }) => name);
    expect(asked).toEqual(listFaults(oneLeadsForGood()).filter(recovers));
  });
});

test("An exception among four processes is no refusal of that number", () => {
  const model = raftWith(oneLeadsForGood());
  const step: Model["protocol"]["step"] = (cluster, state, event) => {
    if (cluster.self === 4 && event.type === "receive") throw new RangeError("no fourth process");
    return model.protocol.step(cluster, state, event);
  };
  const setting = describeSetting(changed(model, { protocol: { ...model.protocol, step } }));
  expect(() => [...listLeaderless(setting, { facts: createFacts() })]).toThrow("no fourth process");
});

test.each([
  [everythingBut(), ["crash and partition", "failing link"]],
  [everythingBut("crash and return"), ["failing link"]],
  [everythingBut("missing link"), ["crash and partition"]],
  [[leaderCrash, partition], []],
])("Faults are combined in a search only if one premise has them: %#", (under, expected: readonly string[]) => {
  const combinations = listCombinations(describeSetting(raftWith(atMostOneLeads(under), oneLeadsForGood(under))));
  const asked = combinations.filter(({ claims }) => claims.length > 0);
  expect(asked.map(({ crisis }) => crisis)).toEqual(expected);
  expect(asked.flatMap(({ claims }) => claims).filter(isLiveness)).toEqual([]);
  expect(asked.filter(({ scenario }) => scenario.failingLinks).length).toBe(Number(expected.includes("failing link")));
});
