/** The transport between Node processes: TCP, with TLS if there are credentials. */
import { createServer, type Server, type Socket } from "node:net";
import { createServer as createSecureServer, type Server as SecureServer, type TLSSocket } from "node:tls";
import { HostError } from "../portable/error.ts";
import { numberOf } from "../portable/names.ts";
import type { Channel, Transport, TransportHost } from "../portable/transport.ts";
import type { TcpAddressBook } from "./address-book.ts";
import type { Address } from "./addresses.ts";
import { describeRefusal, findOwnFaults, type Usage } from "./certificates.ts";
import type { Credentials, Renewal } from "./credentials.ts";
import { dial, type Surroundings, wrapSocket } from "./sockets.ts";

/** Where the processes are. */
export interface TcpOptions {
  /** The addresses of all processes by their names. */
  readonly addresses: TcpAddressBook;
  readonly listen: Address;
  /** Whether `listen` is not the address of this process. If it is, the system lets only one program listen there. */
  readonly listensElsewhere: boolean;
  readonly renewal: Renewal | null;
}

/** How long the handshake of TLS may take, in milliseconds. */
const handshakeMs = 5_000;

/** The maximum number of connections that have not finished the handshake. */
const mostHandshakes = 1_000;

export class Tcp implements Transport {
  readonly mayHaveTwin: boolean;
  readonly connectsToAll: boolean = true;
  readonly #options: TcpOptions;
  readonly #listener: Server = createServer((socket) => this.#accept(socket));
  /** All open sockets. A server only closes after its own, and does not show those that are in the handshake. */
  readonly #sockets: Set<Socket> = new Set();
  #channels = 0;
  /** When the certificate of this process was last checked. */
  #checkedAt = Number.NEGATIVE_INFINITY;
  /** Does the handshakes with the latest credentials. It does not listen itself. */
  #secure: { readonly credentials: Credentials; readonly server: SecureServer } | null = null;
  #host!: TransportHost;
  #surroundings!: Surroundings;

  constructor(options: TcpOptions) {
    this.#options = options;
    this.mayHaveTwin = options.listensElsewhere;
  }

  /** @throws HostError `listen` */
  async listen(host: TransportHost): Promise<void> {
    const { listen, addresses } = this.#options;
    this.#host = host;
    this.#surroundings = { addresses, report: host.report, refuse: host.refuse };
    await new Promise<void>((resolve, reject) => {
      this.#listener.on("error", (error: NodeJS.ErrnoException) => {
        const remedy =
          error.code === "EADDRINUSE" ? "\nAnother program listens there; or this process runs already." : "";
        const message = `process ${host.name} cannot listen at ${listen.host}:${listen.port}: ${error.message}${remedy}`;
        (this.#listener.listening ? host.report : reject)(new HostError("listen", message, { cause: error }));
      });
      // Workers of `node:cluster` would otherwise share the port, and each would get some of the connections.
      this.#listener.listen({ port: listen.port, host: listen.host, exclusive: true }, resolve);
    });
    this.#renew();
  }

  connect(to: string): Channel {
    return this.#wrap(dial(to, this.#renew()?.credentials ?? null, this.#surroundings));
  }

  /** A connection that succeeds is ended in good order, so that the other process counts no stranger. */
  isRefused(to: string): Promise<boolean> {
    const credentials = this.#renew()?.credentials ?? null;
    const socket = this.#track(dial(to, credentials, this.#surroundings));
    return new Promise((resolve) => {
      socket.once(credentials === null ? "connect" : "secureConnect", () => socket.destroySoon());
      socket.setTimeout(handshakeMs, () => socket.destroy());
      socket.once("error", ({ code }: NodeJS.ErrnoException) => resolve(code === "ECONNREFUSED"));
      socket.once("close", () => resolve(false));
    });
  }

  async close(): Promise<void> {
    const closed = [...this.#sockets].map(
      (socket) => new Promise((resolve) => socket.once("close", resolve).destroy()),
    );
    if (this.#listener.listening) closed.push(new Promise((resolve) => this.#listener.close(resolve)));
    await Promise.all(closed);
  }

  #accept(socket: Socket): void {
    const secure = this.#renew();
    if (secure === null) this.#host.accept(this.#wrap(socket));
    // A finished handshake has two sockets, and one channel.
    else if (this.#sockets.size - 2 * this.#channels >= mostHandshakes) {
      this.#host.refuse("too many strangers");
      socket.destroy();
    } else secure.server.emit("connection", this.#track(socket));
  }

  #wrap(socket: Socket): Channel {
    this.#channels += 1;
    socket.once("close", () => {
      this.#channels -= 1;
    });
    return wrapSocket(this.#track(socket), this.#surroundings);
  }

  #track(socket: Socket): Socket {
    this.#sockets.add(socket);
    return socket.on("error", () => {}).once("close", () => this.#sockets.delete(socket));
  }

  /** Reads the credentials for a new connection. */
  #renew(): { readonly credentials: Credentials; readonly server: SecureServer } | null {
    const credentials = this.#options.renewal?.read(this.#host.report);
    if (credentials === undefined) return null;
    if (credentials !== this.#secure?.credentials) {
      const options = { ...credentials, requestCert: true, rejectUnauthorized: true, handshakeTimeout: handshakeMs };
      const server = createSecureServer(options, (socket) => this.#host.accept(this.#wrap(socket)));
      server.on("tlsClientError", (_error, socket) => this.#refuse(socket));
      this.#secure = { credentials, server };
      this.#checkedAt = Number.NEGATIVE_INFINITY;
    }
    this.#checkOwn(credentials);
    return this.#secure;
  }

  /** A certificate expires while it is in use, so it is checked again, at most once a second. */
  #checkOwn(credentials: Credentials): void {
    if (performance.now() - this.#checkedAt < 1_000) return;
    this.#checkedAt = performance.now();
    const { name, others, report } = this.#host;
    const self = numberOf(name);
    const needed = new Set(others.map((other): Usage => (numberOf(other) < self ? "serverAuth" : "clientAuth")));
    for (const fault of findOwnFaults(credentials, name, this.#options.addresses.listed, [...needed])) report(fault);
  }

  /** A handshake has failed. Without a certificate it was not a process, but such a thing as a monitor of ports. */
  #refuse(socket: TLSSocket): void {
    const code = socket.authorizationError;
    // `close` has ended the handshake.
    if (!this.#listener.listening) return;
    if (code) this.#host.report(describeRefusal(`a program that connects to process ${this.#host.name}`, String(code)));
    this.#host.refuse("stranger");
    socket.destroy();
  }
}
