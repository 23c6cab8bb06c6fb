/**
 * A connection to ZooKeeper, with the few requests that an election needs. Their format is that of
 * `zookeeper.jute` in ZooKeeper's sources.
 *
 * @remarks
 * No package is used for this, since the packages for Node can end the program when a connection
 * breaks.
 */
import type { Socket } from "node:net";
import { HostError } from "../../../portable/error.ts";
import { codeOf } from "../../adapter.ts";

export const requestTypes = {
  create: 1,
  delete: 2,
  exists: 3,
  getData: 4,
  setData: 5,
  sync: 9,
  ping: 11,
  auth: 100,
  close: -11,
} as const;

/** The errors that are normal answers to a request. */
export const expectedErrors = { noNode: -101, badVersion: -103, nodeExists: -110 } as const;

const remedies: Readonly<Record<number, string>> = {
  [-8]: "It does not allow this path for a node.",
  [-102]: "The node belongs to another user. Give the right one, or another path.",
  [-108]: "The parent of the node is ephemeral. Give another path.",
  [-115]: "It refuses the user. Give one such as web:secret.",
  [-124]: "It demands SASL, which this adapter does not have. Use a server that accepts digest or certificates.",
  [-125]: "The quota of this path is used up. Raise it.",
};

const checkServer = "Check that it runs and has a quorum, and that maxClientCnxns allows another connection.";

/** The answer to a request: an error code, or 0, and the data. */
export interface Answer {
  readonly error: number;
  readonly body: Buffer;
}

interface Waiting {
  answer(frame: Buffer): void;
  fail(error: unknown): void;
}

/** The time after which ZooKeeper closes a silent connection, in milliseconds. */
const lifeMs = 10_000;
const [eventNumber, pingNumber] = [-1, -2];

export class ZooKeeperConnection {
  /** What to call when a node changes. ZooKeeper tells each change once, and forgets this with the connection. */
  readonly #watches = new Map<string, () => void>();
  readonly #socket: Socket;
  readonly #address: string;
  /** Requests without an answer. ZooKeeper answers them in order. */
  readonly #waiting: Waiting[] = [];
  #received: Buffer = Buffer.alloc(0);
  #requests = 0;

  private constructor(socket: Socket, address: string) {
    this.#socket = socket;
    this.#address = address;
    // The requests of a batch are written one by one, and must not wait for acknowledgements.
    socket.setNoDelay?.(true);
    socket.on("data", (part: Buffer) => this.#receive(part));
    socket.on("error", (error) =>
      this.#fail(this.#failure(`cannot be reached: ${error.message || codeOf(error)}\n${checkServer}`, error)),
    );
    socket.on("close", () => this.#fail(this.#failure(`closed the connection\n${checkServer}`)));
  }

  /**
   * Begins a connection over a socket, which may still be connecting. `user` is a name and a password
   * with a colon between them. `timeoutMs` limits the wait for the first answer.
   */
  static async begin(socket: Socket, address: string, timeoutMs?: number, user?: string): Promise<ZooKeeperConnection> {
    const connection = new ZooKeeperConnection(socket, address);
    // This is a new connection. To continue an earlier one, its number and password would be here.
    const [version, lastSeen, number, password] = [int(0), Buffer.alloc(8), Buffer.alloc(8), field(Buffer.alloc(16))];
    const late = `did not answer within ${timeoutMs} ms\n${checkServer}`;
    const timeout = timeoutMs ? setTimeout(() => connection.#fail(connection.#failure(late)), timeoutMs) : undefined;
    await connection.#send([version, lastSeen, int(lifeMs), number, password]).finally(() => clearTimeout(timeout));
    const pinging = setInterval(() => connection.#write([int(pingNumber), int(requestTypes.ping)]), lifeMs / 5);
    pinging.unref();
    socket.once("close", () => clearInterval(pinging));
    if (user !== undefined) await connection.ask(requestTypes.auth, int(0), text("digest"), text(user));
    return connection;
  }

  /**
   * Sends a request, and waits for its answer.
   *
   * @throws HostError `store` if the connection breaks, or for an error that is not one of `expectedErrors`
   */
  async ask(type: number, ...fields: readonly Buffer[]): Promise<Answer> {
    const frame = await this.#send([int(this.#requests++), int(type), ...fields]);
    // The answer begins with the number of the request and that of the last transaction.
    const answer = { error: frame.readInt32BE(12), body: frame.subarray(16) };
    const isExpected = [0, ...Object.values(expectedErrors)].includes(answer.error);
    if (isExpected) return answer;
    throw this.#failure(`answered the error ${answer.error}\n${remedies[answer.error] ?? "See KeeperException.Code."}`);
  }

  /** Calls `changed` once, when a node is created, written or deleted. It does nothing if the node is watched. */
  watch(node: string, changed: () => void): void {
    if (this.#watches.has(node)) return;
    this.#watches.set(node, changed);
    this.ask(requestTypes.exists, text(node), Buffer.of(1)).catch(() => {});
  }

  /** Ends the connection normally. */
  close(): void {
    this.#write([int(this.#requests++), int(requestTypes.close)]);
    this.#socket.end();
    setTimeout(() => this.#socket.destroy(), 1_000).unref();
  }

  async #send(fields: readonly Buffer[]): Promise<Buffer> {
    if (this.#socket.destroyed) throw this.#failure(`closed the connection\n${checkServer}`);
    return new Promise<Buffer>((answer, fail) => {
      this.#waiting.push({ answer, fail });
      this.#write(fields);
    });
  }

  #write(fields: readonly Buffer[]): void {
    this.#socket.write(field(Buffer.concat(fields)));
  }

  #receive(part: Buffer): void {
    this.#received = Buffer.concat([this.#received, part]);
    while (this.#received.length >= 4) {
      const end = 4 + this.#received.readInt32BE(0);
      // The shortest answer is a header. ZooKeeper stores at most one megabyte per node.
      const isForeign = end < 20 || end > 2 ** 21;
      if (isForeign) this.#fail(this.#failure("does not speak the protocol of ZooKeeper\nGive its clientPort."));
      if (isForeign || this.#received.length < end) return;
      const frame = this.#received.subarray(4, end);
      this.#received = this.#received.subarray(end);
      const number = frame.readInt32BE(0);
      // An event has the header, its type, the state of the connection, and the length of the path before that.
      if (number === eventNumber) this.#hear(frame.toString("utf8", 28));
      else if (number !== pingNumber) this.#waiting.shift()?.answer(frame);
    }
  }

  #hear(node: string): void {
    const changed = this.#watches.get(node);
    this.#watches.delete(node);
    changed?.();
  }

  /** Fails all waiting requests. ZooKeeper may or may not have carried them out. */
  #fail(error: HostError): void {
    this.#socket.destroy();
    for (const { fail } of this.#waiting.splice(0)) fail(error);
  }

  #failure(what: string, cause?: unknown): HostError {
    return new HostError("store", `ZooKeeper at ${this.#address} ${what}`, { cause });
  }
}

/** A number with 32 bits. */
export function int(value: number): Buffer {
  const bytes = Buffer.alloc(4);
  bytes.writeInt32BE(value);
  return bytes;
}

/** Bytes with their length before them. */
export function field(bytes: Buffer): Buffer {
  return Buffer.concat([int(bytes.length), bytes]);
}

/** Text with its length before it. */
export function text(value: string): Buffer {
  return field(Buffer.from(value));
}
