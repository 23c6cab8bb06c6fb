/** `interregnum check` for one scenario. `check-promises.ts` has the call that names none. */

import { resolve } from "node:path";
import type { Claim } from "../../../spec/claim.ts";
import { findLinkPlacements, findOpenFault } from "../../catalogue/crises.ts";
import type { Entry, MissingFault } from "../../catalogue/entry.ts";
import { exploringOnFifo } from "../../catalogue/explore-entry.ts";
import { fitCommand } from "../../catalogue/fitted.ts";
import { countKnownRuns } from "../../catalogue/known-runs.ts";
import { needsLongWalks } from "../../catalogue/leaders.ts";
import { describePartOfCrisis, findMissingFault } from "../../catalogue/missing-fault.ts";
import { watchBuiltIn } from "../../catalogue/one-term.ts";
import {
  addTrial,
  answering,
  createFacts,
  type DecideOptions,
  EpochGraphs,
  isElsewhere,
  isFinished,
  isPartlyPromised,
  isRefutable,
  lengthenFault,
  mayTimeOut,
} from "../../checker/decide/index.ts";
import {
  type Decision,
  type ExploreOptions,
  exploring,
  InputError,
  type Scenario,
  withWitnesses,
} from "../../checker/index.ts";
import { sharingChecks } from "../../checker/semantics/checked-calls.ts";
import { mayIsolateAll } from "../../checker/semantics/cuts.ts";
import { withTally } from "../../checker/semantics/tally.ts";
import { decideWithAcceptance } from "../../matrix/accepted-leader.ts";
import { writeClaimOption } from "../../output/text/claim-names.ts";
import { quoteAll } from "../../output/text/declarations.ts";
import { wrapped } from "../../output/text/layout.ts";
import { isPath } from "../load/load.ts";
import { subjectOf } from "../load/subject.ts";
import { keepingFrom } from "../options/checkpoint.ts";
import {
  claimsAndRecoveries,
  commonClaimAsked,
  listLeftOut,
  listRecoveryClaims,
  withFurtherClaims,
  withRecoveryClaims,
} from "../options/claims.ts";
import type { Command, Context } from "../options/command.ts";
import { diskFrom } from "../options/disk.ts";
import { findEarlierScenario } from "../options/earlier-scenarios.ts";
import { fairnessFor } from "../options/fairness.ts";
import { limitsFrom, mostMemory } from "../options/limits.ts";
import { parsed } from "../options/options.ts";
import { parametersFrom } from "../options/parameters.ts";
import { asksPromises, findNarrowingOption } from "../options/promises.ts";
import { resumeOrRestart, type Search } from "../options/restart.ts";
import { changesFrom, checkedScenario, crisisOf, scenarioFrom, tickOptions } from "../options/scenario.ts";
import { strategyFrom } from "../options/strategy.ts";
import { workersFrom } from "../options/workers.ts";
import { prepareForSearch, whatWasFull } from "../process/memory.ts";
import { readProcessorTime } from "../process/pace.ts";
import { type Watching, watched } from "../process/progress.ts";
import { type ExitStatus, enter } from "../process/stage.ts";
import { runOnChange } from "../process/watch.ts";
import { EarlyTraces } from "../report/early.ts";
import { endingLines } from "../report/ending.ts";
import { EndlessWarning } from "../report/growth.ts";
import { describeHarmlessFault, whileIsolated } from "../report/left-out.ts";
import { writeForCi, writeGraph } from "../report/other-forms.ts";
import { ProvisionalVerdicts } from "../report/provisional.ts";
import { reportOf, type Told } from "../report/report.ts";
import { statusOf } from "../report/status.ts";
import { isWithinReport, traceRequestFrom } from "../report/trace-output.ts";
import { VectorFile } from "../report/vectors.ts";
import { describeRestOfPage, findCell, listProved } from "./check-built-in.ts";
import { markUnmet } from "./check-conditions.ts";
import { checkHelp } from "./check-help.ts";
import { findSplitBrain } from "./check-leaders.ts";
import { optionGroups, options } from "./check-options.ts";
import { describeSubject, explainFailure, writeOutputs } from "./check-outputs.ts";

