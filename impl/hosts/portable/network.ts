/**
 * All connections of one process. It accepts those of processes with lower numbers, and opens those to higher ones.
 * If their lists may differ, the higher process also calls, since the lower one may not know of it.
 */

import type { ProcessId } from "../../../spec/vocabulary.ts";
import type { Refusals } from "../pacing.ts";
import { Audience } from "./audience.ts";
import { ClosedPorts } from "./closed-ports.ts";
import {
  Connection,
  type ConnectionRefusal,
  type ConnectionReports,
  type Other,
  type Party,
  silentBeats,
} from "./connection.ts";
import { describeTransportError, HostError } from "./error.ts";
import { type Frame, formatFrame } from "./frames.ts";
import { dialMs, mostCallMs, mostStartMs, waitAtMost } from "./limits.ts";
import { Link, type Retry } from "./link.ts";
import { drawToken, type Names } from "./names.ts";
import type { News } from "./pulse.ts";
import type { Terms } from "./terms.ts";
import { computeBeatMs } from "./ticks.ts";
import { hostTime } from "./time.ts";
import type { Channel, Transport } from "./transport.ts";
import { TwinCheck } from "./twin-check.ts";

/** The events of the network. */
export interface NetworkReports {
  meeting(other: ProcessId, incarnation: number): void;
  /** Messages can go to a process with these terms from now on. */
  met(other: ProcessId, terms: Terms): void;
  /** The connection to another process stands, or has ended. */
  changed(other: ProcessId, isConnected: boolean): void;
  /** After its connection has ended, the port of another process refuses a new one. */
  foundClosed(refusals: Refusals): void;
  /** Another process has sent its terms. Returns why it is refused, or `null`. */
  agreed(other: Other, terms: Terms, hasDialled: boolean): ConnectionRefusal | null;
  /** A listed process was refused, since its greeting or its terms are not those of this version. */
  misunderstood(other: ProcessId): void;
  /** Process `by` has refused this one for this reason. */
  turnedAway(by: ProcessId, why: string): void;
  message(frame: Frame): void;
  /** Another process has sent a pulse. */
  heard(news: News): void;
  /** Another process takes the messages of this one from now on. */
  welcomed(): void;
  refused(why: ConnectionRefusal): void;
  /** A listed process says that its own list lacks this one. */
  foundUnlisted(by: ProcessId): void;
  /** Another process answers at the address of this one. */
  foundTwin(): void;
  /** The transport has an error, after which it continues. */
  failed(error: Error): void;
}

/** The configuration of the network. */
export interface NetworkOptions {
  readonly self: ProcessId;
  readonly cluster: string;
  readonly names: Names;
  readonly protocol: string;
  /** The other processes. */
  readonly others: readonly ProcessId[];
  /** Whether further processes may connect. Their terms then decide. */
  readonly admitsUnlisted: boolean;
  readonly transport: Transport;
  /** The length of a tick in milliseconds. */
  readonly tickMs: number;
  /** The configuration of this process. */
  terms(to: ProcessId): Omit<Terms, "beatMs">;
  /** What the pulses of this process say. */
  news(): News;
  /** The maximum number of messages that wait for one process. */
  readonly queueMost: number;
  /** Whether messages are delivered however old they are. */
  readonly takesOld: boolean;
  /** Whether `foundClosed` is wanted. */
  readonly checksPorts: boolean;
}

/** The maximum number of connections whose other end has not identified itself. */
const mostStrangers = 64;

/** The number of beats after which a process asks again whether those without a connection list it. */
const knockBeats = 20;

/** The answer to a probe from a process that is not in a fixed list. */
const unlisted = "unlisted";

/** The reports of a connection that only carries a probe. */
const unheard: ConnectionReports = {
  ...{ message() {}, heard() {}, welcomed() {}, failed() {}, refused() {}, turnedAway() {}, closed() {}, drained() {} },
  greeted: () => "stranger",
  agreed: () => "stranger",
  misunderstood() {},
  observed: () => "stranger",
  probed: () => null,
};

