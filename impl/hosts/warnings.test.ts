import { afterEach, expect, test, vi } from "vitest";
import { HostError } from "./error.ts";
import { warn } from "./warnings.ts";

afterEach(() => void vi.restoreAllMocks());

test("Without onWarning, each text is printed once", () => {
  const print = vi.spyOn(console, "warn").mockImplementation(() => {});
  for (const text of ["slow", "late", "slow"]) warn(undefined, new HostError("store", text));
  expect(print.mock.calls).toEqual([["interregnum: slow"], ["interregnum: late"]]);
});

test("onWarning gets a warning each time, and may throw", async () => {
  const print = vi.spyOn(console, "warn").mockImplementation(() => {});
  const onWarning = vi.fn(() => Promise.reject(new Error("no log")));
  for (const text of ["busy", "busy"]) warn(onWarning, new HostError("store", text));
  expect(onWarning.mock.calls).toMatchObject([[{ code: "store", isFatal: false }], [{ code: "store" }]]);
  await vi.waitFor(() => expect(print).toHaveBeenCalledWith(expect.stringContaining("onWarning throws Error: no log")));
});
