/** The state, messages and requests of Raft with agreed voters. */
import type { RaftDurable } from "../../../spec/algorithms/raft/vocabulary.ts";
import type {
  ProductionMessage,
  ProductionParameters,
  ProductionState,
  RaftProduction,
} from "../../../spec/algorithms/raft-production/vocabulary.ts";
import type { ProcessId, Vocabulary } from "../../../spec/vocabulary.ts";

/** The voters of a cluster, as a leader has written them. */
export interface Roster {
  /** Tells this cluster from others with the same names; `null` if the voters come from a fixed list. */
  readonly identity: string | null;
  /** In ascending order. */
  readonly voters: readonly ProcessId[];
  /** The term of that leader; 0 if the voters come from a fixed list. */
  readonly term: number;
  /** Orders the rosters of one term. */
  readonly version: number;
}

/** What each message says about its sender. */
export interface Report {
  readonly roster: Roster | null;
  /** The voters that its options name, in ascending order. */
  readonly wish: readonly ProcessId[];
  /** The next election should have a term above this. */
  readonly floor: number;
}

/** A message before it gets its report. A `Hello` only asks for the report of the receiver. */
export type BareMessage = ProductionMessage | { readonly type: "Hello" } | { readonly type: "HelloResponse" };

export type VotersMessage = BareMessage & { readonly report: Report };

/** A process that has answered lately. */
export interface Peer {
  readonly process: ProcessId;
  readonly wish: readonly ProcessId[];
  /** Whether it had stored the roster of this process. */
  readonly hasRoster: boolean;
  /** Present if its connection has ended since. What it has stored still counts, but a leader cannot rely on it. */
  readonly isGone?: true;
}

/**
 * Why a process stands for election.
 *
 * - `lead`: the usual election, among the voters.
 * - `override`: too many voters were removed and stay silent, so the processes of its wish elect. This needs
 *   `mayOverride`.
 * - `admit`: it may not lead, and no other voter does. It adds the waiting processes, and steps down without a reign.
 */
export type Purpose = "lead" | "override" | "admit";

export interface VotersDurable {
  readonly core: RaftDurable;
  /** `null` until the process has heard of a cluster. */
  readonly roster: Roster | null;
  /** It votes only above this term, which a lost file may have reached; 0 once its term is higher. */
  readonly forgotten: number;
}

export interface VotersState extends VotersDurable {
  readonly core: ProductionState;
  /** The highest floor that its clock has given, or that it has heard of; 0 once its term has reached it. */
  readonly floor: number;
  readonly mayLead: boolean;
  /** Whether it has just voted, and does not know yet whether its candidate has won. */
  readonly isPledged: boolean;
  /** The processes that have connected although its list does not name them. */
  readonly guests: readonly ProcessId[];
  /** Who has answered since the last heartbeat of a leader, or since the last election timeout of another process. */
  readonly peers: readonly Peer[];
  /** The number of election timeouts in a row at which only `override` or `admit` could have helped. */
  readonly waits: number;
  readonly purpose: Purpose;
  /** The listed processes that it has lately met in another cluster; absent if there are none. */
  readonly rivals?: readonly ProcessId[];
}

/** What the host tells the reducer. */
export type HostRequest =
  | {
      /** A process has connected. */
      readonly type: "connected";
      readonly process: ProcessId;
    }
  | { readonly type: "disconnected"; readonly process: ProcessId }
  | {
      /** The host has refused a listed process of another cluster. */
      readonly type: "rivalMet";
      readonly process: ProcessId;
    }
  | {
      /** The calls to and from a process have met no other cluster for a while. */
      readonly type: "rivalGone";
      readonly process: ProcessId;
    }
  | {
      /** The epoch that the clock gives. The host says that before each event that can begin a campaign. */
      readonly type: "clock";
      readonly epoch: number;
    }
  | { readonly type: "permit"; readonly mayLead: boolean };

/** What the host knows when a process boots. */
export interface Boot {
  /** A random text. It becomes the identity of the cluster if this process founds one. */
  readonly identity: string;
  /** The epoch that the clock gives. */
  readonly clock: number;
  /** The option of that name, which replaces the clock; `null` if it is not set. */
  readonly firstEpoch: number | null;
  /** The option `allowTwoLeadersOnRemoval`. */
  readonly mayOverride: boolean;
}

/** The `processes` of its cluster are the list in the options of one process. Other processes may have other lists. */
export interface Voters extends Vocabulary {
  readonly State: VotersState;
  readonly Message: VotersMessage;
  readonly Timer: RaftProduction["Timer"] | "pledge";
  readonly Request: RaftProduction["Request"] | HostRequest;
  readonly Durable: VotersDurable;
  readonly Parameters: Boot & { readonly raft: ProductionParameters };
}