export class Network {
  /** How old a message may become while it waits, in milliseconds. */
  readonly mostAgeMs: number;
  /** How long a process that runs may need to connect to a new one, in milliseconds. It may first have to give up on the last one. */
  readonly meetingMs: number;
  /** Tells this program from others with its name. */
  readonly token: string = drawToken();
  readonly audience: Audience;
  readonly #options: NetworkOptions;
  readonly #reports: NetworkReports;
  /** How often both ends of a connection send a sign of life, in milliseconds. */
  readonly #beatMs: number;
  readonly #links: Map<ProcessId, Link> = new Map();
  readonly #retry: Retry;
  /** The processes that this one calls although they are not listed. */
  #unlisted: readonly ProcessId[] = [];
  /** The connections that the process with the higher number has opened, and that may cross a call of the other. */
  readonly #reversed: WeakSet<Connection> = new WeakSet();
  readonly #strangers: Set<Connection> = new Set();
  /** All connections that are not closed. */
  readonly #connections: Set<Connection> = new Set();
  readonly #twins: TwinCheck;
  readonly #ports: ClosedPorts;
  readonly #knocks: Map<ProcessId, Connection> = new Map();
  #beats = 0;
  #party: Party | null = null;
  #stopBeating: (() => void) | null = null;
  #closing: Promise<void> | null = null;
  #cutOff: ReadonlySet<ProcessId> = new Set();

