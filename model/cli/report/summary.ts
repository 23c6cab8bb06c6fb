/** What a report says about its searches: how much was explored, and what was left out. */
import { isSteppingDown } from "../../catalogue/leaders.ts";
import { countManyStates } from "../../checker/decide/choice-options.ts";
import type { Decision, Exploration } from "../../checker/index.ts";
import { quoteAll } from "../../output/text/declarations.ts";
import { wrapped } from "../../output/text/layout.ts";
import { counted, grouped } from "../../output/text/words.ts";
import type { Page } from "../../output/trace/lines.ts";
import { depthInWords } from "../options/strategy.ts";
import { trialInWords } from "./bounds-trial.ts";
import { growthInWords } from "./growth.ts";
import { describeLeftOut } from "./left-out.ts";

/** What the summary needs in addition to the exploration. */
export interface Advice {
  /** Whether the claims were selected by name; `false` by default. */
  readonly isNamed?: boolean;
  /** Whether the claims are the user's own; `false` by default. */
  readonly isOwn?: boolean;
  /** Whether the claims of the model were left out for those about recovery; `false` by default. */
  readonly skipsOwn?: boolean;
  /** The claims that `--claimed` has left out. */
  readonly leftOut?: readonly string[];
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

/** The search that a report describes. One in all epochs replaces that within bounds, if it has left nothing to them. */
export function findDecidingSearch(result: Decision): Exploration {
  const { verdicts, trial, profile } = result;
  const isDecided = verdicts.every(
    ({ claim, verdict }) =>
      verdict === "holds" || verdict === "violated" || (result.acceptedWithin !== undefined && isSteppingDown(claim)),
  );
  return isDecided && profile === undefined ? (trial?.inAllEpochs ?? result) : result;
}

/** How much of the state space was explored, and what could decide undecided claims. */
export function summaryLines(result: Decision, advice: Advice, { width }: Page): readonly string[] {
  const search = findDecidingSearch(result);
  const { inAllEpochs: _, ...rest } = result.trial ?? { refutations: [] };
  return [
    `${extent(search, advice)}${remedy(result, advice)}`,
    result.trial === undefined ? "" : trialInWords(result, search === result ? result.trial : rest),
    result.growth === undefined ? "" : growthInWords(result.growth),
    ...describeLeftOut(result),
    ...(advice.leftOut?.length ? [`Not checked, since they are not promised here: ${quoteAll(advice.leftOut)}.`] : []),
  ].flatMap((sentence) => (sentence === "" ? [] : wrapped(sentence, width)));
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
  return `${why} If the protocol only compares epochs by their order and raises them by 1, --saturation 2 needs no bound on epochs.`;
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
