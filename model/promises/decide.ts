/**
 * Decides all that a model promises: each claim under the faults of its premises. This is the plain `check`.
 *
 * 1. A hunt tries all promised faults at once, also with four and five processes: `mixtures.ts`. `further.ts`
 *    adds a hunt or a question where three processes and the usual parameters test too little.
 * 2. Each claim needs a yes without faults, and under each promised fault alone: `questions.ts`. A yes of the search for
 *    one term answers most of these at once.
 * 3. If a claim gets no yes, a longer hunt follows. The claim can no longer pass, and each further failure would take many
 *    seconds. So it is given up, unless that question was about a slow network, which is harder than all others.
 * 4. A claim about states or steps also needs a yes under a crash with a partition, and under a failing link, as in `matrix`.
 * 5. Among three processes, one vote from another process is a majority, so no yes has tested how votes are counted. A
 *    last hunt tries the claims about states and steps with five.
 *
 * **Invariant.** The first violation ends all searches. A claim holds only if each of its questions has said so.
 * `summary.ts` makes one decision of the answers, so that `judge` gives the status, as it does for a single scenario.
 *
 * **Example.** An election with terms claims "one leader per epoch". The search for one term says yes without faults, and
 * that spares twelve other questions. Its implied recovery takes eight: no fault, and seven transient faults.
 */
import { type Claim, isClaimed, isLiveness } from "../../spec/claim.ts";
import { calm } from "../../spec/crisis.ts";
import { changed } from "../catalogue/entry.ts";
import { keepsDisks } from "../checker/all-epochs/index.ts";
import {
  answering,
  createFacts,
  EpochGraphs,
  type Facts,
  lengthenFault,
  type Mixture,
} from "../checker/decide/index.ts";
import {
  calmScenario,
  circumstances,
  type DecideOptions,
  type Decision,
  judge,
  type Progress,
  type Scenario,
} from "../checker/index.ts";
import { hazards, nameHazards } from "../checker/semantics/scenario.ts";
import { decideWithStore } from "../matrix/assumed-restart.ts";
import { searchEarly } from "../matrix/early-search.ts";
import { findNeededSetting, listLeaderless } from "./further.ts";
import { listMixtures, listSizes } from "./mixtures.ts";
import { assumeReturns, listCombinations, listQuestions, type Question, type Setting } from "./questions.ts";
import { type Answer, isOpenIn, type PromiseDecision, type RandomRuns, summarise } from "./summary.ts";

export interface PromiseOptions
  extends Pick<
    DecideOptions,
    "signal" | "memory" | "maxStates" | "maxCells" | "fairness" | "examples" | "lastResort" | "budget"
  > {
  /** Whether the bounds are the default ones of a built-in algorithm, which a search may leave. */
  readonly testsBounds: boolean;
  /** Gets the words for each part of the work, as it begins. */
  readonly onStage?: (stage: string) => void;
}

/** What the questions about one model share. */
interface Work {
  readonly setting: Setting;
  readonly options: DecideOptions & { readonly facts: Facts };
  readonly onStage: (stage: string) => void;
  /** Those that need a yes. */
  readonly questions: Question[];
  readonly answers: Answer[];
  readonly hunts: Decision[];
  /** The scenarios that the hunts were to try. */
  readonly mixed: Scenario[];
  readonly needs: RandomRuns["needs"][number][];
}

