/** Rules for the source that neither the compiler nor the linter checks. Each one says what to do instead. */
import { dirname, join, normalize } from "node:path";
import { describe, expect, test } from "vitest";
import { contents, files, importsOf } from "./sources.ts";

const isTest = (file: string): boolean => /\.test\.ts$|\/test\//.test(file);
const modulesOf = (...rooms: readonly string[]): readonly string[] =>
  files.filter((file) => file.endsWith(".ts") && rooms.some((room) => file.startsWith(`${room}/`)));

/** A pattern that must not occur, and what to write instead. */
interface Ban {
  readonly what: RegExp;
  readonly instead: string;
  readonly within: readonly string[];
}

const code = modulesOf("spec", "impl", "model", "proofs", "docs", ".ci", ".config").filter(
  (file) => file !== ".ci/test/tidy.test.ts",
);

/** Hosts that use clocks and random numbers, and so belong to a runtime. */
const runtimes = /^impl\/hosts\/(node|portable|browser|runner|store)\/(?!spread\/reducer\/)/;
const pure = modulesOf("spec", "impl", "model/checker").filter((file) => !isTest(file) && !runtimes.test(file));

/** The readers of stored data. Each translates an old format once, and may say which release wrote it. */
const readersOfStoredData: readonly string[] = [
  "impl/hosts/portable/kept.ts",
  "model/catalogue/earlier/",
  "model/cli/commands/matrix/earlier-evidence.ts",
  "model/cli/commands/matrix/earlier-parts.ts",
  "model/cli/commands/matrix/expect/file.ts",
  "model/cli/sweep/results.ts",
  "spec/algorithms/lease/vocabulary.ts",
];

const versions = contents.get("CHANGELOG.md")!.match(/(?<=^## )\d+\.\d+\.\d+/gm)!;
const release = new RegExp(`(?<![\\d.])(${versions.join("|").replaceAll(".", "\\.")})(?!\\.?\\d)`);

const source = files.filter(
  (file) => /^(spec|impl|model|proofs|docs\/generator|\.scripts)\/.*\.(tsx?|js)$/.test(file) && !isTest(file),
);

const bans: readonly Ban[] = [
  {
    what: /\bMath\.random\b/,
    instead: "give the timer a range of ticks, or take the numbers from whoever calls",
    within: pure,
  },
  {
    what: /\bDate\.now\b|\bnew Date\b|\bDate\(\)/,
    instead: "let time arrive as a timeout event",
    within: pure,
  },
  {
    what: /\b(globalThis|eval)\b|\bnew Function\b/,
    instead:
      "take what you need as an argument; fast code is compiled to WebAssembly, in model/checker/util/webassembly",
    // Two packages in one program have no other place to meet, and only some runtimes have asynchronous contexts.
    within: pure.filter((file) => !/^impl\/hosts\/(copies|async-context)\.ts$/.test(file)),
  },
  {
    // Biome finds every `any`, except where it is told to ignore them.
    what: /biome-ignore(-all|-start)? lint\/suspicious\/noExplicitAny/,
    instead: "say what it is, or `unknown` and find out",
    within: code,
  },
  {
    what: /@ts-(ignore|nocheck)/,
    instead: "`@ts-expect-error` with the reason behind it",
    // Its declaration has an error only where an optional package is missing.
    within: code.filter((file) => file !== "model/testing/arbitrary.ts"),
  },
  {
    what: /\.toSorted\(/,
    instead: "`[...list].sort()`, since Hermes, the engine of React Native, lacks this method",
    within: modulesOf("impl").filter((file) => !isTest(file)),
  },
  {
    what: release,
    instead:
      "delete the code that only old programs need, or translate the old format in a listed reader of stored data",
    within: source.filter((file) => !readersOfStoredData.some((reader) => file.startsWith(reader))),
  },
];

describe("Patterns that must not occur", () => {
  test.each(bans)("$what, instead: $instead", ({ what, instead, within }) => {
    expect(within.length).toBeGreaterThan(0);
    const found = within.flatMap((file) =>
      contents
        .get(file)!
        .split("\n")
        .flatMap((line, index) =>
          what.test(line) ? [`${file}:${index + 1}: ${line.trim()} - instead: ${instead}`] : [],
        ),
    );
    expect(found).toEqual([]);
  });

  test.each([
    ["const x = Math.random();", 0],
    ["const now = Date.now();", 1],
    ["// biome-ignore lint/suspicious/noExplicitAny: because", 3],
    ["// @ts-ignore", 4],
    ["// Peers of 0.5.0 send no tick.", 6],
    ["// As in version 0.1.0-79de08a.", 6],
  ])("The ban finds %s", (line, ban) => {
    expect(line).toMatch(bans[ban]!.what);
  });

  test.each(readersOfStoredData)("%s names a release: if not, take it off the list of readers", (reader) => {
    expect(source.some((file) => file.startsWith(reader) && release.test(contents.get(file)!))).toBe(true);
  });
});

/** What each folder may import besides itself. Tests may import anything of the kit, and their tools. */
const mayImport: Readonly<Record<string, readonly string[]>> = {
  spec: [],
  impl: ["spec", "ts-pattern"],
  "impl/hosts/browser": ["spec", "impl", "impl/hosts/store"],
  "impl/hosts/memory": ["spec", "impl"],
  "impl/hosts/voters": ["spec", "impl", "ts-pattern"],
  "impl/hosts/portable": ["spec", "impl", "impl/hosts/voters"],
  "impl/hosts/node": [
    "spec",
    "impl",
    "impl/hosts/portable",
    "node:crypto",
    "node:fs",
    "node:fs/promises",
    "node:net",
    "node:path",
    "node:tls",
  ],
  "proofs/inductive": ["spec", "impl"],
  "model/checker": ["spec"],
  "model/output": [
    "spec",
    "model/checker",
    "@babel/parser",
    "@viz-js/viz",
    "node:fs",
    "node:module",
    "node:path",
    "node:util",
    "node:v8",
    "string-width",
    "valibot",
    "wrap-ansi",
  ],
  "model/checker/threads": ["spec", "model/checker", "node:timers/promises", "node:v8", "node:worker_threads"],
};

/** The folder whose rules apply to a file. Threads, hosts and the parts of `model` and `proofs` have their own. */
function roomOf(file: string): string {
  return /^(model\/checker\/threads|model\/\w+|proofs\/\w+|impl\/hosts\/\w+)\//.exec(file)?.[1] ?? file.split("/")[0]!;
}

describe("Imports", () => {
  test.each(Object.entries(mayImport))("%s imports nothing but itself and %j", (room, others) => {
    const strangers = modulesOf(room.split("/")[0]!)
      .filter((file) => !isTest(file) && roomOf(file) === room)
      .flatMap((file) =>
        importsOf(file)
          .map((specifier) =>
            specifier.startsWith(".")
              ? roomOf(normalize(join(dirname(file), specifier)).replaceAll("\\", "/"))
              : specifier,
          )
          .filter((target) => target !== room && !others.includes(target))
          .map((target) => `${file} imports ${target}`),
      );
    expect(strangers).toEqual([]);
  });

  test("Relative imports name their file with .ts", () => {
    const broken = code.flatMap((file) =>
      importsOf(file)
        .filter((specifier) => specifier.startsWith(".") && !specifier.endsWith(".ts"))
        .map((specifier) => `${file} imports ${specifier} - instead: the file's name with .ts`),
    );
    expect(broken).toEqual([]);
  });
});
