import { readdirSync } from "node:fs";
import { fileURLToPath } from "node:url";
import { describe, expect, test } from "vitest";
import { testSnippets } from "./run-snippets.ts";
import { snippetsOfModule } from "./snippets.ts";

const modules = ["spec", "impl", "model/checker"].flatMap((room) =>
  readdirSync(fileURLToPath(new URL(`../../${room}`, import.meta.url)), { recursive: true, encoding: "utf8" })
    .filter((file) => file.endsWith(".ts") && !/\.test\.ts$|\btest[/\\]/.test(file))
    .map((file) => `${room}/${file.replaceAll("\\", "/")}`),
);

describe("the examples in docstrings", () => {
  const snippets = modules.flatMap(snippetsOfModule);

  test("There are as many as the docstrings say", () => {
    expect(snippets.length).toBeGreaterThanOrEqual(4);
  });

  test.each([
    ["browser", ["createTabElector", "createStoreElector"]],
    ["memory", ["createMemoryCluster"]],
    ["node", ["createElector", "createObserver"]],
    ["portable", ["createElector"]],
    [
      "store",
      ["createStoreElector", "createStoreObserver", "runOnce", "runOnSchedule", "runDue", "askToResign", "checkStore"],
    ],
  ])("The main functions of hosts/%s have one", (host, names) => {
    const own = snippets.filter(({ where }) => where.startsWith(`impl/hosts/${host}/`));
    expect(names.filter((name) => !own.some(({ code }) => code.includes(`${name}(`)))).toEqual([]);
  });

  testSnippets(snippets, "examples", (where) => (where.startsWith("model/checker/decide/decide.ts:") ? ["long"] : []));
});
