/** `outlast` must not hide a fault that strikes only sometimes. */
import { expect, test } from "vitest";
import { Election } from "./election.ts";
import { Memory } from "./servers/memory.ts";

/** Tries a fault that ends the reign the first time only, and returns how often it was tried. */
async function countTries(stallMs: number): Promise<number> {
  let tries = 0;
  await Election.run(async (election) => {
    const member = await election.join(new Memory());
    await election.outlast([member], async () => {
      tries += 1;
      if (tries > 1) return;
      await member.elector.resign();
      Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, stallMs);
    });
  });
  return tries;
}

test("A fault that ends a reign is not repeated", { tags: "long" }, async () => {
  await expect(countTries(0)).rejects.toThrow("the fault has ended a reign");
});

test("It is repeated after a stall", { tags: "long" }, async () => {
  expect(await countTries(300)).toBeGreaterThan(1);
});
