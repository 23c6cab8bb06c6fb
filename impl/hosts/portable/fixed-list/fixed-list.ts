/**
 * The membership of a process that was given an `algorithm`: it counts by the list in its options. All processes stop
 * before that list changes. They then start in a later epoch, as after any stop of all: see `../../skips.ts`.
 */

import type { Leadership } from "../../../../spec/protocol.ts";
import type { Cluster, ProcessId } from "../../../../spec/vocabulary.ts";
import { findTraits } from "../../../algorithms/requirements.ts";
import { restrictCandidacy } from "../../candidacy.ts";
import { watchClock } from "../../clock-epochs.ts";
import { pace } from "../../pacing.ts";
import type { Objection } from "../../refused-messages.ts";
import { Revival } from "../../revival.ts";
import { Skips } from "../../skips.ts";
import type { ConnectionRefusal, Other } from "../connection.ts";
import type { Frame } from "../frames.ts";
import { mostWaiting } from "../limits.ts";
import type { Membership, Parts, Start } from "../membership.ts";
import type { Checked } from "../options.ts";
import type { News } from "../pulse.ts";
import type { MembershipTerms, Terms } from "../terms.ts";
import { hostTime } from "../time.ts";
import { Admission } from "./admission.ts";

export class FixedList implements Membership {
  readonly cluster: Cluster;
  readonly #options: Checked["options"];
  readonly #parts: Parts;
  readonly #admission: Admission;
  readonly #revival: Revival;
  readonly #skips: Skips;
  /** While this boot has met the others and waits for enough of them: the messages that have arrived. */
  #early: { readonly frame: Frame; readonly atMs: number }[] | null = null;
  /** The processes that this boot would like to reach before it starts. */
  #awaited: readonly ProcessId[] = [];
  /** Whether this boot would skip epochs, and still has time to learn from the others that it need not. */
  #isAsking = false;
  /** The processes because of which this one has left the election. The next boot looks for them before it starts. */
  readonly #opponents: Set<ProcessId> = new Set();

  constructor(checked: Checked, cluster: Cluster, parts: Parts) {
    this.cluster = cluster;
    this.#options = checked.options;
    this.#parts = parts;
    this.#admission = new Admission(checked, parts.requirements);
    this.#revival = new Revival(checked.id, this.#admission.voting);
    const { algorithm, firstEpoch } = checked.options;
    const { requirements, warn } = parts;
    const readClock = watchClock(hostTime, warn);
    this.#skips = new Skips({ algorithm, cluster, requirements, firstEpoch, readClock });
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
    this.#admission.boot(kept, this.#epoch !== null || algorithm.epochs?.durable !== undefined);
    const { mustWait } = this.#admission;
    const needsAnswers = requirements.needs.includes("answers in time");
    const mayBeUnfit = requirements.needs.includes("fit to lead") && lifecycle.hasFailed;
    const others = needsAnswers || mayBeUnfit ? mayBeUp.filter((other) => other !== this.cluster.self) : [];
    this.#awaited = [...others, ...this.#opponents];
    this.#isAsking = !this.#admission.hasChanged(kept) && this.#skips.mustAsk(kept?.durable);
    if (!mustWait && !this.#isAsking && this.#awaited.length === 0) {
      this.#start([]);
      return;
    }
    if (mustWait) reporter.log("this process waits for a majority that lists the processes in the same order");
    // The file keeps its list until the algorithm has started, so that a crash meanwhile does not hide a change.
    const { incarnation } = gate;
    files.save({ durable: undefined, ...kept, incarnation }, () => {
      if (isOutdated()) return;
      this.#early = [];
      clock.arm(network.meetingMs, () => {
        this.#awaited = [];
        this.#isAsking = false;
        this.#startIfSafe();
      });
      network.open(incarnation);
      this.#startIfSafe();
    });
  }

  stop(): void {
    this.#early = null;
    this.#revival.stop();
  }

