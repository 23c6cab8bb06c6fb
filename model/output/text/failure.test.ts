import { inspect } from "node:util";
import { expect, test } from "vitest";
import { createFailure } from "./failure.ts";

test("Node prints the message of a failure, and only a program gets its cause", () => {
  const report = { schedules: 7 };
  const error = createFailure(["two lead"], report);
  expect(error.cause).toBe(report);
  expect(inspect(error)).toContain("two lead");
  expect(inspect(error)).not.toContain("schedules");
});
