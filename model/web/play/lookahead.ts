/**
 * Puts a question of the page to the pipeline, as `matrix` does for a cell. It runs in a worker.
 *
 * A question from the start is that of the command: it also tries requests, and longer faults. A question from a state
 * is only about the steps that the player can still take. So the second can hold where the first is violated.
 */

import { type Claim, isClaimed } from "../../../spec/claim.ts";
import { findOpenFault } from "../../catalogue/crises.ts";
import type { Entry } from "../../catalogue/entry.ts";
import { isSteppingDown, leadersClaims } from "../../catalogue/leaders.ts";
import { isOnePromisedIn, isPromisedIn } from "../../catalogue/promised.ts";
import { recoveryClaims } from "../../catalogue/recoveries.ts";
import { asWidest } from "../../checker/decide/index.ts";
import {
  type ClaimResult,
  circumstances,
  type DecideOptions,
  type Scenario,
  type Verdict,
} from "../../checker/index.ts";
import { decideClaims } from "../../matrix/any-entry.ts";
import { reasonInWords } from "../../output/text/not-tested.ts";
import { counted, listed } from "../../output/text/words.ts";
import { addressOf, placesOf } from "./address.ts";
import { wayAlong } from "./along.ts";
import {
  addChanges,
  boundsFrom,
  endlessClaims,
  type Game,
  gameOf,
  isAboutWhatFollows,
  listFiniteClaims,
  playedFaults,
} from "./game.ts";
import { changesIn } from "./given.ts";
import type { Finding, Question, Report } from "./question.ts";
import { oneLeads, toldApart } from "./words.ts";

/** Answers a question, and yields the results so far from time to time. */
export function* lookAhead(question: Question): Generator<Report> {
  const { setting, codes, maxStates, about } = question;
  const played = gameOf(setting);
  const isAsked = (name: string): boolean => question.claims?.includes(name) ?? true;
  const claims = listClaimsAbout(question, played)
    .filter(({ name }) => isAsked(name))
    .map(askWithRequests);
  const entry = makeEntry(gameOf(setting, claims), codes);
  const violations = new Map<string, Finding>();
  const noteViolations = (verdicts: readonly Verdict[]): void => {
    for (const verdict of verdicts) {
      // Only the decision says in which scenario a run from the start was found.
      if (codes === null || verdict.trace === undefined || violations.has(verdict.claim)) continue;
      violations.set(verdict.claim, {
        claim: verdict.claim,
        verdict: "violated",
        way: wayAlong(played, codes, verdict.trace),
      });
    }
  };
  const options: DecideOptions = {
    maxStates,
    // The command line serves the page with a policy that forbids compiled code.
    generate: false,
    // Later, the processes differ from each other.
    ...(codes === null && setting.changes?.["symmetry"] === true && { symmetry: true }),
    onVerdicts: noteViolations,
  };
  const manner = { testsBounds: setting.changes?.["bounds"] === undefined, isTooLarge: about === "steps" };
  const search = decideClaims(entry.model, entry, () => options, manner);
  let step = search.next();
  for (; step.done !== true; step = search.next()) {
    yield { isDone: false, states: step.value.states, findings: [...violations.values()] };
  }
  const findings = step.value.verdicts
    .filter(({ kind }) => kind !== "sometimes")
    .map((result) => describeResult(played, codes, result));
  yield { isDone: true, states: asWidest(step.value).states, findings };
}

/** From the start, the claims keep their witnesses, as in a command. So none holds only because nothing happens. */
function listClaimsAbout({ about, codes }: Question, { setting, algorithm, simulation }: Game): readonly Claim[] {
  if (about !== "steps") {
    const endless = endlessClaims(setting).filter(isAboutWhatFollows);
    return endless.filter(({ name }) => isSteppingDown(name) === (about === "refusals"));
  }
  return codes === null && algorithm.isExhibit !== true ? listFiniteClaims(algorithm.model) : simulation.claims;
}

/** A model may promise one leader only without requests. The page asks how many can lead in any run, as the map does. */
function askWithRequests(claim: Claim): Claim {
  const { withoutRequests: _, ...general } = claim;
  return leadersClaims().some(({ name }) => name === claim.name) ? general : claim;
}

/** The game as a cell of the matrix, whose runs begin at the end of these steps. */
function makeEntry(game: Game, codes: Question["codes"]): Entry {
  const { setting, algorithm, simulation } = game;
  const here = codes === null ? null : placesOf(game, codes).at(-1)!;
  const usual = here === null ? algorithm.bounds : boundsFrom(algorithm, simulation.snapshot(here));
  const bounds = (setting.changes?.["bounds"] as Scenario["bounds"] | undefined) ?? usual;
  const scenario = { ...game.scenario, bounds };
  const isAsGiven = here !== null || algorithm.isExhibit === true;
  return {
    id: setting.algorithm,
    algorithm: setting.algorithm,
    title: algorithm.title,
    row: null,
    crisis: null,
    model: here === null ? game.model : simulation.modelFrom(here),
    scenario,
    parameters: setting.changes?.["parameters"],
    given: isAsGiven ? ["requests"] : [],
    fault: isAsGiven ? undefined : findOpenFault(scenario, { isOwn: setting.algorithm === "own" }),
  };
}

function describeResult(game: Game, codes: Question["codes"], result: ClaimResult): Finding {
  const { claim, verdict, trace, liveness, evidence, notTested } = result;
  if (trace === undefined) {
    const bounds = { ...evidence.scenario.bounds, ...result.bounds };
    return {
      claim,
      verdict,
      ...(verdict === "holds within bounds" && { bounds }),
      ...(notTested !== undefined && { notTested: reasonInWords(notTested) }),
      ...(isLuck(game, claim) && { isLuck: true }),
      ...(liveness?.almostSurely === true && { isAlmostSure: true }),
    };
  }
  if (codes !== null) return { claim, verdict, way: wayAlong(game, codes, trace) };
  const more = changesIn(evidence.scenario, game.scenario);
  const wider = gameOf(addChanges(game.setting, more));
  const { codes: all, repeatsFrom } = wayAlong(wider, null, trace);
  const run = { game: wider, places: placesOf(wider, all), begun: 0, at: 0, loopFrom: repeatsFrom ?? undefined };
  const needs = listed(Object.keys(more).map((field) => describeNeed(field, evidence.scenario)));
  const way = { codes: all.slice(1), repeatsFrom };
  return { claim, verdict, way, address: addressOf(run, claim), ...(needs !== "" && { needs }) };
}

/** Whether the map, or the page of the algorithm, has a good result for a claim in brackets under the faults of a game. */
function isLuck(game: Game, claim: string): boolean {
  const { setting, algorithm } = game;
  if (algorithm.isExhibit === true) return false;
  const crisis = playedFaults.get(setting.faults.join("+"))?.name ?? null;
  const entry = { ...makeEntry(game, null), row: setting.algorithm, crisis, model: algorithm.model };
  if (claim === oneLeads) return !isOnePromisedIn(entry);
  if (claim === toldApart) return !isPromisedIn(entry);
  if (isSteppingDown(claim) || recoveryClaims().some(({ name }) => name === claim)) return false;
  const own = algorithm.model.claims.find(({ name }) => name === claim)!;
  return !isClaimed(own, circumstances(game.scenario, algorithm.model));
}

function describeNeed(field: string, scenario: Scenario): string {
  const amount = scenario[field as keyof Scenario];
  if (field === "requests") return counted(scenario.requests, "request");
  return field.endsWith("Ticks")
    ? `a fault of ${counted(Number(amount), "tick")}`
    : `${field} ${JSON.stringify(amount)}`;
}
