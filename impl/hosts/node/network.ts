/** All connections of one process. It accepts those of processes with lower numbers, and opens those to higher ones. */
import { isIP, createServer as listenPlainly, type Socket } from "node:net";
import { createServer as listenSecurely, type TLSSocket } from "node:tls";
import type { Leadership } from "../../../spec/protocol.ts";
import type { ProcessId } from "../../../spec/vocabulary.ts";
import type { Address } from "./addresses.ts";
import { Connection, type ConnectionRefusal, type Other, type Party, silentBeats } from "./connection.ts";
import { type Credentials, dialed, isCertified } from "./credentials.ts";
import { HostError } from "./error.ts";
import { encoded, type Frame } from "./frames.ts";
import { Link } from "./link.ts";
import type { Names } from "./names.ts";
import type { Terms } from "./terms.ts";
import { computeBeatMs } from "./ticks.ts";
import { nodeTime } from "./time.ts";

/** The events of the network. */
export interface NetworkReports {
  meeting(other: ProcessId, incarnation: number): void;
  /** The connection to another process has ended. */
  parted(other: ProcessId): void;
  /** Another process has sent its terms; the first release has none. Returns why it is refused, or `null`. */
  agreed(other: Other, terms: Terms | null): ConnectionRefusal | null;
  /** Process `by` has refused this one for this reason. */
  turnedAway(by: ProcessId, why: string): void;
  message(frame: Frame): void;
  refused(why: ConnectionRefusal): void;
}

/** The configuration of the network. */
export interface NetworkOptions {
  readonly self: ProcessId;
  readonly cluster: string;
  readonly names: Names;
  readonly protocol: string;
  readonly listen: Address;
  /** The other processes. */
  readonly others: ReadonlyMap<ProcessId, Address>;
  readonly credentials: Credentials | null;
  /** The length of a tick in milliseconds. */
  readonly tickMs: number;
  /** The configuration of this process. */
  terms(): Omit<Terms, "beatMs">;
  /** The maximum number of messages that wait for one process. */
  readonly queueMost: number;
}

/**
 * How long opening a connection may take, in milliseconds. TCP itself tries again after one second,
 * and then doubles the time. A new connection starts at once.
 */
const dialMs = 1_000;

/** The maximum number of connections whose other end has not identified itself. */
const mostStrangers = 64;

/** The maximum number of observers of one process. */
const mostObservers = 1_000;

export class Network {
  readonly #options: NetworkOptions;
  readonly #reports: NetworkReports;
  /** How often both ends of a connection send a sign of life, in milliseconds. */
  readonly #beatMs: number;
  readonly #links: ReadonlyMap<ProcessId, Link>;
  readonly #strangers: Set<Connection> = new Set();
  readonly #observers: Set<Connection> = new Set();
  #leadership: Leadership = { leader: null };
  readonly #listener: ReturnType<typeof listenPlainly>;
  #party: Party | null = null;
  #beating: NodeJS.Timeout | null = null;
  #cutOff: ReadonlySet<ProcessId> = new Set();

  constructor(options: NetworkOptions, reports: NetworkReports) {
    this.#options = options;
    this.#reports = reports;
    const { self, others, tickMs, queueMost, credentials } = options;
    const retry = { leastMs: Math.max(5, Math.min(250, tickMs / 4)), mostMs: Math.max(20, Math.min(500, 10 * tickMs)) };
    this.#beatMs = computeBeatMs(tickMs);
    this.#links = new Map(
      [...others.keys()].map((other) => {
        const dial = other > self ? () => this.#dial(other) : null;
        return [other, new Link(other, dial, retry, { most: queueMost, mostMs: silentBeats * this.#beatMs })];
      }),
    );
    const accept = (socket: Socket): void => this.#accept(socket);
    this.#listener =
      credentials === null
        ? listenPlainly(accept)
        : listenSecurely({ ...credentials, requestCert: true, rejectUnauthorized: true }, accept);
    this.#listener.on("tlsClientError", (_error, socket: TLSSocket) => {
      reports.refused("stranger");
      socket.destroy();
    });
  }

  /** The number of messages that were dropped before they were sent. */
  get dropped(): number {
    return [...this.#links.values()].reduce((sum, { dropped }) => sum + dropped, 0);
  }

  /** The processes to which there is a connection. */
  get connected(): readonly ProcessId[] {
    return [...this.#links.values()].filter(({ connection }) => connection !== null).map(({ other }) => other);
  }

  /**
   * Starts to listen. Connections are refused until `open` is called.
   *
   * @throws HostError `listen`
   */
  async listen(): Promise<void> {
    const { listen, self, names } = this.#options;
    await new Promise<void>((resolve, reject) => {
      this.#listener.once("error", (error: NodeJS.ErrnoException) => {
        const remedy =
          error.code === "EADDRINUSE" ? "\nAnother program listens there; or this process runs already." : "";
        const where = `${listen.host}:${listen.port}`;
        reject(
          new HostError("listen", `process ${names.of(self)} cannot listen at ${where}: ${error.message}${remedy}`, {
            cause: error,
          }),
        );
      });
      // Workers of `node:cluster` would otherwise share the port, and each would get some of the connections.
      this.#listener.listen({ port: listen.port, host: listen.host, exclusive: true }, resolve);
    });
  }

