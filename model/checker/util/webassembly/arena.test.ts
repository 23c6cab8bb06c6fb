/** Arrays in one memory keep their integers, whatever happens to the others. */
import fc from "fast-check";
import { expect, test, vi } from "vitest";
import { Arena, type ArenaArray } from "./arena.ts";
import { compiled } from "./index.ts";
import { growingMemory, isShared, type Memory, runtime } from "./runtime.ts";

/** What happens to an array: the array by number, and its new length; 0 discards it. */
const steps = fc.array(fc.tuple(fc.nat(5), fc.oneof(fc.constant(0), fc.nat(100), fc.nat(70_000))), { maxLength: 40 });

test.each([
  ["shared", (): Memory => growingMemory(1)],
  ["not shared, so that growing empties all arrays", (): Memory => new runtime!.Memory({ initial: 1 })],
])("Arrays behave like arrays of their own: memory is %s", (_, memory) => {
  fc.assert(
    fc.property(steps, (all) => {
      const arena = new Arena(memory());
      const arrays: (ArenaArray | undefined)[] = [];
      const twins: Int32Array[] = [];
      for (const [step, [i, length]] of all.entries()) {
        const array = arrays[i];
        if (length === 0) {
          array?.discard();
          arrays[i] = undefined;
        } else if (array === undefined) {
          arrays[i] = arena.array(length);
          twins[i] = new Int32Array(length);
        } else if (length > twins[i]!.length) {
          array.lengthen(length);
          const longer = new Int32Array(length);
          longer.set(twins[i]!);
          twins[i] = longer;
        }
        if (length > 0) {
          arrays[i]!.values[length >> 1] = step;
          twins[i]![length >> 1] = step;
        }
        for (const [j, known] of arrays.entries()) {
          if (known !== undefined) expect(Buffer.compare(bytesOf(known.values), bytesOf(twins[j]!))).toBe(0);
        }
      }
    }),
    { numRuns: 20 },
  );
});

test("Code uses shared memory in a page that is not isolated, where its class has no name", () => {
  vi.stubGlobal("SharedArrayBuffer", undefined);
  const memory = growingMemory(1);
  expect(isShared(memory)).toBe(true);
  expect(compiled<() => number>("function f() { return 7; }", { memory, arrays: {} })()).toBe(7);
  vi.unstubAllGlobals();
});

function bytesOf({ buffer, byteOffset, byteLength }: Int32Array): Uint8Array {
  return new Uint8Array(buffer, byteOffset, byteLength);
}
