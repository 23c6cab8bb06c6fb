/** Connections in memory that behave as those of TCP do: in order, refused if nobody listens, and ended by a crash. */
import type { Channel, ChannelListener, Transport, TransportHost } from "../../portable/index.ts";

class End implements Channel {
  listener: ChannelListener | null = null;
  other: End | null = null;
  isOpen = true;

  start(listener: ChannelListener): void {
    this.listener = listener;
  }

  send(text: string): void {
    if (this.isOpen) setTimeout(() => this.other?.isOpen === true && this.other.listener?.receive(text), 1);
  }

  close(): void {
    this.isOpen = false;
    setTimeout(() => this.other?.break(), 1);
  }

  break(): void {
    if (!this.isOpen) return;
    this.isOpen = false;
    this.listener?.closed();
  }
}

export class Wire {
  readonly #hosts = new Map<string, (end: End) => void>();

  /** A transport, and a function that ends it as the death of its program does. */
  connect(): Transport & { kill(): void } {
    const hosts = this.#hosts;
    const ends = new Set<End>();
    let own: TransportHost | null = null;
    const kill = (): void => {
      if (own !== null) hosts.delete(own.name);
      own = null;
      for (const end of ends) end.close();
    };
    return {
      listen(host) {
        if (hosts.has(host.name)) throw new Error("the address is in use");
        own = host;
        hosts.set(host.name, (end) => {
          ends.add(end);
          host.accept(end);
        });
      },
      connect(to) {
        const [near, far] = [new End(), new End()];
        [near.other, far.other] = [far, near];
        ends.add(near);
        setTimeout(() => (own !== null && hosts.has(to) ? hosts.get(to)!(far) : near.break()), 1);
        return near;
      },
      close: kill,
      kill,
    };
  }
}
