/** Stores the part of the visited set that has no room in memory, for example in a file. The caller provides it. */
export interface Disk {
  /** How many bytes of the visited set may stay in memory: at least 0. */
  readonly room: number;
  /**
   * Writes bytes from an offset on.
   *
   * @returns whether there was room for all of them; if not, the bytes that were stored there may
   *   be lost
   */
  write(at: number, bytes: Uint8Array): boolean;
  /** Fills `bytes` with the stored bytes from an offset on. All of them were written before. */
  read(at: number, bytes: Uint8Array): void;
}

/** How many 32-bit words a block has: 64 kB. */
const blockWords = 1 << 14;

/** A part of the visited set that can be moved to disk: an array of words to which more are appended. */
export interface Spillable {
  /** How many bytes it takes in memory; 0 if it is on disk. */
  bytes(stride: number): number;
  /** Writes its words to disk and frees their memory. Returns false, and keeps them, if the disk is full. */
  spill(stride: number): boolean;
}

/**
 * Keeps the parts of a visited set in memory as long as there is room, and all others on disk, in
 * blocks of one size. So any free block can be reused for any part.
 *
 * @remarks
 * Hashes choose the parts, so every part is needed equally often, and keeping the most recently
 * used ones would gain nothing. Parts that are in memory stay there. Parts on disk are loaded only
 * while states are merged into them.
 */
export class DiskStore {
  readonly #disk: Disk;
  readonly #bytesOf = new Map<Spillable, number>();
  readonly #free: number[] = [];
  #blocks = 0;
  #bytesInMemory = 0;
  /** The words that {@link peek} read last, and their blocks. */
  #copy: { readonly blocks: readonly number[]; readonly words: Int32Array } | null = null;

  constructor(disk: Disk) {
    this.#disk = disk;
  }

  /**
   * Moves a part to disk if the parts in memory take more than there is room for. Call it when the
   * part has changed.
   */
  spillIfFull(part: Spillable, stride: number): void {
    this.#count(part, part.bytes(stride));
    if (this.#bytesInMemory > this.#disk.room && part.spill(stride)) this.#count(part, 0);
  }

  /** Removes a part and frees its blocks. */
  remove(part: Spillable, blocks: readonly number[]): void {
    this.#count(part, 0);
    this.#bytesOf.delete(part);
    this.#free.push(...blocks);
  }

  /**
   * Writes the words from index `from` on, and adds blocks as needed.
   *
   * @returns whether there was room
   */
  write(blocks: number[], words: Int32Array, from: number): boolean {
    if (this.#copy?.blocks === blocks) this.#copy = null;
    for (let at = from; at < words.length; ) {
      const index = Math.floor(at / blockWords);
      if (index === blocks.length) blocks.push(this.#free.pop() ?? this.#blocks++);
      const end = Math.min(words.length, (index + 1) * blockWords);
      if (!this.#disk.write(offsetOf(blocks, at), bytesOf(words.subarray(at, end)))) return false;
      at = end;
    }
    return true;
  }

  /** Fills `words` with the first words of a part. */
  read(blocks: readonly number[], words: Int32Array): void {
    for (let at = 0; at < words.length; at += blockWords) {
      this.#disk.read(offsetOf(blocks, at), bytesOf(words.subarray(at, at + blockWords)));
    }
  }

  /** The first `length` words of a part, for reading only. The words that were read last are cached. */
  peek(blocks: readonly number[], length: number): Int32Array {
    if (this.#copy?.blocks === blocks && this.#copy.words.length === length) return this.#copy.words;
    const words = new Int32Array(length);
    this.read(blocks, words);
    this.#copy = { blocks, words };
    return words;
  }

  #count(part: Spillable, bytes: number): void {
    this.#bytesInMemory += bytes - (this.#bytesOf.get(part) ?? 0);
    this.#bytesOf.set(part, bytes);
  }
}

/** The offset of a word on disk, in bytes. */
function offsetOf(blocks: readonly number[], word: number): number {
  return 4 * (blocks[Math.floor(word / blockWords)]! * blockWords + (word % blockWords));
}

function bytesOf(words: Int32Array): Uint8Array {
  return new Uint8Array(words.buffer, words.byteOffset, words.byteLength);
}
