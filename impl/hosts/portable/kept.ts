/** The text in which a process keeps its durable state: a line of JSON, and a line with its checksum. */
import { fromJson, toJson } from "../../../spec/values.ts";
import type { ProcessId } from "../../../spec/vocabulary.ts";
import { checksum } from "../checksum.ts";
import type { VotersDurable } from "../voters/vocabulary.ts";
import type { Contact } from "./agreed-voters/introduction.ts";
import { HostError } from "./error.ts";
import type { Voting } from "./voting.ts";

/** The content of the file. */
export interface Kept {
  /** The incarnation that wrote it. */
  readonly incarnation: number;
  /** Undefined if the process has never taken part. */
  readonly durable: unknown;
  /** The processes of the election, in ascending order; absent in files of the first release. */
  readonly members?: readonly ProcessId[];
  /** The processes as they were listed, if that matters: see `order.ts`. */
  readonly order?: readonly ProcessId[];
  /** The length of the tick in milliseconds; absent in files of the first two releases. */
  readonly tickMs?: number;
  /** The highest epoch that has had a leader, if the algorithm needs it: see `HostNeed`. */
  readonly highestEpoch?: number;
  /** A `firstEpoch` that was ignored at the first start. To use it at a restart would put this process far above the others. */
  readonly ignoredEpoch?: number;
  /** Earlier lists of processes, as long as processes with these lists may still take part. */
  readonly former?: readonly (readonly ProcessId[])[];
  /** Whose votes count; absent in files of the first four releases. */
  readonly voting?: Voting;
  /** Earlier values of `voting`, as long as processes with these may still take part. */
  readonly formerVotings?: readonly Voting[];
  /** With agreed voters, this replaces the fields above. Earlier releases ignore it, and drop it when they vote. */
  readonly agreed?: { readonly durable: VotersDurable; readonly contacts: readonly Contact[] };
}

/** The owner of a file. Files of other owners are refused. */
export interface Owner {
  readonly cluster: string;
  readonly process: ProcessId;
  readonly protocol: string;
}

const format = 1;

/** Algorithms with the same durable state. They can read each other's files. */
const relatives: readonly (readonly string[])[] = [["raft", "raft-production"]];

/** The text for a storage. */
export function formatKept(kept: Kept, owner: Owner): string {
  const body = JSON.stringify(toJson({ format, ...owner, ...kept }));
  return `${body}\n${checksum(body)}\n`;
}

/**
 * Reads the text of a storage.
 *
 * @param place - the name of the storage, for errors
 * @throws HostError `disk-damaged` or `disk-foreign`. Continuing without the text would be amnesia, so a person has
 * to decide this.
 */
export function parseKept(text: string, owner: Owner, place: string): Kept {
  const [body = "", sum = "", end] = text.split("\n");
  if (end !== "" || checksum(body) !== sum) {
    throw new HostError("disk-damaged", `${place} is damaged: its checksum does not fit\n${remedy}`);
  }
  const { format: written, ...file } = fromJson(JSON.parse(body)) as Kept & Owner & { format: number };
  const { cluster, process: id, protocol, ...kept } = file;
  if (
    written !== format ||
    cluster !== owner.cluster ||
    id !== owner.process ||
    !isRelative(protocol, owner.protocol)
  ) {
    const whose = `format ${written}, cluster “${cluster}”, process ${id}, protocol ${protocol}`;
    throw new HostError(
      "disk-foreign",
      `${place} belongs to something else: ${whose}\nGive this process a directory or storage of its own.`,
    );
  }
  return kept;
}

function isRelative(a: string, b: string): boolean {
  return a === b || relatives.some((family) => family.includes(a) && family.includes(b));
}

const remedy =
  "What this process promised the others is lost. Remove the file only if no other process has lost its own: then it comes back with nothing, as after a wiped disk, and the claims that are made under amnesia are all that holds.";
