/** Introduces a process with agreed voters to the others, tells the reducer whom it meets, and learns where they are. */
import { writeSorted } from "../../../../spec/values.ts";
import type { Cluster, ProcessId } from "../../../../spec/vocabulary.ts";
import { epochAt } from "../../first-epoch.ts";
import {
  type Contact,
  haveOtherAddresses,
  type Introduction,
  pickSharedParameters,
} from "../../voters/introduction.ts";
import { isFoundedApart, isStranger } from "../../voters/rivals.ts";
import { isIndispensable, unite, wishOf } from "../../voters/roster.ts";
import type { HostRequest, Meeting, Roster, Voters } from "../../voters/vocabulary.ts";
import type { ConnectionRefusal, Other } from "../connection.ts";
import { describeOtherSetting } from "../error.ts";
import type { Parts } from "../membership.ts";
import { type Names, numberOf } from "../names.ts";
import type { Services } from "../services.ts";
import type { Terms } from "../terms.ts";
import { findVoting } from "../voting.ts";
import { describeFixedList, describeFoundedApart, describeOtherAddresses, explainOldFiles } from "./reports.ts";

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
  /**
   * The listed processes that were lately refused as strangers. Each is an *outsider* if it belongs to another cluster
   * at the same addresses, and has this process neither in its list nor among its voters.
   */
  readonly #strangers = new Map<ProcessId, { readonly isOutsider: boolean }>();

  constructor(names: Names, services: Services, parts: Parts, look: () => Standing) {
    this.#names = names;
    this.#services = services;
    this.#parts = parts;
    this.#look = look;
  }

  /** The contacts of those processes whose names are known. */
  listContacts(processes: readonly ProcessId[]): readonly Contact[] {
    const known = processes.filter((process) => this.#names.has(process)).map((process) => this.#names.of(process));
    return known.map((name) => [name, this.#services.addresses?.find(name) ?? null]);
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
    const { network, reporter, requirements, warnOnce } = this.#parts;
    const { cluster, roster } = this.#look();
    const { identity, isNew, listed, reached } = introduction;
    const contact = listed.find(([name]) => numberOf(name) === other);
    if (contact === undefined) return "garbage";
    if (hasDialled) this.#reached.set(other, terms.token);
    const self = this.#names.of(cluster.self);
    const ours = this.introduce(other);
    const members = unite(listed.map(([name]) => numberOf(name)));
    const wasCalledBack = hasDialled ? reached === network.token : ours.reached === terms.token;
    const meeting: Meeting = {
      process: other,
      identity,
      isNew,
      wish: findVoting(requirements, members, terms.parameters).voters,
      term: terms.epoch ?? 0,
      wasCalled: hasDialled,
      isMutual: wasCalledBack || this.#services.transport.connectsToAll !== true,
      hasOtherAddresses: haveOtherAddresses(ours.listed, listed, hasDialled ? contact[0] : self),
      connected: network.connected,
      clock: epochAt(Date.now()),
    };
    const isApart = isFoundedApart(roster, identity);
    const apart = isApart ? describeFoundedApart(self, contact[0], this.#nameLearner(meeting, contact[0])) : null;
    if (apart !== null) warnOnce(apart);
    if (isStranger(roster, meeting)) {
      reporter.lastRefusal = (apart ?? describeOtherAddresses(self, contact[0])).message;
      const knowsSelf = members.includes(cluster.self) || terms.members.includes(cluster.self);
      const isOutsider = isApart && !knowsSelf && !meeting.hasOtherAddresses;
      if (cluster.processes.includes(other)) this.#strangers.set(other, { isOutsider });
      this.#reportStranger(meeting);
      return "another cluster";
    }
    this.#strangers.delete(other);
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

  /**
   * Why nobody leads, a line break, and the remedy, if the files of this process keep it out of the cluster in its list;
   * otherwise `null`. The remedy gives up these files, so it needs three facts:
   *
   * - The process knows no leader. The caller only asks after some time without one.
   * - Its list has no majority without the outsiders, so the cluster in its files cannot be the one in its list.
   * - No stranger knows it. So it is no voter there, and nobody calls it: the clusters cannot be about to unite.
   */
  explainOldFiles(): string | null {
    const { cluster } = this.#look();
    const strangers = [...this.#strangers.keys()];
    const areOutsiders = [...this.#strangers.values()].every(({ isOutsider }) => isOutsider);
    if (strangers.length === 0 || !areOutsiders || !isIndispensable(wishOf(cluster), strangers)) return null;
    return explainOldFiles(this.#names.of(cluster.self), this.#names.list(strangers));
  }

  /** The algorithm has stopped, and with it the timers that forget strangers. */
  stop(): void {
    this.#strangers.clear();
  }

  /** The name of this process or of the one that it meets, if only that one is a learner by its own options. */
  #nameLearner({ process, wish }: Meeting, name: string): string | null {
    const { cluster } = this.#look();
    const isSelf = !wishOf(cluster).includes(cluster.self);
    const isOther = !wish.includes(process);
    if (isSelf === isOther) return null;
    return isSelf ? this.#names.of(cluster.self) : name;
  }

  /** A refused call is repeated. So a stranger that has had time for two further calls is gone. */
  #reportStranger(meeting: Meeting): void {
    const { ask, clock, network } = this.#parts;
    const { process } = meeting;
    const forget = (): void => {
      this.#stopTimers.delete(process);
      this.#strangers.delete(process);
      ask({ type: "strangerGone", process } satisfies HostRequest);
    };
    this.#stopTimers.get(process)?.();
    this.#stopTimers.set(process, clock.arm(2 * network.meetingMs, forget));
    ask({ type: "stranger", meeting } satisfies HostRequest);
  }

  /** Returns `false` if this process has no room for the name, or must not call the address. */
  #note([name, address]: Contact): boolean {
    if (!this.#names.mayAdd(name) || this.#services.addresses?.learn(name, address) === false) return false;
    this.#names.add(name);
    return true;
  }
}
