/** What a process keeps in its storage. `../stored-text.ts` writes and reads it. */
import type { ProcessId } from "../../../spec/vocabulary.ts";
import type { Contact } from "../voters/introduction.ts";
import type { VotersDurable } from "../voters/vocabulary.ts";
import type { Voting } from "./voting.ts";

/** The content of the file. */
export interface Kept {
  /** The incarnation that wrote it. */
  readonly incarnation: number;
  /** Undefined if the process has never taken part. */
  readonly durable: unknown;
  /** The processes of the election, in ascending order; absent in files of version 0.1.0-79de08a. */
  readonly members?: readonly ProcessId[];
  /** The processes as they were listed, if that matters: see `order.ts`. */
  readonly order?: readonly ProcessId[];
  /** The length of the tick in milliseconds; absent in files from before version 0.1.0-e04b141. */
  readonly tickMs?: number;
  /** The highest epoch that has had a leader, if the algorithm needs it: see `HostNeed`. */
  readonly highestEpoch?: number;
  /** A `firstEpoch` that was ignored at the first start. To use it at a restart would put this process far above the others. */
  readonly ignoredEpoch?: number;
  /** Earlier lists of processes, as long as processes with these lists may still take part. */
  readonly former?: readonly (readonly ProcessId[])[];
  /** Whose votes count; absent in files from before version 0.3.0. */
  readonly voting?: Voting;
  /** Earlier values of `voting`, as long as processes with these may still take part. */
  readonly formerVotings?: readonly Voting[];
  /** With agreed voters, this replaces the fields above. Earlier releases ignore it, and drop it when they vote. */
  readonly agreed?: { readonly durable: VotersDurable; readonly contacts: readonly Contact[] };
}
