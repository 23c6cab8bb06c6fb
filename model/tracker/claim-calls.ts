/**
 * The calls of predicates and of history variables, in the form in which the tracked copy repeats them.
 *
 * The checker stores an answer by what the predicate has read. So a view enters the copy part by part, when it is read. And a
 * predicate may compare views or states by identity, so each enters only once in a call.
 */
import type { Claim } from "../../spec/claim.ts";
import type { Vocabulary } from "../../spec/vocabulary.ts";
import { addGetter } from "../checker/state-space/observations.ts";
import type { StateSpace } from "../checker/state-space/state-space.ts";
import { shown } from "../checker/util/errors.ts";
import { PairMap } from "../checker/util/int-maps.ts";
import type { Border, Call, Functions } from "./calls.ts";
import { elsewhere, Place, roots } from "./places.ts";

type History = NonNullable<Claim["history"]>;

const rootsOfHistories = new WeakMap<object, Place>();

/** The place at which the values of a history variable begin. */
export function findHistoryRoot({ next }: History): Place {
  if (!rootsOfHistories.has(next)) rootsOfHistories.set(next, new Place("history", "data"));
  return rootsOfHistories.get(next)!;
}

/** @param given - the arguments that the predicate has got: a world, or two views, a world and a step */
export function describePredicateCall(claim: Claim, given: readonly object[], answer: boolean): Call {
  return {
    kind: "claim",
    name: "a claim",
    answer,
    repeat(functions, border) {
      const views = new Views(functions, border, claim.history);
      const [first, after, world, step] = given;
      const entered =
        after === undefined
          ? [new LazyCopy(first!, ofWorlds, views)]
          : [
              views.enterView(first!),
              views.enterView(after),
              new LazyCopy(world!, ofWorlds, views),
              new LazyCopy(step!, ofSteps, views),
            ];
      return border.leave(functions.findTwin(claim.holds)!(...entered), elsewhere);
    },
  };
}

/** Reads what the history variables of some claims have done in a state space, each call and each value once. */
export class NewHistoryCalls {
  readonly #space: StateSpace<Vocabulary>;
  /** By history variable: a claim that has it; `undefined` if it needs no check. */
  readonly #owners: readonly (Claim | undefined)[];
  /** Many combinations of history variables contain the same value. */
  readonly #listed = new PairMap();
  readonly #done = { calls: 0, values: 0 };

  constructor(space: StateSpace<Vocabulary>, claims: readonly Claim[]) {
    this.#space = space;
    const { histories } = space.evaluator.historyValues;
    this.#owners = histories.map(({ name }) => claims.find(({ history }) => history?.name === name));
  }

  *listCalls(): Generator<readonly [Claim, Call], void> {
    const { evaluator, observations } = this.#space;
    const { historyValues, moved } = evaluator;
    while (this.#done.calls < moved.length) {
      const [values, change, next] = moved[this.#done.calls++]!;
      for (const [i, value] of historyValues.parts(values).entries()) {
        const claim = this.#owners[i];
        if (claim === undefined || this.#listed.get(value, change) >= 0) continue;
        this.#listed.add(value, change, 0);
        const { before, after } = evaluator.change(change);
        const given = [historyValues.value(values, i), observations.view(before), observations.view(after)] as const;
        yield [claim, describeHistoryCall(claim.history!, given, historyValues.value(next, i))];
      }
    }
  }

  *listValues(): Generator<readonly [Claim, unknown], void> {
    const { values } = this.#space.evaluator.historyValues;
    while (this.#done.values < values.size) {
      const { history, value } = values.value(this.#done.values++);
      const claim = this.#owners[history];
      if (claim !== undefined) yield [claim, value];
    }
  }
}

/** @param given - the value before, and the views before and after the step */
function describeHistoryCall(history: History, given: readonly [unknown, object, object], answer: unknown): Call {
  const root = findHistoryRoot(history);
  const [value, before, after] = given;
  return {
    kind: "claim",
    name: `the history variable ${shown(history.name)}`,
    answer,
    repeat(functions, border) {
      const views = new Views(functions, border, history);
      const next = functions.findTwin(history.next)!;
      return border.leave(next(border.enter(value, root), views.enterView(before), views.enterView(after)), root);
    },
  };
}

type Readers = Readonly<Record<string, (part: never, views: Views) => unknown>>;

const ofWorlds: Readers = {
  processes: (all: readonly object[], views) => views.border.makeList(all.map((view) => views.enterView(view))),
  history: (value, { border, history }) => border.enter(value, history),
};

const ofViews: Readers = {
  process: (process, { border }) => border.enter(process, roots.process),
  cluster: (cluster, views) => views.enterOnce(cluster, roots.cluster),
  leadership: (leadership, views) => views.enterOnce(leadership, roots.leadership),
  durable: (durable, views) => views.enterOnce(durable, roots.durable),
  state: (state, views) => views.enterOnce(state, roots.state),
  inbox: (inbox: readonly object[], { border }) =>
    border.makeList(inbox.map((one) => border.enter(one, roots.envelope))),
};

const ofSteps: Readers = {
  event: (event, { border }) => border.enter(event, roots.event),
  effects: (all: readonly object[], { border }) => border.makeList(all.map((one) => border.enter(one, roots.effect))),
};

/** What one call has entered. */
class Views {
  readonly border: Border;
  readonly history: Place;
  readonly #functions: Functions;
  readonly #entered: [original: unknown, place: Place | null, copy: unknown][] = [];

  constructor(functions: Functions, border: Border, history: History | undefined) {
    this.#functions = functions;
    this.border = border;
    this.history = history === undefined ? elsewhere : findHistoryRoot(history);
  }

  enterView(view: object): unknown {
    return this.#once(view, null, () => new LazyCopy(view, ofViews, this));
  }

  enterOnce(value: unknown, place: Place): unknown {
    return this.#once(value, place, () => {
      const copy = this.border.enter(value, place);
      return place === roots.state ? this.#functions.decode(copy) : copy;
    });
  }

  #once(original: unknown, place: Place | null, make: () => unknown): unknown {
    const known = this.#entered.find((one) => one[0] === original && one[1] === place);
    if (known !== undefined) return known[2];
    const copy = make();
    this.#entered.push([original, place, copy]);
    return copy;
  }
}

/** A world, a view or a step whose parts enter when they are read. All copies share their getters: see `addGetter`. */
class LazyCopy {
  static readonly #getters = new Map<string, (this: LazyCopy) => unknown>();
  readonly #original: object;
  readonly #readers: Readers;
  readonly #views: Views;
  readonly #parts: Record<string, unknown> = {};

  constructor(original: object, readers: Readers, views: Views) {
    this.#original = original;
    this.#readers = readers;
    this.#views = views;
    for (const key of Object.keys(original)) addGetter(this, key, LazyCopy.#findGetter(key));
  }

  static #findGetter(key: string): (this: LazyCopy) => unknown {
    if (!LazyCopy.#getters.has(key)) {
      LazyCopy.#getters.set(key, function (this: LazyCopy): unknown {
        return (this.#parts[key] ??= this.#read(key));
      });
    }
    return LazyCopy.#getters.get(key)!;
  }

  /** A part without a reader has no epochs. */
  #read(key: string): unknown {
    const part = Reflect.get(this.#original, key) as never;
    const reader = this.#readers[key];
    return reader === undefined ? this.#views.border.enter(part, elsewhere) : reader(part, this.#views);
  }
}
