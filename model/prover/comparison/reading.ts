/** Reads states of the explorer as what their processes say in a proof. */

import type { Link, NumberOf } from "../../../spec/proof/link.ts";
import type { Vocabulary } from "../../../spec/vocabulary.ts";
import { snapshotOf } from "../../checker/state-space/snapshots.ts";
import type { StateSpace } from "../../checker/state-space/state-space.ts";
import { VectorMap } from "../../checker/util/int-maps.ts";
import { Interner } from "../../checker/util/interner.ts";
import type { Facts, Universe } from "../finite/universe.ts";
import { placeFacts, readGiven, renumberLeader, type Saying } from "./facts.ts";

/** A state of the explorer, as a proof sees it. */
export interface Said {
  /** The facts that are known in advance. */
  readonly given: Facts;
  readonly sayings: readonly Saying[];
}

/** The states of a proof that were found, each with a number. */
export class Reader<V extends Vocabulary> {
  readonly #universe: Universe;
  readonly #link: Link<V>;
  readonly #space: StateSpace<V>;
  /** What processes say. Many cells say the same. */
  readonly #sayings = new Interner<Saying>();
  /** For each position and cell: what it says. */
  readonly #cells: number[][];
  /** The number of the state, by what all processes say and by the configuration. */
  readonly #numbers: VectorMap;
  readonly #said: Int32Array;
  readonly #given: Facts[] = [];
  /** For each configuration: the numbers of its processes, which rise with their ids. */
  readonly #numberings: readonly NumberOf[];
  /** The states, by their numbers. */
  readonly states: Said[] = [];
  /** The relations of which the link gave a fact. */
  readonly linked: Set<string> = new Set();

  constructor(link: Link<V>, space: StateSpace<V>, universe: Universe) {
    this.#universe = universe;
    this.#link = link;
    this.#space = space;
    this.#cells = Array.from({ length: space.size }, () => []);
    this.#numbers = new VectorMap(space.size + 1);
    this.#said = new Int32Array(space.size + 1);
    this.#numberings = space.protocol.configurations.map(({ processes }) => {
      const rising = processes.toSorted((a, b) => a - b);
      return (id) => rising.indexOf(id);
    });
  }

  /** The number that the process at a position has in the proof. */
  processAt(position: number, environment: number): number {
    const { configuration } = this.#space.environments.faultState(environment);
    return this.#numberings[configuration]!(this.#space.protocol.process(configuration, position));
  }

  /** Translates a state of the explorer to a state of the proof, and returns its number. */
  read(cells: ArrayLike<number>, environment: number): number {
    const { size, environments, protocol, scenario } = this.#space;
    const said = this.#said;
    const { configuration } = environments.faultState(environment);
    said[size] = configuration;
    for (let position = 0; position < size; position++) {
      said[position] = this.#cells[position]![cells[position]!] ??= this.#numberSaying(cells, environment, position);
    }
    const known = this.#numbers.get(said);
    if (known >= 0) return known;
    const cluster = protocol.configurations[configuration]!;
    const numberOf = this.#numberings[configuration]!;
    this.#given[configuration] ??= readGiven(this.#link, this.#universe, cluster, scenario.timing, numberOf);
    const given = this.#given[configuration];
    const sayings = Array.from(said.subarray(0, size), (saying) => this.#sayings.value(saying));
    this.#numbers.set(said, this.states.length);
    return this.states.push({ given, sayings }) - 1;
  }

  #numberSaying(cells: ArrayLike<number>, environment: number, position: number): number {
    const { places, denied, ...rest } = this.#readSaying(cells, environment, position);
    const sort = (list: readonly number[]): readonly number[] => [...new Set(list)].sort((a, b) => a - b);
    const saying = { places: sort(places), denied: sort(denied), ...rest };
    return this.#sayings.number(JSON.stringify(saying), () => saying);
  }

  #readSaying(cells: ArrayLike<number>, environment: number, position: number): Saying {
    const { size, protocol, environments } = this.#space;
    const whole = Int32Array.of(...Array.from(cells).slice(0, size), environment);
    const { process, status, state, timers, inbox } = snapshotOf(this.#space, whole).processes[position]!;
    // A process that can never return has no state.
    if (state === undefined) return { places: [], denied: [] };
    const { configuration } = environments.faultState(environment);
    const cluster = { ...protocol.configurations[configuration]!, self: process };
    const numberOf = this.#numberings[configuration]!;
    const facts = this.#link.facts({
      process: numberOf(process),
      numberOf,
      size,
      status,
      state,
      leadership: renumberLeader(this.#link.model.protocol.leadership(cluster, state), numberOf),
      timers,
      inbox: inbox.map(({ from, message }) => ({ from: numberOf(from), message })),
    });
    const said = [...facts];
    for (const fact of said) if (!("not" in fact)) this.linked.add(fact[0]);
    return placeFacts(this.#universe, said);
  }
}
