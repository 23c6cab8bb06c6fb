/** The observers of one process. */
import type { Leadership } from "../../../spec/protocol.ts";
import type { ProcessId } from "../../../spec/vocabulary.ts";
import type { Connection, ConnectionRefusal, NamedLeadership } from "./connection.ts";
import type { Names } from "./names.ts";

const mostObservers = 1_000;

export class Audience {
  readonly #names: Names;
  readonly #isAlive: (process: ProcessId) => boolean;
  readonly #observers: Set<Connection> = new Set();
  #leadership: Leadership = { leader: null };

  /** @param isAlive - whether a process is this one, or is connected to it */
  constructor(names: Names, isAlive: (process: ProcessId) => boolean) {
    this.#names = names;
    this.#isAlive = isAlive;
  }

  /** Returns why the observer is refused, or `null`. */
  add(observer: Connection): ConnectionRefusal | null {
    if (this.#observers.size === mostObservers) return "too many observers";
    this.#observers.add(observer);
    observer.inform(this.#vouched);
    return null;
  }

  remove(connection: Connection): void {
    this.#observers.delete(connection);
  }

  /** Reports a new leader, or repeats the last one. */
  inform(leadership: Leadership = this.#leadership): void {
    this.#leadership = leadership;
    for (const observer of [...this.#observers]) observer.inform(this.#vouched);
  }

  /** Observers hear only of a leader that is connected. With some algorithms, followers keep naming a dead one. */
  get #vouched(): NamedLeadership {
    const { leader } = this.#leadership;
    if (leader === null || !this.#isAlive(leader)) return { ...this.#leadership, leader: null, name: null };
    return { ...this.#leadership, name: this.#names.of(leader) };
  }
}
