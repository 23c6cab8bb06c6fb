/** The bounds and reductions of a built-in cell, as data for the pipeline. */
import { atMostOneLeads } from "../../spec/claims/election.ts";
import type { DecideOptions, Fitted } from "../checker/decide/index.ts";
import { isPartOf, usualStatesOfACell } from "../checker/decide/index.ts";
import { checkModel, type Scenario, withWitnesses } from "../checker/index.ts";
import type { Entry } from "./entry.ts";
import { optionsOf } from "./explore-entry.ts";
import { leadersClaims } from "./leaders.ts";
import { isToTheEnd, lookedAtForRecovery, modelOf } from "./recoveries.ts";

/** The limit on states if bounds cut off successors. A counterexample may be found, but recovery cannot be shown. */
const mostStatesWithinBounds = 350_000;

/**
 * The search for the claims of a cell about states and steps.
 *
 * @param liftsFenced - whether its graph for all epochs also shows that epochs tell leaders apart. The pages leave that to
 * a proof, since their largest graphs have no room for another claim
 */
export function fitSafety(cell: Entry, liftsFenced = false): Fitted {
  const { scenario, isWholeInSets, lookForRecovery: look } = cell;
  const { parameters: _, ...way } = optionsOf(cell);
  const both = leadersClaims().map(({ name }) => name);
  if (look?.isOneGraph === true)
    return { scenario, way, lift: liftByGraph(cell, liftsFenced ? both : [atMostOneLeads().name]) };
  return { scenario, way, lift: isWholeInSets ? { claims: both, by: "diagrams" } : undefined };
}

/** What is wanted of the search for recovery. */
interface Wanted {
  /** Whether neither runs nor the ticks until a leader stays are; `false` by default. */
  readonly isBrief?: boolean;
  /** Applies if bounds cut off successors anyway, or if the cell takes long. Any other is explored to the end. */
  readonly maxStates?: number | undefined;
}

/** The search for the recovery of a cell. */
export function fitRecovery(cell: Entry, { isBrief = false, maxStates }: Wanted = {}): Fitted {
  const entry = lookedAtForRecovery(cell);
  const { scenario, relativeEpochs = false } = entry;
  const { isOneGraph = false, isLong = false, inSets } = cell.lookForRecovery ?? {};
  const names = modelOf(entry).claims.map(({ name }) => name);
  if (isOneGraph) return { scenario, lift: liftByGraph(cell, names) };
  const isInSets = inSets === "always" || (inSets === "if brief" && isBrief);
  const most = isToTheEnd(cell) ? (isLong ? maxStates : undefined) : (maxStates ?? mostStatesWithinBounds);
  return {
    scenario,
    way: { relativeEpochs, ...(isInSets && { strategy: "diagrams" }), ...(most && { maxStates: most }) },
  };
}

function liftByGraph({ lookForRecovery: look }: Entry, claims: readonly string[]): Fitted["lift"] {
  return { claims, by: "graph", model: look?.model && checkModel(look.model, "decide") };
}

/** What a command asks about a built-in algorithm. */
interface Asked {
  readonly scenario: Scenario;
  readonly claims: readonly string[];
  readonly isRecovery: boolean;
}

/**
 * The options that give a command at least the answers of a cell; none if the cell is about something else.
 *
 * @remarks
 * A cell has bounds or ticks of its own where the usual scenario is too large, or its fault too short. The other steps
 * would then search for minutes, so they get only the effort of a row of `matrix`.
 */
export function fitCommand(
  cell: Entry | undefined,
  { scenario, claims, isRecovery }: Asked,
): Pick<DecideOptions, "fitted" | "effort" | "maxStates"> {
  if (cell === undefined || !isAbout(cell, { scenario, claims, isRecovery })) return {};
  const fitted = isRecovery ? fitRecovery(cell) : fitSafety(cell);
  const isOwn = fitted.lift?.model !== undefined || differs(fitted.scenario, scenario);
  return { fitted, ...(isOwn && { effort: "cell", maxStates: usualStatesOfACell }) };
}

/** Whether a cell has the processes, the requests and all claims of a command. */
export function isAbout(cell: Entry, { scenario, claims, isRecovery }: Asked): boolean {
  const known = withWitnesses((isRecovery ? modelOf(cell) : cell.model).claims).map(({ name }) => name);
  const isAlike = cell.scenario.nodes === scenario.nodes && cell.scenario.requests === scenario.requests;
  return isAlike && claims.every((name) => known.includes(name));
}

function differs(ofCell: Scenario, asked: Scenario): boolean {
  const [one, other] = Object.keys(ofCell.bounds).length > 0 ? [ofCell, asked] : [ofCell, { ...asked, bounds: {} }];
  return !isPartOf(one, other) || !isPartOf(other, one);
}
