import { expect, test } from "vitest";
import { abortWith, makeAbortError, readReason } from "./abort.ts";

test("Where DOMException exists, a reason is one, and the runtime's signal gets no property", () => {
  const controller = new AbortController();
  abortWith(controller, makeAbortError("over"));
  expect(controller.signal.reason).toBeInstanceOf(DOMException);
  expect(controller.signal.reason).toMatchObject({ name: "AbortError", message: "over" });
  expect(Object.hasOwn(controller.signal, "reason")).toBe(false);
});

test("A signal keeps its first reason, also if its controller ignores reasons", () => {
  const controller = { signal: {}, abort: (): void => {} };
  abortWith(controller, "first");
  abortWith(controller, "second");
  expect(readReason(controller.signal)).toBe("first");
});

test("Only a missing reason is replaced", () => {
  expect(readReason({})).toMatchObject({ name: "AbortError" });
  expect(readReason(AbortSignal.abort(null))).toBe(null);
});
