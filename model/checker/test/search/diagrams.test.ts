/**
 * Compares the engine that explores with decision diagrams with the engine that explores state by state and
 * with the naive explorer: on random protocols and scenarios, and on the pinned results of the catalogue.
 */

import fc from "fast-check";
import { describe, expect, test } from "vitest";
import { countRuns } from "../../../../.config/runs.ts";
import { eventually, isLiveness, never } from "../../../../spec/claim.ts";
import { atMostOneLeads } from "../../../../spec/claims/election.ts";
import type { Model } from "../../../../spec/model.ts";
import { leads } from "../../../../spec/world.ts";
import { catalogue, type Entry, type Pin, pinOf } from "../../../catalogue/index.ts";
import raftElection from "../../../catalogue/known/raft-election.ts";
import { pinned } from "../../../catalogue/pins.ts";
import {
  calmScenario,
  type Exploration,
  type ExploreOptions,
  explore,
  InputError,
  type Scenario,
  withWitnesses,
} from "../../index.ts";
import type { RandomVocabulary } from "../generators/random-claim.ts";
import { arbitraryModel, arbitrarySensibleScenario } from "../generators/random-protocol.ts";
import { exploreNaively } from "../naive/explore.ts";
import { expectWalk } from "../support/expect-walk.ts";
import { memoryDisk } from "../support/memory-disk.ts";

const runs = Math.ceil(countRuns(500) / 2);

/** Claims of the catalogue that read messages in flight. Diagrams refuse them. */
const aboutMessages = ["they draw again", "the highest stays in play", "a token travels"];

/** Entries of the catalogue with up to this many states are explored here, too. */
const mostStates = Number(process.env["INTERREGNUM_TWIN"] ?? 2500);

const arbitrarySample = fc.tuple(arbitraryModel.map(withoutInboxes), arbitrarySensibleScenario);

describe("diagrams, the engine and the naive explorer", () => {
  test("agree on every count, verdict and length of trace", { tags: ["random", "long"] }, () => {
    fc.assert(
      fc.property(arbitrarySample, ([model, scenario]) => {
        const naive = exploreNaively(model, scenario, { limit: 1000 });
        fc.pre(naive !== null);
        const found = byDiagrams(model, scenario, { toTheEnd: true, examples: true });
        fc.pre(found !== null);
        const { taken: _, verdicts, ...counts } = naive!;
        expect(found).toMatchObject(counts);
        expect(toldOf(found!)).toEqual(
          verdicts.map(({ claim, verdict, steps }) => [claim, verdict, steps ?? null]).sort(),
        );
        expect(comparable(found!)).toEqual(comparable(explore(model, scenario, { toTheEnd: true, generate: false })));
        for (const { trace, steps } of found!.verdicts) {
          if (trace === undefined) continue;
          expect(trace.steps).toHaveLength(steps!);
          expectWalk(model, scenario, trace);
        }
      }),
      { numRuns: runs },
    );
  });

  test("agree in rounds on all but distances, and each trace is a run", { tags: ["random", "long"] }, () => {
    fc.assert(
      fc.property(
        arbitrarySample,
        ([
          model,
          {
            bounds: { depth: _, inflight: __, ...bounds },
            ...rest
          },
        ]) => {
          const scenario = { ...rest, bounds };
          const naive = exploreNaively(model, scenario, { limit: 500 });
          fc.pre(naive !== null);
          const found = byDiagrams(model, scenario, { toTheEnd: true, examples: true, rounds: true });
          fc.pre(found !== null);
          const { states, initial, transitions, cut, terminal, verdicts } = naive!;
          expect(found).toMatchObject({ states, initial, transitions, cut, terminal });
          for (const { claim, verdict, steps } of verdicts) {
            const mine = found!.verdicts.find((other) => other.claim === claim)!;
            expect(mine.verdict).toBe(verdict);
            if (mine.trace === undefined) continue;
            expect(mine.trace.steps.length).toBeGreaterThanOrEqual(steps!);
            expectWalk(model, scenario, mine.trace);
          }
        },
      ),
      { numRuns: Math.ceil(runs / 2) },
    );
  });

  test("end at the same level if all claims are decided", { tags: "random" }, () => {
    fc.assert(
      fc.property(arbitrarySample, ([model, scenario]) => {
        const found = byDiagrams(model, scenario, { maxStates: 1000 });
        fc.pre(found !== null && found.stopped !== "states");
        expect(comparable(found!)).toEqual(comparable(explore(model, scenario, { generate: false })));
      }),
      { numRuns: Math.ceil(runs / 2) },
    );
  });
});

describe("diagrams refuse what they do not support", () => {
  const ring = catalogue.find(({ id }) => id === "token-ring, calm")!;
  const raft = catalogue.find(({ id }) => id === "raft, calm")!;
  const safe = decidable(raft.model);
  const somebodyWillLead = eventually("somebody leads some day", ({ processes }) => processes.some(leads));
  const merged = { relativeEpochs: true, saturation: 2 };

  test.each<readonly [string, Entry, ExploreOptions, Partial<Scenario>]>([
    ["diagrams-inbox", ring, { claims: ["a token travels"] }, {}],
    ["diagrams-liveness", { ...raft, model: { ...raft.model, claims: [somebodyWillLead] } }, {}, {}],
    ["diagrams-profile", raft, { claims: safe, profile: true }, {}],
    ["diagrams-bound", raft, { claims: safe }, { bounds: { spread: 1 } }],
    ["rounds-bound", raft, { claims: safe, rounds: true }, { bounds: { term: 1, inflight: 4 } }],
    ["rounds-bound", raft, { claims: safe, rounds: true }, { bounds: { depth: 4 } }],
    ["saturation-together", raft, { claims: ["at most one leads"], rounds: true, ...merged }, { bounds: {} }],
    ["diagrams-initial-bound", raft, { claims: safe }, { bounds: { term: -1 } }],
    ["symmetry-strategy", raft, { claims: safe, symmetry: true }, {}],
    ["reduction-strategy", raft, { claims: safe, reduction: true }, {}],
    ["epochs-together", raft, { claims: safe, relativeEpochs: true }, {}],
    ["checkpoint-strategy", raft, { claims: safe, resume: [] }, {}],
    ["disk-strategy", raft, { claims: safe, disk: memoryDisk(0) }, {}],
  ])("%s", (code, { model, scenario }, options, change) => {
    const asked = (): unknown => explore(model, { ...scenario, ...change }, { ...options, strategy: "diagrams" });
    expect(asked).toThrow(expect.objectContaining({ code }));
  });
});

