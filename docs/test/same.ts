import { deepStrictEqual, strictEqual } from "node:assert/strict";
import { format } from "node:util";

/** Asserts that a line of documentation evaluates to the promised value. */
export function same(actual: unknown, promised: unknown): void {
  deepStrictEqual(actual, promised);
}

/** Asserts that a line of documentation logs the promised output. */
export function shows(logged: readonly unknown[], promised: string): void {
  strictEqual(format(...logged), promised);
}
