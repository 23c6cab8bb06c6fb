import type { Vocabulary } from "../../../../spec/vocabulary.ts";
import type { TransitionKind } from "../../semantics/transition-kinds.ts";
import type { StateSpace } from "../../state-space/state-space.ts";
import { type Arena, type ArenaArray, ArenaList } from "../../util/webassembly/arena.ts";
import { slack } from "../visited/insert-buffers.ts";

/** The kinds of transitions of one process that some environments allow. */
export interface Menu {
  /** The cut in force, or -1. */
  readonly cut: number;
  /** The first one is `free`. */
  readonly kinds: readonly { readonly kind: TransitionKind; readonly forgets: boolean }[];
}

/**
 * What each environment allows, in the form in which compiled code reads it.
 *
 * @remarks
 * The record of an environment has the number of its {@link Menu}, where its actions begin and end, and
 * then, from {@link recordHeader} on, the environment after each kind of the menu: itself after a free
 * transition. Then follow the transitions of the whole cluster: see {@link actionLength}.
 */
export class EnvironmentTable<V extends Vocabulary> {
  /** By environment: where its record begins, plus one; 0 if there is none yet, or if it allows too much. */
  readonly starts: ArenaArray;
  /** The records, one after the other. */
  readonly records: ArenaList;
  readonly menus: Menu[] = [];
  readonly #space: StateSpace<V>;
  readonly #numbers = new Map<string, number>();
  /** By fault state. */
  readonly #menuIn: number[] = [];

  constructor(space: StateSpace<V>, arena: Arena) {
    this.#space = space;
    this.starts = arena.array(64);
    this.records = new ArenaList(arena);
  }

  /** Where the record of an environment begins; -1 if its states are not expanded by compiled code. */
  recordOf(environment: number): number {
    if (this.starts.values[environment] === 0) this.#add(environment);
    return this.starts.values[environment]! - 1;
  }

  #add(environment: number): void {
    const space = this.#space;
    const kinds = space.localKinds(environment);
    const actions = space.globalActions(environment);
    const { faultStateOf, cutIn } = space.environments;
    const menu = (this.#menuIn[faultStateOf[environment]!] ??= this.#menuNumber({ cut: cutIn[environment]!, kinds }));
    if (menu >= mostMenus || actions.length > slack / 2) return;
    const start = this.records.length;
    const actionsFrom = start + recordHeader + kinds.length;
    for (const value of [menu, actionsFrom, actionsFrom + actions.length * actionLength]) this.records.push(value);
    for (const { after } of kinds) this.records.push(after);
    for (const action of actions) {
      this.records.push(space.environments.afterAction(environment, action));
      this.records.push(action.ticking);
      this.records.push(action.quiet);
      this.records.push(action.isLate ? 1 : 0);
    }
    this.starts.values[environment] = start + 1;
  }

  #menuNumber(menu: Menu): number {
    const key = `${menu.cut}: ${menu.kinds.map(({ kind, forgets }) => `${kind} ${forgets}`)}`;
    const known = this.#numbers.get(key);
    if (known !== undefined) return known;
    this.#numbers.set(key, this.menus.length);
    return this.menus.push(menu) - 1;
  }
}

/** How many integers a record has before the environments. */
export const recordHeader = 3;

/** How many integers a transition of the whole cluster has: the environment afterwards, and `ticking`, `quiet` and `isLate` of the `GlobalAction`. */
export const actionLength = 4;

/**
 * How many menus have compiled code. Each takes an entry for each cell. A scenario with one fault has two to five;
 * further ones are expanded without compiled code.
 */
const mostMenus = 32;
