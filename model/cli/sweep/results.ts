/** The schemas of the results that each command has for one run. Fields that no report reads are not checked. */
import * as v from "valibot";
import { type Ability, endings } from "../../catalogue/connectivity/elect.ts";
import type { Recovery } from "../../catalogue/recoveries.ts";
import { count, integer, integerFrom, name, recordOf, type Schema } from "../../output/input/json.ts";
import { findStrangeProcess, kindSchema, scenarioSchema, traceSchema } from "../../output/trace/schemas.ts";
import type { Soaked } from "../cluster/soak.ts";
import type { sweepingCommands } from "./jobs.ts";

const briefVerdict = v.object({
  claim: name,
  kind: kindSchema,
  verdict: v.picklist(["holds", "holds within bounds", "violated", "undecided"]),
  claimed: v.boolean(),
  steps: v.exactOptional(count),
});

const walks = v.object({
  seed: integer,
  walks: count,
  steps: count,
  verdicts: v.array(
    v.pipe(
      briefVerdict,
      v.check(
        ({ verdict, steps }) => (verdict === "undecided") === (steps === undefined),
        "a verdict that has “steps” exactly if it is decided",
      ),
    ),
  ),
});

const share = v.object({ count, open: count });
const graph = v.nullable(v.object({ size: integerFrom(1), edges: v.array(v.strictTuple([count, count])) }));

const ability: Schema<Ability> = v.pipe(
  v.object({
    ...v.entriesFromList(["placements", "explored", "states"], count),
    ...v.entriesFromList(["elects", "unites", "breaks"], share),
    ends: v.object(v.entriesFromList(endings, count)),
    broken: graph,
    livelocked: graph,
  }),
  v.check(
    ({ placements, elects, unites, breaks, ends }) =>
      [elects, unites, breaks].every((one) => one.count + one.open <= placements) &&
      Object.values(ends).reduce((sum, one) => sum + one) === placements,
    "a result whose counts agree with its “placements”",
  ),
);

const soak: Schema<Soaked> = v.object({
  algorithm: name,
  ...v.entriesFromList(["nodes", "tickMs", "crises", "elections", "steps", "messages", "boots"], count),
  seed: integer,
  byKind: recordOf(count),
  electionMs: v.object(v.entriesFromList(["median", "p99", "most"], v.nullable(v.number()))),
  complaints: v.array(v.string()),
});

const trace = v.pipe(
  traceSchema,
  v.check(
    (one) => findStrangeProcess(one, one.initial.processes.length) === undefined,
    "a trace that names only its own processes",
  ),
);

const liveness = v.object({
  fairness: v.nullable(recordOf(name)),
  almostSurely: v.boolean(),
  vacuous: v.nullable(name),
  staysAfter: v.nullable(recordOf(v.unknown())),
  states: count,
  edges: count,
});

const longRun = v.object({ trace, steps: count, scenario: scenarioSchema });

const search = v.object({
  algorithm: name,
  scenario: scenarioSchema,
  parameters: v.unknown(),
  ...v.entriesFromList(["symmetry", "relativeEpochs", "exhaustive"], v.boolean()),
  ...v.entriesFromList(["states", "transitions", "depth", "cut"], count),
  stopped: v.nullable(
    v.picklist(["decided", "violated", "states", "cells", "memory", "depth", "interrupted", "walks"]),
  ),
});

const verdict = v.object({
  ...briefVerdict.entries,
  title: v.exactOptional(name),
  under: v.array(v.unknown()),
  notTested: v.exactOptional(v.union([v.object({ needs: name }), v.object({ witness: name })])),
  witnessOf: v.exactOptional(v.array(name)),
  bounds: v.exactOptional(recordOf(count)),
  failed: v.exactOptional(v.array(name)),
  trace: v.exactOptional(trace),
  liveness: v.exactOptional(liveness),
  longRun: v.exactOptional(trace),
  longWalk: v.exactOptional(longRun),
  wayBack: v.exactOptional(scenarioSchema),
});

const exploration = v.object({
  ...search.entries,
  deadEnd: v.exactOptional(trace),
  requests: v.exactOptional(v.object({ explored: count, tried: count })),
  unmarked: v.exactOptional(v.array(name)),
  unused: v.exactOptional(v.array(name)),
  verdicts: v.array(verdict),
});

const evidence = v.object({ ...search.entries, shows: v.picklist(["run", "all", "bounded", "none"]), method: name });

const decision = v.object({ ...exploration.entries, verdicts: v.array(v.object({ ...verdict.entries, evidence })) });

/** The compiler reports a result that is missing here. */
const recoveries: Readonly<Record<Recovery, true>> = {
  surely: true,
  "almost surely": true,
  perhaps: true,
  "perhaps within bounds": true,
  "not always": true,
  "never again": true,
  "can within bounds": true,
  undecided: true,
};

const brokenPromise = v.object({
  ...v.entriesFromList(["crisis", "claim", "words", "command"], v.string()),
  title: v.exactOptional(name),
});

/** What a row has beside its searches. */
const remarks = {
  early: v.exactOptional(brokenPromise),
  broken: v.exactOptional(v.array(brokenPromise)),
  isRestOpen: v.exactOptional(v.boolean()),
  refusal: v.exactOptional(v.string()),
};

const recovery = {
  recovery: v.picklist(Object.keys(recoveries)),
  stays: v.picklist(["surely", "almost surely", "not always", "undecided"]),
  wayBack: v.exactOptional(scenarioSchema),
  longRun: v.exactOptional(longRun),
};

const searches = {
  safety: v.exactOptional(v.object({ exploration: decision, onFifo: v.nullable(exploration) })),
  recovery: v.exactOptional(v.object({ ...recovery, exploration: decision })),
  stepping: v.exactOptional(v.array(decision)),
  isUnearned: v.exactOptional(v.literal(true)),
};

const rowResult = v.object({
  id: name,
  answer: v.object({
    ...remarks,
    ...searches,
    own: v.exactOptional(decision),
    requested: v.exactOptional(v.object(searches)),
  }),
});

const further = v.object({
  refutations: v.array(exploration),
  ...v.entriesFromList(["inAllEpochs", "raised", "recorded"], v.exactOptional(exploration)),
});

/** Up to version 0.6.0, a result was a bare answer without evidence: see `earlier-parts.ts`. */
const earlierAnswer = v.object({
  ...remarks,
  safety: v.exactOptional(v.object({ exploration, onFifo: v.nullable(exploration) })),
  recovery: v.exactOptional(v.object({ ...recovery, exploration })),
  trial: v.exactOptional(
    v.object({ isUnearned: v.boolean(), refutations: v.array(exploration), runs: v.array(exploration) }),
  ),
  own: v.exactOptional(v.object({ ...exploration.entries, trial: v.exactOptional(further) })),
});

const matrix = v.lazy((result) => (v.is(v.object({ id: v.unknown() }), result) ? rowResult : earlierAnswer));

/** The schema of the result of one run, by command. */
export const resultSchemas: Readonly<Record<(typeof sweepingCommands)[number], Schema<unknown>>> = {
  matrix,
  connectivity: v.array(ability),
  walks,
  soak,
};