  /** Connects to all others as this incarnation, which must already be on the disk. */
  open(incarnation: number): void {
    const { cluster, protocol, self, terms } = this.#options;
    const beatMs = this.#beatMs;
    this.#party = { cluster, protocol, self, incarnation, beatMs, terms: () => ({ ...terms(), beatMs }) };
    // Read arrived data first. Otherwise, after a long computation, the others would seem to be silent.
    this.#beating ??= setInterval(() => setImmediate(() => this.#beat()), this.#beatMs);
    for (const link of this.#links.values()) if (!this.#cutOff.has(link.other)) link.open();
  }

  /** Closes all connections, and opens no others until `open` is called. */
  rest(): void {
    this.#party = null;
    if (this.#beating !== null) clearInterval(this.#beating);
    this.#beating = null;
    for (const link of this.#links.values()) link.close();
    for (const connection of [...this.#strangers, ...this.#observers]) connection.close();
  }

  async close(): Promise<void> {
    this.rest();
    if (this.#listener.listening) await new Promise<void>((resolve) => this.#listener.close(() => resolve()));
  }

  /** Sends or queues a message. Returns whether it can be sent at all. */
  send(to: ProcessId, toIncarnation: number | null, message: unknown): boolean {
    if (this.#party === null) return true;
    const { cluster, self: from, incarnation } = this.#party;
    const bytes = encoded({ cluster, from, incarnation, to, toIncarnation, kind: "message", content: message });
    if (bytes === null) return false;
    this.#links.get(to)?.send(toIncarnation, bytes);
    return true;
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

  /** Reports the leader to the observers. */
  inform(leadership: Leadership): void {
    this.#leadership = leadership;
    for (const observer of [...this.#observers]) observer.inform(leadership);
  }

  #beat(): void {
    for (const { connection } of this.#links.values()) connection?.beat();
    this.inform(this.#leadership);
  }

  #accept(socket: Socket): void {
    if (this.#party === null) {
      socket.destroy();
      return;
    }
    const connection = this.#connection(socket, this.#party, null);
    this.#strangers.add(connection);
    if (this.#strangers.size > mostStrangers) connection.refuse("too many strangers");
  }

  #dial(other: ProcessId): void {
    const party = this.#party;
    if (party === null) return;
    const address = this.#options.others.get(other)!;
    const { credentials } = this.#options;
    const socket = dialed(address, credentials);
    const connection = this.#connection(socket, party, other);
    const begin = (): void => {
      const stop = nodeTime.wait(dialMs, () => connection.close());
      for (const end of ["connect", "close"]) socket.once(end, stop);
    };
    // The name is looked up first, which can take time.
    if (isIP(address.host) === 0) socket.once("lookup", begin);
    else begin();
    socket.once(credentials === null ? "connect" : "secureConnect", () => connection.greet(other));
  }

  /** @param expected - the process to which this one connected; `null` if the other end opened the connection */
  #connection(socket: Socket, party: Party, expected: ProcessId | null): Connection {
    const made: Connection = new Connection(socket, party, {
      greeted: (connection, other) => this.#greeted(connection, socket, expected, other),
      agreed: (connection, other, terms) => {
        const refusal = this.#reports.agreed(other, terms);
        if (refusal === null) this.#admit(connection, other);
        return refusal;
      },
      observed: (connection) => {
        this.#strangers.delete(connection);
        if (this.#observers.size === mostObservers) return "too many observers";
        this.#observers.add(connection);
        connection.inform(this.#leadership);
        return null;
      },
      message: (frame) => {
        // If the connection is not admitted yet, it may belong to a process that has to leave.
        if (this.#links.get(frame.from)?.connection === made) this.#reports.message(frame);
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
        this.#strangers.delete(connection);
        this.#observers.delete(connection);
        const other = connection.other?.id ?? expected;
        if (other === null) return;
        const link = this.#links.get(other);
        const stood = link?.connection === connection;
        link?.lost(connection);
        if (stood) this.#reports.parted(other);
      },
    });
    return made;
  }

  #greeted(
    connection: Connection,
    socket: Socket,
    expected: ProcessId | null,
    { id, incarnation, hasPulse }: Other,
  ): ConnectionRefusal | null {
    this.#strangers.delete(connection);
    const link = this.#links.get(id);
    const mayCall = expected === null ? id < this.#options.self : id === expected;
    if (link === undefined || !mayCall) return "stranger";
    if (this.#options.credentials !== null && !isCertified(socket, this.#options.names.of(id)))
      return "certificate of another process";
    if (this.#cutOff.has(id)) return "cut off";
    const standing = link.connection?.other?.incarnation;
    const isOlder = standing !== undefined && incarnation < standing;
    if (isOlder && !hasPulse) return "an older incarnation connects";
    if (expected === null) connection.greet(id);
    if (isOlder) connection.turnAway("an older incarnation connects");
    return null;
  }

  /**
   * Accepts a connection, so that messages may follow. If there already is one to an earlier
   * incarnation of the same process, there are two possible reasons: the earlier incarnation has
   * ended unnoticed, or two processes have the same number. In the second case, the newer one is
   * refused.
   */
  #admit(connection: Connection, other: Other): void {
    const link = this.#links.get(other.id)!;
    const standing = link.connection;
    const admit = (): void => {
      this.#reports.meeting(other.id, other.incarnation);
      link.adopt(connection, other.incarnation);
    };
    if (standing?.other?.hasPulse !== true || standing.other.incarnation === other.incarnation) admit();
    else
      standing.challenge((isAlive) => {
        if (isAlive) connection.turnAway("the same process runs already");
        else if (!connection.isClosed) admit();
      });
  }
}
