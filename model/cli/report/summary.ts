/** The summary at the end of a report: the results of all claims, and how much was explored. */
import { countManyStates } from "../../checker/decide/choice.ts";
import { isCounted } from "../../checker/decide/judge.ts";
import type { Decision, Exploration, Verdict } from "../../checker/index.ts";
import { claimInWords } from "../../output/text/claims.ts";
import { wrapped } from "../../output/text/layout.ts";
import { counted, grouped, listed, printable } from "../../output/text/words.ts";
import type { Page } from "../../output/trace/lines.ts";
import { depthInWords } from "../options/strategy.ts";
import type { Format } from "../process/terminal.ts";
import { trialInWords } from "./bounds-trial.ts";
import { growthInWords } from "./growth.ts";
import { describeLeftOut } from "./left-out.ts";
import { howToClaim } from "./own-claims.ts";

/**
 * Whether the result of a claim affects the outcome.
 *
 * @remarks
 * A `sometimes` claim that is not made in a scenario need not be seen there. For example,
 * no process takes over from a crashed one in a scenario without crashes.
 */
export function isExpected(verdict: Pick<Verdict, "claim" | "kind" | "claimed">): boolean {
  return isCounted(verdict, { countsUnclaimed: true });
}

/**
 * Whether a claim is listed separately: it is not made in this scenario, and was not selected by name.
 */
export function isApart({ kind, claimed }: Verdict, { isNamed = false }: Pick<Advice, "isNamed">): boolean {
  return kind !== "sometimes" && !claimed && !isNamed;
}

/** What the summary needs in addition to the exploration. */
export interface Advice {
  /** Whether the claims were selected by name; `false` by default. */
  readonly isNamed?: boolean;
  /** Whether the claims are the user's own; `false` by default. */
  readonly isOwn?: boolean;
  /** The text if no claims were explored. */
  readonly noClaims: string;
  /** Whether the model declares its epochs, so that no bound on them is necessary. */
  readonly hasEpochs?: boolean;
  /** What was full after the memory was used up, if known: JavaScript's heap, or the memory of the process. */
  readonly full?: "heap" | "process" | undefined;
  /** Whether the user has set a limit on states, or chosen the search; `true` by default. */
  readonly hasLimit?: boolean;
  /** Whether states already go to a disk. */
  readonly hasDisk?: boolean;
}

/** The results of all claims, how much of the state space was explored, and what could decide undecided claims. */
export function summaryLines(result: Decision, advice: Advice, { width, paint }: Page): readonly string[] {
  const { verdicts, stopped } = result;
  const expected = verdicts.filter((verdict) => isExpected(verdict) && !isApart(verdict, advice));
  const others = verdicts.filter((verdict) => isApart(verdict, advice));
  const violated = others.filter(({ verdict }) => verdict === "violated");
  const isOpen =
    expected.some(({ verdict, notTested }) => verdict === "undecided" || notTested !== undefined) ||
    unfinished(stopped) ||
    violated.length > 0;
  const format: Format = expected.some(({ verdict }) => verdict === "violated") ? "red" : isOpen ? "yellow" : "green";
  const nothing = others.length === 0 ? advice.noClaims : "No claim is made in this scenario.";
  // Beside a violation, witnesses alone must not read as claims that hold.
  const isNothing = expected.every(
    ({ kind, verdict }) => violated.length > 0 && kind === "sometimes" && verdict === "holds",
  );
  const made = isNothing ? nothing : outcomeInWords(expected, violated.length === 0 ? "" : " made here");
  const outcome = [...othersInWords(violated, advice), made].join(" ");
  return [
    ...wrapped(outcome, width).map((line) => paint(format, line)),
    ...wrapped(`${extent(result, advice)}${remedy(result, advice)}`, width),
    ...[
      result.trial === undefined ? "" : trialInWords(result, result.trial),
      result.growth === undefined ? "" : growthInWords(result.growth),
      ...describeLeftOut(result),
    ].flatMap((sentence) => (sentence === "" ? [] : wrapped(sentence, width))),
  ];
}

