import { hashFactors } from "./hash.ts";

/**
 * Packs a state into 32-bit words: one bit field for the cell of each process and one for the
 * environment.
 *
 * @remarks
 * Fields are as narrow as the numbers in use allow, so that a state of a small cluster takes one or
 * two words. A field crosses the border of two words only if that saves a word.
 *
 * The number of a partition stands for some bits of its states, so that these need not be stored.
 * The first {@link prefixBits} bits of a hash are the lowest bits of the first field, combined by
 * *exclusive or* with a hash of everything else. All states of a partition have these first bits in
 * common: they are its *prefix*. So the prefix and the other fields give the lowest bits back. With
 * 64 partitions, 38 bits fit one word. On the raft-election reference model, this halves the memory
 * for states.
 */
export class Layout {
  /** How many words a state takes. */
  readonly words: number;
  /** How many bits each field has, including those that are not stored. */
  readonly widths: readonly number[];
  /** How many bits of the first field are not stored. */
  readonly prefixBits: number;
  readonly #places: readonly Place[];
  readonly #factors: readonly number[];
  /** Space for one state. */
  readonly #state: Int32Array;

  /** @param widths - how many bits each field has: integers from 1 to 31 */
  constructor(widths: readonly number[], prefixBits = 0) {
    this.prefixBits = prefixBits;
    this.widths = widths.map((width, i) => (i === 0 ? Math.max(width, prefixBits + 1) : width));
    this.#factors = hashFactors(widths.length);
    this.#state = new Int32Array(widths.length);
    const stored = this.widths.map((width, i) => (i === 0 ? width - prefixBits : width));
    const within = withinWords(stored);
    const dense = stored.map((_, i) => stored.slice(0, i).reduce((a, b) => a + b, 0));
    const wordsOf = (begin: readonly number[]): number =>
      Math.ceil(Math.max(...begin.map((at, i) => at + stored[i]!)) / 32);
    const begin = wordsOf(dense) < wordsOf(within) ? dense : within;
    this.words = wordsOf(begin);
    this.#places = begin.map((at, i) => {
      const shift = at % 32;
      return { word: (at - shift) / 32, shift, isAcross: shift + stored[i]! > 32, mask: -1 >>> (32 - stored[i]!) };
    });
  }

  /**
   * The layout with the fewest words that has room for states up to `most`, field by field.
   *
   * @remarks
   * Spare bits go to the fields that are the fullest, and none to fields that are always 0. This saves later changes of the layout: each
   * repacks all states and generates new code, which runs slowly at first.
   */
  static for(most: Int32Array, prefixBits: number): Layout {
    let layout = new Layout(
      Array.from(most, (value) => Math.max(1, 32 - Math.clz32(value))),
      prefixBits,
    );
    for (;;) {
      const { widths, words } = layout;
      const fullest = widths
        .map((width, field) => ({ field, share: width < widest ? most[field]! / 2 ** width : 0 }))
        .reduce((a, b) => (b.share > a.share ? b : a));
      const wider = new Layout(
        widths.map((width, i) => (i === fullest.field ? width + 1 : width)),
        prefixBits,
      );
      if (fullest.share === 0 || wider.words > words) return layout;
      layout = wider;
    }
  }

  /** How many fields a state has. */
  get fields(): number {
    return this.widths.length;
  }

  /** How many bits a field has. */
  widthOf(field: number): number {
    return this.widths[field]!;
  }

  /**
   * Code that declares the fields of the state that begins at `words[at]` as variables with these
   * names. The variable `prefix` must be that of its partition.
   */
  readingOf(names: readonly string[], at = "at"): string {
    const stored = this.#readingStored(names, at);
    if (this.prefixBits === 0) return stored;
    return `${stored} { ${this.hashingOf(names)} ${names[0]} |= (hash >>> ${32 - this.prefixBits}) ^ prefix; }`;
  }

  /** The same code, but the bits that are not stored are 0. */
  #readingStored(names: readonly string[], at: string): string {
    const fields = this.#places.map(({ word, shift, isAcross, mask }, i) => {
      const low = `words[${at} + ${word}] >>> ${shift}`;
      const bits = isAcross ? `((${low}) | (words[${at} + ${word + 1}] << ${32 - shift}))` : `(${low})`;
      return `${names[i]} = (${bits} & ${mask})${i === 0 && this.prefixBits > 0 ? ` << ${this.prefixBits}` : ""}`;
    });
    return `let ${fields.join(", ")};`;
  }

  /** Code for one word of the state whose fields are the variables `names`. Each value must fit its field. */
  packingOf(word: number, names: readonly string[]): string {
    const parts = this.#stored(names).flatMap((name, field) => {
      const place = this.#places[field]!;
      if (place.word === word) return [`(${name} << ${place.shift})`];
      return place.isAcross && place.word + 1 === word ? [`(${name} >>> ${32 - place.shift})`] : [];
    });
    return parts.join(" | ");
  }

  /** Code that declares the variable `hash`: the hash of the state whose fields are the variables `names`. */
  hashingOf(names: readonly string[]): string {
    const terms = this.#stored(names).map((name, i) => `Math.imul(${name}, ${this.#factors[i]})`);
    const prefix = this.prefixBits === 0 ? "" : `hash ^= ${names[0]} << ${32 - this.prefixBits};`;
    return `let hash = (${terms.join(" + ")}) | 0; ${prefix}`;
  }

  /** The hash of a state. */
  hashOf(fields: Int32Array): number {
    let hash = Math.imul(fields[0]! >>> this.prefixBits, this.#factors[0]!);
    for (let i = 1; i < fields.length; i++) hash = (hash + Math.imul(fields[i]!, this.#factors[i]!)) | 0;
    return this.prefixBits === 0 ? hash : hash ^ (fields[0]! << (32 - this.prefixBits));
  }

  /** The hash of the packed state that begins at `words[at]`, without its prefix. */
  hashAt(words: Int32Array, at: number): number {
    this.unpack(words, at, 0, this.#state);
    return this.hashOf(this.#state);
  }

  /** Code that declares the variable `hash`: the hash of the state that begins at `words[at]`, without its prefix. */
  packedHashingOf(): string {
    const names = this.widths.map((_, i) => `f${i}`);
    return `${this.#readingStored(names, "at")} ${this.hashingOf(names)}`;
  }

  /**
   * Writes `fields` to `target` from `at` on.
   *
   * @returns whether every value fitted its field; if not, the words in `target` are useless
   */
  pack(fields: Int32Array, target: Int32Array, at: number): boolean {
    for (let w = 0; w < this.words; w++) target[at + w] = 0;
    let overflow = 0;
    for (let i = 0; i < fields.length; i++) {
      const value = i === 0 ? fields[i]! >>> this.prefixBits : fields[i]!;
      const { word, shift, isAcross } = this.#places[i]!;
      target[at + word]! |= value << shift;
      if (isAcross) target[at + word + 1]! |= value >>> (32 - shift);
      overflow |= fields[i]! >>> this.widths[i]!;
    }
    return overflow === 0;
  }

  /** Reads the state that begins at `source[at]`, in a partition with this prefix. */
  unpack(source: Int32Array, at: number, prefix: number, fields: Int32Array): void {
    for (let i = 0; i < fields.length; i++) {
      const { word, shift, isAcross, mask } = this.#places[i]!;
      const low = source[at + word]! >>> shift;
      const bits = isAcross ? low | (source[at + word + 1]! << (32 - shift)) : low;
      fields[i] = bits & mask;
    }
    if (this.prefixBits === 0) return;
    fields[0]! <<= this.prefixBits;
    fields[0]! |= (this.hashOf(fields) >>> (32 - this.prefixBits)) ^ prefix;
  }

  /** For each field, a number with as many bits as its greatest value among the states of these partitions. */
  greatest(partitions: readonly { readonly words: Int32Array; readonly count: number }[]): Int32Array {
    const used = new Int32Array(this.words);
    for (const { words, count } of partitions) addBits(used, words, count * this.words);
    const fields = new Int32Array(this.fields);
    this.unpack(used, 0, 0, fields);
    fields[0]! |= 2 ** this.prefixBits - 1;
    return fields;
  }

  /** Whether every value fits its field. */
  hasRoom(fields: Int32Array): boolean {
    for (let i = 0; i < fields.length; i++) if (fields[i]! >>> this.widths[i]! !== 0) return false;
    return true;
  }

  /** Whether the other layout packs states in the same way. */
  isLike({ widths }: Layout): boolean {
    return this.widths.every((width, i) => width === widths[i]);
  }

  /** A layout with room for every state that fits this one or the other. Returns this layout if it has that room. */
  joined({ widths }: Layout): Layout {
    if (this.widths.every((width, i) => width >= widths[i]!)) return this;
    return new Layout(
      this.widths.map((width, i) => Math.max(width, widths[i]!)),
      this.prefixBits,
    );
  }

  /** Code for the fields as far as they are stored. */
  #stored(names: readonly string[]): readonly string[] {
    return this.prefixBits === 0
      ? names
      : names.map((name, i) => (i === 0 ? `(${name} >>> ${this.prefixBits})` : name));
  }
}

/** The packed states of a partition, and the first bits of their hashes. */
export interface PackedStates {
  readonly words: Int32Array;
  readonly prefix: number;
}

/** The position of a field: its first bit, in which word, and whether it continues in the next word. */
interface Place {
  readonly word: number;
  readonly shift: number;
  readonly isAcross: boolean;
  readonly mask: number;
}

/** How wide {@link Layout.for} makes a field at most if it does not need more: small searches then share their code. */
const widest = 16;

/** Adds the bits that are set in any of the states. This is faster than to unpack them. */
function addBits(used: Int32Array, words: Int32Array, end: number): void {
  for (let w = 0; w < used.length; w++) {
    let bits = used[w]!;
    for (let at = w; at < end; at += used.length) bits |= words[at]!;
    used[w] = bits;
  }
}

/** The first bit of each field if no field crosses the border of two words. */
function withinWords(widths: readonly number[]): readonly number[] {
  const filled: number[] = [];
  return widths.map((width) => {
    const fitting = filled.findIndex((bits) => bits + width <= 32);
    const word = fitting < 0 ? filled.length : fitting;
    const shift = filled[word] ?? 0;
    filled[word] = shift + width;
    return word * 32 + shift;
  });
}
