/** What a process keeps in its storage. `../stored-text.ts` writes and reads it. */
import type { ProcessId } from "../../../spec/vocabulary.ts";
import type { Contact } from "../voters/introduction.ts";
import type { VotersDurable } from "../voters/vocabulary.ts";
import type { Voting } from "../voting.ts";

/** The content of the file. */
export interface Kept {
  /** The incarnation that wrote it. */
  readonly incarnation: number;
  /** Undefined if the process has never taken part. */
  readonly durable: unknown;
  /** A fixed list, in ascending order; absent in files of version 0.1.0-79de08a. */
  readonly members?: readonly ProcessId[];
  /** The processes as they were listed, if that matters: see `order.ts`. */
  readonly order?: readonly ProcessId[];
  /** The length of the tick in milliseconds; absent in files from before version 0.1.0-e04b141. */
  readonly tickMs?: number;
  /** The highest epoch that has had a leader, if the algorithm needs it: see `HostNeed`. */
  readonly highestEpoch?: number;
  /** Whose votes count with a fixed list; absent in files from before version 0.3.0. */
  readonly voting?: Voting;
  /** Only read. Up to version 0.6.0, a process that was waiting for a change kept its earlier lists here. */
  readonly former?: readonly (readonly ProcessId[])[];
  /** The same for `voting`. */
  readonly formerVotings?: readonly Voting[];
  /** With agreed voters, this replaces the list and `voting`, and `durable` is only the part that belongs to Raft. */
  readonly agreed?: { readonly durable: VotersDurable; readonly contacts: readonly Contact[] };
}