  describeTerms(): MembershipTerms {
    const { lists, parameters } = this.#admission;
    return { ...lists, ...parameters, epoch: this.#epoch, ...this.#highest, ...this.#skips.terms };
  }

  judge(other: Other, terms: Terms): ConnectionRefusal | null {
    const { gate, premises, reporter, warnOnce } = this.#parts;
    const { refusal, staysOut, error, warning } = this.#admission.judge(gate.incarnation, other, terms);
    if (staysOut) this.#stayOut(other.id);
    if (error !== undefined) reporter.reportOnce(error);
    if (warning !== undefined) warnOnce(warning);
    if (refusal === null) {
      this.#revival.meet(other.id, terms.epoch ?? 0);
      this.#skips.meet(other.id, terms, this.#parts.files.kept?.durable);
      premises.hear(terms.highestEpoch ?? 0);
      premises.meet(terms.epoch ?? 0);
    }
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
    this.#skips.noteLeader(leadership);
    return this.#revival.judge(leadership);
  }

  hear({ reigns, highestEpoch }: News): void {
    const { gate, premises, findLeadership } = this.#parts;
    if (reigns) this.#stayOutIfUnfit();
    premises.hear(highestEpoch);
    if (this.#skips.hear(highestEpoch, findLeadership())) gate.reboot();
  }

  noteConnections(): void {
    const confirmed = this.#revival.confirm(this.#parts.findLeadership());
    if (confirmed !== null) this.#parts.tell(confirmed);
    this.#startIfSafe();
  }

  noteUnlisted(by: ProcessId): void {
    this.#stayOut(by);
    this.#parts.reporter.reportOnce(this.#admission.describeUnlisted(by));
  }

  noteOtherVersion(other: ProcessId): void {
    this.#stayOut(other);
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
    const { files, gate, network } = this.#parts;
    const early = this.#early;
    if (gate.isClosed || gate.isResting || early === null) return;
    if (this.#admission.mustWait || !this.#awaited.every((other) => network.reaches(other))) return;
    if (this.#isAsking && this.#skips.mustAsk(files.kept?.durable)) return;
    this.#early = null;
    const start = (): void => {
      const oldestMs = performance.now() - network.mostAgeMs;
      this.#start(early.filter(({ atMs }) => atMs >= oldestMs).map(({ frame }) => frame));
    };
    // The majority may have outvoted a process with the old order, which can still hold a lease.
    if (this.#admission.isReordering) gate.restFor(1 / 3, start);
    else start();
  }

  /** A process that this one refuses may have a leader, so this one must not elect another. */
  #stayOut(opponent: ProcessId): void {
    this.#opponents.add(opponent);
    this.#parts.gate.pause();
  }

  /** Starts the algorithm, and gives it the messages that have waited. */
  #start(frames: readonly Frame[]): void {
    this.#opponents.clear();
    this.#parts.start(() => this.#describeStart());
    if (this.#parts.gate.isClosed) return;
    for (const frame of frames) this.#parts.receive(frame);
  }

  #describeStart(): Start {
    const { requirements, files, lifecycle, premises, findHosted } = this.#parts;
    const { protocol } = this.#options.algorithm;
    const { cluster } = this;
    const admission = this.#admission;
    const durable = this.#skips.boot(files.kept?.durable, admission.hasChanged(files.kept), premises.highestEpoch);
    const { storesDecision } = findTraits(requirements);
    if (storesDecision) this.#revival.start(protocol.leadership(cluster, protocol.init(cluster, durable)));
    return {
      protocol,
      cluster,
      durable,
      describeFile: (written) => ({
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

  /** Another process has a reign. One that could not work must not take the lead from it. */
  #stayOutIfUnfit(): void {
    const { requirements, gate, lifecycle } = this.#parts;
    if (this.#early === null || !requirements.needs.includes("fit to lead") || !lifecycle.abstains) return;
    gate.pause();
    // There is a leader, so the time without one counts anew.
    lifecycle.suspend();
    lifecycle.tell({ leader: null });
  }
}