  constructor(options: NetworkOptions, reports: NetworkReports) {
    this.#options = options;
    this.#reports = reports;
    const { self, others, tickMs, cluster, names } = options;
    const retry = { leastMs: Math.max(5, Math.min(250, tickMs / 4)), mostMs: Math.max(20, Math.min(500, 10 * tickMs)) };
    this.#beatMs = computeBeatMs(tickMs);
    this.mostAgeMs = options.takesOld ? Number.POSITIVE_INFINITY : silentBeats * this.#beatMs;
    this.meetingMs = Math.max(silentBeats * this.#beatMs, dialMs) + retry.mostMs + 2 * this.#beatMs;
    this.#retry = { ...retry, waitsAtFirst: false };
    for (const other of others) this.#addLink(other);
    this.audience = new Audience(names, (process) => process === self || this.connected.includes(process));
    this.#ports = new ClosedPorts(
      self,
      (other) => (options.checksPorts ? options.transport.isRefused?.(names.of(other)) : undefined),
      (refusing, ms) => reports.foundClosed({ refusing, connected: this.connected, roundTripTicks: ms / tickMs }),
    );
    this.#twins = new TwinCheck(
      { cluster, self, name: names.of(self), token: this.token, beatMs: this.#beatMs },
      { connect: () => this.#connect(self), found: () => reports.foundTwin(), failed: (error) => this.#fail(error) },
    );
  }

  /** The number of messages that were dropped before they were sent. */
  get dropped(): number {
    return [...this.#links.values()].reduce((sum, { dropped }) => sum + dropped, 0);
  }

  /** The processes to which there is a connection. */
  get connected(): readonly ProcessId[] {
    return [...this.#links.values()].filter(({ connection }) => connection !== null).map(({ other }) => other);
  }

  /** Whether the first call to each process has succeeded or failed. */
  get hasTriedAll(): boolean {
    return [...this.#links.values()].every(({ other, isTried }) => isTried || !this.#calls(other));
  }

  /** Keeps calling these processes besides the listed ones, in place of those that were given before. */
  callAlso(processes: readonly ProcessId[]): void {
    const { self, others } = this.#options;
    const before = this.#unlisted;
    this.#unlisted = processes.filter((process) => process !== self && !others.includes(process));
    for (const other of this.#unlisted.filter((process) => !before.includes(process))) {
      const link = this.#links.get(other) ?? this.#addLink(other);
      if (this.#party !== null && link.connection === null && !this.#cutOff.has(other)) link.open();
    }
  }

  /** Whether messages to this process would be taken. */
  reaches(other: ProcessId): boolean {
    return this.#links.get(other)?.connection?.isWelcome === true;
  }

  /** Whether a process has sent the sign of life that was due last. */
  isAnswering(other: ProcessId): boolean {
    const connection = this.#links.get(other)?.connection;
    return connection != null && connection.silenceMs <= 1.5 * this.#beatMs;
  }

  /** Whether a process has said that it may not lead. */
  isAbstaining(other: ProcessId): boolean {
    return this.#links.get(other)?.connection?.news?.abstains === true;
  }

  /** Sends the news now, so that they arrive before any later message. */
  spreadNews(): void {
    for (const { connection } of this.#links.values()) connection?.showLife();
  }

  /**
   * Starts to listen. Connections are refused until `open` is called.
   */
  async listen(): Promise<void> {
    const { transport, self, others, names } = this.#options;
    const listening = transport.listen({
      name: names.of(self),
      others: others.map((other) => names.of(other)),
      accept: (channel) => this.#accept(channel),
      report: (error) => this.#reports.failed(error),
      refuse: (why) => this.#reports.refused(why),
    });
    await waitAtMost(mostStartMs, listening, () => {
      void this.close();
      const remedy = "Check that the network can be reached, and start again.";
      throw new HostError("transport", `the transport's listen has not returned after ${mostStartMs} ms\n${remedy}`);
    });
  }

  /** Whether another program may have the name of this process without being refused by the transport. */
  get mayHaveTwin(): boolean {
    return this.#options.transport.mayHaveTwin === true;
  }

  /** Whether the first look for another program with the name of this process has found none. */
  async isAloneAtFirst(): Promise<boolean> {
    return !this.mayHaveTwin || (await this.#twins.isAloneAtFirst());
  }

  /** Is fulfilled once no other process is known to answer at the address of this one, or the network is closed. */
  async whenAlone(): Promise<void> {
    if (this.mayHaveTwin) await this.#twins.whenAlone();
  }

  /** Connects to all others as this incarnation, which must already be on the disk. */
  open(incarnation: number): void {
    // A second call must not open a second connection to each process.
    if (this.#party?.incarnation === incarnation) return;
    this.#party = this.#describeParty(incarnation);
    if (this.#stopBeating === null) this.#beatLater();
    for (const link of this.#links.values()) if (!this.#cutOff.has(link.other)) link.open();
    this.#knock();
  }

  /** Closes all connections, and opens no others until `open` is called. */
  rest(): void {
    this.#party = null;
    this.#stopBeating?.();
    this.#stopBeating = null;
    for (const link of this.#links.values()) link.close();
    for (const connection of [...this.#connections, ...this.#knocks.values()]) connection.close();
    for (const one of [this.#options.self, ...this.#links.keys()]) this.#ports.forget(one);
  }

  async close(): Promise<void> {
    this.#closing ??= (async () => {
      this.#twins.stop();
      this.rest();
      await waitAtMost(mostCallMs, this.#options.transport.close(), () => {
        const what = `the transport's close has not returned after ${mostCallMs} ms`;
        this.#reports.failed(
          new HostError("transport", `${what}\nThe process has left the election without waiting for it.`),
        );
      });
    })().catch((error: unknown) => this.#fail(error));
    await this.#closing;
  }

  /** Sends or queues a message. Returns whether it can be sent at all. */
  send(to: ProcessId, toIncarnation: number | null, message: unknown): boolean {
    if (this.#party === null) return true;
    const { cluster, self: from, incarnation } = this.#party;
    const text = formatFrame({ cluster, from, incarnation, to, toIncarnation, kind: "message", content: message });
    if (text === null) return false;
    const link = this.#links.get(to);
    // A process that was removed will not fetch its messages.
    const isExpected = this.#options.others.includes(to) || this.#unlisted.includes(to);
    if (isExpected || link?.connection) link?.send(toIncarnation, text);
    return true;
  }

  /** Ends the connection to a process. The terms of the next one are judged anew. */
  hangUp(other: ProcessId): void {
    this.#links.get(other)?.connection?.close();
  }

  /** Drops all traffic between this process and these ones from now on. */
  cutOff(processes: readonly ProcessId[]): void {
    const before = this.#cutOff;
    this.#cutOff = new Set(processes);
    for (const link of this.#links.values()) {
      if (this.#cutOff.has(link.other)) link.close();
      else if (before.has(link.other) && this.#party !== null) link.open();
    }
  }

  #describeParty(incarnation: number): Party {
    const { cluster, protocol, self, takesOld, news, terms } = this.#options;
    const beatMs = this.#beatMs;
    return {
      cluster,
      protocol,
      self,
      incarnation,
      beatMs,
      takesOld,
      news,
      terms: (to) => ({ ...terms(to), beatMs, token: this.token }),
    };
  }

  /** The timer waits for arrived data. Otherwise, after a long computation, the others would seem to be silent. */
  #beatLater(): void {
    this.#stopBeating = hostTime.wait(this.#beatMs, () => {
      this.#beatLater();
      for (const { connection } of this.#links.values()) connection?.beat();
      this.audience.inform();
      this.#beats += 1;
      if (this.#beats % knockBeats === 0) this.#knock();
    });
  }

  /** A process that does not list this one never calls it, and refuses its calls. So it looks dead unless it is asked. */
  #knock(): void {
    if (this.#options.transport.connectsToAll !== true || this.#options.admitsUnlisted) return;
    for (const { other, connection } of this.#links.values()) {
      if (this.#party === null || connection !== null || this.#cutOff.has(other)) continue;
      if (this.#knocks.get(other)?.isClosed === false) continue;
      const channel = this.#connect(other);
      const probed = (answer: unknown): null => {
        if (answer === unlisted && this.#isFrom(channel, other)) this.#reports.foundUnlisted(other);
        return null;
      };
      // A firewall may block this direction, so failures are not reported.
      const knock = new Connection(channel, this.#party, { ...unheard, probed });
      this.#knocks.set(other, knock);
      knock.start();
      knock.probe(other);
    }
  }

  #answerProbe(token: unknown, from: ProcessId): string | null {
    const { self, others, admitsUnlisted } = this.#options;
    return admitsUnlisted || from === self || others.includes(from) ? this.#twins.answer(token) : unlisted;
  }

  #accept(channel: Channel): void {
    // A process that rests only answers probes.
    const connection = this.#connection(channel, this.#party ?? this.#describeParty(0), null);
    this.#strangers.add(connection);
    connection.start();
    if (this.#closing !== null) connection.close();
    else if (this.#strangers.size > mostStrangers) connection.refuse("too many strangers");
  }

  #addLink(other: ProcessId): Link {
    const { self, queueMost } = this.#options;
    // The higher process lets the lower one call first, so that their calls seldom cross.
    const later = { ...this.#retry, leastMs: 1.5 * this.#retry.leastMs, waitsAtFirst: true };
    const patience = { most: queueMost, mostMs: this.mostAgeMs };
    const link = new Link(other, () => this.#dial(other), other > self ? this.#retry : later, patience);
    this.#links.set(other, link);
    return link;
  }

  /** Whether this process opens connections to another one. */
  #calls(other: ProcessId): boolean {
    const { self, others, admitsUnlisted, transport } = this.#options;
    if (this.#cutOff.has(other)) return false;
    const callsAll = admitsUnlisted && transport.connectsToAll === true;
    return others.includes(other) ? other > self || callsAll : callsAll && this.#unlisted.includes(other);
  }

  #dial(other: ProcessId): void {
    if (this.#party === null || !this.#calls(other)) return;
    const party = this.#party;
    const connection = this.#connection(this.#connect(other), party, other);
    connection.start();
    connection.greet(other);
  }

  /** If the transport throws, so does the start of the channel, where errors are handled. */
  #connect(to: ProcessId): Channel {
    try {
      return this.#options.transport.connect(this.#options.names.of(to));
    } catch (error) {
      const start = (): never => {
        throw error;
      };
      return { start, send: () => {}, close: () => {} };
    }
  }

  #fail(error: unknown): void {
    this.#reports.failed(describeTransportError(error));
  }

  /** @param expected - the process to which this one connected; `null` if the other end opened the connection */
  #connection(channel: Channel, party: Party, expected: ProcessId | null): Connection {
    const closeIfResting = (): boolean => {
      if (party !== this.#party) made.close();
      return made.isClosed;
    };
    const made: Connection = new Connection(channel, party, {
      greeted: (connection, other) => (closeIfResting() ? null : this.#greeted(connection, channel, expected, other)),
      heard: (news) => this.#reports.heard(news),
      welcomed: () => this.#reports.welcomed(),
      probed: (token, from) => this.#answerProbe(token, from),
      failed: (error) => {
        // A program's own transport need not know a process that is not in its list.
        if (expected === null || this.#options.others.includes(expected)) this.#fail(error);
      },
      agreed: (connection, other, terms) => {
        const refusal = this.#reports.agreed(other, terms, expected !== null);
        if (refusal !== null || connection.isClosed) return refusal;
        // Only its terms have told the name of a process that is not listed.
        const isListed = this.#options.others.includes(other.id);
        if (!isListed && !this.#isFrom(channel, other.id)) return "certificate of another process";
        this.#admit(connection, other, terms);
        return null;
      },
      misunderstood: ({ id }) => {
        if (this.#options.others.includes(id)) this.#reports.misunderstood(id);
      },
      observed: (connection) => {
        if (closeIfResting()) return null;
        this.#strangers.delete(connection);
        return this.audience.add(connection);
      },
      message: (frame) => {
        // If the connection is not admitted yet, it may belong to a process that has to leave.
        if (this.#links.get(frame.from)?.connection !== made) return;
        this.#reports.message(frame);
      },
      refused: (why) => this.#reports.refused(why),
      turnedAway: (why) => {
        // Only the process that accepts a connection can refuse the other one.
        if (expected !== null) this.#reports.turnedAway(expected, why);
      },
      drained: ({ other }) => {
        if (other !== null) this.#links.get(other.id)?.drained();
      },
      closed: (connection) => {
        this.#connections.delete(connection);
        this.#strangers.delete(connection);
        this.audience.remove(connection);
        const other = connection.other?.id ?? expected;
        if (other === null) return;
        const link = this.#links.get(other);
        const stood = link?.connection === connection;
        link?.lost(connection);
        if (stood && !this.#cutOff.has(other)) this.#ports.check(other);
        if (stood && this.#options.news().reigns) this.#ports.checkOwn();
        if (stood) this.#reports.changed(other, false);
      },
    });
    this.#connections.add(made);
    return made;
  }

  #greeted(
    connection: Connection,
    channel: Channel,
    expected: ProcessId | null,
    { id, incarnation }: Other,
  ): ConnectionRefusal | null {
    this.#strangers.delete(connection);
    const { self, others, admitsUnlisted } = this.#options;
    const isListed = others.includes(id);
    const isReversed = expected === null ? id > self : id < self;
    if (id === self || id !== (expected ?? id)) return "stranger";
    if ((!isListed || isReversed) && !admitsUnlisted) return "stranger";
    if (isListed && !this.#isFrom(channel, id)) return "certificate of another process";
    if (this.#cutOff.has(id)) return "cut off";
    const standing = this.#links.get(id)?.connection;
    // A process gives up its call to a lower one that has connected in the meantime. So a call that it goes on with
    // shows that it has lost the connection which it had welcomed.
    if (isReversed && expected !== null && standing?.other?.incarnation === incarnation) connection.close();
    if (isReversed && standing?.isWelcome !== true) this.#reversed.add(connection);
    if (expected === null) connection.greet(id);
    return null;
  }

  #isFrom(channel: Channel, other: ProcessId): boolean {
    return channel.isFrom?.(this.#options.names.of(other)) !== false;
  }

  /** Whether a later incarnation of a process is connected. */
  #isOlder(other: ProcessId, incarnation: number): boolean {
    return incarnation < (this.#links.get(other)?.connection?.other?.incarnation ?? incarnation);
  }

  /**
   * Accepts a connection, so that messages may follow. If there already is one to an earlier
   * incarnation of the same process, there are two possible reasons: the earlier incarnation has
   * ended unnoticed, or two processes have the same number. In the second case, the newer one is
   * refused.
   */
  #admit(connection: Connection, other: Other, terms: Terms): void {
    if (!this.#links.has(other.id)) this.#addLink(other.id).open();
    const link = this.#links.get(other.id)!;
    const standing = link.connection;
    const admit = (): void => {
      connection.showLife();
      if (connection.isClosed) return;
      this.#reports.meeting(other.id, other.incarnation);
      // The process may have ended in that report.
      if (connection.isClosed) return;
      this.#ports.noteConnected(other.id);
      link.adopt(connection, other.incarnation);
      this.#reports.met(other.id, terms);
      this.#reports.changed(other.id, true);
    };
    // Two programs that start in the same millisecond have the same incarnation.
    const isSame = standing?.other?.incarnation === other.incarnation && standing.token === connection.token;
    // If two calls have crossed, both ends keep that of the lower process.
    const isSpare = isSame && this.#reversed.has(connection) && !this.#reversed.has(standing);
    if (isSpare) connection.close();
    else if (this.#isOlder(other.id, other.incarnation)) connection.turnAway("an older incarnation connects");
    else if (standing === null || isSame) admit();
    else
      standing.challenge((isAlive) => {
        if (isAlive) connection.turnAway("the same process runs already");
        else if (!connection.isClosed) admit();
      });
  }
}
