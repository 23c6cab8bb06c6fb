/**
 * Decides which processes take part in an election together: those with the same list, order and parameters.
 *
 * Two processes that differ exchange no messages, so each side could elect a leader. Three rules prevent that:
 *
 * - A process stays out while one in its list answers that it does not list this one.
 * - If the list or the parameters differ, the process that was started later stays out while the other one answers.
 * - If only the order differs, the order with a majority wins: see `one-order.ts`.
 *
 * For example, three processes get new parameters in a rolling restart, against the advice of the manual. The first two
 * stay out, and report why. The three elect again once the last one has the new parameters.
 */
import { writeSorted } from "../../../../spec/values.ts";
import type { ProcessId } from "../../../../spec/vocabulary.ts";
import type { Requirements } from "../../needs.ts";
import { Agreement, describeOtherOrder } from "../../one-order.ts";
import { findVoting, type Voting } from "../../voting.ts";
import type { Other } from "../connection.ts";
import { describeOtherSetting, HostError } from "../error.ts";
import type { Kept } from "../kept.ts";
import type { Names } from "../names.ts";
import type { Checked } from "../options.ts";
import { dependsOnOrder } from "../order.ts";
import { difference, type Terms } from "../terms.ts";

/** The decision about another process, from its terms. */
export interface Judgement {
  /** Why no messages are exchanged with it; `null` if they are. */
  readonly refusal: ReturnType<typeof difference>;
  /** Whether this process has to stay out of the election. */
  readonly staysOut: boolean;
  readonly error?: HostError;
  readonly warning?: HostError;
}

export class Admission {
  /** The list, as the terms and the file have it. */
  readonly lists: Pick<Terms, "members" | "order">;
  /** Whose votes count. */
  readonly voting: Voting;
  /** The parameters, as the terms have them. */
  readonly parameters: Pick<Terms, "parameters" | "allParameters">;
  /** Whether this boot needs a majority for its order, and the process has taken part with another list or order. */
  isReordering = false;
  readonly #self: ProcessId;
  readonly #names: Names;
  /** The wait for a majority with the same order; `null` if this boot needs none. */
  #agreement: Agreement | null = null;

  constructor({ id, ids, names, options, statedParameters }: Checked, requirements: Requirements) {
    const members = [...ids].sort((a, b) => a - b);
    this.lists = { members, ...(dependsOnOrder(requirements, ids) ? { order: ids } : {}) };
    this.voting = findVoting(requirements, members, options.parameters);
    this.parameters = { parameters: statedParameters, allParameters: options.parameters };
    this.#self = id;
    this.#names = names;
  }

  /** Whether this process has to hear from more processes before it takes part. */
  get mustWait(): boolean {
    return this.#agreement?.isReached === false;
  }

  /** Whether the process has taken part with another list, another order or other voters. */
  hasChanged(kept: Kept | null): boolean {
    if (kept?.durable === undefined) return false;
    const differs = (own: unknown, ...stored: readonly unknown[]): boolean =>
      own !== undefined && stored.some((each) => each !== undefined && writeSorted(each) !== writeSorted(own));
    if (kept.agreed !== undefined) {
      // A fixed list can keep out of the terms that a process has forgotten only by a later epoch.
      const { roster, forgotten } = kept.agreed.durable;
      return forgotten > 0 || differs(this.voting.voters, roster?.voters);
    }
    return (
      differs(this.lists.members, kept.members, ...(kept.former ?? [])) ||
      differs(this.lists.order, kept.order) ||
      differs(this.voting, kept.voting, ...(kept.formerVotings ?? []))
    );
  }

  /**
   * The process boots with the content of its file.
   *
   * @param hasEpochs - an algorithm without epochs does not guarantee a single leader, so it does not wait
   */
  boot(kept: Kept | null, hasEpochs: boolean): void {
    const isNew = kept?.durable === undefined || this.hasChanged(kept);
    // Some algorithms let a process lead before it has heard of any other.
    const waits = isNew && hasEpochs && this.lists.order !== undefined;
    this.#agreement = waits ? new Agreement(this.#self, this.lists.members) : null;
    this.isReordering = waits && kept?.durable !== undefined;
  }

  /** Checks the terms of another process. */
  judge(incarnation: number, other: Other, theirs: Terms): Judgement {
    const ours = { ...this.lists, ...this.parameters };
    const refusal = difference(ours, theirs);
    if (refusal === null) {
      this.#agreement?.hear(other.id, true);
      return { refusal, staysOut: false };
    }
    const nameOf = (process: ProcessId): string => this.#names.of(process);
    const pair = { self: nameOf(this.#self), other: nameOf(other.id) };
    if (refusal === "other order") {
      const error = describeOtherOrder(pair.self, ours.order!.map(nameOf), pair.other, theirs.order!.map(nameOf));
      return { refusal, staysOut: false, error };
    }
    const what = refusal === "other members" ? "members" : "parameters";
    // Two programs that start in the same millisecond have the same incarnation.
    const isLater = incarnation === other.incarnation ? this.#self > other.id : incarnation > other.incarnation;
    if (!isLater) {
      const warning = this.#describeSplit(what, pair.other);
      return { refusal, staysOut: false, warning };
    }
    const show = (terms: Pick<Terms, "members" | "parameters">): string =>
      writeSorted(what === "members" ? terms.members.map(nameOf) : terms.parameters);
    const remedy = `This process takes no part while that one runs. Stop all processes, and then start them with the same ${what}, protocol and version of the package.`;
    const error = describeOtherSetting(what, { ...pair, here: show(ours), there: show(theirs) }, remedy);
    return { refusal, staysOut: true, error };
  }

  /** The error about a listed process that does not list this one. */
  describeUnlisted(by: ProcessId): HostError {
    const what = `process ${this.#names.of(this.#self)} is not in the list of process ${this.#names.of(by)}`;
    const remedy =
      "This process takes no part while that one runs. Stop all processes, and then start them with the same list.";
    return new HostError("members", `${what}\n${remedy}`);
  }

  #describeSplit(code: "members" | "parameters", other: string): HostError {
    return new HostError(
      code,
      `process ${this.#names.of(this.#self)} has met process ${other}, which has other ${code}: two groups may each elect a leader, even in the same epoch\nStop all processes, and then start them with the same settings.`,
    );
  }
}
