/** A message broker and storages in memory, for tests of the portable host. */
import { type Messages, overMessages, type Storage, type Transport } from "../portable/index.ts";

/** Passes each message to every listener, after each of the delays that `delays` returns. */
export class Bus {
  /** The number of messages that are on their way. */
  inFlight = 0;
  delays: (to: string) => readonly number[] = () => [1];
  readonly listeners: Set<(text: string) => void> = new Set();

  readonly messages: Messages = {
    send: (to, text) => {
      for (const listener of this.listeners) for (const ms of this.delays(to)) this.#deliver(listener, text, ms);
    },
    listen: (receive) => {
      this.listeners.add(receive);
      return () => this.listeners.delete(receive);
    },
  };

  connect(): Transport {
    return overMessages(this.messages);
  }

  #deliver(listener: (text: string) => void, text: string, ms: number): void {
    this.inFlight += 1;
    setTimeout(() => {
      this.inFlight -= 1;
      if (this.listeners.has(listener)) listener(text);
    }, ms);
  }
}

/** A storage whose text a test can read and change. */
export function createMemoryStorage(): Storage & { text: string | null } {
  return {
    text: null,
    load() {
      return this.text;
    },
    save(text) {
      this.text = text;
    },
  };
}

/** Numbers from 0 to 1 that depend only on the seed: the generator of Park and Miller. */
export function seedRandom(seed: number): () => number {
  let state = 1 + ((seed * 2_654_435_761) % 2_147_483_646);
  return () => {
    state = (state * 48_271) % 2_147_483_647;
    return state / 2_147_483_647;
  };
}
