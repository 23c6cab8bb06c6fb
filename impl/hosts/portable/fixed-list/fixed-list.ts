/**
 * The membership of a process that was given an `algorithm`: it counts by the list in its options. The manual asks for
 * a stop of all processes before a change. The waits here keep the rolling changes of earlier releases working.
 */

import { fillParameters } from "../../../../spec/parameters.ts";
import type { Leadership } from "../../../../spec/protocol.ts";
import type { Cluster, ProcessId } from "../../../../spec/vocabulary.ts";
import { findTraits } from "../../../algorithms/requirements.ts";
import { restrictCandidacy } from "../../candidacy.ts";
import { raised, startsFromDisk } from "../../first-epoch.ts";
import { pace } from "../../pacing.ts";
import type { Objection } from "../../refused-messages.ts";
import type { ConnectionRefusal, Other } from "../connection.ts";
import { describeRepeatedEpochs } from "../error.ts";
import type { Frame } from "../frames.ts";
import { mostWaiting } from "../limits.ts";
import type { Membership, Parts, Start } from "../membership.ts";
import type { Checked } from "../options.ts";
import { arrangeCluster } from "../order.ts";
import type { News } from "../pulse.ts";
import type { Terms } from "../terms.ts";
import { Admission } from "./admission.ts";
import { Revival } from "./revival.ts";
import { Skips } from "./skips.ts";

export class FixedList implements Membership {
  /** It changes when a process that has kept its earlier list of processes takes the new one. */
  cluster: Cluster;
  readonly #options: Checked["options"];
  readonly #parts: Parts;
  readonly #admission: Admission;
  readonly #revival: Revival;
  readonly #skips: Skips;
  /** While this boot has met the others and waits for enough of them: the messages that have arrived. */
  #early: { readonly frame: Frame; readonly atMs: number }[] | null = null;
  /** The processes that this boot would like to reach before it starts. */
  #awaited: readonly ProcessId[] = [];

  constructor({ options, id, ids, names }: Checked, cluster: Cluster, parts: Parts) {
    this.cluster = cluster;
    this.#options = options;
    this.#parts = parts;
    // Earlier releases compare the parameters as they were given.
    const fill = (given: unknown): unknown => fillParameters(options.algorithm.protocol, given);
    this.#admission = new Admission(id, ids, options.parameters, names, parts.requirements, fill);
    this.#revival = new Revival(id);
    this.#skips = new Skips(parts.requirements);
  }

