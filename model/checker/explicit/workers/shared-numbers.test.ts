/** Shared numbers, and failures that are reported to other workers. */
import { describe, expect, test } from "vitest";
import { InputError, ProtocolError } from "../../util/errors.ts";
import { Interner } from "../../util/interner.ts";
import { failureIn, sharedMemory, writeFailure } from "./shared-memory.ts";
import { SharedNumbers } from "./shared-numbers.ts";

const read = (key: string): string => key.toUpperCase();

describe("shared numbers", () => {
  test("are the same for all workers, whichever meets a value first, and values are read from their keys", () => {
    const memory = sharedMemory(2, 1);
    const [first, second] = [new Interner(read), new Interner(read)];
    for (const key of ["a", "b"]) first.number(key, () => read(key));
    const both = [new SharedNumbers(memory, [first]), new SharedNumbers(memory, [second])];
    both[0]!.open();
    for (const numbers of both) numbers.share();
    expect(second.number("b", () => "B")).toBe(1);
    expect(second.number("c", () => "C")).toBe(2);
    expect(first.number("d", () => "D")).toBe(3);
    expect(first.number("c", () => "C")).toBe(2);
    both[1]!.catchUp();
    expect([...second.keys()]).toEqual(["a", "b", "c", "d"]);
    expect(Array.from({ length: 4 }, (_, i) => second.value(i))).toEqual(["A", "B", "C", "D"]);
  });

  test("are separate for each register, and keys may have any length and alphabet", () => {
    const memory = sharedMemory(2, 1);
    const pairs = [0, 1].map(() => [new Interner(read), new Interner(read)] as const);
    const both = pairs.map((registers) => new SharedNumbers(memory, registers));
    for (const numbers of both) numbers.share();
    const texts = ["", "é 😀 \u0000", "x".repeat(200_000)];
    for (const text of texts) pairs[0]![1].number(text, () => read(text));
    pairs[0]![0].number("alone", () => "ALONE");
    both[1]!.catchUp();
    expect([...pairs[1]![1].keys()]).toEqual(texts);
    expect([...pairs[1]![0].keys()]).toEqual(["alone"]);
  });

  test("release the lock if a value cannot be read", () => {
    const memory = sharedMemory(1, 1);
    const refusing = new Interner<string>(() => {
      throw new InputError("model", "no value");
    });
    const sound = new Interner(read);
    new SharedNumbers(memory, [sound]).share();
    new SharedNumbers(memory, [refusing]).share();
    expect(() => refusing.number("a", () => "A")).toThrow("no value");
    expect(sound.number("b", () => "B")).toBe(1);
  });
});

describe("a failure", () => {
  test.each([
    [
      new ProtocolError("protocol-throws", "it threw"),
      { name: "ProtocolError", code: "protocol-throws", message: "it threw" },
    ],
    [new InputError("claim-throws", "it threw"), { code: "claim-throws", message: "it threw" }],
    [new Error("lost"), { code: "worker", message: "a worker failed: Error: lost" }],
    ["a text", { code: "worker", message: 'a worker failed: "a text"' }],
  ])("%s is read as it was written", (error, told) => {
    const memory = sharedMemory(1, 1);
    expect(failureIn(memory)).toBeNull();
    writeFailure(memory, error);
    writeFailure(memory, new Error("another one, later"));
    expect(failureIn(memory)).toMatchObject(told);
  });

  test("with a very long message is cut off, and can still be read", () => {
    const memory = sharedMemory(1, 1);
    writeFailure(memory, new InputError("model", "\u0000".repeat(100_000)));
    expect(failureIn(memory)).toMatchObject({ code: "model" });
  });
});
