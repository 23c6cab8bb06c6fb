/**
 * The calls of predicates and of history variables, in the form in which the tracked copy repeats them.
 *
 * The checker stores an answer by what the predicate has read. So a view enters the copy part by part, when it is read. And a
 * predicate may compare views or states by identity, so each enters only once in a call.
 */
import type { Claim } from "../../spec/claim.ts";
import type { Vocabulary } from "../../spec/vocabulary.ts";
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
          ? [views.enterWorld(first!)]
          : [views.enterView(first!), views.enterView(after), views.enterWorld(world!), views.enterStep(step!)];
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

type Readers = Readonly<Record<string, (part: never) => unknown>>;

/** The views of one call. */
class Views {
  readonly #functions: Functions;
  readonly #border: Border;
  readonly #history: Place;
  readonly #entered = new Map<unknown, Map<unknown, unknown>>();

  constructor(functions: Functions, border: Border, history: History | undefined) {
    this.#functions = functions;
    this.#border = border;
    this.#history = history === undefined ? elsewhere : findHistoryRoot(history);
  }

  enterWorld(world: object): unknown {
    return this.#enterLazily(world, {
      processes: (views: readonly object[]) => this.#border.makeList(views.map((view) => this.enterView(view))),
      history: (value) => this.#border.enter(value, this.#history),
    });
  }

  enterView(view: object): unknown {
    const { enter, makeList } = this.#border;
    const enterOnce = (place: Place) => (value: unknown) => this.#once(place, value, () => enter(value, place));
    return this.#once("view", view, () =>
      this.#enterLazily(view, {
        process: (process) => enter(process, roots.process),
        cluster: enterOnce(roots.cluster),
        leadership: enterOnce(roots.leadership),
        durable: enterOnce(roots.durable),
        state: (data) => this.#once("state", data, () => this.#functions.decode(enter(data, roots.state))),
        inbox: (inbox: readonly object[]) => makeList(inbox.map((envelope) => enter(envelope, roots.envelope))),
      }),
    );
  }

  enterStep(step: object): unknown {
    const { enter, makeList } = this.#border;
    return this.#enterLazily(step, {
      event: (event) => enter(event, roots.event),
      effects: (effects: readonly object[]) => makeList(effects.map((effect) => enter(effect, roots.effect))),
    });
  }

  /** A part without a reader has no epochs. */
  #enterLazily(original: object, readers: Readers): object {
    const copy = this.#border.makeObject();
    for (const key of Object.keys(original)) {
      const read = readers[key] ?? ((part: unknown) => this.#border.enter(part, elsewhere));
      const get = (): unknown => this.#once(original, key, () => read(Reflect.get(original, key) as never));
      Object.defineProperty(copy, key, { enumerable: true, get });
    }
    return copy;
  }

  #once(group: unknown, key: unknown, make: () => unknown): unknown {
    const known = this.#entered.get(group) ?? this.#entered.set(group, new Map()).get(group)!;
    if (!known.has(key)) known.set(key, make());
    return known.get(key);
  }
}
