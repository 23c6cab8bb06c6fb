/** The membership of the default algorithm. The reducer in `impl/hosts/voters` decides; this connects it to the process. */
import type { RaftProduction } from "../../../../spec/algorithms/raft-production/vocabulary.ts";
import type { Event } from "../../../../spec/event.ts";
import type { Leadership, Protocol } from "../../../../spec/protocol.ts";
import type { Cluster, ProcessId, Ticks, Vocabulary } from "../../../../spec/vocabulary.ts";
import { findTraits } from "../../../algorithms/requirements.ts";
import { dropUndefinedIn } from "../../as-checked.ts";
import { type ReadClock, watchClock } from "../../clock-epochs.ts";
import { type Paced, pace } from "../../pacing.ts";
import type { Objection } from "../../refused-messages.ts";
import type { Surroundings } from "../../runner.ts";
import { isVotersMessage } from "../../voters/messages.ts";
import { isFoundedApart, mayHaveRival } from "../../voters/rivals.ts";
import { isEligible, isSameList, listMembers, wishOf } from "../../voters/roster.ts";
import type { Boot, HostRequest, Voters, VotersDurable, VotersMessage, VotersState } from "../../voters/vocabulary.ts";
import { agreedVoters } from "../../voters/voters.ts";
import type { ConnectionRefusal, Other } from "../connection.ts";
import type { Frame } from "../frames.ts";
import type { Membership, Parts } from "../membership.ts";
import { drawToken, type Names, numberOf } from "../names.ts";
import type { Checked } from "../options.ts";
import type { News } from "../pulse.ts";
import type { Services } from "../services.ts";
import type { MembershipTerms, Terms } from "../terms.ts";
import { hostTime } from "../time.ts";
import { describeFile, readDurable } from "./file.ts";
import { Reception } from "./reception.ts";
import { Removal } from "./removal.ts";
import { describeOverride, explainRivals, explainVoters, nobodyMayLead } from "./reports.ts";
import { quietTicks, Settling } from "./settling.ts";

const requestsOfPrograms: readonly RaftProduction["Request"]["type"][] = ["appended", "campaign", "resign", "transfer"];

/** A process reads its clock before it answers these, so that a candidate with a wrong clock learns the right epoch. */
const beforeCampaigns: readonly VotersMessage["type"][] = ["Hello", "RequestPreVote", "TimeoutNow"];

export class AgreedVoters implements Membership {
  readonly cluster: Cluster<RaftProduction>;
  readonly #settling: Settling;
  readonly #names: Names;
  readonly #parts: Parts;
  readonly #reception: Reception;
  readonly #removal: Removal;
  readonly #findEpoch: ReadClock;
  /** The cluster of the reducer in this boot. */
  #booted: Cluster<Voters>;
  /** The processes that this boot has met. */
  readonly #met = new Set<ProcessId>();
  /** Those of them that knew no cluster then, and have reported none since. */
  readonly #newcomers = new Set<ProcessId>();
  /** The voters on the disk; none before the first roster is saved. */
  #voters: readonly ProcessId[] = [];
  /** Whether this boot has known no leader yet, and the first calls to and from the others may still be on their way. */
  #isSearching = false;
  /** The wish in the last heartbeat; `null` before the first. */
  #wishOfLeader: readonly ProcessId[] | null = null;

