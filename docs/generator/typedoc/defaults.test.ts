import { expect, test } from "vitest";
import { registry } from "../../../model/catalogue/registry.ts";
import { describeDefault } from "./defaults.ts";

const { model } = registry["raft-production"]!;

test("A parameter has the default of the reducer, and the model's value only if that differs", () => {
  expect(describeDefault(model, "preVote", "")).toBe("Default: `true`.");
  expect(describeDefault(model, "transfer", "")).toMatch(/^Default: `true`\. The model has `false`/);
  expect(describeDefault(registry["raft-log"]!.model, "voters", "")).toBe("Default: `null`.");
});

test("A parameter that the reducer does not fill in must have its default in its comment", () => {
  expect(describeDefault(model, "most", "64 by default")).toBe("");
  expect(() => describeDefault(model, "most", "The most entries.")).toThrow("has no default");
});
