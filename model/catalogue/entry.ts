import type { Model } from "../../spec/model.ts";
import type { Decision, EpochGraphs, Facts, HeldWithin, OpenFault } from "../checker/decide/index.ts";
import type { Exploration, Scenario } from "../checker/index.ts";
import type { Graph } from "./graphs.ts";

/** An entry of the catalogue: a model in a scenario, with everything that is claimed about it. */
export interface Entry {
  /** Unique and stable: the pinned results are stored under this name. */
  readonly id: string;
  /** The name of the algorithm in the registry, or of the known answer. */
  readonly algorithm: string;
  /** What is explored, in words. */
  readonly title: string;
  /** The row of the matrix to which it belongs; `null` if none. */
  readonly row: string | null;
  /** The name of the crisis that it shows; `null` if none. */
  readonly crisis: string | null;
  readonly scenario: Scenario;
  /** Whether only the differences between epochs are stored, so that all epochs are covered. */
  readonly relativeEpochs?: boolean;
  /** Whether states that differ only by the names of processes count as one, except for recovery. */
  readonly symmetry?: boolean;
  /** Set on an entry as it is explored for recovery, if its fault lasts fewer ticks there than for safety. */
  readonly isMilder?: true;
  /** Whether decision diagrams can see all its states without its bounds, for the claims about how many lead. */
  readonly isWholeInSets?: boolean;
  /** How to explore it to decide whether it recovers; by default, as for safety. */
  readonly lookForRecovery?: RecoveryLook;
  readonly parameters?: unknown;
  readonly model: Model;
  /** For a user's own protocol: the same model with its own claims, if it has any. */
  readonly own?: Model;
  /** For an entry that is not recorded: the fields of its scenario that the user has set. */
  readonly given?: readonly string[];
  /** The recorded entry of the same algorithm and crisis, if the user has set nothing else. It is searched, too. */
  readonly cell?: Entry | undefined;
  /** The fault of such an entry whose ticks the user has not set. */
  readonly fault?: OpenFault | undefined;
  /** The working links for each place of its missing link. */
  readonly linkPlacements?: readonly Scenario["links"][] | undefined;
  /** Set if the options have removed the fault of such an entry. It is then not explored, and has no answer. */
  readonly missingFault?: MissingFault | undefined;
  /** While such an entry is decided: what the searches of its protocol have learned. */
  readonly facts?: Facts;
  /** While such an entry is decided: the graphs in all epochs that its questions share. */
  readonly graphs?: EpochGraphs;
  /** Gets the verdicts on the protocol's own claims as soon as they are known. */
  readonly onClaims?: (own: Decision) => void;
  /** Set if such an entry is decided for an expected table. It is empty while that table is written. */
  readonly recorded?: RecordedBounds;
  /** The claim that decides whether its row is safe. Absent if it belongs to no row. */
  readonly promise?: string;
  /** Why it is in the catalogue. Absent for cells of the matrix. */
  readonly why?: string;
}

/** The fault that a scenario lacks. */
export interface MissingFault {
  /** Such as `a crash of the store`. */
  readonly fault: string;
  /** The option that removes it, such as `--crashing`. */
  readonly option: string;
  /** Set if some other fault of the crisis can still happen. */
  readonly isPartOfCrisis?: true;
  /** Set if the options leave no scenario for the row at all. */
  readonly isImpossible?: true;
}

/** Whether an entry of the matrix has other parameters than the algorithm of its name, as `token-ring (bare)` has. */
export function isVariant({ row, algorithm }: Entry): boolean {
  return row !== algorithm;
}

/** The id of the entry that explores a cell of the matrix again with a request. Only some cells have one. */
export function nameWithRequest(cell: string): string {
  return `${cell}, with a request`;
}

/** Whether an entry has no run with a request, although its model declares some. */
export function leavesOutRequests({ model, scenario }: Pick<Entry, "model" | "scenario">): boolean {
  return model.requests !== undefined && scenario.requests === 0;
}

/** Whether the options have left an entry only some of its faults. It has no answer then, but counts for the status. */
export function hasPartOfItsFault({ missingFault }: Entry): boolean {
  return missingFault?.isPartOfCrisis === true && missingFault.isImpossible !== true;
}

/** Whether the options have left an entry anything to search. */
export function isSearched(entry: Entry): boolean {
  return hasItsFault(entry) || hasPartOfItsFault(entry);
}

/** Whether the options have left an entry its fault. */
export function hasItsFault({ missingFault }: Entry): boolean {
  return missingFault === undefined;
}

/** The bounds that the checker has chosen for a row of an expected table. */
export interface RecordedBounds {
  /** The amount of each fault in the row. */
  readonly faults?: Readonly<Record<string, number>> | undefined;
  readonly leaders?: HeldWithin | undefined;
  readonly own?: HeldWithin | undefined;
  readonly recovery?: Scenario["bounds"] | undefined;
}

