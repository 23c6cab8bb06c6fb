import { expect, test } from "vitest";
import type { Database } from "./database.ts";
import { createFence, describeRefusal } from "./fence.ts";
import type { FenceRow } from "./row.ts";

// The epochs are those that the transaction and each later look at the fence find.
test.each([
  { code: "CONNECTION_CLOSED", epochs: [1, 1, 2], expected: "fenced" },
  { code: "CONNECTION_CLOSED", epochs: [1, 1, 1], expected: "CONNECTION_CLOSED" },
  { code: "23505", epochs: [1, 1, 2], expected: "23505" },
])(
  "Work that fails with $code at the epochs $epochs gives $expected",
  { tags: "long" },
  async ({ code, epochs, expected }) => {
    const row: FenceRow = {
      privilege: "",
      forbidWrites: "",
      allowWrites: async () => true,
      tryToRaise: async (epoch) => epoch,
      lock: async () => ({ epoch: epochs.shift()!, isHeld: async () => true, wasRolledBack: async () => true }),
    };
    const database: Database = {
      openRow: async () => row,
      transact: (_isolation, body) => body({}, async () => []),
      adopt: (run) => ({ run }),
    };
    const work = (): Promise<never> => Promise.reject(Object.assign(new Error("failed"), { code }));
    const options = { create: true, isReadOnly: false, usesOneNode: false, allowsCalls: false };
    const place = { table: "fences", name: "total", ...options };
    await expect(createFence(database, row, place, 1).transaction(work)).rejects.toMatchObject({ code: expected });
  },
);

test("The error for a lost row also has a remedy for a call, whose failure does not end the reign", () => {
  expect(describeRefusal("total", 2, null).message).toContain("resign()");
});