/** Decides all promises of a model. The same input gives the same result. Yields progress. */
export function* decidingPromises(
  setting: Setting,
  { onStage = () => undefined, ...given }: PromiseOptions,
): Generator<Progress, PromiseDecision> {
  const shared = { facts: createFacts(), graphs: new EpochGraphs(), endAtViolation: true };
  const options = { ...given, ...shared, parameters: setting.parameters };
  const questions = [...listQuestions(setting)];
  const work: Work = { setting, options, onStage, questions, answers: [], hunts: [], mixed: [], needs: [] };
  const { claims } = setting.model;
  const hunted = new Set<string>();

  yield* hunt(work, claims, "first");
  for (const claim of claims) yield* huntWhereNeeded(work, claim);
  // Such a question hardly ever gets a yes, and then spares the later ones about its claims.
  if (!isOver(work)) questions.splice(1, 0, ...(yield* listLeaderless(setting, options)));
  for (const [index, question] of questions.entries()) {
    if (isOver(work)) break;
    onStage(`${index + 1}/${questions.length} ${question.crisis === calm.name ? "no faults" : question.crisis}`);
    yield* ask(work, question);
    const open = claims.filter((claim) => !hunted.has(claim.name) && listOpen(work, claim).length > 0);
    // One hunt serves all claims of a kind, so that it runs at most twice.
    const alike = claims.filter((claim) => open.some((one) => isLiveness(one) === isLiveness(claim)));
    for (const { name } of alike) hunted.add(name);
    const unproved = alike.filter((claim) => findYesForAll(work, claim) === undefined);
    yield* hunt(work, unproved, "long");
  }
  for (const question of listCombinations(setting)) yield* askCombination(work, question);
  const ofSafety = claims.filter((claim) => !isLiveness(claim));
  yield* hunt(work, ofSafety, "large");
  const isInterrupted = options.signal?.aborted === true;
  return summarise(setting, { ...work, randomRuns: describeRuns(work), isInterrupted });
}

function describeRuns({ mixed, needs, options: { facts } }: Work): RandomRuns {
  const refused = [...facts.refusals].map(([nodes, message]) => ({ nodes, message }));
  const taken = mixed.filter(({ nodes }) => !facts.refusals.has(nodes));
  const mixesFaults = taken.some((scenario) => nameHazards(hazards(scenario)).length > 1);
  return { nodes: [...new Set(taken.map(({ nodes }) => nodes))], mixesFaults, refused, needs };
}

function isOver({ answers, hunts, options }: Work): boolean {
  const decisions = [...hunts, ...answers.map(({ decision }) => decision)];
  return options.signal?.aborted === true || decisions.some((one) => judge(one).outcome === "failed");
}

/** The efforts of each hunt: while a majority runs, and if all processes may crash. */
const efforts = {
  first: { usual: "mixed", outage: "mixed" },
  long: { usual: "long mixed", outage: "further mixed" },
  large: { usual: "further mixed", outage: "further mixed" },
} as const;

/** Random runs with several faults at once. Yields progress. */
function* hunt(work: Work, some: readonly Claim[], kind: keyof typeof efforts): Generator<Progress, void> {
  const { setting, options } = work;
  const { model, bounds, nodes = calmScenario.nodes } = setting;
  const refutable = some.filter(({ kind }) => kind !== "sometimes").map(dropWitness);
  const isLargest = (one: Mixture): boolean => one.isOptional && one.scenario.nodes === listSizes(setting).at(-1);
  for (const isOutage of [false, true]) {
    const claims = isOutage ? refutable.filter(isLiveness).map(assumeReturns) : refutable;
    const mixtures = listMixtures(setting, { claims, isOutage }).filter((one) => kind !== "large" || isLargest(one));
    if (mixtures.length === 0 || isOver(work)) continue;
    work.mixed.push(...mixtures.map(({ scenario }) => scenario));
    work.onStage(kind === "large" ? "more processes" : "several faults at once");
    const asked = changed(model, {
      claims: claims.filter(({ name }) => mixtures.some((one) => one.claims.includes(name))),
    });
    const effort = efforts[kind][isOutage ? "outage" : "usual"];
    const manner = { effort, mixtures, triesRequests: false, findsDeadEnd: false, findsGrowth: false };
    work.hunts.push(yield* answering(asked, { ...calmScenario, nodes, bounds }, { ...options, ...manner }));
  }
}

/** A short hunt with other parameters, if a claim needs them. Yields progress. */
function* huntWhereNeeded(work: Work, claim: Claim): Generator<Progress, void> {
  const setting = findNeededSetting(work.setting, claim);
  if (setting === undefined || isOver(work)) return;
  work.needs.push({ claim: claim.name, words: claim.needs!.words, parameters: claim.needs!.parameters! });
  const fresh = { facts: createFacts(), graphs: new EpochGraphs(), maxStates: 1_000 };
  const options = { ...work.options, ...fresh, parameters: setting.parameters };
  yield* hunt({ ...work, setting, options }, [claim], "first");
}

