/**
 * Makes channels of a network that only has messages. They may be lost, repeated or reordered, and may reach every
 * process instead of one.
 *
 * Each end of a channel has an identifier, and numbers its packets. A packet that arrives after a later one is
 * dropped. The first packet is repeated until another end answers, since its receiver may not listen yet.
 */
import { isPromise } from "../duty.ts";
import { describeTransportError } from "./error.ts";
import { mostCallMs } from "./limits.ts";
import { drawToken } from "./names.ts";
import type { Channel, ChannelListener, Transport, TransportHost } from "./transport.ts";

/**
 * A network that carries texts between processes, such as a WebSocket or a message broker.
 *
 * @remarks
 * Both functions may return promises. If `listen` takes 25 seconds, `createElector` throws. Other texts on the same
 * network are ignored, but not those of another election with the same names.
 *
 * For a process that has stopped, `send` may throw or reject, but it must not throw later, for example in a timer. The
 * host drops a message that is older than 4 ticks, or half a second if that is longer.
 */
export interface Messages {
  /**
   * Sends a text to the process with this name, or to all. It may get lost. Errors go to `onError`, also a wait of 10
   * seconds. While the list changes, the name can be one that `processes` does not have. An error for such a name
   * is only reported if that process has been heard.
   */
  send(to: string, text: string): unknown;
  /** Calls `receive` with each text for this process. Returns a function that ends this. */
  listen(receive: (text: string) => void): (() => unknown) | Promise<() => unknown>;
}

/** The names of two processes, the ends of their channel, a number, and the text; `null` closes the channel. */
type Packet = readonly [
  from: string,
  to: string,
  fromEnd: string,
  toEnd: string | null,
  number: number,
  text: string | null,
];

/** How often the first packet of a channel is sent, in milliseconds. */
const repeatMs = 200;

/** Makes a transport of a network that only has messages. Use the result for one elector. */
export function overMessages(messages: Messages): Transport {
  const token = drawToken();
  /** The open channels by their own end, and those that were accepted also by the other one. */
  const ends = new Map<string, End>();
  let host: TransportHost | null = null;
  let stop: () => unknown = () => {};
  let count = 0;
  /** The calls of `send` that have not returned, the oldest first. */
  const sending = new Set<{ readonly sinceMs: number }>();

  async function post(packet: Packet): Promise<void> {
    const call = { sinceMs: performance.now() };
    try {
      const sent = messages.send(packet[1], JSON.stringify(packet));
      if (isPromise(sent)) sending.add(call);
      reportHanging(call.sinceMs);
      await sent;
    } catch (error) {
      // The program need not know a removed process. But one that has sent a packet runs, and waits for an answer.
      const [, to, , toEnd] = packet;
      const isNeeded = toEnd !== null || to === host?.name || host?.others.includes(to);
      if (isNeeded) host?.report(describeTransportError(error));
    }
    sending.delete(call);
  }

  /** Nothing waits for `send`, so it needs no timer: a process that is not connected keeps sending. */
  function reportHanging(nowMs: number): void {
    for (const call of sending) {
      if (nowMs - call.sinceMs < mostCallMs) return;
      sending.delete(call);
      host?.report(describeTransportError(new Error(`send has not returned after ${mostCallMs} ms`)));
    }
  }

  function createEnd(other: string, otherEnd: string | null): End {
    const id = `${token}-${count++}`;
    const keys = otherEnd === null ? [id] : [id, `accepted ${otherEnd}`];
    const forget = (): void => {
      for (const key of keys) ends.delete(key);
    };
    const end = new End({ self: host?.name ?? "", other, id, otherEnd }, (packet) => void post(packet), forget);
    for (const key of keys) ends.set(key, end);
    return end;
  }

  function take(packet: Packet | null): void {
    if (host === null || packet === null || packet[1] !== host.name) return;
    const [from, , fromEnd, toEnd, , text] = packet;
    if (toEnd !== null) ends.get(toEnd)?.take(packet);
    else if (text !== null && !ends.has(`accepted ${fromEnd}`)) {
      const end = createEnd(from, fromEnd);
      host.accept(end);
      end.take(packet);
    }
  }

  return {
    mayHaveTwin: true,
    connectsToAll: true,
    async listen(given) {
      if (host !== null) throw new RangeError("the transport is in use\nCreate one for each elector.");
      host = given;
      // A network in memory may call this within `send`.
      stop = await messages.listen((text) => queueMicrotask(() => take(parsePacket(text))));
      // The host has given up waiting.
      if (host !== given) await stop();
    },
    connect: (to) => createEnd(to, null),
    async close() {
      host = null;
      await stop();
    },
  };
}

/** The packet in a text; `null` for anything else, since the network may also carry the messages of the program. */
function parsePacket(text: unknown): Packet | null {
  try {
    const parts: unknown = JSON.parse(String(text));
    if (!Array.isArray(parts) || parts.length !== 6) return null;
    const [from, to, fromEnd, toEnd, number, content] = parts as readonly unknown[];
    const areTexts = [from, to, fromEnd, toEnd ?? "", content ?? ""].every((part) => typeof part === "string");
    return areTexts && Number.isSafeInteger(number) ? (parts as unknown as Packet) : null;
  } catch {
    return null;
  }
}

/** The processes at both ends of a channel, and the identifiers of the ends. */
interface Route {
  readonly self: string;
  readonly other: string;
  readonly id: string;
  /** `null` until the other end has answered. */
  otherEnd: string | null;
}

/** One end of a channel. */
class End implements Channel {
  readonly #route: Route;
  readonly #post: (packet: Packet) => void;
  readonly #forget: () => void;
  #listener: ChannelListener | null = null;
  #sent = 0;
  #received = 0;
  /** The texts after the first that wait for the other end to answer. */
  #waiting: string[] = [];
  #repeating: ReturnType<typeof setInterval> | undefined;

  constructor(route: Route, post: (packet: Packet) => void, forget: () => void) {
    this.#route = route;
    this.#post = post;
    this.#forget = forget;
  }

  start(listener: ChannelListener): void {
    this.#listener = listener;
  }

  send(text: string): void {
    if (this.#listener === null) return;
    if (this.#route.otherEnd !== null) this.#post(this.#pack(text));
    else if (this.#sent > 0) this.#waiting.push(text);
    else {
      const first = this.#pack(text);
      this.#repeating = setInterval(() => this.#post(first), repeatMs);
      this.#post(first);
    }
  }

  close(): void {
    if (this.#listener !== null && this.#route.otherEnd !== null) this.#post(this.#pack(null));
    this.#end();
  }

  take([, , fromEnd, , number, text]: Packet): void {
    const [route, listener] = [this.#route, this.#listener];
    if (route.otherEnd === null) {
      // A process that rests closes every channel. It may be a twin, so this waits for an answer with a text.
      if (text === null) return;
      // A process that looks for a twin needs the answers of both.
      if (route.other === route.self) return void listener?.receive(text);
      route.otherEnd = fromEnd;
      clearInterval(this.#repeating);
      for (const waiting of this.#waiting.splice(0)) this.send(waiting);
    }
    if (fromEnd !== route.otherEnd || number <= this.#received) return;
    this.#received = number;
    if (text !== null) return void listener?.receive(text);
    this.#end();
    listener?.closed();
  }

  #pack(text: string | null): Packet {
    const { self, other, id, otherEnd } = this.#route;
    return [self, other, id, otherEnd, ++this.#sent, text];
  }

  #end(): void {
    this.#listener = null;
    clearInterval(this.#repeating);
    this.#forget();
  }
}
