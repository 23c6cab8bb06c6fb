/**
 * The reducers of earlier releases that have been corrected since. They only serve to check traces and logs
 * of those releases.
 */
import type { Protocol } from "../../../spec/protocol.ts";
import { earlierLease } from "./lease.ts";
import { firstRaftLog, firstRaftProduction, laterRaftLog, laterRaftProduction } from "./raft.ts";
import { earlierRecordLease } from "./record-lease.ts";

/** An earlier version of an algorithm. */
export interface Earlier {
  readonly protocol: Protocol;
  /** How today's version differs, as a clause. */
  readonly change: string;
  /** The last release that had it, counted from 1. */
  readonly until: number;
}

/** The earlier versions, by the name of the algorithm, with the latest first. */
export const earlierVersions: Readonly<Record<string, readonly Earlier[]>> = {
  lease: [
    {
      protocol: earlierLease as unknown as Protocol,
      change: "a leader now counts its tenure from its renewal, not from the answer",
      until: 1,
    },
  ],
  "raft-production": [
    {
      protocol: laterRaftProduction as unknown as Protocol,
      change: "a leader now steps down if it hears another leader of its term",
      until: 4,
    },
    {
      protocol: firstRaftProduction as unknown as Protocol,
      change: "a leader's lease now ends with its next heartbeat",
      until: 1,
    },
  ],
  "raft-log": [
    {
      protocol: laterRaftLog as unknown as Protocol,
      change: "a leader now sends a long log in batches",
      until: 4,
    },
    {
      protocol: firstRaftLog as unknown as Protocol,
      change: "new voters now catch up before they vote",
      until: 1,
    },
  ],
  "record-lease": [
    {
      protocol: earlierRecordLease as unknown as Protocol,
      change: "a candidate now waits for a lease if the record has gone back",
      until: 2,
    },
  ],
};

/** The earlier versions of an algorithm, with the latest first. */
export function listEarlier(name: string): readonly Earlier[] {
  return Object.hasOwn(earlierVersions, name) ? earlierVersions[name]! : [];
}

/** The name of an earlier version on the page. Links contain it, so the oldest version keeps its name. */
export function nameEarlier(earlier: Earlier): string {
  const { name } = earlier.protocol;
  return earlier === listEarlier(name).at(-1) ? `${name}-earlier` : `${name}-earlier-${earlier.until}`;
}

/** Says that an algorithm has changed since a file was written. */
export function describeChange({ protocol, change }: Earlier): string {
  return `The algorithm ${protocol.name} has changed since this was written: ${change}. The steps were checked against the earlier version.`;
}
