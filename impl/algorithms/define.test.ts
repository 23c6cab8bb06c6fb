import { expect, test } from "vitest";
import { bully } from "./bully/bully.ts";
import { defineAlgorithm } from "./define.ts";

test("a definition without usesList gets an error that names the algorithm and the field", () => {
  expect(() => defineAlgorithm(bully as never)).toThrow("bully needs the field usesList");
});
