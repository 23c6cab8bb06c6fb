/** TCP between three processes in simulated time, with a firewall. */
import type { Channel, ChannelListener, Transport, TransportHost } from "../../portable/index.ts";

/** What happens to a packet. With `reject`, its sender gets a reset. */
export type Fate = "pass" | "drop" | "reject";

type Rule = (from: number, to: number) => Fate;

const latencyMs = 1;
/** How soon a packet that was dropped is sent again. */
const repeatMs = 200;
/** How long an attempt to connect waits for an answer. */
const patienceMs = 5_000;

/** One end of a connection. */
class Socket implements Channel {
  readonly owner: number;
  readonly peer: number;
  other: Socket | null = null;
  isOpen = true;
  readonly #network: Network;
  #listener: ChannelListener | null = null;
  /** What the packets that have not arrived yet will do at the other end. */
  readonly #packets: (() => void)[] = [];

  constructor(network: Network, owner: number, peer: number) {
    this.#network = network;
    this.owner = owner;
    this.peer = peer;
  }

  start(listener: ChannelListener): void {
    this.#listener = listener;
  }

  send(text: string): void {
    if (this.isOpen) this.post(() => this.#deliver(text));
  }

  close(): void {
    if (!this.isOpen) return;
    this.isOpen = false;
    this.post(() => this.other?.reset());
  }

  /** Ends this end, and tells its host. */
  reset(): void {
    if (!this.isOpen) return;
    this.isOpen = false;
    this.#listener?.closed();
  }

  /** Sends a packet after all earlier ones. */
  post(arrive: () => void): void {
    this.#packets.push(arrive);
    if (this.#packets.length === 1) setTimeout(() => this.#transmit(), latencyMs);
  }

  #transmit(): void {
    const there = this.#network.firewall(this.owner, this.peer);
    const isAcknowledged = this.other !== null || this.#network.firewall(this.peer, this.owner) === "pass";
    if (there === "reject") {
      this.#packets.length = 0;
      this.reset();
    } else if (there === "drop" || !isAcknowledged) {
      if (this.isOpen) setTimeout(() => this.#transmit(), repeatMs);
    } else for (const arrive of this.#packets.splice(0)) arrive();
  }

  /** An end that is closed answers with a reset. */
  #deliver(text: string): void {
    if (this.other?.isOpen) this.other.#listener?.receive(text);
    else if (this.#network.firewall(this.peer, this.owner) === "pass") this.reset();
  }
}

export class Network {
  /** Decides on each packet, also on those of a process to its own address. */
  firewall: Rule = () => "pass";
  readonly #hosts = new Map<number, TransportHost>();
  #sockets: Socket[] = [];

  /** The transport of one program. After `close` it is cut off, so that also serves as the program's death. */
  createTransport(self: number): Transport {
    let isClosed = false;
    return {
      listen: (host) => void this.#hosts.set(self, host),
      connect: (to) => {
        const near = this.#track(new Socket(this, self, Number(to)));
        near.post(() => (isClosed || this.#refuses(near.peer) ? near.reset() : this.#accept(near)));
        return near;
      },
      isRefused: (to) =>
        new Promise((resolve) => {
          const probe = new Socket(this, self, Number(to));
          const finish = (isRefused: boolean): void => {
            probe.isOpen = false;
            resolve(isRefused);
          };
          probe.start({ receive() {}, drained() {}, closed: () => resolve(true) });
          probe.post(() => finish(this.#refuses(probe.peer)));
          setTimeout(() => finish(false), patienceMs);
        }),
      close: () => {
        if (isClosed) return;
        isClosed = true;
        this.#hosts.delete(self);
        for (const socket of this.#sockets) if (socket.owner === self) socket.close();
      },
    };
  }

  #refuses(called: number): boolean {
    return !this.#hosts.has(called);
  }

  #accept(near: Socket): void {
    const far = this.#track(new Socket(this, near.peer, near.owner));
    near.other = far;
    far.other = near;
    this.#hosts.get(near.peer)!.accept(far);
  }

  #track(socket: Socket): Socket {
    this.#sockets = [...this.#sockets.filter(({ isOpen }) => isOpen), socket];
    return socket;
  }
}
