/** Reads states of the explorer as states of a proof, which get numbers. */

import type { Fact, Link } from "../../../spec/proof/link.ts";
import type { Vocabulary } from "../../../spec/vocabulary.ts";
import { snapshotOf } from "../../checker/state-space/snapshots.ts";
import type { StateSpace } from "../../checker/state-space/state-space.ts";
import { VectorMap } from "../../checker/util/int-maps.ts";
import { Interner } from "../../checker/util/interner.ts";
import type { Facts, Universe } from "../finite/universe.ts";

/** The states of a proof that were found, each with a number. */
export class Reader<V extends Vocabulary> {
  readonly universe: Universe;
  readonly #link: Link<V>;
  readonly #space: StateSpace<V>;
  /** What processes say, as the positions of its facts. Many cells say the same. */
  readonly #sayings = new Interner<readonly number[]>();
  /** For each position and cell: what it says. */
  readonly #cells: number[][];
  /** The number of the state, by what all processes say and by the configuration. */
  readonly #states: VectorMap;
  readonly #said: Int32Array;
  readonly #facts = new Interner<Facts>();
  /** For each configuration: the facts that are known in advance. */
  readonly #given: Facts[] = [];

  constructor(link: Link<V>, space: StateSpace<V>, universe: Universe) {
    this.universe = universe;
    this.#link = link;
    this.#space = space;
    this.#cells = Array.from({ length: space.size }, () => []);
    this.#states = new VectorMap(space.size + 1);
    this.#said = new Int32Array(space.size + 1);
  }

  /** How many different states there were. */
  get size(): number {
    return this.#facts.size;
  }

  factsOf(number: number): Facts {
    return this.#facts.value(number);
  }

  /** The number that the process at a position has in the proof. */
  processAt(position: number, environment: number): number {
    const { configuration } = this.#space.environments.faultState(environment);
    return this.#space.protocol.process(configuration, position) - 1;
  }

  numberOf(facts: Facts): number {
    return this.#facts.number(String.fromCharCode(...facts), () => facts);
  }

  /** Translates a state of the explorer to a state of the proof, and returns its number. */
  read(cells: ArrayLike<number>, environment: number): number {
    const { size, environments } = this.#space;
    const said = this.#said;
    const { configuration } = environments.faultState(environment);
    said[size] = configuration;
    for (let position = 0; position < size; position++) {
      said[position] = this.#cells[position]![cells[position]!] ??= this.#sayingOf(cells, environment, position);
    }
    const known = this.#states.get(said);
    if (known >= 0) return known;
    const facts = this.#givenIn(configuration).slice();
    for (const saying of said.subarray(0, size)) {
      for (const place of this.#sayings.value(saying)) facts[place] = 1;
    }
    const number = this.numberOf(facts);
    this.#states.set(said, number);
    return number;
  }

  #sayingOf(cells: ArrayLike<number>, environment: number, position: number): number {
    const state = Int32Array.of(...Array.from(cells).slice(0, this.#space.size), environment);
    const places = this.#placesOf(state, position);
    return this.#sayings.number(places.join(), () => places);
  }

  #placesOf(state: Int32Array, position: number): readonly number[] {
    const { process, status, state: local, timers, inbox } = snapshotOf(this.#space, state).processes[position]!;
    // A process that can never return has no state.
    if (local === undefined) return [];
    const read = this.#link.facts(
      {
        process: process - 1,
        status,
        state: local,
        timers,
        inbox: inbox.map(({ from, message }) => ({ from: from - 1, message })),
      },
      this.universe.sizes,
    );
    return [...read].map((fact) => this.#placeOf(fact));
  }

  #givenIn(configuration: number): Facts {
    return (this.#given[configuration] ??= this.#readGiven(configuration));
  }

  #readGiven(configuration: number): Facts {
    const facts = this.universe.factsAtTheBeginning();
    const { given } = this.#link;
    if (given === undefined) return facts;
    const own = [...given(this.#space.protocol.configurations[configuration]!, this.#space.scenario)];
    // Relations that depend on the cluster are provided by the link.
    for (const { relation, isNumbering } of this.universe.specification.given) {
      if (isNumbering) continue;
      for (const things of this.universe.combinations(relation.declaration.sorts)) {
        facts[this.universe.placeOf(relation.declaration, things)] = 0;
      }
    }
    for (const fact of own) facts[this.#placeOf(fact)] = 1;
    return facts;
  }

  #placeOf([name, ...things]: Fact): number {
    const relation = this.#relationNamed(name);
    const isRight =
      things.length === relation.sorts.length &&
      things.every(
        (thing, i) => Number.isInteger(thing) && thing >= 0 && thing < this.universe.sizeOf(relation.sorts[i]!),
      );
    if (!isRight) throw new Error(`the link says ${name}(${things.join(", ")}), and there are no such things`);
    return this.universe.placeOf(relation, things);
  }

  #relationNamed(name: string): Universe["relations"][number] {
    const relation = this.universe.relations.find((one) => one.name === name && one.kind !== "history");
    if (relation === undefined) throw new Error(`the link speaks of “${name}”, which is no relation of the proof`);
    return relation;
  }
}
