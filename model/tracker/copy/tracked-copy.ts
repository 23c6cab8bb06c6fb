/**
 * The tracked copy: a user's module, loaded once more in rewritten form. It repeats calls with sealed numbers.
 *
 * A call is repeated in one of two ways:
 *
 * - To *check* it, only the epochs are sealed. Its uses then say what the graph must keep for this call.
 * - To *trace* it, all numbers are sealed, and obstacles do not count. Its links then tell the guess which places belong
 *   together. This has a realm of its own, since a module may keep a sealed name of a process in a cache.
 *
 * **Invariant.** A check without an obstacle has given the same answer as the user's own module. In that answer, each sealed
 * number is an epoch of the input, raised by at most `raise`, and stands in a place of epochs. Each plain epoch there is at most
 * `special`.
 *
 * **Example.** A step gets the term 4 sealed, and returns `{ term: state.term + 1, votedIn: 0 }`. If both places hold epochs,
 * `raise` is 1, and 0 is special. If `votedIn` got `state.term` and were not known to hold epochs, the check would end with an
 * obstacle. The caller would then trace the call, and learn that place.
 */
import { types } from "node:util";
import { Script } from "node:vm";
import type MagicString from "magic-string";
import type { Model } from "../../../spec/model.ts";
import { canonical, isExactCopy } from "../../checker/util/canonical-json.ts";
import { said } from "../../checker/util/errors.ts";
import type { Border, Call, Functions } from "../calls.ts";
import type { Epochs } from "../guess.ts";
import { tolerance } from "../needs.ts";
import { elsewhere, type Place } from "../places.ts";
import { checkResult } from "../results.ts";
import { formOf, noteUses, peek, seal, sealOpaque, setClassOfNumbers, type Tolerance, Uses } from "../sealed.ts";
import { type Maker, mapNumbers, mayBeEpoch, opaque, type Replace } from "../values.ts";
import { type Bundle, exportsName } from "./bundle.ts";
import { findOrigins } from "./origins.ts";
import { allowedGlobals, Realm } from "./realm.ts";
import { rewrite, runtimeName } from "./rewrite.ts";
import { createRuntime } from "./runtime.ts";
import { describeSite, scriptName } from "./sites.ts";
import { findTwins } from "./twins.ts";

/** The module in one realm. */
interface Instance {
  readonly realm: Realm;
  readonly functions: Functions;
  /** The checker freezes what it gives to the user's own module. */
  readonly maker: Maker;
}

/** Says which numbers of a call's input are sealed, and notes a number of its result. */
interface Sealing {
  /** `undefined` if the numbers of this place stay plain. */
  findPeriod(place: Place): number | undefined;
  noteResult(number: unknown, place: Place, uses: Uses): void;
}

/** The copy could not be loaded. The message says why. */
export class LoadObstacle extends Error {}

/** The most milliseconds for the top level of the module. The user's own module has already ended. */
const mostLoadTime = 10_000;

export class TrackedCopy {
  readonly #bundle: Bundle;
  readonly #script: MagicString;
  readonly #loadAgain: () => Instance;
  readonly #tracing: Instance;
  #checking: Instance;

