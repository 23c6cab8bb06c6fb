/**
 * Decides which processes take part in an election together: those with the same list of processes
 * and the same parameters. If two processes differ, they exchange no messages, and the one that was
 * started later reports an error.
 */
import { writeSorted } from "../../../../spec/values.ts";
import type { ProcessId } from "../../../../spec/vocabulary.ts";
import { epochAt } from "../../first-epoch.ts";
import type { Requirements } from "../../needs.ts";
import { Agreement, describeOtherOrder } from "../../one-order.ts";
import type { Other } from "../connection.ts";
import { describeIgnoredNames, describeOtherSetting, HostError } from "../error.ts";
import type { Kept } from "../kept.ts";
import { differOnlyInNames } from "../named-parameters.ts";
import type { Names } from "../names.ts";
import { dependsOnOrder } from "../order.ts";
import { difference, type Terms } from "../terms.ts";
import { findVoting, type Voting } from "../voting.ts";
import { Change, Shrink } from "./change.ts";

/** The decision about another process, from its terms. */
export interface Judgement {
  /** Why no messages are exchanged with it; `null` if they are. */
  readonly refusal: ReturnType<typeof difference>;
  /** The error for the user of the process that was started later; `null` if that is the other one. */
  readonly error: HostError | null;
}

export class Admission {
  readonly #self: ProcessId;
  /** The processes of the options, as listed and in ascending order. */
  readonly #listed: readonly ProcessId[];
  readonly #wanted: readonly ProcessId[];
  readonly #names: Names;
  readonly #parameters: unknown;
  /** Adds the defaults to the parameters of this process or of another one. */
  readonly #fill: (parameters: unknown) => unknown;
  readonly #requirements: Requirements;
  /** The processes with which this one takes part, as listed. */
  #order: readonly ProcessId[];
  /** Whether the disk or another process had the same list of processes. */
  #isKnown = false;
  #change: Change | null = null;
  #shrink: Shrink | null = null;
  /** At the first start, the wait for a majority with the same order. */
  #agreement: Agreement | null = null;

  constructor(
    self: ProcessId,
    members: readonly ProcessId[],
    parameters: unknown,
    names: Names,
    requirements: Requirements,
    fill: (parameters: unknown) => unknown = (parameters) => parameters,
  ) {
    this.#fill = fill;
    this.#names = names;
    this.#self = self;
    this.#listed = members;
    this.#order = members;
    this.#wanted = sortList(members);
    this.#parameters = parameters;
    this.#requirements = requirements;
  }

  /** The processes with which this one takes part, as listed. */
  get order(): readonly ProcessId[] {
    return this.#order;
  }

