/** The step that tests default bounds. What holds within them counts only if a leader can be replaced within them. */
import { type Claim, isLiveness } from "../../../../spec/claim.ts";
import type { Exploration } from "../../explore/result.ts";
import { allowShortcut } from "../../reduction/epochs/allowed.ts";
import { findForeign } from "../../semantics/foreign.ts";
import type { Scenario } from "../../semantics/scenario.ts";
import type { Progress } from "../../state-space/limits.ts";
import { raiseBounds, raiseBoundsUntilFailover } from "../failover.ts";
import type { Inquiry, Question } from "../inquiry.ts";
import { isFinished } from "../judge.ts";
import { share } from "../options.ts";
import { isReplacedWithin } from "../replacement.ts";
import { unlessRefused } from "../search.ts";
import { seemsEndless } from "./breadth.ts";
import { isForSets } from "./diagrams.ts";

/** The limit of the search with raised bounds, unless the user gave one. */
const mostStatesWithRaisedBounds = 1_000_000;

/** The limit of the search for a counterexample just beyond the bounds. */
const mostStatesToRefute = 200_000;

export function* testDefaultBounds(inquiry: Inquiry, { rung, claims }: Question): Generator<Progress, void> {
  const { model, options, findings } = inquiry;
  if (!inquiry.hasDefaultBounds) return;
  yield* searchWithoutBounds(inquiry, { rung, claims });
  yield* refuteRuns(inquiry, { rung, claims: inquiry.listOpen(rung, claims) });
  const listUntested = (): readonly Claim[] =>
    inquiry.listOpen(rung, claims).filter(({ name }) => findings.findAnswer(name, rung)?.kind === "bounded");
  if (listUntested().length === 0) return;

  const { parameters, signal, memory } = share(options);
  const probing = { parameters, ...(signal && { signal }), ...(memory && { memory }) };
  const lowest = { ...rung.scenario, bounds: findTestedBounds(inquiry, rung.milder) ?? rung.scenario.bounds };
  const { scenario, chance } = yield* raiseBoundsUntilFailover(model, lowest, probing);
  if (rung === inquiry.given) {
    const finite = listUntested().filter((claim) => !isLiveness(claim));
    const beyond = { scenario: raiseBounds(scenario), scope: "narrow" } as const;
    if (finite.length > 0) yield* inquiry.search({ rung, claims: finite }, { maxStates: mostStatesToRefute }, beyond);
  }
  if (listUntested().length === 0) return;

  const isRaised = scenario.bounds !== rung.scenario.bounds;
  if (isRaised && chance !== "missing") {
    // What the default bounds have left undecided gets its turn in the higher ones, too.
    const question = { rung, claims: inquiry.listOpen(rung, claims) };
    const { maxStates = mostStatesWithRaisedBounds } = options;
    if (isFinished(yield* inquiry.search(question, { maxStates }, { scenario, scope: "default" }))) return;
  }
  // Bounds that would be enough if the checker had chosen them are enough as default ones, too.
  const isLost = isRaised || chance === "missing";
  if (inquiry.isOver || (isLost && !(yield* isReplacedWithin(inquiry, rung.scenario)))) return;
  const searches = new Set<Exploration>(listUntested().map(({ name }) => findings.findAnswer(name, rung)!.search));
  for (const search of searches) findings.add({ rung, search, scope: "default" });
}

/** Where epochs cannot be relative, as after a lost disk, the real ones may have an end. */
function* searchWithoutBounds(inquiry: Inquiry, question: Question): Generator<Progress, void> {
  const { rung, claims } = question;
  const scenario = inquiry.reach(rung);
  if (allowShortcut("relative epochs", inquiry.model, scenario, claims) !== null) return;
  const isEndless = yield* seemsEndless(inquiry, question);
  // Such a program repeats the whole run for each step, so a search that goes ever deeper would take minutes.
  if (isEndless && findForeign(inquiry.model.protocol)?.setsState === false) return;
  const maxStates = isEndless ? mostStatesToRefute / 10 : mostStatesToRefute;
  const search = yield* inquiry.explore(question, { maxStates }, { scenario, work: inquiry.budget.workDespiteGrowth });
  if (search.exhaustive) inquiry.findings.add({ rung, search, scope: inquiry.scope });
  else inquiry.addRuns(search);
}

/** The bounds that have passed their test on a rung, if any. */
function findTestedBounds({ findings }: Inquiry, rung: Question["rung"] | undefined): Scenario["bounds"] | undefined {
  return rung && findings.listSearches(rung).findLast(({ scope }) => scope === "default")?.search.scenario.bounds;
}

/** Looks on diagrams for infinite runs with more messages in flight than the bounds allow. */
function* refuteRuns(inquiry: Inquiry, { rung, claims }: Question): Generator<Progress, void> {
  const { inflight, depth, ...bounds } = rung.scenario.bounds;
  const { inSets, work } = inquiry.budget;
  const asked = claims.filter(isForSets);
  if ((inflight ?? depth) === undefined || rung.scenario.timing !== "timely" || asked.length === 0 || work === 0)
    return;
  const where = { scenario: { ...rung.scenario, bounds }, scope: "narrow", work } as const;
  const way = { strategy: "diagrams", maxStates: inSets, maxCells: 200_000 } as const;
  yield* unlessRefused(inquiry.search({ rung, claims: asked }, way, where));
}
