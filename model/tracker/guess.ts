/**
 * Guesses which places hold epochs, and which hold names of processes.
 *
 * A guess needs no proof. If a place is missing, a sealed number soon lands in it, or a plain one meets an epoch, and the
 * guess is corrected. A wrong guess of names fails the test of symmetry.
 *
 * The guess knows two things. Two places are *linked* if a call has compared their numbers, or copied one to the other.
 * And a place is *seen to grow* if it has had many different numbers.
 *
 * - The epochs are all that is linked to the epoch of `leadership`, and all that is linked to a place that is seen to grow.
 * - The names are all else that is linked to `self`, a sender, a receiver or a leader.
 *
 * A counter with an end can seem to grow. If it meets an obstacle, it is *ruled out*, and stays a plain number. That is
 * always safe, but the graph has no end if the counter has none. So the tracker gives up if it gets far more numbers.
 *
 * **Example.** A lease has the field `version`, and its leaders have no epoch. A walk sees 30 versions. The step of the store
 * compares `state.lease.version` with `message(Put).lease.version`, and a client copies that to `state.seen`. So these are
 * the epochs. `state.lease.holder` is copied from `self`, so it is a name.
 */
import { mostListEntries } from "../checker/all-epochs/index.ts";
import { type Place, type Role, roots } from "./places.ts";
import { type Maker, mapNumbers, plainMaker } from "./values.ts";

/** A place with this many different numbers is seen to grow. No counter with fewer is worth a guess. */
const manyNumbers = 12;

/** A plain number that exceeds this is taken to have no end. */
const tooMany = 24;

/** A counter that is compared with a higher number, up to this one, may count to that number. */
const highestEnd = 100;

/** The places that hold epochs, and those that hold names. */
export interface Places {
  readonly epochs: ReadonlySet<Place>;
  readonly names: ReadonlySet<Place>;
  /** The lists and sets whose numbers were seen out of order. The others are sorted again after a renaming. */
  readonly unsorted: ReadonlySet<Place>;
}

export class Guess {
  readonly #links = new Map<Place, Set<Place>>();
  readonly #numbers = new Map<Place, Set<number>>();
  readonly #unsorted = new Set<Place>();
  readonly #longLists = new Set<Place>();
  readonly #declared = new Set<Place>();
  /** The places that are ruled out, each with its obstacle in words, and with how many numbers it may have. */
  readonly #ruledOut = new Map<Place, { readonly obstacle: string; readonly most: number }>();
  /** `null` after a change. */
  #places: Places | null = null;

  /** A guess that begins with what another one knows of links and values. */
  constructor(known?: Guess) {
    if (known === undefined) return;
    for (const [place, linked] of known.#links) this.#links.set(place, new Set(linked));
    for (const [place, numbers] of known.#numbers) this.#numbers.set(place, new Set(numbers));
    for (const place of known.#unsorted) this.#unsorted.add(place);
    for (const place of known.#longLists) this.#longLists.add(place);
  }

  get places(): Places {
    this.#places ??= this.#findPlaces();
    return this.#places;
  }

  link(pairs: readonly (readonly [Place, Place])[]): void {
    for (const [one, other] of pairs) {
      this.#add(this.#links, one, other);
      this.#add(this.#links, other, one);
    }
  }

  /** Takes these places for epochs, since the user's own function shifts them. */
  declare(places: Iterable<Place>): void {
    for (const place of places) this.#mark(this.#declared, place);
  }

  /** Notes the numbers and the lists of a value. */
  observe(value: unknown, root: Place): void {
    const note = (number: unknown, place: Place): unknown => {
      if ((this.#numbers.get(place)?.size ?? 0) <= 2 * highestEnd) this.#add(this.#numbers, place, number as number);
      return number;
    };
    mapNumbers(value, root, note, this.#observer);
  }

  /**
   * Keeps a place plain, with all that is linked to it. Returns false if they are certain to be epochs.
   *
   * @param special - the highest number with which the call has compared a counter
   */
  ruleOut(place: Place, obstacle: string, special = -1): boolean {
    const linked = this.#listLinked([place], ["data"]);
    if (linked.has(roots.epoch) || [...linked].some((one) => this.#declared.has(one))) return false;
    // It counts from 0, and may be raised once more before it is compared.
    const most = special > highestEnd ? tooMany : Math.max(tooMany, special + 3);
    for (const one of linked) this.#ruledOut.set(one, { obstacle, most });
    this.#places = null;
    return true;
  }

  /** Why the values of the protocol seem to have no end even with merged gaps; `null` if nothing says so. */
  findEndless(): string | null {
    for (const [place, { obstacle, most }] of this.#ruledOut) {
      const isCertain = this.places.epochs.has(place);
      if (isCertain) return obstacle;
      if ((this.#numbers.get(place)?.size ?? 0) > most)
        return `“${place.field}” seems to grow like a term, and ${obstacle}`;
    }
    const [list] = [...this.#longLists].filter(({ root }) => ofProtocol.includes(root));
    return list === undefined ? null : `“${list.field}” keeps getting longer`;
  }

  #findPlaces(): Places {
    const certain = this.#listLinked([roots.epoch, ...this.#declared], ["data"]);
    const processes = [...this.#links.keys()].filter(({ role }) => role === "process");
    const names = this.#listLinked(processes, ["data", "request"], certain);
    const isOpen = (place: Place): boolean => place.role === "data" && !names.has(place) && !this.#ruledOut.has(place);
    const growing = [...this.#numbers].filter(([place, { size }]) => size >= manyNumbers && isOpen(place));
    const further = this.#listLinked(
      growing.map(([place]) => place),
      ["data"],
    );
    return { epochs: new Set([...certain, ...further]), names, unsorted: new Set(this.#unsorted) };
  }

  /** Some places, and all that are linked to them through places with these roles. */
  #listLinked(first: readonly Place[], roles: readonly Role[], taken?: ReadonlySet<Place>): ReadonlySet<Place> {
    const found = new Set(first);
    // The set grows while it is read.
    for (const place of found) {
      const linked = [...(this.#links.get(place) ?? [])];
      for (const other of linked) if (roles.includes(other.role) && taken?.has(other) !== true) found.add(other);
    }
    return found;
  }

  readonly #observer: Maker = {
    ...plainMaker,
    list: (items, place) => this.#observeList(items, place),
    set: (members, place) => this.#observeList(members, place),
    map: (entries, place) =>
      this.#observeList(
        entries.map(([key]) => key),
        place,
      ),
  };

  #observeList(items: readonly unknown[], place: Place): void {
    if (items.length > mostListEntries) this.#longLists.add(place);
    const isFalling = (item: unknown, i: number): boolean => i > 0 && (item as number) < (items[i - 1] as number);
    if (typeof items[0] === "number" && items.some(isFalling)) this.#mark(this.#unsorted, place);
  }

  #add<T>(all: Map<Place, Set<T>>, place: Place, member: T): void {
    this.#mark(all.get(place) ?? all.set(place, new Set()).get(place)!, member);
  }

  #mark<T>(set: Set<T>, member: T): void {
    if (set.has(member)) return;
    set.add(member);
    this.#places = null;
  }
}

const ofProtocol: readonly Place[] = [roots.state, roots.message, roots.durable];