  /** The list in use, as the terms and the disk have it. */
  get lists(): Pick<Terms, "members" | "order"> {
    const order = this.#order;
    return { members: sortList(order), ...(dependsOnOrder(this.#requirements, order) ? { order } : {}) };
  }

  /** Whose votes count with the list in use. */
  get voting(): Voting {
    return this.#findVoting(this.#order);
  }

  /** The change of the list or the voters that must end before this process takes part; `null` if there is none. */
  get change(): Change | null {
    return this.#change;
  }

  /** Whether this process has to hear from more processes before it takes part. */
  get mustWait(): boolean {
    return (this.#change?.isSafe ?? this.#agreement?.isReached) === false;
  }

  /** Why this process takes no part yet, a line break, and the remedy; `null` unless it waits for a change. */
  explainWait(): string | null {
    if (this.#change?.isSafe !== false) return null;
    const missing = this.#change.missing.map((process) => this.#names.of(process)).join(", ");
    return `its list of processes or voters has changed, and it waits for more of the earlier ones\nStart process ${missing} with the same processes and parameters. Do not wait for isReady in between.`;
  }

  /** Whether this process has kept its earlier list so far, and now has to boot with the new one. */
  get mustMove(): boolean {
    return this.#shrink?.isOver === true && this.#order !== this.#listed;
  }

  /**
   * The process boots with the content of its disk. An algorithm without epochs does not guarantee
   * a single leader, so it does not wait for a change.
   *
   * @param hasEpochs - whether the algorithm always knows an epoch
   * @param mayHaveEpochs - whether it knows one at least with a leader
   */
  boot(found: Kept | null, hasEpochs: boolean, mayHaveEpochs: boolean = hasEpochs): void {
    const kept = found?.durable === undefined ? null : found;
    const [self, wanted] = [this.#self, this.#wanted];
    this.#isKnown ||= kept?.members !== undefined;
    if (hasEpochs) this.#shrink ??= Shrink.of(self, kept, wanted);
    // The files of earlier releases do not have the order of the old list.
    const former = dependsOnOrder(this.#requirements, kept?.members ?? []) ? kept?.order : this.#shrink?.former;
    // With other voters, the old list would be a third group that can elect.
    const isSameVoting =
      kept?.voting === undefined || writeSorted(kept.voting) === writeSorted(this.#findVoting(former ?? []));
    const stays = this.#shrink?.isOver === false && former !== undefined && isSameVoting;
    if (!stays) this.#shrink = null;
    this.#order = stays ? former : this.#listed;
    this.#change = hasEpochs && !stays ? Change.of(self, kept, wanted, this.voting) : null;
    this.#agreement = null;
    if (!dependsOnOrder(this.#requirements, wanted) || !mayHaveEpochs || stays) return;
    // Some algorithms let a process lead before it has heard of any other.
    if (kept === null) this.#agreement = new Agreement(self, wanted);
    else if (
      kept.order !== undefined &&
      kept.members?.join() === wanted.join() &&
      kept.order.join() !== this.#listed.join()
    )
      this.#change ??= Change.ofOrder(self, wanted);
  }

  /**
   * The lowest epoch in which this process may take part.
   *
   * @param first - the lowest epoch that the user has set
   */
  firstEpoch(kept: Kept | null, first: number | undefined): number {
    const change = this.#change;
    // If the earlier epochs are not known, use the clock.
    const known = kept?.durable === undefined || change !== null ? epochAt(Date.now()) : 0;
    // There may still be a leader of the latest epoch, elected by the old list.
    return Math.max(first ?? known, change === null ? 0 : change.epoch + 1);
  }

  /** The terms that this process sends to the others. */
  terms(epoch: number | null): Omit<Terms, "beatMs"> {
    const next = this.#shrink === null ? {} : { next: this.#wanted };
    return { ...this.lists, parameters: this.#parameters, epoch, ...next };
  }

  /** Checks the terms of another process. */
  judge(incarnation: number, other: Other, theirs: Terms): Judgement {
    const ours = this.terms(null);
    const refusal = difference(ours, theirs);
    this.#shrink?.heard(other.id, theirs.next ?? theirs.members);
    if (refusal === null) {
      this.#isKnown = true;
      this.#change?.heard(other.id, theirs.epoch);
      this.#agreement?.hear(other.id, "same");
      return { refusal, error: null };
    }
    if (refusal === "other order") return { refusal, error: this.#describeOrders(other.id, theirs.order ?? []) };
    const what = refusal === "other members" ? "members" : "parameters";
    // A process that was running before, and has a new list, waits until the others have this list, too: see `Change`.
    const isWrong = incarnation > other.incarnation && (what === "parameters" || !this.#isKnown);
    if (!isWrong) return { refusal, error: null };
    const shown = (terms: Pick<Terms, "members" | "parameters">): string =>
      writeSorted(what === "members" ? terms.members.map((member) => this.#names.of(member)) : terms.parameters);
    const pair = { self: this.#names.of(this.#self), other: this.#names.of(other.id) };
    if (what === "parameters" && this.#readsNamesOtherwise(theirs))
      return { refusal, error: describeIgnoredNames(pair) };
    const error = describeOtherSetting(what, { ...pair, here: shown(ours), there: shown(theirs) });
    return { refusal, error };
  }

  /** The warning about a process that could elect another leader with these terms; `null` if it could not. */
  describeRisk(other: ProcessId, theirs: Terms): HostError | null {
    // Two processes on their way to the same shorter list have the same setting.
    const members = theirs.next ?? theirs.members;
    const name = `process ${this.#names.of(other)}`;
    const ofLists = difference({ ...this.lists, parameters: null }, { ...theirs, parameters: null });
    if (ofLists === "other order" || members.join() !== this.#wanted.join())
      return this.#describeSplit("members", `${name}, which has another list of processes`);
    const voting = findVoting(this.#requirements, members, this.#fill(theirs.parameters));
    if (writeSorted(voting) === writeSorted(this.#findVoting(members))) return null;
    return this.#describeSplit("parameters", `${name}, which has other voters or quorums`);
  }

  /** The warning about a process that lists this one, but is not listed here. Its name is not known. */
  describeUnlisted(): HostError {
    return this.#describeSplit("members", "a process that is not in its list");
  }

  /** An error shows names in place of numbers, so it would show the same parameters twice. */
  #readsNamesOtherwise({ parameters }: Terms): boolean {
    const ours = this.#fill(this.#parameters);
    const theirs = this.#fill(parameters);
    return writeSorted(ours) !== writeSorted(theirs) && differOnlyInNames(ours, theirs, this.#names);
  }

  #describeSplit(code: "members" | "parameters", whom: string): HostError {
    return new HostError(
      code,
      `process ${this.#names.of(this.#self)} has met ${whom}: two groups may each elect a leader, even in the same epoch\nStop all processes, and then start them with the same settings.`,
    );
  }

  #findVoting(processes: readonly ProcessId[]): Voting {
    return findVoting(this.#requirements, sortList(processes), this.#fill(this.#parameters));
  }

  #describeOrders(other: ProcessId, theirs: readonly ProcessId[]): HostError {
    const name = (process: ProcessId): string => this.#names.of(process);
    return describeOtherOrder(name(this.#self), this.#order.map(name), name(other), theirs.map(name));
  }
}

function sortList(processes: readonly ProcessId[]): readonly ProcessId[] {
  return [...processes].sort((a, b) => a - b);
}
