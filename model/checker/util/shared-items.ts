import { canonical, frozen } from "./canonical-json.ts";

/** The canonical text of a value, and a function that makes a frozen copy of it. */
export interface Written {
  readonly text: string;
  copy(): unknown;
}

/**
 * Writes and copies plain values. The copies of lists share equal items, and the text of such an item is written once.
 *
 * @remarks
 * Most history variables are lists, and a step adds one item to a copy that was made here.
 */
export class SharedItems {
  readonly #items = new Map<string, unknown>();
  readonly #texts = new Map<unknown, string>();

  /** @throws `NotPlain` if the value is not plain data */
  write(value: unknown): Written {
    const texts = this.#textsOfItems(value);
    const text = texts === null ? canonical(value) : `[${texts.join()}]`;
    // Within one list, equal items stay different objects, as they are when a text is read.
    const copy = (): unknown =>
      texts === null || new Set(texts).size < texts.length
        ? frozen(text)
        : Object.freeze(texts.map((item) => this.#item(item)));
    return { text, copy };
  }

  /** Null if the value is no plain list: `canonical` then says where the fault is. */
  #textsOfItems(value: unknown): readonly string[] | null {
    if (!Array.isArray(value) || Object.keys(value).length !== value.length) return null;
    try {
      const texts: string[] = [];
      for (let i = 0; i < value.length; i++) texts.push(this.#texts.get(value[i]) ?? canonical(value[i]));
      return texts;
    } catch {
      return null;
    }
  }

  #item(text: string): unknown {
    const item = this.#items.get(text) ?? frozen(text);
    if (this.#items.size < mostItems) {
      this.#items.set(text, item);
      this.#texts.set(item, text);
    }
    return item;
  }
}

/** How many different items are shared at most. */
const mostItems = 10_000;
