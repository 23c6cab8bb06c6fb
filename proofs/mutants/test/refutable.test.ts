/**
 * No claim is true by construction: its witness is false before anything happens. `docs/test/lessons.test.ts` has a
 * faulty reducer for each claim.
 */
import { describe, expect, test } from "vitest";
import { catalogue, type Entry } from "../../../model/catalogue/index.ts";
import { pinned } from "../../../model/catalogue/pins.ts";
import { registry } from "../../../model/catalogue/registry.ts";
import { isClaimedIn, whyNotTested } from "../../../model/checker/explore/tested.ts";
import { configurationsOf, explore, type VerdictName } from "../../../model/checker/index.ts";
import type { Claim } from "../../../spec/claim.ts";

const algorithms = Object.keys(registry);
const entriesOf = (algorithm: string): readonly Entry[] => catalogue.filter((entry) => entry.algorithm === algorithm);

/** The claims that an algorithm makes under some crisis, with any parameters. */
function claimsOf(algorithm: string): readonly Claim[] {
  const all = [registry[algorithm]!.model, ...entriesOf(algorithm).map(({ model }) => model)].flatMap((m) => m.claims);
  const made = all.filter(({ kind, under }) => kind !== "sometimes" && under.length > 0);
  return [...new Map(made.map((claim) => [claim.name, claim])).values()];
}

describe.each(algorithms)("the claims of %s", (algorithm) => {
  test("have witnesses that are false until a process starts, with any parameters", () => {
    for (const { id, model, scenario, parameters } of entriesOf(algorithm)) {
      // Some entries begin after an election.
      if (model.initialStates !== undefined) continue;
      const claims = [...new Map(model.claims.flatMap(({ witness: w }) => (w ? [[w.name, w] as const] : []))).values()];
      const unstarted = { ...scenario, start: "staggered", bounds: { depth: 0 } } as const;
      const { verdicts } = explore({ ...model, claims }, unstarted, { parameters });
      expect(verdicts.filter(({ verdict }) => verdict === "holds").map(({ claim }) => `${id}: ${claim}`)).toEqual([]);
    }
  });

  test("are tested in the catalogue: each holds somewhere with its option on and its witness reached", () => {
    const isTested = (name: string, { id, model, scenario, parameters }: Entry): boolean => {
      const claim = model.claims.find((one) => one.name === name);
      const verdictOf = (of: string): VerdictName => pinned[id]!.verdicts[of]!.split(",")[0] as VerdictName;
      if (claim === undefined || !verdictOf(name).startsWith("holds")) return false;
      const configurations = configurationsOf(model, scenario.nodes, parameters ?? model.parameters ?? null);
      const explored = { scenario, configurations };
      return isClaimedIn(claim, explored, model) && whyNotTested(claim, explored, verdictOf) === undefined;
    };
    const untested = claimsOf(algorithm).filter(({ name }) => !entriesOf(algorithm).some((one) => isTested(name, one)));
    expect(untested.map(({ name }) => name)).toEqual([]);
    // A claim that something good happens in the end needs no witness.
    const bare = claimsOf(algorithm).filter(
      ({ kind, witness }) => witness === undefined && kind !== "eventuallyAlways",
    );
    expect(bare.map(({ name }) => name)).toEqual([]);
  });
});
