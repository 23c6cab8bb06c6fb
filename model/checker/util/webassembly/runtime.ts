/** The types of the runtime's WebAssembly that are used. They are declared here, since not every user's types have them. */

/** Memory that grows in pages of 64 kB. */
export interface Memory {
  /** Its bytes. Growing replaces this buffer; if it is not shared, the old one becomes empty. */
  readonly buffer: ArrayBuffer | SharedArrayBuffer;
  grow(pages: number): number;
}

interface Runtime {
  readonly Memory: new (limits: {
    readonly initial: number;
    readonly maximum?: number;
    readonly shared?: boolean;
  }) => Memory;
  readonly Module: new (bytes: Uint8Array<ArrayBuffer>) => object;
  readonly Instance: new (
    module: object,
    imports: Readonly<Record<string, Readonly<Record<string, unknown>>>>,
  ) => { readonly exports: Readonly<Record<string, unknown>> };
}

declare const WebAssembly: Runtime | undefined;

/** The runtime's WebAssembly, if it has one. */
export const runtime: Runtime | undefined = typeof WebAssembly === "undefined" ? undefined : WebAssembly;

/** How many pages a memory can have. */
export const mostPages: number = 2 ** 16;

/** Whether other threads could use this memory. A page that is not isolated has such memory, but not the name of its class. */
export function isShared({ buffer }: Memory): boolean {
  return Object.prototype.toString.call(buffer) === "[object SharedArrayBuffer]";
}

/**
 * Memory that can grow, from `initial` pages on.
 *
 * @remarks
 * It is shared if possible, although no other thread gets it. If memory that is not shared grows, the runtime replaces
 * its buffer. From then on it checks at every access to any array whether its buffer was replaced, and
 * exploring raft on a slow network takes a tenth longer.
 */
export function growingMemory(initial: number): Memory {
  const { Memory } = runtime!;
  try {
    return new Memory({ initial, maximum: mostPages, shared: true });
  } catch {
    return new Memory({ initial });
  }
}

/**
 * Creates something that needs a memory of its own; null if the runtime has no room for another one. Each takes several
 * gigabytes of addresses, which may be limited.
 */
export function ifThereIsRoom<T>(create: () => T): T | null {
  try {
    return create();
  } catch (error) {
    if (error instanceof RangeError) return null;
    throw error;
  }
}
