/**
 * Where numbers stand in the values of a protocol.
 *
 * A *place* is a path such as `state.lease.version`. The tracker decides for each place, and not for each value, whether
 * its numbers are epochs, names of processes or neither. So the rules for paths say what it can tell apart:
 *
 * - Each type of message has its own places: `value` may be a term in one message and a process in another.
 * - A number in a list has its index, since the list may be a pair such as `[round, id]`. Objects in a list share one
 *   place, and so do the values under numeric keys, the values of a map, and the members of a set.
 * - A message has the same place wherever it stands: in an event, an effect or an inbox. So has a state.
 *
 * **Invariant.** The place of a number does not depend on any epoch. It depends on keys and types, and an epoch that
 * becomes one of these is an obstacle.
 *
 * **Example.** In the effect `send(2, { type: "Vote", ballot: [7, 1] })`, the 2 stands in the place `process`, the 7 in
 * `message(Vote).ballot[0]`, and the 1 in `message(Vote).ballot[1]`.
 */

/** What the numbers of a place can be: anything, certainly names of processes, names or neither, or neither. */
export type Role = "data" | "process" | "request" | "other";

export class Place {
  readonly path: string;
  readonly role: Role;
  /** The first place of its path. */
  readonly root: Place;
  readonly #parts: Map<string, Place>;
  readonly #longer = new Map<string, Place>();

  /** @param parts - the places of some fields. The others are made when they are first asked for */
  constructor(path: string, role: Role, parts: Readonly<Record<string, Place>> = {}, root?: Place) {
    this.path = path;
    this.role = role;
    this.root = root ?? this;
    this.#parts = new Map(Object.entries(parts));
  }

  /** The last field of the path, such as `version`. */
  get field(): string {
    return /\.([^.[]+)[^.]*$/.exec(this.path)?.[1] ?? this.path;
  }

  /** The place of a field. */
  at(key: string): Place {
    return this.#parts.get(key) ?? this.#add(key, /^\d+$/.test(key) ? this.within("[]") : this.within(`.${key}`));
  }

  /** The place whose path goes on with a suffix. */
  within(suffix: string): Place {
    const known = this.#longer.get(suffix);
    if (known !== undefined) return known;
    const place = new Place(this.path + suffix, this.role, {}, this.root);
    this.#longer.set(suffix, place);
    return place;
  }

  #add(key: string, place: Place): Place {
    this.#parts.set(key, place);
    return place;
  }
}

const state = new Place("state", "data");
const durable = new Place("durable", "data");
const message = new Place("message", "data");
const request = new Place("request", "request");
const process = new Place("process", "process");
const epoch = new Place("leadership.epoch", "data");
const cluster = new Place("cluster", "other", { self: process, processes: process });
const leadership = new Place("leadership", "other", { leader: process, epoch });
const event = new Place("event", "other", { from: process, message, request });
const effect = new Place("effect", "other", { to: process, message });
const envelope = new Place("envelope", "other", { from: process, to: process, message });

/** The places at which paths begin. */
export const roots = { state, durable, message, request, process, epoch, cluster, leadership, event, effect, envelope };

/** The place of whatever is no part of a protocol's values. */
export const elsewhere: Place = new Place("elsewhere", "other");