/** The results of the claims that are made, and whether all `sometimes` claims were seen. */
function outcomeInWords(expected: readonly Verdict[], which: string): string {
  const claims = expected.filter(({ kind }) => kind !== "sometimes");
  const examples = expected.filter(({ kind }) => kind === "sometimes");
  if (claims.length === 0) return countsInWords(examples, which);
  const missing = examples.filter(({ verdict }) => verdict === "violated" || verdict === "undecided");
  if (missing.length === 0) return countsInWords(claims, which);
  const when = missing.some(({ verdict }) => verdict === "undecided") ? "not seen so far" : "never seen";
  const what = `${grouped(missing.length)} of ${counted(examples.length, "state")} that should be seen at least once`;
  return `${countsInWords(claims, which)} ${what} ${missing.length === 1 ? "was" : "were"} ${when}.`;
}

/** The violated claims that are not made in this scenario, and how to make them or leave them out. */
function othersInWords(violated: readonly Verdict[], { isOwn = false }: Advice): readonly string[] {
  if (violated.length === 0) return [];
  const names = listed(violated.map(({ claim, kind }) => `“${printable(claimInWords(claim, kind))}”`));
  const it = violated.length === 1 ? "it" : "them";
  const how = isOwn ? [howToClaim(violated)] : [];
  return [`Violated, not claimed here: ${names}.`, ...how, `--claimed leaves ${it} out.`];
}

/** What could decide claims over infinite runs if a bound cut off relevant states; otherwise an empty text. */
function remedy(
  { verdicts, stopped, cut, scenario, relativeEpochs }: Exploration,
  { hasEpochs = false }: Advice,
): string {
  const isCutOff = verdicts.some(({ verdict, liveness }) => verdict === "undecided" && liveness !== undefined);
  if (!isCutOff || stopped !== null || cut === 0) return "";
  const why = " States beyond the bounds could decide the undecided claims.";
  // After amnesia, a process starts at the first epoch again. Then the differences between epochs are not enough.
  if (!hasEpochs || relativeEpochs || scenario.amnesia > 0) return why;
  return `${why} --saturation 2 needs no bound on epochs.`;
}

/**
 * The number of claims with each result, such as `1 of 3 claims is violated, 1 is undecided.`
 *
 * @param which - follows the word *claims*
 */
function countsInWords(verdicts: readonly Verdict[], which = ""): string {
  const all = verdicts.length;
  const tested = verdicts.filter(({ notTested }) => notTested === undefined);
  const count = (name: Verdict["verdict"]): number => tested.filter(({ verdict }) => verdict === name).length;
  const [violated, undecided, bounded] = [count("violated"), count("undecided"), count("holds within bounds")];
  const [untested, whole] = [all - tested.length, count("holds")];
  const are = (count: number): string => (count === 1 ? "is" : "are");
  const hold = (count: number): string => (count === 1 ? "holds" : "hold");
  const part = (count: number, words: string): readonly string[] => (count === 0 ? [] : [`${grouped(count)} ${words}`]);
  const open = [...part(undecided, `${are(undecided)} undecided`), ...part(untested, `${are(untested)} not tested`)];
  const of = `of ${counted(all, "claim")}${which}`;
  // States beyond a bound were not explored, so a summary must mention the bounds.
  const within = " within the bounds";
  if (all === 1) {
    const result =
      untested === 1 ? "is not tested" : violated === 1 ? "is violated" : undecided === 1 ? "is undecided" : "holds";
    return `The claim${which} ${result}${bounded === 1 ? within : ""}.`;
  }
  if (violated > 0) return `${[`${grouped(violated)} ${of} ${are(violated)} violated`, ...open].join(", ")}.`;
  if (undecided > 0 || untested === all) return `${[`None ${of} is violated`, ...open].join(", ")}.`;
  if (whole === all || bounded === all) return `All ${grouped(all)} claims${which} hold${bounded === 0 ? "" : within}.`;
  const [first, ...rest] = [...part(whole, hold(whole)), ...part(bounded, hold(bounded) + within), ...open];
  const last = rest.pop()!;
  return `${[first!.replace(" ", ` ${of} `), ...rest, `and ${last}`].join(", ")}.`;
}