describe("rounds with symmetry and relative epochs", () => {
  const { model } = catalogue.find(({ id }) => id === "raft, calm")!;
  const options = { strategy: "diagrams", rounds: true, symmetry: true, relativeEpochs: true } as const;
  const ask = (claim: Model["claims"][number]): Model => ({ ...model, claims: [claim] });

  test("give a trace that is a run, with its real epochs", { tags: "long" }, () => {
    const [asked, scenario] = [ask(atMostOneLeads()), { ...calmScenario, partitions: 1 }];
    const { verdict, trace } = explore(asked, scenario, options).verdicts[0]!;
    expect(verdict).toBe("violated");
    expectWalk(asked, scenario, trace!);
  });

  test.for([
    ["symmetry-claim", never("the first is down", ({ processes }) => processes[0]!.status !== "up")],
    [
      "epochs-claim",
      never("a late epoch", ({ processes }) => processes.some(({ leadership }) => leadership.epoch === 2)),
    ],
  ] as const)("refuse a claim that needs what they leave out: %s", ([code, claim]) => {
    const asked = (): unknown => explore(ask(claim), { ...calmScenario, crashes: 1 }, options);
    expect(asked).toThrow(expect.objectContaining({ code }));
  });
});

test("three processes up to term 2 have the known number of states, and every claim is decided", {
  tags: "long",
}, () => {
  const scenario: Scenario = { ...calmScenario, timing: "asynchronous", network: "set", bounds: { term: 2 } };
  const found = explore(raftElection, scenario, { strategy: "diagrams", toTheEnd: true });
  expect(found).toMatchObject({ states: 2_255_243, transitions: 16_946_124, depth: 24, stopped: null });
  expect(found.verdicts.map(({ verdict }) => verdict)).toEqual(["holds within bounds", "holds within bounds", "holds"]);
});

/** The result of diagrams; `null` if they refuse the scenario. */
function byDiagrams(model: Model<RandomVocabulary>, scenario: Scenario, options: ExploreOptions): Exploration | null {
  try {
    return explore(model, scenario, { ...options, strategy: "diagrams" });
  } catch (error) {
    if (error instanceof InputError && error.code === "diagrams-initial-bound") return null;
    throw error;
  }
}

function withoutInboxes(model: Model<RandomVocabulary>): Model<RandomVocabulary> {
  return { ...model, claims: model.claims.filter(({ name }) => !name.includes("inbox")) };
}

function comparable(found: Exploration): unknown {
  const { strategy: _, leaderless: _leaderless, cells: _cells, reducerCalls, verdicts: _verdicts, ...counts } = found;
  return { ...counts, reducerCalls, told: toldOf(found) };
}

function toldOf({ verdicts }: Exploration): unknown {
  return verdicts.map(({ claim, verdict, steps }) => [claim, verdict, steps ?? null]).sort();
}

describe("diagrams find the pinned results of the catalogue", { tags: "long" }, () => {
  const entries = catalogue.filter(({ id, model, relativeEpochs }) => {
    return relativeEpochs !== true && (pinned[id]?.states ?? 0) <= mostStates && decidable(model).length > 0;
  });

  test.each(entries.map((entry) => [entry.id, entry] as const))("%s", (id, { model, scenario, parameters }) => {
    const claims = decidable(model);
    const found = explore(model, scenario, {
      claims,
      strategy: "diagrams",
      toTheEnd: true,
      ...(parameters === undefined ? {} : { parameters }),
    });
    const { states, transitions, depth, cut, verdicts } = pinOf(found);
    const pin = pinned[id]!;
    // These states do not contain the history variables of claims that are left out.
    if (hasAllHistories(model, claims)) expect({ states, transitions, depth, cut }).toEqual(countsOf(pin));
    for (const [claim, verdict] of Object.entries(verdicts))
      expect([claim, verdict]).toEqual([claim, pin.verdicts[claim]]);
  });
});

/** The names of the claims and witnesses of a model that diagrams can decide. */
function decidable({ claims }: Model): readonly string[] {
  return withWitnesses(claims)
    .filter((claim) => !isLiveness(claim) && !aboutMessages.includes(claim.witness?.name ?? claim.name))
    .map(({ name }) => name)
    .filter((name) => !aboutMessages.includes(name));
}

/** Whether some claims use all the history variables of the model's claims. */
function hasAllHistories(model: Model, names: readonly string[]): boolean {
  const histories = model.claims.filter(({ name }) => names.includes(name)).map(({ history }) => history?.name);
  return model.claims.every(({ history }) => history === undefined || histories.includes(history.name));
}

function countsOf({ states, transitions, depth, cut }: Pin): Omit<Pin, "verdicts"> {
  return { states, transitions, depth, cut };
}
