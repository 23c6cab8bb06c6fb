/** Introduces a process with agreed voters to the others, decides whom it talks to, and learns where they are. */
import type { Cluster, ProcessId } from "../../../../spec/vocabulary.ts";
import { pickSharedParameters } from "../../voters/fixed.ts";
import { isSameList } from "../../voters/roster.ts";
import type { Roster, Voters } from "../../voters/vocabulary.ts";
import type { ConnectionRefusal, Other } from "../connection.ts";
import { describeOtherSetting } from "../error.ts";
import type { Parts } from "../membership.ts";
import { type Names, numberOf } from "../names.ts";
import type { Services } from "../services.ts";
import { canonical, type Terms } from "../terms.ts";
import { listMembers } from "./file.ts";
import { areFoundedApart, areStrangers, type Contact, type Introduction } from "./introduction.ts";
import { describeFixedList, describeFoundedApart, describeOtherAddresses } from "./reports.ts";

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
    const { network, reporter, warnOnce } = this.#parts;
    const { self, processes } = this.#look().cluster;
    const contact = introduction.listed.find(([name]) => numberOf(name) === other);
    if (contact === undefined) return "garbage";
    if (hasDialled) this.#reached.set(other, terms.token);
    const ours = { ...this.introduce(other), name: this.#names.of(self), token: network.token };
    const theirs = { ...introduction, name: contact[0], token: terms.token };
    const isApart = areFoundedApart(ours, theirs);
    if (isApart) warnOnce(describeFoundedApart(ours.name, theirs.name));
    const isStranger = hasDialled ? areStrangers(ours, theirs) : areStrangers(theirs, ours);
    // If only one of two processes can call, the name is all that there is to go by.
    if (isStranger && this.#services.transport.connectsToAll === true) {
      reporter.lastRefusal = (isApart ? describeFoundedApart : describeOtherAddresses)(ours.name, theirs.name).message;
      return "another cluster";
    }
    return processes.includes(other) || this.#note(contact) ? null : "stranger";
  }

  /** A process with a fixed list must have the same voters, and the same parameters throughout. */
  judgeSettings(other: Other, terms: Terms): ConnectionRefusal | null {
    const { gate, reporter, warnOnce } = this.#parts;
    const { cluster, roster } = this.#look();
    const self = this.#names.of(cluster.self);
    const name = this.#names.of(other.id);
    const isFixed = terms.introduction === undefined;
    if (isFixed && !(this.#names.has(other.id) && isSameList(terms.members, listMembers(cluster, roster)))) {
      const warning = describeFixedList(self, name);
      reporter.lastRefusal = warning.message;
      warnOnce(warning);
      return "other members";
    }
    const show = (parameters: unknown): string => canonical(isFixed ? parameters : pickSharedParameters(parameters));
    const here = show(cluster.parameters.raft);
    const there = show(terms.parameters);
    if (here === there) return null;
    const isLater = gate.incarnation > other.incarnation;
    if (isLater) reporter.reportOnce(describeOtherSetting("parameters", { self, other: name, here, there }));
    return "other parameters";
  }

  /** Returns `false` if this process has no room for the name, or must not call the address. */
  #note([name, address]: Contact): boolean {
    if (!this.#names.mayAdd(name) || this.#services.addresses?.learn(name, address) === false) return false;
    this.#names.add(name);
    return true;
  }
}
