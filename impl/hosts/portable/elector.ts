import type { Leadership } from "../../../spec/protocol.ts";
import type { ProcessId } from "../../../spec/vocabulary.ts";
import type { Announcer } from "../announcer.ts";
import { Closable } from "../closable.ts";
import { recogniseCopies } from "../copies.ts";
import { formatMetrics, Meter } from "../metrics.ts";
import type { CallOptions, ElectionEvents, Leader, Participant, Reign, Work } from "../participant.ts";
import type { Counters } from "./counters.ts";
import { errorsOf } from "./error.ts";
import { Member } from "./member.ts";
import { listTraffic } from "./metrics.ts";
import type { Names } from "./names.ts";
import type { Checked } from "./options.ts";
import type { Services } from "./services.ts";
import { hostTime } from "./time.ts";

/** One process of an election. `Own` is `ReignWithEpoch` for the default algorithm. */
export class Elector<Own extends Reign<AbortSignal> = Reign<AbortSignal>>
  extends Closable
  implements Participant<AbortSignal>
{
  readonly id: ProcessId;
  readonly #announcer: Announcer<AbortSignal, Own>;
  readonly #member: Member;
  readonly #names: Names;
  readonly #cluster: string;

  /** @internal */
  constructor(checked: Checked, services: Services) {
    super();
    this.id = checked.id;
    this.#names = checked.names;
    this.#cluster = checked.cluster;
    const [meter, { report, fail, warn }] = [new Meter(hostTime.steadyMs), errorsOf(checked.options, checked.names)];
    this.#member = new Member(checked, services, { report: meter.count(report), fail: meter.count(fail), warn, meter });
    this.#announcer = this.#member.lifecycle.announcer as unknown as Announcer<AbortSignal, Own>;
  }

  /** The leader as this process knows it, and its epoch. */
  get leadership(): Leadership {
    this.#catchUp();
    return this.#member.leadership;
  }

  /** The name of the leader as this process knows it, from the options; `null` if it knows none, or is the leader without a reign. */
  get leaderName(): string | null {
    const { leader } = this.leadership;
    if (leader === this.id && this.#announcer.reign === null) return null;
    return leader === null ? null : this.nameOf(leader);
  }

  /**
   * The epoch in which this process leads, and a signal that aborts when it no longer leads; `null`
   * if it does not lead. Reading it checks the time, so a process that was paused for too long does
   * not find its old reign here.
   */
  get reign(): Own | null {
    this.#catchUp();
    return this.#announcer.reign;
  }

  /** The other processes to which there is a connection. */
  get connected(): readonly ProcessId[] {
    return this.#member.connected;
  }

  /** The name of a process from the options, by its number in `leadership` and in events. */
  nameOf(process: ProcessId): string {
    return this.#names.of(process);
  }

  /** The numbers of messages, writes and refusals so far. */
  get counters(): Counters {
    return this.#member.counters;
  }

  /**
   * The counters and the state of this process in the text format of Prometheus. Append them to the
   * response of your `/metrics`.
   */
  get metrics(): string {
    this.#catchUp();
    const families = [...this.#member.lifecycle.listMetrics(), ...listTraffic(this.connected.length, this.counters)];
    return formatMetrics(this.#cluster, this.nameOf(this.id), families);
  }

  /** For a probe that restarts the process: `false` only if it has stuck work, or has left after a fatal error. */
  get isLive(): boolean {
    this.#catchUp();
    return !this.#member.hasFatalError && !this.#member.lifecycle.isStuck;
  }

  /** For an alarm: `false` if this process takes no part, has stuck work, or has known no leader for too long. */
  get isHealthy(): boolean {
    this.#catchUp();
    return this.#member.lifecycle.isHealthy;
  }

  /**
   * For a rolling restart: `true` while this process is healthy and knows the leader, which may be itself. After a start
   * with another list, it first waits until the voters are those of that list, or have not changed for 4 ticks.
   */
  get isReady(): boolean {
    this.#catchUp();
    return this.#member.isReady;
  }

  /**
   * Calls `listener` on every event of this name, and at once if it already applies, until you call
   * the returned function.
   */
  on<Name extends keyof ElectionEvents<AbortSignal>>(
    name: Name,
    listener: (event: ElectionEvents<AbortSignal, Own>[Name]) => void,
  ): () => void {
    this.#catchUp();
    return this.#announcer.on(name, listener);
  }

  /**
   * Runs `work` each time this process becomes the leader, until it is closed: see `Participant`.
   *
   * @remarks
   * Without `onError`, an error of `work` is printed. The program continues, and another process
   * leads.
   */
  lead(work: Work<AbortSignal, Own>): Promise<void> {
    this.#catchUp();
    return this.#member.lifecycle.lead(work as Work<AbortSignal>);
  }

  /** Whether this process competes for the lead. A leader resigns if you set it to `false`: see `Participant`. */
  get mayLead(): boolean {
    return this.#member.lifecycle.mayLead;
  }

  set mayLead(mayLead: boolean) {
    this.#member.setMayLead(mayLead);
  }

  /** Waits until a leader is known, and calls `call` once with it: see `Participant`. */
  withLeader<Result>(
    call: (leader: Leader<AbortSignal> & Own) => Result,
    options?: CallOptions<AbortSignal>,
  ): Promise<Awaited<Result>> {
    return this.#member.lifecycle.withLeader(call as (leader: Leader<AbortSignal>) => Result, options);
  }

  /** Waits until this process leads. The result is `null` if it is closed before that. */
  whenLeader(): Promise<Own | null> {
    this.#catchUp();
    return this.#announcer.whenLeader();
  }

  /**
   * Sends a request of the protocol to the process.
   *
   * @remarks
   * A request that gives up the lead, such as `{ type: "transfer", to }`, acts as `resign` does: the signal aborts, and
   * the algorithm gets the request when the work has ended. A transfer to a process that is not connected,
   * or whose `mayLead` is `false`, is ignored.
   *
   * If the successor does not take over, the old leader offers the lead to another process after 3¼ ticks, as it does
   * after `resign`. If that fails too, an ordinary election follows. `close` makes only one offer.
   */
  ask(request: unknown): void {
    try {
      this.#member.ask(request);
    } catch (error) {
      throw this.#names.showInError(error);
    }
  }

  /**
   * Gives up the lead if this process leads, once its work has ended: see `Participant`.
   *
   * @remarks
   * If the algorithm can transfer the lead, it is offered to the process with the highest priority among those that may
   * lead and answer. That one leads within a tick or two. If it does not, the next one gets the offer after 3 ticks.
   * This process keeps voting.
   *
   * Without a transfer, this process behaves as if it had crashed and restarted, which was explored for every algorithm
   * of the kit. It stops at once and stays silent for three times its longest timer, so that the others elect another
   * leader. Then it boots again. If a restart would harm the algorithm, the process keeps its state, and leads again
   * unless another one has taken over.
   */
  resign(): void {
    if (this.reign !== null) this.#member.lifecycle.resign();
  }

  /**
   * For tests of failures: drops all traffic between this process and these ones from now on. An
   * empty list ends this.
   */
  cutOff(processes: readonly ProcessId[]): void {
    this.#member.cutOff(processes);
  }

  /**
   * Leaves the election for good. Nothing in it keeps the program running any more.
   *
   * @returns once the work has ended or `graceMs` is over. If the algorithm can transfer the lead, it then
   * waits until another process leads, for at most 3 ticks. A voter that the leader does not list waits for its
   * removal, for at most 4 more ticks
   */
  close(): Promise<void> {
    return this.#member.lifecycle.close();
  }

  /** @internal */
  async begin(): Promise<void> {
    try {
      await this.#member.begin();
    } catch (error) {
      throw this.#names.showInError(error);
    }
  }

  /** Checks the time if this process leads, before it says so. */
  #catchUp(): void {
    if (this.#announcer.reign !== null) this.#member.catchUp();
  }
}

recogniseCopies(Elector, "Elector");
