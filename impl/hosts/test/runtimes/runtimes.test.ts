// @module-tag long
/**
 * Runs the reducers of the built package in Node, Bun, Deno, workerd, QuickJS and a browser page. They must
 * take the same steps as their sources did in the explorer. If a runtime is missing, its test is skipped with
 * the reason, or fails with INTERREGNUM_RUNTIMES=all.
 */

import { fileURLToPath } from "node:url";
import { build } from "esbuild";
import { beforeAll, describe, expect, test } from "vitest";
import { registry } from "../../../../model/catalogue/registry.ts";
import { entries } from "../../../../model/package-entries.ts";
import type { Protocol } from "../../../../spec/protocol.ts";
import { goldenOf } from "./golden.ts";
import { type Golden, play, type Report } from "./player.ts";
import { runtimes } from "./runtimes.ts";

const root = fileURLToPath(new URL("../../../..", import.meta.url));
const mustBeThere = process.env["INTERREGNUM_RUNTIMES"] === "all";

const algorithms = Object.entries(registry);
const sources: Readonly<Record<string, Protocol>> = Object.fromEntries(
  algorithms.map(([name, { model }]) => [name, model.protocol]),
);
let golden: readonly Golden[];
let script: string;

/** One script with the player, the golden traces and the exported reducers. It leaves its `result`. */
beforeAll(async () => {
  golden = algorithms.flatMap(([name, { model }]) => goldenOf(name, model));
  const imports = algorithms.map(([, { exported }], index) => {
    return `import { ${exported!.protocol} as protocol${index} } from "${exported!.from}";`;
  });
  const names = algorithms.map(([name], index) => `${JSON.stringify(name)}: protocol${index}`);
  const contents = [
    ...imports,
    'import { play } from "./impl/hosts/test/runtimes/player.ts";',
    `const golden = JSON.parse(${JSON.stringify(JSON.stringify(golden))});`,
    `const report = play(golden, { ${names.join(", ")} });`,
    "const userAgent = globalThis.navigator?.userAgent ?? null;",
    "globalThis.result = JSON.stringify({ ...report, userAgent });",
  ].join("\n");
  const { metafile, outputFiles } = await build({
    absWorkingDir: root,
    stdin: { contents, resolveDir: root },
    bundle: true,
    format: "iife",
    platform: "neutral",
    mainFields: ["module", "main"],
    write: false,
    metafile: true,
    logLevel: "silent",
  });
  // The script contains the built package, and from the sources only the player.
  const others = Object.keys(metafile.inputs).filter((input) => !/^(dist|node_modules\/ts-pattern)\//.test(input));
  expect(others.sort()).toEqual([
    "<stdin>",
    "impl/hosts/test/runtimes/player.ts",
    "model/checker/util/canonical-json.ts",
    "spec/values.ts",
  ]);
  script = outputFiles[0]!.text;
});

describe("The golden traces", () => {
  test("exist for every reducer that the package exports", () => {
    const names = entries.map(({ name }) => name);
    expect(algorithms.filter(([, { exported }]) => !names.includes(exported?.from ?? ""))).toEqual([]);
    expect(golden.map(({ protocol }) => protocol)).toEqual(algorithms.flatMap(([name]) => [name, name, name]));
  });

  test.each(algorithms.map(([name]) => name))("have a leader of %s, and more", (name) => {
    const calls = golden.filter(({ protocol }) => protocol === name).flatMap((one) => one.calls);
    expect(calls.length).toBeGreaterThan(40);
    expect(new Set(calls.map(({ answer }) => answer)).size).toBeGreaterThan(20);
    expect(calls.some(({ process, answer }) => answer.includes(`"leader":${process}}`))).toBe(true);
    expect(new Set(calls.map(({ event }) => event.type)).size).toBeGreaterThan(1);
  });

  test("match the sources, and a different answer is detected", () => {
    expect(play(golden, sources).differs).toBeNull();
    const [first, ...others] = golden as [Golden, ...Golden[]];
    const calls = first.calls.map((call, index) => (index === 7 ? { ...call, answer: "another" } : call));
    const { differs } = play([{ ...first, calls }, ...others], sources);
    expect([differs?.title, differs?.step, differs?.expected]).toEqual([first.title, 8, "another"]);
  });

  test("do not match a different reducer", () => {
    const forgetful = { ...sources, raft: { ...sources["raft"]!, init: sources["bully"]!.init } };
    expect(play(golden, forgetful).differs?.title).toMatch(/^raft /);
  });
});

describe("The reducers that were built take every step of the golden traces", () => {
  let expected: Report | undefined;
  for (const { name, userAgent, missing, run } of runtimes) {
    if (missing !== null && !mustBeThere) {
      test.skip(`in ${name}: passed over, since ${missing}`, () => {});
      continue;
    }
    test(`in ${name}`, { tags: "gate" }, async () => {
      expect(missing).toBeNull();
      const result = JSON.parse(await run(script)) as Report & { readonly userAgent: string | null };
      expect(result.differs).toBeNull();
      expected ??= play(golden, sources);
      const { steps, digest } = expected;
      expect([result.steps, result.digest]).toEqual([steps, digest]);
      // Check that it ran in the runtime that was asked for.
      if (userAgent === null || result.userAgent === null) expect(["Node", "QuickJS"]).toContain(name);
      else expect(result.userAgent).toMatch(userAgent);
    });
  }
});
