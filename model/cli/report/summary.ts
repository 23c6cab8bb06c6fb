/** What a report says about its searches: how much was explored, and what `--notes` adds. */

import type { Model } from "../../../spec/model.ts";
import type { MissingFault } from "../../catalogue/entry.ts";
import { asWidest, isFinished, isRefutable } from "../../checker/decide/index.ts";
import type { Decision, Exploration } from "../../checker/index.ts";
import type { NamedClaim } from "../../output/text/claim-names.ts";
import { counted, grouped } from "../../output/text/words.ts";
import { depthInWords } from "../options/strategy.ts";
import { describeTests } from "./elsewhere.ts";
import { describeBounds, describeLongFaults, holdsWithinChosenBounds } from "./left-out.ts";

/** What the summary needs in addition to the exploration. */
export interface Advice {
  /** The title of the algorithm, or the path of the file. */
  readonly title?: string;
  /** The model of the search. Its claims say which steps of a loop must be shown. */
  readonly model?: Model;
  /** The names of the claims that a proof covers in this scenario. */
  readonly proved?: readonly string[];
  /** Whether a further search has found two leaders that no epoch tells apart, although no claim is about that. */
  readonly hasSplitBrain?: boolean;
  /** Whether `--notes` was given. */
  readonly hasNotes?: boolean;
  /** Whether `--smoke` was given. */
  readonly isSmoke?: boolean;
  /** All claims of the model, so that a suggested command names one of them clearly. */
  readonly claims?: readonly NamedClaim[];
  /** The claims that `--claim` has named. */
  readonly mustBeTested?: readonly string[];
  /** Whether the user was told during the search that its states seem to have no end. */
  readonly wasWarned?: boolean;
  /** Further sentences on what was left out. */
  readonly caveats?: readonly string[];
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
  /** Whether the model declares epochs without a period, so that `--saturation` can replace a bound on them. */
  readonly hasEpochs?: boolean;
  /** Set if the options have removed the fault of the crisis that was named. */
  readonly missingFault?: MissingFault | undefined;
  /** The option that has limited the check to the runs without faults, if the call names no scenario. */
  readonly narrowedBy?: string | undefined;
  /** What was full after the memory was used up, if known: JavaScript's heap, or the memory of the process. */
  readonly full?: "heap" | "process" | undefined;
  /** Whether the user has set a limit on states, or chosen the search; `true` by default. */
  readonly hasLimit?: boolean;
  /** Whether states already go to a disk. */
  readonly hasDisk?: boolean;
}

/** The decision with the search that a report describes. An unfinished one says where its own search has ended. */
export function findMainSearch(result: Decision): Decision {
  const isOpen = result.verdicts.some(({ evidence: { shows } }) => shows === "none" || shows === "bounded");
  return (isOpen && !isFinished(result)) || result.profile !== undefined ? result : asWidest(result);
}

/** How much of the state space was explored, and what could decide undecided claims. */
export function describeExtent(result: Decision, advice: Advice): string {
  if (result.stopped === "interrupted") return extent(result, advice);
  const search = findMainSearch(result);
  // The search of another scenario has seen all its states, however the first one has ended.
  return `${extent(search === result ? result : { ...search, stopped: null }, advice)}${remedy(result, advice)}`;
}

/** Whether the checker has ended a search by itself, because its states seem to have no end. */
export function isGivenUp({ stopped, growth, piledUp }: Exploration, { hasLimit = true }: Advice): boolean {
  return stopped === "states" && growth !== undefined && !hasLimit && piledUp !== true;
}

/** What `--notes` says about searches that were given up, or that have changed no verdict. */
export function describeOtherSearches(result: Decision, advice: Advice): readonly string[] {
  const { covered, verdicts, states } = result;
  const isWithinBounds = Object.keys(findMainSearch(result).scenario.bounds).length > 0;
  const isEarned = verdicts.some(holdsWithinChosenBounds);
  return [
    isGivenUp(result, advice) &&
      `The search without a bound was given up after ${counted(states, unitOf(result))}. With --max-states, it goes on to that limit.`,
    covered && `All ${counted(covered.states, "state")} with ${describeBounds(covered.bounds)} were explored.`,
    covered && isEarned && "A leader can be replaced within these bounds.",
    ...describeTests(result, isWithinBounds),
    ...(verdicts.some(isRefutable) ? describeLongFaults([result]) : []),
  ].flatMap((sentence) => sentence || []);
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
  const { strategy, scenario, symmetry, relativeEpochs, reduction, verdicts } = result;
  const isPlain = strategy === "breadth" && !symmetry && !relativeEpochs && !reduction;
  return isPlain && scenario.timing === "asynchronous" && verdicts.every(({ liveness }) => liveness === undefined);
}

/** How much of the state space was explored. */
function extent(result: Exploration, { full, hasDisk = false, hasNotes = false, hasLimit = true }: Advice): string {
  const { exhaustive, stopped, cut, states, symmetry, strategy, relativeEpochs, saturation, reduction, depth } = result;
  const seen = counted(states, unitOf(result));
  const alike = [
    ...(symmetry || result.tracked?.symmetry ? ["names of processes"] : []),
    ...(result.tracked === undefined ? [] : [`gaps of ${result.tracked.saturation} or more between terms`]),
    ...(relativeEpochs ? ["shifts of all epochs"] : []),
    ...(saturation === undefined ? [] : [`epoch gaps of ${saturation} or more`]),
    ...(result.isOneGraph === true && result.scenario.timing === "timely" ? ["drawn durations"] : []),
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
  const done = alike.length > 0 && !hasNotes ? "is covered" : `was explored${names}`;
  const epochs = result.isOneGraph === true && !hasNotes ? ", in all epochs" : "";
  if (result.isOneTerm === true) return "Every reachable state is covered, in all epochs.";
  if (exhaustive) return `Every reachable state ${done}${epochs}.`;
  if (result.piledUp === true) return `Not finished: diagrams were given up after ${seen}, since messages pile up.`;
  switch (stopped) {
    case null:
      return `Every state with ${describeBounds(result.scenario.bounds)} ${done}${hasNotes ? `; the bounds cut ${counted(cut, "successor")}` : ""}.`;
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
      if (!hasLimit)
        return `Not finished: the checker ended the search after ${seen}. To go further, set --max-states.`;
      return `Not finished: --max-states was reached after ${seen}, depth ${grouped(depth)}. Raise it,${inSets} or set a --bound.`;
  }
}
