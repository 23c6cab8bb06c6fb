/** Introduces a process with agreed voters to the others, tells the reducer whom it meets, and learns where they are. */
import { writeSorted } from "../../../../spec/values.ts";
import type { Cluster, ProcessId } from "../../../../spec/vocabulary.ts";
import {
  type Contact,
  haveOtherAddresses,
  type Introduction,
  pickSharedParameters,
} from "../../voters/introduction.ts";
import { isFoundedApart } from "../../voters/rivals.ts";
import type { HostRequest, Roster, Voters } from "../../voters/vocabulary.ts";
import type { ConnectionRefusal, Other } from "../connection.ts";
import { describeOtherSetting } from "../error.ts";
import type { Parts } from "../membership.ts";
import { type Names, numberOf } from "../names.ts";
import type { Services } from "../services.ts";
import type { Terms } from "../terms.ts";
import { describeFixedList, describeOtherAddresses, describeOtherCluster } from "./reports.ts";

/** What the reception reads of its process. */
export interface Standing {
  readonly cluster: Cluster<Voters>;
  readonly roster: Roster | null;
}

export class Reception {
  readonly #names: Names;
  readonly #services: Services;
  readonly #parts: Parts;
  readonly #look: () => Standing;
  /** The token of the program that has last answered a call to each process. */
  readonly #reached = new Map<ProcessId, string | undefined>();
  readonly #stopTimers = new Map<ProcessId, () => void>();

  constructor(names: Names, services: Services, parts: Parts, look: () => Standing) {
    this.#names = names;
    this.#services = services;
    this.#parts = parts;
    this.#look = look;
  }

  /** Whether a listed process has lately been met in another cluster. */
  get hasRival(): boolean {
    return this.#stopTimers.size > 0;
  }

  /** The contacts of those processes whose names are known. */
  listContacts(processes: readonly ProcessId[]): readonly Contact[] {
    const known = processes.filter((process) => this.#names.has(process)).map((process) => this.#names.of(process));
    return known.map((name) => [name, this.#services.addresses?.find(name) ?? null]);
  }

  /** The process has stopped, and its timers with it. */
  stop(): void {
    this.#stopTimers.clear();
  }

  /** Learns of further processes. What is known stays, since the source may be outdated. */
  learn(contacts: readonly Contact[]): void {
    for (const contact of contacts) if (!this.#names.has(numberOf(contact[0]))) this.#note(contact);
  }

  introduce(to: ProcessId): Introduction {
    const { cluster, roster } = this.#look();
    return {
      identity: roster?.identity ?? null,
      isNew: roster === null,
      listed: this.listContacts(cluster.processes),
      unlisted: this.listContacts(roster?.voters.filter((voter) => !cluster.processes.includes(voter)) ?? []),
      reached: this.#reached.get(to) ?? null,
      firstEpoch: cluster.parameters.firstEpoch ?? 0,
    };
  }

  /** Why a process that introduces itself does not belong to this cluster, or `null`. */
  judgeIdentity(
    other: ProcessId,
    terms: Terms,
    introduction: Introduction,
    hasDialled: boolean,
  ): ConnectionRefusal | null {
    const { network, reporter } = this.#parts;
    const { cluster, roster } = this.#look();
    const { identity, isNew, listed, reached } = introduction;
    const contact = listed.find(([name]) => numberOf(name) === other);
    if (contact === undefined) return "garbage";
    if (hasDialled) this.#reached.set(other, terms.token);
    const self = this.#names.of(cluster.self);
    const ours = this.introduce(other);
    // One machine may have moved, but not all.
    const hasOtherAddresses = haveOtherAddresses(ours.listed, listed, hasDialled ? contact[0] : self);
    if (isFoundedApart(roster, identity)) {
      // A caller with other addresses only has the name of the listed process.
      if (cluster.processes.includes(other) && (hasDialled || !hasOtherAddresses)) this.#reportRival(other);
      reporter.reportOnce(describeOtherCluster(self, contact[0]));
      return "another cluster";
    }
    // A new process has no identity, so the addresses decide, unless the two reach each other by their own lists.
    const wasCalledBack = hasDialled ? reached === network.token : ours.reached === terms.token;
    const isMutual = wasCalledBack || this.#services.transport.connectsToAll !== true;
    if ((roster === null || isNew) && hasOtherAddresses && !isMutual) {
      reporter.lastRefusal = describeOtherAddresses(self, contact[0]).message;
      return "another cluster";
    }
    return cluster.processes.includes(other) || this.#note(contact) ? null : "stranger";
  }

  /** A process must agree on the voters, too, and must share the parameters that are no wishes. */
  judgeSettings(other: Other, terms: Terms): ConnectionRefusal | null {
    const { gate, reporter } = this.#parts;
    const { cluster } = this.#look();
    const self = this.#names.of(cluster.self);
    const name = this.#names.of(other.id);
    if (terms.introduction === undefined) {
      reporter.reportOnce(describeFixedList(self, name));
      return "another protocol";
    }
    const here = writeSorted(pickSharedParameters(cluster.parameters.raft));
    const there = writeSorted(pickSharedParameters(terms.parameters));
    if (here === there) return null;
    const isLater = gate.incarnation > other.incarnation;
    const remedy = "Start all processes with the same parameters. Do not wait for isReady in between.";
    if (isLater) reporter.reportOnce(describeOtherSetting("parameters", { self, other: name, here, there }, remedy));
    return "other parameters";
  }

  /** A refused call is repeated. So a rival that has had time for two further calls is gone. */
  #reportRival(process: ProcessId): void {
    const { ask, clock, network } = this.#parts;
    const forget = (): void => {
      this.#stopTimers.delete(process);
      ask({ type: "rivalGone", process } satisfies HostRequest);
    };
    this.#stopTimers.get(process)?.();
    this.#stopTimers.set(process, clock.arm(2 * network.meetingMs, forget));
    ask({ type: "rivalMet", process } satisfies HostRequest);
  }

  /** Returns `false` if this process has no room for the name, or must not call the address. */
  #note([name, address]: Contact): boolean {
    if (!this.#names.mayAdd(name) || this.#services.addresses?.learn(name, address) === false) return false;
    this.#names.add(name);
    return true;
  }
}
