/** The names of processes in a store. */
import type { ProcessId } from "../../../spec/vocabulary.ts";
import { checksum } from "../checksum.ts";

/** The store in the cluster of the algorithm. No process has this number. */
export const storeId: ProcessId = 1;

/** The parts of a name that depend on the runtime. They are passed in, so that the elector needs no module of Node. */
export interface Naming {
  /** The label of a process that was given none. */
  findLabel(): string;
  drawUuid(): string;
}

/** A unique name for a process: its label and a random part. client-go creates names in the same way. */
export function identityOf(label: string, naming: Naming): string {
  return `${label}_${naming.drawUuid()}`;
}

/** Appended to the holder, it asks that process to resign. */
export const resignMark = " resign";

/** The holder without that request. */
export function withoutMark(holder: string): string {
  return holder.endsWith(resignMark) ? holder.slice(0, -resignMark.length) : holder;
}

/** The label in the name of a process. */
export function labelOf(identity: string): string {
  return withoutMark(identity).replace(/_[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}$/, "");
}

/**
 * The number of a process in this program: 52 bits that are computed from its name. It is never the
 * number of the store.
 */
export function numberOf(identity: string): ProcessId {
  return storeId + 1 + Number.parseInt(checksum(withoutMark(identity)).slice(0, 13), 16);
}
