/** The text in which a process keeps its durable state: a line of JSON, and a line with its checksum. */
import { fromJson, toJson } from "../../spec/values.ts";
import type { ProcessId } from "../../spec/vocabulary.ts";
import { checksum } from "./checksum.ts";
import { HostError } from "./error.ts";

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
export function formatKept(kept: object, owner: Owner): string {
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
export function parseKept<Kept extends object>(text: string, owner: Owner, place: string): Kept {
  // A storage or a copy may trim the text, or change its line ends.
  const lines = text.trim().split("\n");
  const [body = "", sum = ""] = lines.map((line) => line.trim());
  if (lines.length !== 2 || checksum(body) !== sum) {
    throw new HostError("disk-damaged", `${place} is damaged: its checksum does not fit\n${remedy}`);
  }
  const { format: written, ...file } = fromJson(JSON.parse(body)) as Owner & { format: number };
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
  return kept as Kept;
}

function isRelative(a: string, b: string): boolean {
  return a === b || relatives.some((family) => family.includes(a) && family.includes(b));
}

const remedy =
  "What this process promised the others is lost. Remove the file only if no other process has lost its own: then it comes back with nothing, as after a wiped disk, and the claims that are made under amnesia are all that holds.";