/**
 * How to explore an entry to decide whether it recovers. Without `bounds` it is explored to the end, however
 * many states there are.
 */
export interface RecoveryLook {
  readonly bounds?: Scenario["bounds"];
  /** How many ticks may pass while messages are in flight, if fewer than for safety. */
  readonly lateTicks?: number;
  /** How many ticks a pause may last, if fewer than for safety. */
  readonly missedTicks?: number;
  /** Whether only the differences between epochs are stored. */
  readonly relativeEpochs?: boolean;
  /** Whether the graph in all epochs decides it. Only for a cell that recovers, since that graph only says yes. */
  readonly isOneGraph?: boolean;
  /** The same protocol with another declaration of its epochs. */
  readonly model?: Model;
  /**
   * When decision diagrams decide it. They give neither shortest counterexamples nor the ticks until a leader stays. So
   * if the graph of all states is only slower, they are used only if neither is wanted.
   */
  readonly inSets?: "always" | "if brief";
  /** Whether it takes so long that `--max-states` applies to it. */
  readonly isLong?: boolean;
}

/** What the explorer found for an entry. */
export interface Evidence {
  readonly entry: Entry;
  readonly exploration: Decision;
  /**
   * The claims that were violated on the duplicating network, explored again on a FIFO network, whose traces
   * are easier to follow. `null` if there are none.
   */
  readonly onFifo: Exploration | null;
}

/** The pinned results of an entry. */
export interface Pin {
  readonly states: number;
  readonly transitions: number;
  readonly depth: number;
  readonly cut: number;
  readonly verdicts: Readonly<Record<string, string>>;
}

/** The part of an exploration that is pinned. */
export function pinOf({ states, transitions, depth, cut, verdicts }: Exploration): Pin {
  const told = verdicts.map(({ claim, verdict, steps }) => {
    return [claim, steps === undefined ? verdict : `${verdict}, ${steps} steps`] as const;
  });
  return { states, transitions, depth, cut, verdicts: Object.fromEntries(told) };
}

/** A row of the crisis matrix: an algorithm, or a variant of one. */
export interface Row {
  /** The name of the row. */
  readonly id: string;
  /** The name of the algorithm in the registry. */
  readonly algorithm: string;
  readonly title: string;
  readonly model: Model;
  readonly parameters?: unknown;
  /** The claim that decides whether this row is safe: the main promise of the algorithm. */
  readonly promise: string;
  /** The crises in which it claims one leader after a single fault, and more faults are known to give two. */
  readonly luckUnder?: readonly string[];
  readonly bounds: Scenario["bounds"];
  /** The crises in which it needs bounds state by state, and none on decision diagrams. */
  readonly wholeInSetsUnder?: readonly string[];
  /** Other bounds for crises that have too many states with `bounds`, by the name of the crisis. */
  readonly boundsIn?: Readonly<Record<string, Scenario["bounds"]>>;
  /**
   * How many ticks may pass while messages are in flight, in the crisis *late messages*. The default is in
   * `crises.ts`.
   */
  readonly lateTicks?: number;
  /** The ticks of a pause, if its timeouts follow each other, so that the longest one is too short. */
  readonly missedTicks?: number;
  /** The extra ticks of a fast clock. The default is in `crises.ts`. */
  readonly extraTicks?: number;
  /** The requests that may be made in each crisis. None by default. */
  readonly requests?: number;
  /** Whether it has so many states that it is explored with symmetry wherever a crisis allows this. */
  readonly symmetry?: boolean;
  /**
   * The crises in which only the differences between epochs are stored, each with its bounds. There are none
   * if all epochs can be explored, and `spread` if a process can return any number of epochs behind the
   * others.
   */
  readonly inAllEpochs?: Readonly<Record<string, Scenario["bounds"]>>;
  /**
   * Whether all epochs are explored without bounds on a graph of links, if nothing else goes wrong. For
   * algorithms that do not allow this on every graph.
   */
  readonly isInAllEpochsOn?: (graph: Graph) => boolean;
}

/** A claim that is known to fail for an entry, with an explanation. */
export interface NonClaim {
  /** The entry of the catalogue. */
  readonly entry: string;
  readonly claim: string;
  /** What the trace shows. */
  readonly story: string;
}

/** A model with some members replaced. Inherited members are kept; a copy would lose them. */
export function changed(model: Model, members: Partial<Model>): Model {
  const properties = Object.entries(members).map(([name, value]) => [name, { value, enumerable: true }]);
  return Object.create(model, Object.fromEntries(properties)) as Model;
}