  constructor({ options, names, tickMs }: Checked, cluster: Cluster, services: Services, parts: Parts) {
    this.cluster = cluster as Cluster<RaftProduction>;
    this.#names = names;
    this.#parts = parts;
    // With `firstEpoch`, a wrong clock does no harm.
    this.#findEpoch = watchClock(hostTime, options.firstEpoch === undefined ? parts.warn : () => {});
    this.#booted = this.#configure({
      firstEpoch: options.firstEpoch ?? null,
      mayOverride: options.allowTwoLeadersOnRemoval === true,
    });
    const wait = (then: () => void): (() => void) => parts.clock.arm(quietTicks * tickMs, then);
    this.#removal = new Removal(cluster);
    this.#settling = new Settling(cluster.self, wishOf(this.#booted), wait, () =>
      this.#removal.isAwaited(this.#voters),
    );
    this.#reception = new Reception(names, services, parts, () => ({ cluster: this.#booted, roster: this.#roster }));
  }

  get isSettling(): boolean {
    return !this.#settling.isOver;
  }

  get awaitsAll(): boolean {
    const reached = [this.cluster.self, ...this.#parts.network.connected];
    return this.#state?.roster === null && wishOf(this.#booted).some((voter) => !reached.includes(voter));
  }

  get news(): Omit<News, "reigns"> {
    return { abstains: !this.#parts.lifecycle.mayLead || !isEligible(this.#booted), highestEpoch: 0 };
  }

  boot(): void {
    const { clock, files, network, start } = this.#parts;
    const cluster = this.#configure(this.#booted.parameters);
    const { raft: _, ...voters } = cluster.parameters;
    this.#booted = cluster;
    this.#reception.learn(files.kept?.agreed?.contacts ?? []);
    this.#isSearching = true;
    clock.arm(network.meetingMs, () => {
      this.#isSearching = false;
    });
    start(() => ({
      protocol: dropUndefinedIn(agreedVoters as unknown as Protocol),
      cluster,
      durable: readDurable(cluster, files.kept),
      voters,
      describeFile: (durable: VotersDurable) =>
        describeFile(durable, this.#reception.listContacts(durable.roster?.voters ?? [])),
      surround: (given) => this.#surround(given),
    }));
    this.noteMayLead();
  }

  leave(): Promise<void> | null {
    const { self } = this.cluster;
    const { leader } = this.#parts.findLeadership();
    const isUnwanted = this.#voters.includes(self) && this.#wishOfLeader?.includes(self) === false;
    if (leader === null || leader === self || !isUnwanted) return null;
    this.#ask({ type: "permit", mayLead: false });
    return this.#settling.whenRemoved();
  }

  lose(other: ProcessId): void {
    this.#ask({ type: "disconnected", process: other });
  }

  stop(): void {
    this.#settling.stop();
    this.#reception.stop();
    this.#met.clear();
    this.#newcomers.clear();
  }

  describeTerms(to: ProcessId): MembershipTerms {
    return {
      members: listMembers(this.#booted, this.#roster),
      parameters: this.cluster.parameters,
      epoch: this.#state?.core.term ?? 0,
      introduction: this.#reception.introduce(to),
    };
  }

  judge(other: Other, terms: Terms, hasDialled: boolean): ConnectionRefusal | null {
    const { introduction } = terms;
    const foreign = introduction && this.#reception.judgeIdentity(other.id, terms, introduction, hasDialled);
    return foreign ?? this.#reception.judgeSettings(other, terms);
  }

  meet(other: ProcessId, terms: Terms): void {
    const { listed, unlisted, isNew } = terms.introduction!;
    this.#met.add(other);
    if (isNew) this.#newcomers.add(other);
    const list = listed.map(([name]) => numberOf(name));
    this.#removal.noteList(other, list);
    this.#reception.learn([...listed, ...unlisted]);
    this.#callVoters();
    this.#ask({ type: "connected", process: other });
  }

  read({ content }: Frame): { readonly message: VotersMessage } | null {
    return isVotersMessage(this.#booted, content) ? { message: content } : null;
  }

  prepare(event: Event<Vocabulary>): void {
    const input = event as Event<Voters>;
    if (input.type === "request" && input.request.type === "campaign") this.#readClock();
    if (input.type !== "receive") return;
    const { type, report } = input.message;
    if (beforeCampaigns.includes(type)) this.#readClock();
    if (report.roster !== null) this.#newcomers.delete(input.from);
    const mustHandOver = type === "AppendEntriesResponse" && this.#removal.needsHandover(input.from, this.#voters);
    if (mustHandOver) this.#parts.runSoon(() => this.#parts.handOver(input.from));
    // One of the two has joined a cluster since they connected. Their next call is refused, and reports that.
    const isForeign = isFoundedApart(this.#roster, report.roster?.identity ?? null);
    if (isForeign) this.#parts.runSoon(() => this.#parts.network.hangUp(input.from));
  }

  get objection(): Objection {
    return {
      code: "message",
      reason: "the default algorithm has no such messages, so they are lost",
      remedy: "If that process runs a changed algorithm, give all processes the same algorithm and isMessage.",
    };
  }

  allows(request: unknown): boolean {
    return requestsOfPrograms.includes(Object(request).type);
  }

  review(leadership: Leadership): Leadership {
    if (leadership.leader !== null) this.#isSearching = false;
    this.#settling.note(leadership.leader, this.#voters);
    return leadership;
  }

  explainWait(): string | null {
    const { network, reporter } = this.#parts;
    const { connected } = network;
    const allAbstain =
      this.news.abstains && connected.length > 0 && connected.every((other) => network.isAbstaining(other));
    const foreign = explainRivals(this.#booted, this.#state, this.#names);
    if (foreign !== null) return foreign;
    const reason =
      explainVoters(this.#booted, this.#state, connected, this.#names) ?? (allAbstain ? nobodyMayLead : null);
    return reason === null || reporter.lastRefusal === ""
      ? reason
      : `${reason} The last error was: ${reporter.lastRefusal}`;
  }

  noteMayLead(): void {
    this.#ask({ type: "permit", mayLead: this.#parts.lifecycle.mayLead });
  }

  get #state(): VotersState | null {
    return (this.#parts.findHosted()?.state ?? null) as VotersState | null;
  }

  get #roster(): VotersState["roster"] {
    return this.#state?.roster ?? null;
  }

  /** The reducer reads `clock` only if it has no roster, and so knows no epoch. */
  #configure({ firstEpoch, mayOverride }: Pick<Boot, "firstEpoch" | "mayOverride">): Cluster<Voters> {
    const boot = { identity: drawToken(), clock: this.#findEpoch(0), firstEpoch, mayOverride };
    const parameters = { raft: this.cluster.parameters, ...boot };
    return { ...this.cluster, parameters };
  }

  #ask(request: HostRequest): void {
    this.#parts.ask(request);
  }

  #readClock(): void {
    const state = this.#state;
    const known = state === null ? 0 : Math.max(state.core.term, state.floor);
    this.#ask({ type: "clock", epoch: this.#findEpoch(known) });
  }

  #surround(given: Surroundings<Vocabulary>): Paced {
    const findCore = (): unknown => this.#state?.core;
    const paced = pace(given, this.#parts.requirements, this.cluster, findCore, () => Math.random());
    return {
      ...paced,
      note: (entry) => {
        const message =
          entry.type === "step" && entry.event.type === "receive" ? (entry.event.message as VotersMessage) : null;
        if (message?.type === "AppendEntries") this.#wishOfLeader = message.report.wish;
        paced.note(entry);
      },
      noteRefusals: (refusals) => {
        // The first voters may not be on the disk yet.
        const voters = this.#voters.length > 0 ? this.#voters : wishOf(this.#booted);
        paced.noteRefusals?.({ ...refusals, voters });
      },
      withholds: (event) => event.type === "receive" && this.#wouldOverlap(event.from, event.message),
      write: (durable: VotersDurable, done) =>
        paced.write(durable, () => {
          this.#noteVoters(durable.roster?.voters ?? []);
          done();
        }),
      send: (to, incarnation, message: VotersMessage) => {
        // A process that was not met may belong to another cluster. Raft repeats what matters.
        if (this.#met.has(to) && !this.#mayMislead(to, message)) paced.send(to, incarnation, message);
      },
      arm: (timer, ticks, ring) =>
        timer === "election" ? this.#armElection(paced, given, ticks, ring) : paced.arm(timer, ticks, ring),
    };
  }

  /**
   * Whether a greeting could draw a process without files into the wrong cluster. It would keep that identity for good.
   * So a process leaves it to a leader or a candidate while it has a rival, or its first calls may yet find one. A learner
   * does not wait for those calls, since new voters would not wait for its answer, and could found a second cluster.
   */
  #mayMislead(to: ProcessId, { type, report }: VotersMessage): boolean {
    const isGreeting = type === "Hello" || type === "HelloResponse";
    if (!isGreeting || report.roster === null || !this.#newcomers.has(to)) return false;
    const isCalling = this.#isSearching && !this.#parts.network.hasTriedAll;
    return this.#reception.hasRival || (isCalling && report.wish.includes(this.cluster.self));
  }

  /** A process that is merely slow to connect must not count as silent. To the reducer, the timer is then late. */
  #armElection(paced: Paced, unpaced: Surroundings<Vocabulary>, ticks: Ticks, ring: () => void): () => void {
    const { network } = this.#parts;
    let stopWaiting = (): void => {};
    const ringOrWait = (): void => {
      const awaitsCalls = !network.hasTriedAll || mayHaveRival(this.#booted, this.#roster, network.connected);
      if (this.#isSearching && awaitsCalls) {
        stopWaiting = unpaced.arm("election", [0.25, 1], ringOrWait);
        return;
      }
      this.#readClock();
      ring();
    };
    const stop = paced.arm("election", ticks, ringOrWait);
    return () => {
      stop();
      stopWaiting();
    };
  }

  /**
   * Whether a message asks for a vote while the work of this process has yet to stop. During a removal, one restart can
   * cost the leader its majority. The next election then needs its vote, so it can keep two works apart.
   */
  #wouldOverlap(from: ProcessId, message: unknown): boolean {
    const { lifecycle, requirements } = this.#parts;
    if (lifecycle.holdsLead || !lifecycle.isWorking) return false;
    return findTraits(requirements).startRule!.findPlea(from, Object(message)) !== null;
  }

  /** These voters are on the disk now. */
  #noteVoters(voters: readonly ProcessId[]): void {
    const before = this.#voters;
    if (isSameList(voters, before)) return;
    this.#voters = voters;
    this.#settling.note(this.#parts.findLeadership().leader, this.#voters);
    this.#callVoters();
    this.#parts.reporter.log(`the voters are ${this.#names.list(voters)}`);
    if (this.#state?.purpose !== "override" || this.#roster?.version !== 0) return;
    const removed = before.filter((voter) => !this.#booted.processes.includes(voter));
    this.#parts.warn(describeOverride(this.#names, removed));
  }

  /** Only a voter that was called may count as silent. It need not list this process, so it may never call by itself. */
  #callVoters(): void {
    this.#parts.network.callAlso(this.#voters.filter((voter) => this.#names.has(voter)));
  }
}