/** Asks for the claims without a yes for all faults. One that stays open gets a search for a run. Yields progress. */
function* askCombination(work: Work, question: Question): Generator<Progress, void> {
  const { setting, options } = work;
  const unproved = question.claims.filter((claim) => findYesForAll(work, claim) === undefined);
  if (unproved.length === 0 || isOver(work)) return;
  work.onStage(question.crisis);
  const isOpen = (claim: Claim): boolean => listOpen(work, claim).length > 0;
  const asked = { ...question, claims: unproved.filter((claim) => !isOpen(claim)) };
  work.questions.push(asked);
  yield* ask(work, asked);
  if (isOver(work)) return;
  const manner = { ...options, triesRequests: setting.requests === undefined };
  const search = yield* searchEarly(setting.model, unproved.filter(isOpen).map(dropWitness), question.scenario, manner);
  if (search !== null) work.hunts.push(search);
  yield* hunt(work, asked.claims.filter(isOpen), "long");
}

/** Asks for those claims of a question that still need it. Yields progress. */
function* ask(work: Work, question: Question): Generator<Progress, void> {
  const { setting, options, answers } = work;
  const { model, bounds } = setting;
  const hasBounds = Object.keys(bounds).length > 0;
  const claims = question.claims.flatMap((claim) => {
    const owesWitness = isWitnessOwed(work, claim, question);
    const yes = keepsDisks(question.scenario) && !owesWitness ? findYesForAll(work, claim) : undefined;
    if (yes !== undefined) answers.push({ question, claims: [claim.name], decision: yes.decision });
    if (yes !== undefined || listOpen(work, claim).some(({ scenario }) => scenario.timing === "timely")) return [];
    // Within bounds, a witness also shows that they leave enough room.
    const keepsWitness = hasBounds || owesWitness || listWitnessed(work, claim, question).length === 0;
    return keepsWitness ? claim : dropWitness(claim);
  });
  if (claims.length === 0) return;

  const { crisis, fault } = question;
  const lengthened = yield* lengthenFault({ model, options, facts: options.facts }, question.scenario, fault);
  const scenario = lengthened ?? question.scenario;
  const manner = {
    effort: "promise",
    fault,
    triesRequests: setting.requests === undefined,
    // The same notes say whether the user's bounds leave room for the fault.
    findsDeadEnd: hasBounds,
  } as const;
  const asked = changed(model, { claims });
  const decision = yield* decideWithStore(asked, { crisis, scenario }, { ...options, ...manner });
  answers.push({ question: { ...question, scenario }, claims: claims.map(({ name }) => name), decision });
}

/** An answer of the search for one term. It covers all faults that keep the disk. */
function findYesForAll({ answers }: Work, { name }: Claim): Answer | undefined {
  return answers.find(({ decision }) =>
    decision.verdicts.some(
      (one) => one.claim === name && one.verdict === "holds" && one.evidence.isOneTerm === true && !one.notTested,
    ),
  );
}

function listOpen({ answers }: Work, { name }: Claim): readonly Question[] {
  const open = answers.filter(({ claims, decision }) => claims.includes(name) && isOpenIn(decision, name));
  return open.map(({ question }) => question);
}

/** The earlier scenarios with as many processes in which the witness of a claim was seen. */
function listWitnessed({ answers }: Work, { witness }: Claim, { scenario }: Question): readonly Scenario[] {
  return answers
    .filter(({ question }) => question.scenario.nodes === scenario.nodes)
    .filter(({ decision }) => decision.verdicts.some((one) => one.claim === witness?.name && one.verdict === "holds"))
    .map(({ question }) => question.scenario);
}

/** Whether a witness is promised in a scenario, and was so far only seen with faults that this one lacks, or not at all. */
function isWitnessOwed(work: Work, claim: Claim, question: Question): boolean {
  const faults = circumstances(question.scenario, work.setting.model);
  if (claim.witness === undefined || !isClaimed(claim.witness, faults)) return false;
  const isMilder = (other: Scenario): boolean => hazards(other).every((hazard) => faults.hazards.includes(hazard));
  return !listWitnessed(work, claim, question).some(isMilder);
}

function dropWitness({ witness: _, ...claim }: Claim): Claim {
  return claim;
}