function unfinished(stopped: Exploration["stopped"]): boolean {
  return stopped !== null && stopped !== "decided";
}

/** The unit of the count: states, or orbits of states. */
export function unitOf({ symmetry, rounds }: Pick<Exploration, "symmetry" | "rounds">): string {
  return symmetry && rounds !== true ? "orbit" : "state";
}

/**
 * Whether decision diagrams may help if there are too many states. States have little in common if ticks pass for all
 * processes at once, and some claims cannot be decided on sets of states. A larger search has tried diagrams by itself.
 */
function mayBeSeenInSets(result: Exploration): boolean {
  const { states, strategy, scenario, symmetry, relativeEpochs, reduction, verdicts } = result;
  const isPlain =
    states < countManyStates(scenario) && strategy === "breadth" && !symmetry && !relativeEpochs && !reduction;
  return isPlain && scenario.timing === "asynchronous" && verdicts.every(({ liveness }) => liveness === undefined);
}

/** How much of the state space was explored. */
function extent(result: Exploration, { full, hasDisk = false, hasLimit = true }: Advice): string {
  const { exhaustive, stopped, cut, states, symmetry, strategy, relativeEpochs, saturation, reduction, depth } = result;
  const seen = counted(states, unitOf(result));
  const alike = [
    ...(symmetry ? ["names of processes"] : []),
    ...(relativeEpochs ? ["shifts of all epochs"] : []),
    ...(saturation === undefined ? [] : [`epoch gaps of ${saturation} or more`]),
    ...(reduction ? ["the order of steps without effect"] : []),
  ];
  const names = alike.length === 0 ? "" : ` (apart from ${alike.join(" and ")})`;
  const inSets = mayBeSeenInSets(result)
    ? " try --strategy diagrams, which can explore billions of similar states,"
    : "";
  const moreMemory = (): string => {
    const node = "give Node more memory with NODE_OPTIONS=--max-old-space-size=N, in megabytes";
    if (full === "heap") return `The heap of JavaScript was full:${inSets} set a --bound, or ${node}.`;
    const disk = strategy === "breadth" && !hasDisk ? " use --disk," : "";
    const rest = full === "process" ? " or set a --bound" : ` set a --bound, or ${node}`;
    return `Raise --memory,${disk}${inSets}${rest}.`;
  };
  if (exhaustive) return `Every reachable state was explored${names}.`;
  switch (stopped) {
    case null:
      return `Every state within the bounds was explored${names}; the bounds cut ${counted(cut, "successor")}.`;
    case "decided":
      return "The exploration ended early, since every claim is decided. --to-the-end explores all states.";
    case "violated":
      return `The exploration ended at the first violation, after ${seen}. Leave out --end-at-violation to continue.`;
    case "interrupted":
      return `Not finished: interrupted after ${seen}, ${depthInWords(result)}.`;
    case "memory":
      return `Not finished: the memory was used up after ${seen}, depth ${grouped(depth)}. ${moreMemory()}`;
    case "cells":
      return `Not finished: --max-cells was reached after ${seen}, depth ${grouped(depth)}. Raise it, or set a --bound.`;
    case "depth":
      return `Not finished: ${seen}, and no path was followed for more than ${grouped(depth)} steps. Raise --max-depth, or leave it out.`;
    case "walks":
      return `Random walks explored only a part of the states: ${seen}. More --walks, more --steps or another --seed may find more.`;
    case "states":
      if (!hasLimit && result.growth !== undefined)
        return `Not finished: the search was given up after ${seen}, ${depthInWords(result)}. With --max-states, it goes on to that limit.`;
      return `Not finished: --max-states was reached after ${seen}, depth ${grouped(depth)}. Raise it,${inSets} or set a --bound.`;
  }
}