  get news(): Omit<News, "reigns"> {
    const { lifecycle, premises } = this.#parts;
    return { abstains: !lifecycle.mayLead, highestEpoch: Math.max(premises.highestEpoch, this.#skips.own) };
  }

  boot(isOutdated: () => boolean): void {
    const { requirements, clock, files, gate, lifecycle, network, premises, reporter } = this.#parts;
    const { algorithm } = this.#options;
    const { kept } = files;
    const mayBeUp = gate.wereConnected ?? this.cluster.processes;
    premises.hear(kept?.highestEpoch ?? 0);
    const hasEpochs = this.#epoch !== null;
    this.#admission.boot(kept, hasEpochs, hasEpochs || algorithm.epochs?.durable !== undefined);
    this.#guardEpochs();
    const { change, lists, order, mustWait, voting } = this.#admission;
    this.cluster = arrangeCluster(algorithm, { ...this.cluster, processes: order });
    // A protocol that declares nothing starts at once, as programs of earlier releases expect.
    const needsAnswers = requirements.needs.includes("answers in time") && requirements.isAssumed !== true;
    const mayBeUnfit = requirements.needs.includes("fit to lead") && lifecycle.hasFailed;
    this.#awaited = needsAnswers || mayBeUnfit ? mayBeUp.filter((other) => other !== this.cluster.self) : [];
    if (change === null && !mustWait && this.#awaited.length === 0) {
      this.#start([]);
      return;
    }
    if (change !== null || mustWait) {
      reporter.log(
        change === null
          ? "this process waits for a majority that lists the processes in the same order"
          : "the list of processes or voters has changed: this one waits for a majority of the earlier list to have the new one",
      );
    }
    // The others must know that this process has a new list before it takes part.
    const moved = { durable: undefined, ...kept, incarnation: gate.incarnation, members: lists.members, voting };
    const former = change === null ? {} : { former: change.former, formerVotings: change.formerVotings };
    files.save({ ...moved, ...former }, () => {
      if (isOutdated()) return;
      this.#early = [];
      clock.arm(network.meetingMs, () => {
        this.#awaited = [];
        this.#startIfSafe();
      });
      network.open(moved.incarnation);
      this.#startIfSafe();
    });
  }

  stop(): void {
    this.#early = null;
    this.#revival.stop();
  }

  describeTerms(): Omit<Terms, "beatMs"> {
    return { ...this.#admission.terms(this.#epoch), ...this.#highest };
  }

  judge(other: Other, terms: Terms | null): ConnectionRefusal | null {
    const { gate, premises, reporter, runSoon, warnOnce } = this.#parts;
    if (terms === null) {
      // Version 0.1.0-79de08a does not say its epoch. To wait for that would leave the cluster without a leader.
      this.#revival.meet(other.id, 0);
      return null;
    }
    const split = this.#admission.describeRisk(other.id, terms);
    if (split !== null) warnOnce(split);
    const { refusal, error } = this.#admission.judge(gate.incarnation, other, terms);
    // Otherwise processes with this list could elect one of them, in addition to the leader of the list in use.
    if (error !== null && refusal === "other members") gate.pause();
    if (error !== null) reporter.reportOnce(error);
    if (refusal === null) {
      this.#revival.meet(other.id, terms.epoch ?? 0);
      premises.hear(terms.highestEpoch ?? 0);
      premises.meet(terms.epoch ?? 0);
    }
    // The terms of a process that is refused may also allow a change of the list.
    runSoon(() => this.#startIfSafe());
    return refusal;
  }

  read({ content }: Frame): { readonly message: unknown } | null {
    return this.#options.isMessage(this.cluster, content) ? { message: content } : null;
  }

  get objection(): Objection {
    return {
      code: "message",
      reason: "isMessage returns false for them, so they are lost",
      remedy:
        "If you have changed the messages of the algorithm, change their test, too. Give every process an isMessage that accepts all that the others send.",
    };
  }

  allows(): boolean {
    return true;
  }

  review(leadership: Leadership): Leadership {
    return this.#revival.judge(leadership, this.#admission.voting);
  }

  explainWait(): string | null {
    return this.#admission.explainWait();
  }

  hear({ reigns, highestEpoch }: News): void {
    const { gate, premises, findLeadership } = this.#parts;
    if (reigns) this.#stayOutIfUnfit();
    premises.hear(highestEpoch);
    if (this.#skips.hear(highestEpoch, findLeadership(), this.cluster)) gate.reboot();
  }

  noteConnections(): void {
    this.#confirmLead();
    this.#startIfSafe();
  }

  noteUnlisted(): void {
    this.#parts.warnOnce(this.#admission.describeUnlisted());
  }

  keep(frame: Frame): void {
    if (this.#early !== null && this.#early.length < mostWaiting) this.#early.push({ frame, atMs: performance.now() });
  }

  /** The latest epoch that this process knows; `null` if its algorithm has none. */
  get #epoch(): number | null {
    const { protocol } = this.#options.algorithm;
    const { kept } = this.#parts.files;
    const state =
      this.#parts.findHosted()?.state ??
      (kept === null ? protocol.init(this.cluster) : protocol.init(this.cluster, kept.durable));
    return protocol.leadership(this.cluster, state).epoch ?? null;
  }

  /** The highest epoch for the terms and the disk, if the algorithm needs it. */
  get #highest(): Pick<Terms, "highestEpoch"> {
    const { highestEpoch } = this.#parts.premises;
    return highestEpoch === 0 ? {} : { highestEpoch };
  }

  #startIfSafe(): void {
    const { gate, network, reporter, findHosted, stop } = this.#parts;
    const admission = this.#admission;
    if (gate.isClosed || gate.isResting) return;
    if (admission.mustMove && findHosted() !== null) {
      reporter.log("a majority of the new list of processes is ready: this one changes to it");
      stop();
      gate.boot();
    }
    const early = this.#early;
    if (early === null || admission.mustWait || !this.#awaited.every((other) => network.reaches(other))) return;
    this.#early = null;
    const start = (): void => {
      const oldestMs = performance.now() - network.mostAgeMs;
      this.#start(early.filter(({ atMs }) => atMs >= oldestMs).map(({ frame }) => frame));
    };
    if (admission.change === null) start();
    // A leader of the old list may not have noticed yet that it has lost its majority.
    else gate.restFor(1 / 3, start);
  }

  /** Starts the algorithm, and gives it the messages that have waited. */
  #start(frames: readonly Frame[]): void {
    this.#parts.start(() => this.#describeStart());
    if (this.#parts.gate.isClosed) return;
    if (this.#admission.change !== null || this.#skips.least > 0) this.#skips.note(this.#epoch ?? 0);
    for (const frame of frames) this.#parts.receive(frame);
  }

  #describeStart(): Start {
    const { requirements, files, lifecycle, premises, findHosted } = this.#parts;
    const { algorithm, firstEpoch } = this.#options;
    const { protocol } = algorithm;
    const { cluster } = this;
    const { kept } = files;
    const admission = this.#admission;
    const isIgnored =
      firstEpoch !== undefined &&
      (kept?.durable === undefined ? !startsFromDisk(protocol, cluster) : kept.ignoredEpoch === firstEpoch);
    const admitted = admission.firstEpoch(kept, isIgnored ? 0 : firstEpoch);
    const first = Math.max(admitted, premises.highestEpoch, this.#skips.least);
    const shifted = raised(algorithm, cluster, kept?.durable, first);
    const { storesDecision } = findTraits(requirements);
    // Two processes must not carry different decisions into the same later epoch.
    const isDropped = storesDecision && shifted !== kept?.durable;
    const durable = isDropped ? raised(algorithm, cluster, undefined, first) : shifted;
    if (storesDecision) this.#revival.start(protocol.leadership(cluster, protocol.init(cluster, durable)));
    return {
      protocol,
      cluster,
      durable,
      describeFile: (written) => ({
        ...(isIgnored ? { ignoredEpoch: firstEpoch } : {}),
        durable: written,
        ...admission.lists,
        voting: admission.voting,
        ...this.#highest,
      }),
      surround(given) {
        const findState = (): unknown => findHosted()?.state;
        const paced = pace(given, requirements, cluster, findState, () => Math.random());
        return restrictCandidacy(paced, () => lifecycle.mayLead);
      },
    };
  }

  /** A `firstEpoch` replaces the clock. However high it is, the removed processes may have passed it. */
  #guardEpochs(): void {
    const { change } = this.#admission;
    if (this.#options.firstEpoch === undefined || change === null) return;
    if (!change.awaitLatestEpoch()) this.#parts.warn(describeRepeatedEpochs());
  }

  /** Another process has a reign. One that could not work must not take the lead from it. */
  #stayOutIfUnfit(): void {
    const { requirements, gate, lifecycle } = this.#parts;
    if (this.#early === null || !requirements.needs.includes("fit to lead") || !lifecycle.abstains) return;
    gate.pause();
    // There is a leader, so the time without one counts anew.
    lifecycle.suspend();
    lifecycle.tell({ leader: null });
  }

  /** Reports a lead that was held back, once the others have confirmed it. */
  #confirmLead(): void {
    const { doubted } = this.#revival;
    if (doubted === null || this.#parts.findLeadership().epoch !== doubted.epoch) return;
    if (this.review(doubted).leader !== null) this.#parts.tell(doubted);
  }
}
