/** A mode for tests in which compiled code checks each index against the present length of its array. */
import { onTestFinished, vi } from "vitest";
import { Arena, type ArenaArray } from "../../util/webassembly/arena.ts";
import type { AccessCheck } from "../../util/webassembly/expressions.ts";
import { type Setting, setInspector } from "../../util/webassembly/index.ts";

const elementBytes = { int32: 4, uint16: 2, uint8: 1 } as const;

/** By the names of a function and an array, as in `expand: code`: the lengths that the array had when it was accessed. */
export type Lengths = Map<string, Set<number>>;

/** Checks the bounds in all functions that are compiled until the end of the present test. */
export function checkBounds(): Lengths {
  const created = vi.spyOn(Arena.prototype, "array");
  const lengths: Lengths = new Map();
  const arraysIn = ({ memory }: Setting): readonly ArenaArray[] =>
    created.mock.results.flatMap(({ value }, i) =>
      (created.mock.contexts[i] as Arena).memory === memory ? [value] : [],
    );
  setInspector((source, setting) => {
    const bytesAt = arraysIn(setting).length > 0 ? measureInArena(() => arraysIn(setting)) : measureFixed(setting);
    return createCheck(/\w+(?=\()/.exec(source)![0], setting, bytesAt, lengths);
  });
  onTestFinished(() => {
    setInspector(null);
    created.mockRestore();
  });
  return lengths;
}

/** The size in bytes of the array that begins at an address; 0 if none begins there. */
type Measure = (at: number) => number;

/** The arrays of an arena grow, move and are discarded while a function runs. */
function measureInArena(arrays: () => readonly ArenaArray[]): Measure {
  const known = new Map<number, ArenaArray | undefined>();
  const isAt = (array: ArenaArray | undefined, at: number): boolean => array?.at === at && array.values.length > 0;
  return (at) => {
    if (!isAt(known.get(at), at))
      known.set(
        at,
        arrays().find((array) => isAt(array, at)),
      );
    return known.get(at)?.values.byteLength ?? 0;
  };
}

/** Outside an arena, an array ends where the next one begins, or with the memory. */
function measureFixed({ memory, arrays }: Setting): Measure {
  const starts = Object.values(arrays).map(({ at }) => Number(at));
  const endOf = (at: number): number => Math.min(memory.buffer.byteLength, ...starts.filter((start) => start > at));
  const sizes = new Map(starts.map((at) => [at, endOf(at) - at]));
  return (at) => sizes.get(at) ?? 0;
}

function createCheck(functionName: string, { arrays }: Setting, bytesAt: Measure, lengths: Lengths): AccessCheck {
  const described = Object.entries(arrays).map(([name, { kind }]) => ({
    name: `${functionName}: ${name}`,
    bytes: elementBytes[kind],
    lastLength: -1,
  }));
  return (number, at, index, added) => {
    const array = described[number]!;
    const length = bytesAt(at) / array.bytes;
    if (index < 0 || index + added >= length) {
      const written = added === 0 ? index : `${index} + ${added}`;
      throw new Error(`${array.name}[${written}] is out of bounds: the length is ${length}`);
    }
    if (length !== array.lastLength)
      lengths.set(array.name, (lengths.get(array.name) ?? new Set<number>()).add(length));
    array.lastLength = length;
  };
}
