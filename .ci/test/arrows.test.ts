// @module-tag long
/**
 * The directions of imports between the folders. The compiler refuses an import in the wrong direction, and
 * names of a runtime in folders that must not use one.
 */
import { cpSync, mkdirSync, mkdtempSync, rmSync, symlinkSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import ts from "typescript";
import { afterAll, beforeAll, describe, expect, test } from "vitest";

const root = fileURLToPath(new URL("../..", import.meta.url));
const arrows: readonly (readonly [room: string, target: string])[] = [
  ["spec", "impl"],
  ["spec", "model/checker"],
  ["spec", "proofs"],
  ["impl", "model/checker"],
  ["impl", "proofs"],
  ["impl", "model"],
  ["proofs", "model"],
  ["proofs", "model/checker"],
  ["model/prover", "impl"],
  ["model/prover", "proofs"],
  ["model/prover", "model"],
  ["model/checker", "impl"],
  ["model/checker", "proofs"],
  ["model/checker", "model/checker/threads"],
  ["impl", "impl/hosts/node"],
  ["impl", "impl/hosts/memory"],
];
const pureRooms = ["spec", "impl", "proofs", "model/checker"];
const ambient = [
  "console.log(1)",
  "process.exit(1)",
  "setTimeout(() => {}, 1)",
  "setInterval(() => {}, 1)",
  "queueMicrotask(() => {})",
  "performance.now()",
  "fetch('/')",
  "crypto.randomUUID()",
  "require('node:fs')",
  "Buffer.from('')",
  "document.title",
];

let copy: string;

/** A copy of the configuration and of one file per folder. The other files do not matter for this test. */
beforeAll(() => {
  copy = mkdtempSync(join(tmpdir(), "interregnum-arrows-"));
  symlinkSync(join(root, "node_modules"), join(copy, "node_modules"), "junction");
  cpSync(join(root, "tsconfig.json"), join(copy, "tsconfig.json"));
  writeFileSync(join(copy, "package.json"), '{ "type": "module" }');
  for (const room of [
    "model",
    "spec",
    "impl",
    "impl/hosts",
    "impl/hosts/portable",
    "proofs",
    "model/checker",
    "model/checker/threads",
    "model/output",
    "model/prover",
  ]) {
    mkdirSync(join(copy, room));
    cpSync(join(root, room, "tsconfig.json"), join(copy, room, "tsconfig.json"));
    writeFileSync(join(copy, room, "thing.ts"), "export const thing: number = 1;\n");
  }
  for (const host of ["impl/hosts/memory", "impl/hosts/node"]) {
    mkdirSync(join(copy, host));
    writeFileSync(join(copy, host, "thing.ts"), "export const thing: number = 1;\n");
  }
});
afterAll(() => rmSync(copy, { recursive: true, force: true }));

/** The declarations of JavaScript and Node are the same in each program, so they are parsed once. */
const parsedOnce = new Map<string, ts.SourceFile | undefined>();

function createHost(options: ts.CompilerOptions): ts.CompilerHost {
  const host = ts.createCompilerHost(options);
  const parse = host.getSourceFile.bind(host);
  host.getSourceFile = (file, ...rest) => {
    if (!file.includes("/node_modules/")) return parse(file, ...rest);
    if (!parsedOnce.has(file)) parsedOnce.set(file, parse(file, ...rest));
    return parsedOnce.get(file);
  };
  return host;
}

/** The codes of the compiler's errors in a folder that also contains `code`. */
function errorsIn(room: string, code: string): readonly number[] {
  const file = join(copy, room, "trespass.ts");
  writeFileSync(file, code);
  try {
    const { config } = ts.readConfigFile(join(copy, room, "tsconfig.json"), ts.sys.readFile);
    const parsed = ts.parseJsonConfigFileContent(config, ts.sys, join(copy, room));
    const program = ts.createProgram({
      rootNames: parsed.fileNames,
      host: createHost(parsed.options),
      options: { ...parsed.options, noEmit: true },
      ...(parsed.projectReferences === undefined ? {} : { projectReferences: parsed.projectReferences }),
    });
    // The referenced projects were not built here, so TS6305 is ignored.
    return ts
      .getPreEmitDiagnostics(program)
      .map(({ code: number }) => number)
      .filter((number) => number !== 6305);
  } finally {
    rmSync(file);
  }
}

const imports = (room: string, target: string): string =>
  `import { thing } from "${"../".repeat(room.split("/").length)}${target}/thing.ts";\nexport const mine: number = thing;\n`;

describe("An import against the direction of the arrows does not compile", () => {
  test.each(arrows)("%s does not see %s", (room, target) => {
    // TS6307: a file that does not belong to this project; TS6059: a file outside its root.
    expect(errorsIn(room, imports(room, target)).filter((code) => [6307, 6059].includes(code))).not.toEqual([]);
  });

  test.each([
    ["impl", "spec"],
    ["model/checker", "spec"],
    ["proofs", "spec"],
    ["proofs", "impl"],
    ["model", "impl/hosts/node"],
    ["model", "proofs"],
    ["model", "model/checker"],
    ["model", "model/checker/threads"],
    ["model", "model/output"],
    ["model", "model/prover"],
  ])("%s sees %s", (room, target) => {
    expect(errorsIn(room, imports(room, target))).toEqual([]);
  });
});

describe("Names of a runtime do not compile in a pure folder", () => {
  test.each(pureRooms)("%s", (room) => {
    for (const code of ambient) {
      const errors = errorsIn(room, `${code};\nexport {};\n`);
      // TS2304, TS2584, TS2591, TS2580, TS2552: a missing name, each with different advice.
      expect([code, errors.filter((number) => [2304, 2552, 2580, 2584, 2591].includes(number)).length]).toEqual([
        code,
        1,
      ]);
    }
  });

  test.each(pureRooms)("%s sees no module of Node", (room) => {
    const code = 'import { readFileSync } from "node:fs";\nexport const read: unknown = readFileSync;\n';
    // TS2307 and TS2591: no such module.
    expect(errorsIn(room, code).filter((number) => [2307, 2591].includes(number))).toHaveLength(1);
  });
});