/** The command `check`. */
export const check: Command = {
  name: "check",
  summary: "Check the claims of an algorithm or of your own protocol",
  usage: "check <algorithm | ./file.ts> [options]",
  takesAlgorithm: true,
  ...checkHelp,
  options: optionGroups,
  run,
};

async function run(args: readonly string[], context: Context): Promise<ExitStatus> {
  const { given, positionals, typed } = parsed("check", options, 1, args);
  const { terminal } = context;
  const [argument] = positionals;
  if (argument === undefined || argument.trim() === "") {
    throw new InputError(
      "argument-missing",
      `check: the algorithm is missing\nName an algorithm (${Object.keys(context.algorithms).join(", ")}) or a file: interregnum check ./my-protocol.ts`,
    );
  }
  if (given.watch) {
    if (!isPath(argument)) {
      throw new InputError(
        "option-conflict",
        `check: --watch works only for a protocol in a file, and ${argument} is built in\nLeave out --watch.`,
      );
    }
    const rest = args.filter((word) => word !== "--watch");
    return runOnChange(["check", ...rest], resolve(terminal.directory, argument), terminal);
  }
  const asked = await subjectOf(argument, context, true);
  if (asksPromises(typed)) {
    const { checkPromises } = await import("./check-promises.ts");
    return checkPromises(asked, given, { subject: argument, options: typed }, terminal);
  }
  const addsCommon = commonClaimAsked(given, asked);
  const withCommon = addsCommon === undefined ? asked : withRecoveryClaims(asked);
  const subject = await withFurtherClaims(withCommon, given.claim);
  const { model } = subject;
  const addsClaim = subject === withCommon ? addsCommon : writeClaimOption(model.claims.at(-1)!.name, model.claims);
  // The default bounds of a built-in model are on epochs.
  const relativeEpochs = given["relative-epochs"] || given.saturation !== undefined;
  const usual = scenarioFrom(given, relativeEpochs ? { ...subject, bounds: {} } : subject, given.recovers);
  checkedScenario(model, usual);
  const processes = Array.from({ length: usual.nodes }, (_, i) => i + 1);
  const parameters = parametersFrom(given.set, model, subject.isBuiltIn ? processes : undefined);
  const mostCallSeconds = given["max-call"] ?? 10;
  const { missingFault, missingPart, isAborted } = await findUntried(
    { model, scenario: usual, parameters },
    given,
    terminal,
    mostCallSeconds,
  );
  const setting = { nodes: usual.nodes, changes: changesFrom(given), isOwn: !subject.isBuiltIn };
  // A seed must give the same walk here as in the command `walks`.
  const fault = given.strategy === "walk" ? undefined : findOpenFault(usual, setting);
  const linkPlacements = findLinkPlacements(crisisOf(given.crisis ?? "calm"), setting);
  const { lengthened, wasInterrupted } = await lengthenAsked(
    { model, scenario: usual, parameters, fault },
    terminal,
    mostCallSeconds,
  );
  const scenario = lengthened ?? usual;
  const ticks =
    fault && scenario[fault.budget] !== usual[fault.budget]
      ? [[tickOptions[fault.budget], `${scenario[fault.budget]}`] as const]
      : [];
  const claims = claimsAndRecoveries(given, subject, scenario, asked.model);
  const strategy = strategyFrom(given);
  const limits: ExploreOptions = limitsFrom(given);
  const request = traceRequestFrom(given, terminal.directory);
  const { tellStopped, named, mayRestart, ...checkpoints } = keepingFrom(given, terminal);
  const { disk, close } = diskFrom(given, terminal, mostMemory(given));
  const shared = {
    parameters,
    symmetry: given.symmetry,
    examples: request !== null && request.format !== "short",
    staysAfter: true,
    fairness: fairnessFor(
      given,
      model.claims.filter(({ name }) => claims.includes(name)),
    ),
    ...limits,
  };
  const partly = model.claims.filter(
    (claim) =>
      given.claimed && claims.includes(claim.name) && isPartlyPromised(claim, scenario, model, shared.fairness),
  );
  const merging = { relativeEpochs, ...(given.saturation === undefined ? {} : { saturation: given.saturation }) };
  const chosen: ExploreOptions = {
    claims,
    toTheEnd: given["to-the-end"] || (given.vectors !== undefined && !given["end-at-violation"]),
    endAtViolation: given["end-at-violation"],
    ...merging,
    reduction: given.reduction,
    profile: given.profile,
    ...strategy,
    ...shared,
    ...checkpoints,
    ...(disk === undefined ? {} : { disk }),
  };
  // The graph comes first: if there are too many states for it, the user should not wait for the rest.
  writeGraph(given, model, scenario, { claims, parameters }, terminal);
  prepareForSearch();
  const vectors = given.vectors === undefined ? undefined : new VectorFile(model, given.vectors, terminal);
  const alone = addsClaim ?? (vectors && "--vectors");
  const crew = workersFrom({ workers: given.workers, addsClaim: alone }, chosen, argument, subject, terminal.directory);
  const begun = process.cpuUsage();
  enter("exploring");
  // If only the crisis sets the network, a trace may be shown on a simpler network.
  const isAlongWith = given.crisis !== undefined && given.network === undefined && given.timing === undefined;
  const isEasier = isAlongWith && strategy.strategy === "breadth";
  const isChosen = given.strategy !== undefined || given.workers !== undefined;
  const hasLimit = isChosen || chosen.toTheEnd === true || given["max-states"] !== undefined;
  const endless = new EndlessWarning(model.epochs !== undefined && !isChosen && !relativeEpochs);
  const warn: Watching["warn"] = (progress, now) => {
    const warning = endless.note(progress, now);
    return warning === null ? null : [...wrapped(warning, terminal.width), ""].join("\n");
  };
  const provisional = new ProvisionalVerdicts(terminal, scenario.nodes);
  const watching: Watching = {
    isAsked: given.progress,
    ...(hasLimit && { warn }),
    ...(!given.json && { provisional }),
  };
  const early = new EarlyTraces(withWitnesses(model.claims), terminal);
  const isShownEarly = !given.json && request === null && !isEasier;
  const telling = isShownEarly ? { tell: early.note.bind(early) } : {};
  // Bounds that the user gives keep their meaning.
  const hasDefaultBounds = Object.values(given.bound).every((most) => most === "none");
  const tries = {
    isRecovery: given.recovers,
    testsBounds: hasDefaultBounds,
    triesRequests: given.requests === undefined,
    triesMoreProcesses: given.nodes === undefined,
    lastResort: readProcessorTime,
    ...(given.recovers && { reportsLongRun: needsLongWalks }),
  };
  const graphs = new EpochGraphs();
  const tally = { states: 0, hasAllEpochs: false };
  const whole = subject.isBuiltIn && hasDefaultBounds ? await watchBuiltIn(subject.name, model) : model;
  // The tests of this repository guard the marks of a built-in algorithm, unless it has other parameters.
  const searched = withTally(
    subject.isBuiltIn && Object.keys(given.set).length === 0 ? sharingChecks(whole) : whole,
    tally,
  );
  const cell = await findCell(asked, crisisOf(given.crisis ?? "calm").name, scenario, claims, typed);
  const search: Search = function* (where, { strategy: name, ...all }) {
    const options: DecideOptions = {
      ...all,
      ...tries,
      ...fitCommand(cell, { scenario, claims, isRecovery: given.recovers }),
      graphs,
      prefersPromised: () => given.claimed,
      onVerdicts: (verdicts) => provisional.note(verdicts),
      // A checkpoint with another scenario keeps the ticks that it has.
      ...(where === scenario && { fault, linkPlacements }),
      ...((isChosen || vectors !== undefined) && { strategy: name! }),
    };
    // The vectors are the steps of one plain search: a reduction could leave some out, and other searches add some.
    if (vectors !== undefined) yield* exploring(vectors.model, where, { ...all, strategy: name! });
    const refused = listRecoveryClaims(asked.model, where.nodes).slice(-where.nodes);
    const question = { model: searched, scenario: where, options, refused, bounds: subject.bounds };
    const found = yield* given.recovers ? decideWithAcceptance(question) : answering(searched, where, options);
    provisional.note(found.verdicts);
    const isOpen = found.verdicts.some(({ verdict }) => verdict === "undecided");
    return isOpen && all.signal?.aborted === true ? { ...found, stopped: "interrupted" } : found;
  };
  const findResumed = (resume: ExploreOptions["resume"]): Scenario => {
    const earlier = resume && findEarlierScenario(resume, given, { asked: scenario, usual });
    if (earlier === undefined) return scenario;
    terminal.err(
      `${given.resume} has the scenario that this crisis had in an earlier release, and the search keeps it.`,
    );
    return earlier;
  };
  const restarts = (error: unknown): boolean => mayRestart(error, given.claim.length > 0);
  const outputs = { given, request, subject, argument, terminal };
  const { result, onFifo, hasSplitBrain } = await terminal
    .interruptible(
      async (interruption) => {
        const signal = wasInterrupted || isAborted ? { aborted: true } : interruption;
        const together = { ...chosen, signal, ...(crew === undefined ? {} : { crew }) };
        const exploration = resumeOrRestart(search, findResumed(together.resume), together, restarts);
        const found = await watched(exploration, terminal, { ...watching, ...telling }).finally(() => crew?.dismiss());
        const known = subject.isBuiltIn && hasDefaultBounds ? countKnownRuns(model, found) : found;
        const result = withholdPass(markUnmet(asked, known, { signal }), missingFault);
        const own = result.verdicts.filter((one) => !isElsewhere(one, result.scenario));
        const options = { ...limits, parameters, symmetry: given.symmetry, signal };
        const easier = isEasier ? exploringOnFifo(model, { ...result, verdicts: own }, options) : null;
        const onFifo = easier === null ? undefined : await watched(easier, terminal, watching);
        const isWarned = !subject.isBuiltIn && !given.json && !given.recovers && given.claim.length === 0;
        return { result, onFifo, hasSplitBrain: isWarned && findSplitBrain(model, result, { signal }) };
      },
      subject.isBuiltIn ? undefined : mostCallSeconds,
    )
    .catch((error: unknown) => {
      throw explainFailure(named(error), outputs, parameters);
    })
    .finally(close);
  enter("writing the result");
  const memory = { full: whatWasFull(mostMemory(given)), hasDisk: given.disk !== undefined };
  const { user, system } = process.cpuUsage(begun);
  const seconds = (user + system) / 1e6;
  const isFailoverOpen = lengthened === null && mayTimeOut(model, result) && result.verdicts.some(isRefutable);
  const caveat = isFailoverOpen ? describeHarmlessFault(crisisOf(given.crisis!).name, fault!.budget) : undefined;
  const isUndemanded = given.recovers && mayIsolateAll(scenario, model.store) && result.verdicts.some(isRefutable);
  const hasVerdict = (name: string): boolean => result.verdicts.some(({ claim }) => claim === name);
  const warnings = [...(missingPart ? [missingPart] : []), ...describePartlyPromised(partly)];
  const advice: Told = {
    caveats: warnings,
    ...describeSubject(subject, seconds),
    ...memory,
    hasLimit,
    hasSplitBrain,
    hasNotes: given.notes,
    isSmoke: given.smoke,
    isNamed: given.claim.length > 0 || given.recovers,
    mustBeTested: given.claim.length === 0 && missingFault === undefined ? [] : claims.filter(hasVerdict),
    missingFault,
    narrowedBy: subject.isBuiltIn ? undefined : findNarrowingOption(typed),
    proved: given.json ? [] : await listProved(asked, result),
    skipsOwn: given.recovers && given.claim.length === 0 && asked.model.claims.length > 0,
    wasWarned: endless.isGiven,
    shown: early.shown,
    ...(given.claimed && { leftOut: listLeftOut(given, subject, scenario, claims, asked.model) }),
    ...(onFifo && { onFifo }),
    ...(tally.hasAllEpochs && { statesInAll: tally.states }),
  };
  const isWholePage = cell !== undefined && given.claim.length === 0 && !given.claimed && !given.json;
  const restOfPage = isWholePage ? await describeRestOfPage(cell, result) : [];
  const report = (): void => {
    if (given.json) {
      terminal.out(
        JSON.stringify({ ...addTrial(result), ...(onFifo && { onFifo }), caveat, missingPart, seconds }, null, 2),
      );
      return;
    }
    const form = request !== null && isWithinReport(request) && { isShort: request.format === "short" };
    terminal.out(reportOf(result, advice, { ...terminal, ...form }));
    const undemanded = isUndemanded ? [`Left out: ${whileIsolated}.`] : [];
    const caveats = [...warnings, ...(caveat ? [caveat] : []), ...undemanded, ...restOfPage];
    const call = { subject: argument, options: [...typed, ...ticks] };
    terminal.out(endingLines(result, { ...advice, caveats }, call, terminal).join("\n"));
  };
  writeForCi(given, result, advice, subject.isBuiltIn ? undefined : argument, terminal);
  vectors?.finish(result);
  writeOutputs(outputs, { result, onFifo }, report);
  if (!isFinished(result)) tellStopped();
  return statusOf(result, advice);
}