  /** @throws LoadObstacle */
  constructor(bundle: Bundle, model: Model) {
    this.#bundle = bundle;
    let compiled: Script;
    try {
      this.#script = rewrite(bundle.code, findOrigins(bundle));
      // A global of a realm takes far longer to read than a variable.
      const variables = `const { ${allowedGlobals.join(", ")} } = this;`;
      this.#script.prepend(`(function () { "use strict"; const ${runtimeName} = this.${runtimeName}; ${variables} `);
      this.#script.append(`\nreturn ${exportsName}; }).call(globalThis)`);
      compiled = new Script(this.#script.toString(), { filename: scriptName });
    } catch (error) {
      throw new LoadObstacle(`the checker cannot rewrite a file of the protocol (${describeError(error)})`);
    }
    this.#loadAgain = () => this.#load(compiled, model);
    this.#checking = this.#loadAgain();
    this.#tracing = this.#loadAgain();
  }

  /** Whether the file has a predicate, or the function `next` of a history variable. */
  readonly has = (original: object): boolean => this.#checking.functions.findTwin(original) !== undefined;

  /** Makes the calls that come before the first step, in both realms. Returns their obstacle as a clause, or `null`. */
  setUp(call: Call): string | null {
    // What an earlier search has left behind says nothing about this one.
    if (this.findChangedVariable() !== undefined) this.#checking = this.#loadAgain();
    this.trace(call);
    const uses = this.check(call, new Map());
    return uses.obstacle === null ? null : this.describe(call, new Map(), uses);
  }

  /** What a call does with the epochs in these places. */
  check(call: Call, epochs: Epochs, uses: Uses = new Uses(tolerance)): Uses {
    const sealing: Sealing = {
      findPeriod: (place) => epochs.get(place),
      noteResult: (number, place) => checkResult(number, place, epochs.get(place), call.kind),
    };
    try {
      const answer = this.#repeat(call, this.#checking, sealing, uses);
      const isSame = isExactCopy(answer, call.answer) || canonical(answer) === canonical(call.answer);
      if (!isSame) uses.obstacle ??= { problem: "gives another answer when the checker follows its terms" };
    } catch (error) {
      const stack = types.isNativeError(error) ? error.stack : undefined;
      uses.obstacle ??= { problem: `throws when the checker follows its terms (${describeError(error)})`, stack };
    }
    return uses;
  }

  /** Says in a clause where the checked calls have left something behind, if anywhere. */
  findChangedVariable(isQuick = false): string | undefined {
    return this.#checking.realm.variables.findChanged(isQuick);
  }

  /** The pairs of places between which a call compares or copies numbers. */
  trace(call: Call): Uses["links"] {
    const uses = new Uses(tolerance);
    try {
      this.#repeat(call, this.#tracing, tracing, uses);
    } catch {
      // The links up to the exception are still true, and the check of this call reports it.
    }
    return uses.links;
  }

  /** The obstacle of a call as a clause, with its expression and its line. */
  describe(call: Call, epochs: Epochs, found: Uses, limits: Tolerance = tolerance): string {
    const { obstacle } = this.check(call, epochs, new Uses(limits, true));
    const { problem, stack = "" } = obstacle ?? found.obstacle!;
    return `${describeSite(stack, this.#bundle, this.#script) ?? call.name} ${problem}`;
  }

  #load(compiled: Script, model: Model): Instance {
    const realm = new Realm();
    Reflect.set(realm.globals, runtimeName, createRuntime(realm));
    realm.watchBuiltIns();
    const uses = new Uses(tolerance, true);
    try {
      const exports: unknown = noteUses(uses, () => compiled.runInContext(realm.context, { timeout: mostLoadTime }));
      const functions = noteUses(uses, () => findTwins(exports, model));
      realm.variables.endLoading();
      if (uses.obstacle === null) return { realm, functions, maker: freezing(realm.maker) };
    } catch (error) {
      uses.obstacle ??= { problem: `cannot be loaded a second time (${describeError(error)})` };
    }
    const { problem, stack = "" } = uses.obstacle;
    throw new LoadObstacle(`${describeSite(stack, this.#bundle, this.#script) ?? "the protocol"} ${problem}`);
  }

  #repeat(call: Call, { realm, functions, maker }: Instance, sealing: Sealing, uses: Uses): unknown {
    const sealSome: Replace = (number, place) => {
      const period = sealing.findPeriod(place);
      if (period === opaque) return sealOpaque(number as number, place);
      return period !== undefined && mayBeEpoch(number) ? seal(number, place, period) : number;
    };
    const open: Replace = (number, place) => {
      sealing.noteResult(number, place, uses);
      return peek(number)?.value ?? number;
    };
    const border: Border = {
      enter: (value, place) => mapNumbers(value, place, sealSome, maker),
      leave: (value, place) => mapNumbers(value, place, open),
      makeList: (items) => realm.maker.list(items, elsewhere),
    };
    setClassOfNumbers(realm.globals.Number);
    return noteUses(uses, () => call.repeat(functions, border));
  }
}

const tracing: Sealing = {
  findPeriod: ({ role }) => (role === "other" ? undefined : 1),
  noteResult(number, place, { links }) {
    const form = formOf(number);
    if (typeof form?.value === "number" && form.minus === 0) links.push([form.place, place]);
  },
};

function freezing(maker: Maker): Maker {
  return {
    // This only marks them as stored: see `identity.ts`.
    set: (members, place) => Object.freeze(maker.set(members, place)),
    map: (entries, place) => Object.freeze(maker.map(entries, place)),
    list: (items, place) => Object.freeze(maker.list(items, place)),
    object: (fields, place) => Object.freeze(maker.object(fields, place)),
  };
}

/** An error of the copy's realm is no instance of our `Error`. */
function describeError(error: unknown): string {
  return types.isNativeError(error) ? `${error.name}: ${error.message}` : said(error);
}
