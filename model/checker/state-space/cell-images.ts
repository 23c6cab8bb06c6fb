/** Maps cells to their images under a reduction: with other epochs, or other names of processes. */
import type { Vocabulary } from "../../../spec/vocabulary.ts";
import type { Cell } from "../semantics/cell.ts";
import { PairMap } from "../util/int-maps.ts";
import type { Cells } from "./cells.ts";

/** Numbered mappings of cells, given by what each does to their parts. */
export interface CellMappings {
  core(mapping: number, core: Cell): Cell;
  envelope(mapping: number, envelope: number): number;
}

/** Computes the image of each core, inbox and envelope once: there are far fewer of them than cells. */
export class CellImages<V extends Vocabulary> {
  readonly #cells: Cells<V>;
  readonly #mappings: CellMappings;
  /** The images, by original and mapping. */
  readonly #cores = new PairMap();
  readonly #inboxes = new PairMap();
  readonly #envelopes = new PairMap();

  constructor(cells: Cells<V>, mappings: CellMappings) {
    this.#cells = cells;
    this.#mappings = mappings;
  }

  /** The image of a cell, at the position `to` to which the mapping moves its process. */
  of(mapping: number, position: number, cell: number, to: number = position): number {
    const { coreOf, inboxOf } = this.#cells.tables[position]!;
    const inbox = this.#inbox(mapping, inboxOf[cell]!);
    return this.#cells.joined(to, this.#core(mapping, coreOf[cell]!, to), inbox);
  }

  #core(mapping: number, core: number, to: number): number {
    const known = this.#cores.get(core, mapping);
    if (known >= 0) return known;
    const { cores } = this.#cells;
    return this.#cores.add(core, mapping, cores.numberOf(to, this.#mappings.core(mapping, cores.at(core))));
  }

  #inbox(mapping: number, inbox: number): number {
    const known = this.#inboxes.get(inbox, mapping);
    if (known >= 0) return known;
    const { inboxes } = this.#cells;
    const envelopes = inboxes.at(inbox).map((envelope) => this.#envelope(mapping, envelope));
    return this.#inboxes.add(inbox, mapping, inboxes.holding(envelopes));
  }

  #envelope(mapping: number, envelope: number): number {
    const known = this.#envelopes.get(envelope, mapping);
    return known >= 0 ? known : this.#envelopes.add(envelope, mapping, this.#mappings.envelope(mapping, envelope));
  }
}
