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
 * A place of epochs has the period 1, until a call wishes for a longer one.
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
import type { Wish } from "./sealed.ts";
import { type Maker, mapNumbers, mayBeEpoch, mostFirstEpoch, mostPeriod, opaque, plainMaker } from "./values.ts";

/** A place with this many different numbers is seen to grow. No counter with fewer is worth a guess. */
const manyNumbers = 12;

/** A plain number that exceeds this is taken to have no end. */
const tooMany = 24;

/** A counter that is compared with a higher number, up to this one, may count to that number. */
const highestEnd = 100;

/** Each remainder of a period multiplies the states. */
const mostRemainders = 16;

/** The places that hold epochs, each with its period. */
export type Epochs = ReadonlyMap<Place, number>;

/** The places that hold epochs, and those that hold names. */
export interface Places {
  readonly epochs: Epochs;
  /** Those of the epochs that belong with the epoch of `leadership`. The others count something else, such as entries. */
  readonly terms: ReadonlySet<Place>;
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
  readonly #periods = new Map<Place, number>();
  /** The places that have had a number which is too high for a first epoch. */
  readonly #tooHigh = new Map<Place, number>();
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
    for (const [place, number] of known.#tooHigh) this.#tooHigh.set(place, number);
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
      if (mayBeEpoch(number) && number > mostFirstEpoch) this.#tooHigh.set(place, number);
      return number;
    };
    mapNumbers(value, root, note, this.#observer);
  }

  /** Gives a place a longer period. Returns false if that would leave too many remainders. */
  grant({ place, factor, isDivisor }: Wish): boolean {
    const period = factor * (this.#periods.get(place) ?? 1);
    const numbers = [...(this.#numbers.get(place) ?? [])];
    // In `round * 100 + id`, only a few of the remainders occur.
    const isSparse =
      numbers.some((number) => number >= period) &&
      new Set(numbers.map((number) => number % period)).size <= mostRemainders / 2;
    if (period === opaque || period > mostPeriod || (isDivisor && period > mostRemainders && !isSparse)) return false;
    this.#periods.set(place, period);
    this.#places = null;
    return true;
  }

  /** Takes the epoch of `leadership` as opaque. */
  hideEpoch(): void {
    this.#periods.set(roots.epoch, opaque);
    this.#places = null;
  }

  /**
   * Keeps a place plain, with all that is linked to it. Returns false if they are certain to be epochs.
   *
   * @param end - the highest number with which the call has compared a counter, or by which it has divided it
   */
  ruleOut(place: Place, obstacle: string, end = -1): boolean {
    const linked = this.#listLinked([place], ["data"]);
    if (linked.has(roots.epoch) || [...linked].some((one) => this.#declared.has(one))) return false;
    // A countdown begins with its highest number.
    const ends = [end, ...(this.#numbers.get(place) ?? [])].filter((number) => number <= highestEnd);
    // It counts from 0, and may be raised once more before it is compared.
    const most = Math.max(tooMany, Math.max(-1, ...ends) + 3);
    for (const one of linked) this.#ruledOut.set(one, { obstacle, most });
    this.#places = null;
    return true;
  }

  /** Why the values of the protocol do not suit a search for all terms, mostly since they have no end; `null` if they do. */
  findProblem(): string | null {
    for (const [place, number] of this.#tooHigh)
      if (this.places.epochs.has(place)) return `“${place.field}” has the term ${number}, which is too high to follow`;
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
    const epochs = new Map([...certain, ...further].map((place) => [place, this.#periods.get(place) ?? 1]));
    return { epochs, terms: this.#listLinked([roots.epoch], ["data"]), names, unsorted: new Set(this.#unsorted) };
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
