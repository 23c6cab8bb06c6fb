/**
 * The functions of a protocol as callees. Each sample is called in the user's own module, with the checks of the reducer's
 * contract, and then in the tracked copy, which must agree.
 */
import type { Event } from "../../../spec/event.ts";
import type { Model } from "../../../spec/model.ts";
import type { Cluster, Configuration, Vocabulary } from "../../../spec/vocabulary.ts";
import { ContractChecker } from "../../checker/semantics/contract.ts";
import { canonical, frozen } from "../../checker/util/canonical-json.ts";
import { type Call, describeCall, type FunctionName, findPlaceOfPart } from "../calls.ts";
import { giveUp, type Learner, learned } from "../learner.ts";
import { type Place, roots } from "../places.ts";
import { currentUses, peek, type Uses } from "../sealed.ts";
import { mapNumbers, mayBeEpoch } from "../values.ts";
import type { Callee, Path } from "./paths.ts";
import { Shapes, type Symbolic } from "./shapes.ts";
import { fixTerm, type Term } from "./zone.ts";

/** One process in one configuration. */
export interface Process extends Readonly<Record<FunctionName, Callee>> {
  readonly cluster: Cluster<Vocabulary>;
  /** Its state without a disk. */
  readonly first: Symbolic;
  readonly requests: readonly unknown[];
}

/** The answer of a tracked call. In place of each term, its parts have an index into `terms`. */
interface Coded {
  readonly parts: unknown[];
  readonly terms: Term[];
}

export class Functions {
  readonly shapes: Shapes;
  /** By configuration and position. */
  readonly clusters: readonly (readonly Process[])[];
  readonly #model: Model;
  readonly #learner: Learner;
  readonly #checker: ContractChecker<Vocabulary>;
  /** Each makes one of the calls so far again. */
  readonly #repeats: (() => unknown)[] = [];

  constructor(model: Model, configurations: readonly Configuration<Vocabulary>[], learner: Learner) {
    this.#model = model;
    this.#learner = learner;
    this.#checker = new ContractChecker(model.protocol);
    this.shapes = new Shapes(learner);
    this.clusters = configurations.map((one) => one.processes.map((self) => this.#describeProcess(one, self)));
  }

  /** How many samples were called. */
  get calls(): number {
    return this.#repeats.length;
  }

  /** @throws InputError unless the calls so far have kept the contract, with all that is known by now */
  confirm(): void {
    while (this.#checker.hasNewAbsentFields) {
      this.#checker.hasNewAbsentFields = false;
      for (const repeat of this.#repeats) repeat();
    }
    this.confirmPlaces();
    this.#learner.checkVariables();
  }

  /** @throws InputError if the values so far have shown further terms, or have no end */
  confirmPlaces(): void {
    this.#learner.adoptPlaces();
    if (this.#learner.epochs !== this.shapes.epochs) throw learned();
    const problem = this.#learner.guess.findProblem();
    if (problem !== null) throw giveUp(problem);
  }

  #describeProcess(configuration: Configuration<Vocabulary>, self: number): Process {
    const cluster = frozen<Cluster<Vocabulary>>(canonical({ ...configuration, self }));
    const find = (name: FunctionName): Callee => ({
      trees: new Map(),
      call: (given) => this.#call(name, cluster, given),
    });
    const state = frozen(this.#checker.init(cluster, undefined));
    this.#learner.guess.observe(state, roots.state);
    const { shape, terms } = this.shapes.split(state, roots.state);
    const requests = this.#model.requests?.(self, configuration) ?? [];
    for (const request of requests) this.#checker.learnAbsentFields("event", { request });
    const functions = {
      init: find("init"),
      step: find("step"),
      durable: find("durable"),
      leadership: find("leadership"),
    };
    return { ...functions, cluster, requests, first: { shape, terms: terms.map(fixTerm) } };
  }

  #call(name: FunctionName, cluster: Cluster<Vocabulary>, given: readonly unknown[]): Path {
    const callReally = (): readonly unknown[] => this.#callReally(name, cluster, given);
    this.#repeats.push(callReally);
    const codes = new Map<Uses, Coded>();
    const uses = this.#learner.check(this.#addCoding(describeCall(name, cluster, given, callReally()), codes));
    if (this.#learner.whyOpaque !== null) throw giveUp(this.#learner.whyOpaque);
    if (this.#learner.epochs !== this.shapes.epochs) throw learned();
    if (typeof uses === "string") throw giveUp(uses);
    if (uses.hasComparedObjects) throw giveUp(`the function ${name} compares two stored objects by identity`);
    const coded = codes.get(uses)!;
    const answer = coded.parts.map((part, i): Symbolic => {
      const { shape, terms } = this.shapes.split(part, findPlaceOfPart(name, i));
      return { shape, terms: terms.map((index) => coded.terms[index]!) };
    });
    return { terms: uses.epochs, tests: uses.tests, answer };
  }

  #callReally(
    name: FunctionName,
    cluster: Cluster<Vocabulary>,
    [value, event]: readonly unknown[],
  ): readonly unknown[] {
    if (name === "init") return [frozen(this.#checker.init(cluster, { value }))];
    if (name !== "step") return [frozen(this.#checker[name](cluster, value))];
    const { state, effects } = this.#checker.step(cluster, value, event as Event);
    return [frozen(state), ...effects];
  }

  /** The same call, which also notes its answer in coded form each time that it is repeated. */
  #addCoding(call: Call, codes: Map<Uses, Coded>): Call {
    const repeat: Call["repeat"] = (functions, border) => {
      const coded: Coded = { parts: [], terms: [] };
      codes.set(currentUses(), coded);
      const leave = (part: unknown, root: Place): unknown => {
        coded.parts.push(mapNumbers(part, root, (number, place) => this.#encode(number, place, coded.terms)));
        return border.leave(part, root);
      };
      return call.repeat(functions, { ...border, leave });
    };
    return { ...call, repeat };
  }

  /** This is right only if the call has no obstacle. */
  #encode(number: unknown, place: Place, terms: Term[]): unknown {
    const period = this.shapes.epochs.get(place);
    const form = peek(number);
    if (period === undefined || (form === undefined && !mayBeEpoch(number))) return number;
    const offset = form?.offset ?? (number as number);
    const index = terms.push({ variable: form?.plus ?? 0, offset: Math.floor(offset / period) }) - 1;
    return period * index + (offset % period);
  }
}
