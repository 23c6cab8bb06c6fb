/** No shortcut may miss a rare violation. Each search starts at once, and no walk finds the needle before it. */
import fc from "fast-check";
import { describe, expect, test } from "vitest";
import { countRuns } from "../../../../.config/runs.ts";
import type { Model } from "../../../../spec/model.ts";
import {
  decide,
  type Exploration,
  type ExploreOptions,
  explore,
  InputError,
  retake,
  type Scenario,
  scheduleOf,
} from "../../index.ts";
import { sharingChecks } from "../../semantics/checked-calls.ts";
import { exploreNaively } from "../naive/explore.ts";
import { arbitraryNeedle, hide, type Needle } from "./needles.ts";
import { withoutBreadth, withoutHunt } from "./quick.ts";

/** Each case is searched in about twenty ways. */
const runs = Math.ceil(countRuns(15) / 3);

const rounds = { strategy: "diagrams", rounds: true } as const;
const relative = { relativeEpochs: true } as const;
const unasked = { relativeEpochs: true, needsMark: true } as const;

/** The shortcuts of `../mutants/shortcuts.ts`, alone and as `decide` combines them. Stored answers are in all. */
const searches: Readonly<Record<string, ExploreOptions>> = {
  "stored answers": { generate: false },
  "compiled code, sleep sets and the filters": { generate: true },
  "one pass": { traces: false },
  "depth first": { strategy: "depth" },
  "decision diagrams": { strategy: "diagrams" },
  rounds,
  "one victim": { ...rounds, symmetry: true },
  "lowered rounds": { ...rounds, ...relative },
  "lowered rounds, unasked": { ...rounds, ...unasked },
  "lowered rounds with one victim": { ...rounds, ...unasked, symmetry: true },
  symmetry: { symmetry: true, generate: true },
  "relative epochs": relative,
  "relative epochs, unasked": unasked,
  "relative epochs with symmetry": { ...relative, symmetry: true, generate: true },
  "relative epochs with symmetry, unasked": { ...unasked, symmetry: true },
  "merged gaps between epochs": { ...relative, saturation: 2 },
  "partial-order reduction": { reduction: true },
};

/** The scenario with a bound that has the needle within it. Relative epochs take none. */
function addBound(scenario: Scenario, { epoch }: Needle, options: ExploreOptions = {}): Scenario {
  return { ...scenario, bounds: options.relativeEpochs ? {} : { epoch: epoch + 3 } };
}

/** The verdict on the needle, or the code of the refusal. A trace must violate the claim in its last step. */
function look(needle: Needle, search: (model: Model, scenario: Scenario) => Exploration): string {
  const { model, scenario } = hide(needle);
  try {
    const [{ verdict, trace, liveness }] = search(model as unknown as Model, scenario).verdicts as [
      Exploration["verdicts"][number],
    ];
    if (trace !== undefined && liveness === undefined) {
      expect(retake(model, scenario, scheduleOf(trace)).decided).toEqual([
        { claim: "needle", step: trace.steps.length },
      ]);
    }
    return verdict;
  } catch (error) {
    if (error instanceof InputError) return `refused: ${error.code}`;
    throw error;
  }
}

function lookWith(needle: Needle, options: ExploreOptions): string {
  return look(needle, (model, scenario) => explore(model, addBound(scenario, needle, options), options));
}

describe("a needle", { tags: "random" }, () => {
  test("is there: the simple checker finds it", { tags: "long" }, () => {
    fc.assert(
      fc.property(arbitraryNeedle, (needle) => {
        fc.pre(needle.shape !== "trap");
        const { model, scenario } = hide(needle);
        expect(exploreNaively(model, addBound(scenario, needle)).verdicts[0]!.verdict).toBe("violated");
      }),
      { numRuns: runs },
    );
  });

  test.for(Object.entries(searches))("is found or refused with %s", { tags: "long" }, ([, options]) => {
    // Merged gaps report no violation of an invariant.
    const answers = options.saturation === undefined ? /^(violated|refused)/ : /^(undecided|refused)/;
    fc.assert(
      fc.property(arbitraryNeedle, (needle) => {
        const mayBeShown = options.saturation !== undefined && needle.shape === "trap";
        expect(lookWith(needle, options)).toMatch(mayBeShown ? /^(violated|undecided|refused)/ : answers);
      }),
      { numRuns: runs },
    );
  });

  test("is found with shared checks of calls, and in every search that decide chooses", { tags: "long" }, () => {
    fc.assert(
      fc.property(arbitraryNeedle, fc.boolean(), (needle, isBounded) => {
        expect(look(needle, (model, scenario) => explore(sharingChecks(model), addBound(scenario, needle)))).toBe(
          "violated",
        );
        const search = (model: Model, scenario: Scenario): Exploration =>
          decide(model, isBounded ? addBound(scenario, needle) : scenario, {
            maxStates: 5_000,
            budget: withoutBreadth,
          });
        expect(look(needle, search)).toBe("violated");
      }),
      { numRuns: Math.ceil(runs / 3) },
    );
  });

  test("beyond the bounds does not hold for all epochs", () => {
    fc.assert(
      fc.property(arbitraryNeedle, (needle) => {
        const options = { testsBounds: true, budget: withoutHunt };
        const found = look(needle, (model, scenario) => decide(model, { ...scenario, bounds: { epoch: 1 } }, options));
        expect(["violated", "holds within bounds", "undecided"]).toContain(found);
      }),
      { numRuns: Math.ceil(runs / 3) },
    );
  });
});

const plain: Needle = { shape: "state", process: 0, epoch: 0, isThreshold: false, beats: 2, isMarked: false };

test.for(Object.entries(searches).filter(([, { saturation }]) => saturation === undefined))(
  "a needle that names nothing is found, not refused, with %s",
  ([, options]) => {
    for (const shape of ["state", "event", "effect", "crash"] as const)
      expect(lookWith({ ...plain, shape }, options)).toBe("violated");
  },
);

describe("each of these gave a false holds:", () => {
  test("a claim about a high epoch, which was tested with epochs higher by 1", () => {
    const needle = { ...plain, epoch: 8, isThreshold: true };
    expect(lookWith(needle, unasked)).toBe("refused: epochs-unmarked");
    expect(lookWith(needle, relative)).toBe("refused: epochs-claim");
    expect(lookWith({ ...needle, epoch: 2 ** 32, isMarked: true }, unasked)).toBe("refused: epochs-claim");
  });

  test("a claim about the steps of one process, which rounds tested with a step that changed nothing", () => {
    expect(lookWith({ ...plain, shape: "crash", process: 1 }, searches["one victim"]!)).toBe("refused: symmetry-claim");
  });

  test.for([1, 2])(
    "a claim that reads the state of process %i only while it leads, whose answer was stored",
    (process) => {
      expect(lookWith({ ...plain, process }, { symmetry: true })).toBe("refused: symmetry-claim");
    },
  );
});
