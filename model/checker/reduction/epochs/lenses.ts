/** Shows a claim other epochs than a state has, or notices whether it reads one. */
import type { Claim } from "../../../../spec/claim.ts";
import type { Shift } from "../../../../spec/epochs.ts";
import type { Leadership } from "../../../../spec/protocol.ts";
import { isPlainObject } from "../../../../spec/values.ts";
import type { Vocabulary } from "../../../../spec/vocabulary.ts";
import type { Envelope, StepView } from "../../../../spec/world.ts";
import { type Part, type Shifting, shiftBy, shiftedText } from "../../state-space/epochs.ts";
import { addGetter } from "../../state-space/observations.ts";
import type { Lens } from "../../state-space/predicates.ts";
import { frozen, isExactCopy } from "../../util/canonical-json.ts";
import type { Raising } from "./gaps.ts";

/** What a value with epochs is. The value of a history variable belongs to that variable. */
type Kind = Part | "leadership" | NonNullable<Claim["history"]>;

/** Lenses for one state space. They number no value, so they change no count. */
export class EpochLenses<V extends Vocabulary> {
  /** Whether something that a shift changes was read through the last lens of {@link watching}. */
  hasRead = false;

  readonly #shifting: Shifting<V>;
  readonly #readerOf: (kind: Kind, value: unknown) => Reader;
  readonly #raised = new Map<string, Lens>();

  constructor(shifting: Shifting<V>) {
    this.#shifting = shifting;
    const higher = shiftBy(shifting.period);
    const onRead = (): void => {
      this.hasRead = true;
    };
    this.#readerOf = remember((kind, value) => watch(value, this.#shift(kind, value, higher), onRead));
  }

  /**
   * A lens for one call, which shows all values as they are and sets {@link hasRead}.
   *
   * @remarks
   * Its values are new objects. Otherwise a function that keeps its results by state would read an epoch only in its
   * first call, which may be that of another claim.
   */
  watching(): Lens {
    this.hasRead = false;
    const copies = new Map<Reader, unknown>();
    return createLens((kind, value) => this.#readerOf(kind, value)(copies));
  }

  /** Shows all values with other epochs. */
  raising({ words, shift }: Raising): Lens {
    if (!this.#raised.has(words)) {
      this.#raised.set(words, createLens(remember((kind, value) => this.#shift(kind, value, shift))));
    }
    return this.#raised.get(words)!;
  }

  #shift(kind: Kind, value: unknown, shift: Shift): unknown {
    if (kind === "leadership") return raiseLeadership(value as Leadership, shift);
    if (typeof kind === "string") return frozen(this.#shifting.text(kind, value, shift));
    return frozen(shiftedText(`shift of the history variable “${kind.name}”`, () => kind.shift!(value, shift), value));
  }
}

/** A leadership with another epoch. */
export function raiseLeadership(leadership: Leadership, shift: Shift): Leadership {
  return leadership.epoch === undefined ? leadership : { ...leadership, epoch: shift(leadership.epoch) };
}

/** Computes each result once. Equal values of a state space are the same object. */
function remember<T>(compute: (kind: Kind, value: unknown) => T): (kind: Kind, value: unknown) => T {
  const all = new Map<Kind, Map<unknown, T>>();
  return (kind, value) => {
    const known = all.get(kind) ?? all.set(kind, new Map()).get(kind)!;
    if (!known.has(value)) known.set(value, compute(kind, value));
    return known.get(value)!;
  };
}

/** Gives a value. It makes at most one copy of it for each map of copies. */
type Reader = (copies: Map<Reader, unknown>) => unknown;

/** Returns a reader of the value. It calls `onRead` as soon as a part is read that differs in `shifted`. */
function watch(value: unknown, shifted: unknown, onRead: () => void): Reader {
  if (isExactCopy(value, shifted)) return () => value;
  const isOpen = (one: unknown): one is Readonly<Record<string, unknown>> =>
    typeof one === "object" && one !== null && (Array.isArray(one) || isPlainObject(one));
  if (!isOpen(value) || !isOpen(shifted) || !isExactCopy(Object.keys(value), Object.keys(shifted))) {
    return () => {
      onRead();
      return value;
    };
  }
  const parts = Object.entries(value).map(([key, part]) => [key, watch(part, shifted[key], onRead)] as const);
  const read: Reader = (copies) => {
    if (!copies.has(read)) {
      const copy = Array.isArray(value) ? [] : {};
      for (const [key, part] of parts) Object.defineProperty(copy, key, { enumerable: true, get: () => part(copies) });
      copies.set(read, Object.freeze(copy));
    }
    return copies.get(read);
  };
  return read;
}

type Changes = Readonly<Record<string, (part: never) => unknown>>;

/** A lens that replaces each value when it is read. */
function createLens(replace: (kind: Kind, value: unknown) => unknown): Lens {
  const ofMessages: Changes = { message: (message) => replace("message", message) };
  const ofViews: Changes = {
    state: (state) => replace("state", state),
    durable: (durable) => replace("durable", durable),
    leadership: (leadership) => replace("leadership", leadership),
    inbox: (inbox: readonly Envelope[]) => inbox.map((envelope) => change(envelope, ofMessages)),
  };
  const ofSteps: Changes = {
    event: (event: StepView["event"]) => event && change(event, ofMessages),
    effects: (effects: StepView["effects"]) => effects.map((effect) => change(effect, ofMessages)),
  };
  // A predicate may compare views by identity.
  const shown = new Map<object, object>();
  const show = <T extends object>(view: T): T =>
    (shown.get(view) ?? shown.set(view, new ChangedView(view, ofViews)).get(view)) as T;
  return {
    view: show,
    step: (step) => change(step, ofSteps),
    world: (world, { history }) => {
      // Each call of a predicate begins here, and has views of its own.
      shown.clear();
      return new ChangedView(world, {
        processes: (views: readonly object[]) => views.map(show),
        history: (value) => (history === undefined ? value : replace(history, value)),
      }) as unknown as typeof world;
    },
  };
}

/** A copy whose properties are read from the original, and changed, only when they are read. */
function change<T extends object>(original: T, changes: Changes): T {
  const copy = {};
  for (const key of Object.keys(original)) {
    const read = (): unknown => original[key as keyof T];
    const changed = changes[key];
    Object.defineProperty(copy, key, { enumerable: true, get: changed ? () => changed(read() as never) : read });
  }
  return copy as T;
}

/** The same for views, of which each call of a predicate gets new ones. They share their getters: see `addGetter`. */
class ChangedView {
  static readonly #getters = new Map<string, (this: ChangedView) => unknown>();
  readonly #original: Readonly<Record<string, unknown>>;
  readonly #changes: Changes;

  constructor(original: object, changes: Changes) {
    this.#original = original as Readonly<Record<string, unknown>>;
    this.#changes = changes;
    for (const key of Object.keys(original)) addGetter(this, key, ChangedView.#findGetter(key));
  }

  static #findGetter(key: string): (this: ChangedView) => unknown {
    if (!ChangedView.#getters.has(key)) {
      ChangedView.#getters.set(key, function (this: ChangedView): unknown {
        const changed = this.#changes[key];
        return changed === undefined ? this.#original[key] : changed(this.#original[key] as never);
      });
    }
    return ChangedView.#getters.get(key)!;
  }
}
