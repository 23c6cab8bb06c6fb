import { readFileSync } from "node:fs";
import { Comment, DeclarationReflection, FileRegistry, ProjectReflection, ReflectionKind } from "typedoc";
import { expect, test } from "vitest";
import { entries } from "../../../model/package-entries.ts";
import { describeEntries, findExample } from "./entries.ts";
import { parts } from "./parts.ts";
import { findAlgorithm, listReading } from "./reading.ts";
import { groupByTask } from "./tasks.ts";

const read = (file: string): string => readFileSync(new URL(`../../${file}`, import.meta.url), "utf8");

test.each(entries.map(({ name }) => name))("%s links to a page with a program that uses it", (entry) => {
  const files = listReading(entry).map(([, file]) => file);
  const algorithm = findAlgorithm(entry.replace(/\/model$/, ""));
  // One page shows how to check the model of any algorithm.
  const imported = entry.endsWith("/model") ? "interregnum/model" : entry;
  expect(files.some((file) => read(file).includes(`from "${imported}"`))).toBe(true);
  if (algorithm !== undefined) expect(files).toContain(`invariants/${algorithm}.md`);
});

test.each([
  ["comment", new Comment()],
  ["guide", new Comment(parts("A new host."))],
])("A new entry point without a %s fails the build", (what, comment) => {
  const project = new ProjectReflection("interregnum", new FileRegistry());
  const entry = new DeclarationReflection("interregnum/hosts/new", ReflectionKind.Module, project);
  entry.comment = comment;
  project.addChild(entry);
  expect(() => describeEntries(project)).toThrow(`interregnum/hosts/new has no ${what}`);
});

test("An algorithm's example is the first program under “In code”, with its introduction", () => {
  const content = parts("```ts\nearlier\n```", "Text.\n## In code\nLook:\n", "```ts\nfirst\n```", "```ts\nsecond\n```");
  expect(Comment.combineDisplayParts(findExample({ name: "Ring", content }))).toBe("Look:\n```ts\nfirst\n```");
  expect(() => findExample({ name: "Ring", content: content.slice(0, 2) })).toThrow("has no program");
  expect(() => findExample({ name: "Ring", content: content.slice(2) })).toThrow("has no program");
});

test("Each export of a large entry point needs a task", () => {
  const group = (file: string): unknown => groupByTask("interregnum/hosts/store", ["name"], () => file);
  expect(group("impl/hosts/store/create.ts")).toEqual([["Elect a leader", ["name"]]]);
  expect(() => group("impl/hosts/store/new.ts")).toThrow("belongs to no task");
});
