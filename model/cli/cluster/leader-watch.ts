/** Watches a cluster: the time of each election, the leader of each epoch, and epochs with two leaders. */
import type { ProcessId } from "../../../spec/vocabulary.ts";
import type { Cluster, Happening } from "./cluster.ts";

/** An election, from the fault that caused it to the new leader. */
export interface Election {
  readonly process: ProcessId;
  readonly epoch: number | null;
  /** The milliseconds since the first fault after the last election; `null` if there was none. */
  readonly ms: number | null;
  /** The number of messages that all processes sent in that time, as far as they reported it. */
  readonly messages: number | null;
}

export class Watch {
  readonly elections: Election[] = [];
  /** The epochs with two leaders. */
  readonly shared: { readonly epoch: number; readonly processes: readonly ProcessId[] }[] = [];
  readonly #cluster: Cluster;
  readonly #leaders = new Map<number, ProcessId>();
  readonly #told: (election: Election) => void;
  #disturbed: { readonly at: number; readonly sent: number } | null = null;

  /** @param told - called for each election after its messages were counted */
  constructor(cluster: Cluster, told: (election: Election) => void = () => {}) {
    this.#cluster = cluster;
    this.#told = told;
    cluster.on((happening) => this.#see(happening));
  }

  /** To be called before a fault that may cause an election. */
  async disturb(): Promise<void> {
    const sent = await this.#cluster.sent();
    this.#disturbed ??= { at: Date.now(), sent };
  }

  #see({ process, at, report }: Happening): void {
    if (report.type !== "leader") return;
    const { epoch = null } = report;
    if (epoch !== null) this.#note(epoch, process);
    const disturbed = this.#disturbed;
    this.#disturbed = null;
    void this.#cluster.sent().then((sent) => {
      const since =
        disturbed === null ? { ms: null, messages: null } : { ms: at - disturbed.at, messages: sent - disturbed.sent };
      const election = { process, epoch, ...since };
      this.elections.push(election);
      this.#told(election);
    });
  }

  #note(epoch: number, process: ProcessId): void {
    const known = this.#leaders.get(epoch);
    if (known === undefined) this.#leaders.set(epoch, process);
    else if (known !== process) this.shared.push({ epoch, processes: [known, process] });
  }
}

/** The leader, if there is exactly one, all processes are up, and all others follow it; otherwise `null`. */
export function settledLeader({ members }: Cluster): ProcessId | null {
  const leading = members.filter(({ leads }) => leads !== undefined);
  const [leader] = leading;
  if (leader === undefined || leading.length > 1) return null;
  const all = members.every(
    ({ id, status, follows }) => status === "up" && (id === leader.id || follows === leader.id),
  );
  return all ? leader.id : null;
}

/** Checks every few milliseconds whether `isSo` returns true. Returns false if that does not happen within `ms`. */
export async function until(isSo: () => boolean, ms: number): Promise<boolean> {
  const end = Date.now() + ms;
  while (!isSo()) {
    if (Date.now() >= end) return false;
    await new Promise((resolve) => setTimeout(resolve, 5));
  }
  return true;
}