/** What the options have removed from the named crisis. */
interface Untried {
  /** Set if the crisis has no fault of its own left. */
  readonly missingFault?: MissingFault | undefined;
  /** A sentence if it has some left. */
  readonly missingPart?: string;
  readonly isAborted: boolean;
}

/** Runs {@link findMissingFault}. With `--crashing` it may call a user's code, and so needs Ctrl-C and a time limit. */
async function findUntried(
  { model, scenario, parameters }: Pick<Entry, "model" | "scenario" | "parameters">,
  given: Parameters<typeof changesFrom>[0] & { readonly crisis: string | undefined },
  terminal: Context["terminal"],
  mostCallSeconds: number,
): Promise<Untried> {
  const find = async (signal: { readonly aborted: boolean }): Promise<Untried> => {
    const missingFault = findMissingFault(crisisOf(given.crisis ?? "calm"), scenario, model, 0, { parameters, signal });
    const isAborted = signal.aborted;
    if (missingFault?.isPartOfCrisis === true) return { missingPart: describePartOfCrisis(missingFault), isAborted };
    return { missingFault, isAborted };
  };
  const mayCall = changesFrom(given).crashing !== undefined;
  return mayCall ? terminal.interruptible(find, mostCallSeconds) : find({ aborted: false });
}

/** Runs {@link lengthenFault}, which calls a user's code, with a progress line and Ctrl-C. */
async function lengthenAsked(
  { model, scenario, parameters, fault }: Pick<Entry, "model" | "scenario" | "parameters" | "fault">,
  terminal: Context["terminal"],
  mostCallSeconds: number,
): Promise<{ readonly lengthened: Scenario | null; readonly wasInterrupted?: true }> {
  if (fault?.mayBeCounted !== true) return { lengthened: scenario };
  return terminal.interruptible(async (signal) => {
    const subject = { model, options: { parameters, signal }, facts: createFacts() };
    const lengthened = await watched(lengthenFault(subject, scenario, fault), terminal, { isAsked: false });
    return signal.aborted ? { lengthened: scenario, wasInterrupted: true } : { lengthened };
  }, mostCallSeconds);
}

/** What holds without the fault of the named crisis was not tested. A counterexample is real all the same. */
function withholdPass(decision: Decision, missing: MissingFault | undefined): Decision {
  if (missing === undefined) return decision;
  const notTested = { needs: missing.fault };
  const verdicts = decision.verdicts.map((one) =>
    isRefutable(one) && one.verdict !== "undecided" ? { ...one, notTested } : one,
  );
  return { ...decision, verdicts };
}

function describePartlyPromised(claims: readonly Claim[]): readonly string[] {
  const names = quoteAll(claims.map(({ name }) => name));
  return claims.length === 0 ? [] : [`Left out for ${names}: the runs in which the store stops permanently.`];
}
