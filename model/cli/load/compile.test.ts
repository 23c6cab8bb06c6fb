/** The checked code is the code that the user's compiler makes. */
import { spawnSync } from "node:child_process";
import { mkdirSync, mkdtempSync, readFileSync, realpathSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { runInNewContext } from "node:vm";
import { afterAll, describe, expect, onTestFinished, test, vi } from "vitest";
import { packageRoot } from "../../package-root.ts";
import { bundleModule, exportsName } from "../../tracker/copy/bundle.ts";
import { loadModel } from "./load.ts";
import { offeredImports } from "./own-package.ts";

const directory = realpathSync(mkdtempSync(join(tmpdir(), "interregnum-compile-")));
afterAll(() => rmSync(directory, { recursive: true }));

type Files = Readonly<Record<string, string | Buffer>>;

function writeProject(files: Files): string {
  const root = mkdtempSync(join(directory, "project-"));
  for (const [name, text] of Object.entries(files)) {
    mkdirSync(dirname(join(root, name)), { recursive: true });
    writeFileSync(join(root, name), text);
  }
  return root;
}

function run(cwd: string, ...args: readonly string[]): { status: number | null; stdout: string; stderr: string } {
  return spawnSync(process.execPath, [join(packageRoot(), "model/cli/bin.js"), ...args], { cwd, encoding: "utf8" });
}

/** A protocol whose name is the value of an expression. */
const writeNamed = (name: string): string => `export default {
  name: ${name}, init: () => null, step: (_cluster, state) => [state], durable: () => null,
  leadership: () => ({ leader: null }), timers: () => ({}),
};`;

/** A defined field hides the value of the base class, and an assigned one does not. */
const fields = `class Base { kind?: string = "assigned"; }
class Settings extends Base { override kind?: string; }
export const kind = new Settings().kind ?? "defined";`;
const sources = {
  "src/fields.ts": fields,
  "src/p.ts": `import { kind } from "./fields.ts";\n${writeNamed("kind")}`,
};

const writeConfig = (rest: object = {}): string =>
  JSON.stringify({ compilerOptions: { target: "es2022", useDefineForClassFields: false }, ...rest });
const writeReferences = (path: string): string => JSON.stringify({ files: [], references: [{ path }] });

/** The name of the protocol in the loaded file, and in the tracker's copy. */
async function readNames(root: string, path = "src/p.ts"): Promise<readonly unknown[]> {
  const { model, file, compilerOptions } = await loadModel(path, root);
  const { code } = await bundleModule({ file, directory: root, compilerOptions, offered: offeredImports });
  return [model.protocol.name, runInNewContext(`${code}; ${exportsName}.default.name`)];
}

describe.each(["module", "commonjs"])("In a package of the type %s", (type) => {
  const manifest = { "package.json": JSON.stringify({ type }) };
  const tags = type === "module" ? ["long"] : [];

  test.each<[string, Files]>([
    ["without paths", { "tsconfig.json": writeConfig() }],
    ["with only an old target", { "tsconfig.json": '{ "compilerOptions": { "target": "ES2020" } }' }],
    ["with a mark, a comment and a comma", { "tsconfig.json": `\uFEFF// Ours.\r\n${writeConfig().slice(0, -1)},}` }],
    ["that extends another", { "tsconfig.json": '{ "extends": "./base" }', "base.json": writeConfig() }],
    [
      "that extends a package",
      { "tsconfig.json": '{ "extends": "base/tsconfig.json" }', "node_modules/base/tsconfig.json": writeConfig() },
    ],
    ["that refers to another", { "tsconfig.json": writeReferences("./app.json"), "app.json": writeConfig() }],
    [
      "that refers to another by way of a third",
      {
        "tsconfig.json": writeReferences("./all.json"),
        "all.json": writeReferences("./app.json"),
        "app.json": writeConfig(),
      },
    ],
    ["that excludes an imported file", { "tsconfig.json": writeConfig({ exclude: ["src/fields.ts"] }) }],
    ["that includes other folders", { "tsconfig.json": writeConfig({ include: ["lib"] }) }],
  ])("a tsconfig.json %s decides the fields of classes", { tags }, async (_, files) => {
    expect(await readNames(writeProject({ ...manifest, ...sources, ...files }))).toEqual(["assigned", "assigned"]);
  });

  test.each<[string, Files]>([
    ["no", {}],
    ["a recent target in its", { "tsconfig.json": '{ "compilerOptions": { "target": "ES2022" } }' }],
  ])("with %s tsconfig.json, fields are defined", { tags }, async (_, files) => {
    expect(await readNames(writeProject({ ...manifest, ...sources, ...files }))).toEqual(["defined", "defined"]);
  });

  test.each([
    [true, "string"],
    [false, "object"],
  ])("with experimentalDecorators %s, a decorator gets a %s", { tags }, async (experimentalDecorators, name) => {
    const decorated = `let got = "";
      function note(_target: unknown, second: unknown): void { got = typeof second; }
      class Noted { @note run(): void {} }
      new Noted();`;
    const root = writeProject({
      ...manifest,
      "tsconfig.json": JSON.stringify({ compilerOptions: { target: "es2022", experimentalDecorators } }),
      "src/p.ts": `${decorated}\n${writeNamed("got")}`,
    });
    expect(await readNames(root)).toEqual([name, name]);
  });

  test.each([
    ["a base", { baseUrl: "src" }, "fields.ts"],
    ["paths from a base", { baseUrl: "src", paths: { "@/*": ["./*"] } }, "@/fields.ts"],
    ["the variable configDir", { paths: { fields: [`\${configDir}/src/fields.ts`] } }, "fields"],
  ])("imports are found with %s", { tags }, async (_, compilerOptions, from) => {
    const root = writeProject({
      ...manifest,
      ...sources,
      "tsconfig.json": JSON.stringify({ compilerOptions: { target: "es2022", ...compilerOptions } }),
      "src/p.ts": sources["src/p.ts"].replace("./fields.ts", from),
    });
    expect(await readNames(root)).toEqual(["defined", "defined"]);
  });

  test("a file of another project is refused only if its own configuration makes other classes", { tags }, async () => {
    const writeWith = (library: string): string =>
      writeProject({
        ...manifest,
        "lib/tsconfig.json": writeConfig(),
        "lib/fields.ts": library,
        "src/tsconfig.json": "{}",
        "src/p.ts": sources["src/p.ts"].replace("./fields", "../lib/fields"),
      });
    await expect(readNames(writeWith(fields))).rejects.toMatchObject({
      code: "file-tsconfig",
      message: expect.stringMatching(/fields\.ts has other classes under its own .+lib.tsconfig\.json than under/),
    });
    expect(await readNames(writeWith('export const kind: string = "plain";'))).toEqual(["plain", "plain"]);
  });

  test("a file of another project is refused only if an alias of its own leads elsewhere", { tags }, async () => {
    const writeWith = (target: string): string =>
      writeProject({
        ...manifest,
        "lib/tsconfig.json": JSON.stringify({ compilerOptions: { baseUrl: ".", paths: { "@/*": ["./*"] } } }),
        "lib/fields.ts": 'import "ts-pattern"; export { kind } from "@/kind";',
        "lib/kind.ts": 'export const kind = "lib";',
        "src/tsconfig.json": JSON.stringify({ compilerOptions: { paths: { "@/*": [target] } } }),
        "src/kind.ts": 'export const kind = "app";',
        "src/p.ts": sources["src/p.ts"].replace("./fields", "../lib/fields"),
      });
    const message = expect.stringContaining("imports @/kind, which is");
    await expect(readNames(writeWith("./*"))).rejects.toMatchObject({ code: "file-tsconfig", message });
    expect(await readNames(writeWith("../lib/*"))).toEqual(["lib", "lib"]);
  });

  test("an alias of the protocol does not replace a package that another project imports", { tags }, async () => {
    const root = writeProject({
      ...manifest,
      "node_modules/kind/index.js": 'exports.kind = "package";',
      "lib/tsconfig.json": "{}",
      "lib/fields.ts": 'export { kind } from "kind";',
      "src/tsconfig.json": '{ "compilerOptions": { "baseUrl": "." } }',
      "src/kind.ts": 'export const kind = "app";',
      "src/p.ts": sources["src/p.ts"].replace("./fields", "../lib/fields"),
    });
    await expect(loadModel("src/p.ts", root)).rejects.toThrow("imports kind, which is");
  });

  test("a build gets the package that Node finds, or is refused", { tags }, async () => {
    const root = writeProject({
      ...manifest,
      "tsconfig.json": JSON.stringify({ compilerOptions: { paths: { kind: ["./kind.ts"] } } }),
      "node_modules/kind/index.js": 'exports.kind = "package";',
      "kind.ts": 'export const kind = "source";',
      "dist/p.js": `import { kind } from "kind";\n${writeNamed("kind")}`,
    });
    const load = async (): Promise<string> => (await loadModel("dist/p.js", root)).model.protocol.name;
    if (type === "module") {
      await expect(load()).rejects.toThrow("put an empty tsconfig.json into its folder");
      writeFileSync(join(root, "dist/tsconfig.json"), "{}");
    }
    expect(await load()).toBe("package");
  });

  test.each([
    ["js", "built"],
    ["ts", "source"],
  ])("a .%s file that imports kind.js beside kind.ts gets the %s one", { tags }, async (extension, name) => {
    const root = writeProject({
      ...manifest,
      "tsconfig.json": '{ "compilerOptions": { "allowJs": true } }',
      "kind.js": 'export const kind = "built";',
      "kind.ts": 'export const kind = "source";',
      [`p.${extension}`]: `import { kind } from "./kind.js";\n${writeNamed("kind")}`,
    });
    expect((await loadModel(`p.${extension}`, root)).model.protocol.name).toBe(name);
  });

  test("a project may lie in a hidden folder, and a class in one beside it is refused", { tags }, async () => {
    const files = { ...manifest, "tsconfig.json": writeConfig(), ".hidden/fields.ts": fields };
    const root = writeProject({
      ...files,
      ".hidden/p.ts": sources["src/p.ts"],
      "src/p.ts": sources["src/p.ts"].replace("./fields", "../.hidden/fields"),
    });
    expect(await readNames(root, ".hidden/p.ts")).toEqual(["assigned", "assigned"]);
    await expect(readNames(root)).rejects.toMatchObject({ code: "file-tsconfig" });
  });

  test.each(["ts", "js"])("a module in a .%s file is strict code, whatever it says", { tags }, async (extension) => {
    const strictness = '(function () { return this === undefined ? "strict" : "sloppy"; })()';
    const root = writeProject({
      ...manifest,
      [`other.${extension}`]: `export const other = ${strictness}; export const text = "require a module";`,
      [`p.${extension}`]: `import { other } from "./other.${extension}";\n${writeNamed(`other + ${strictness}`)}`,
    });
    expect((await loadModel(`p.${extension}`, root)).model.protocol.name).toBe("strictstrict");
  });

  test("the file's configuration counts from any directory", { tags: "long" }, () => {
    const twoLead = `import { atMostOneLeads, everythingBut } from "interregnum";
      import { kind } from "./fields.ts";
      export const claims = [atMostOneLeads(everythingBut())];
      export default {
        name: "two", init: () => false, step: ({ self }) => [self === 1 || kind === "assigned"], durable: () => null,
        leadership: ({ self }, leads) => ({ leader: leads ? self : null }), timers: () => ({}),
      };`;
    const files = { ...manifest, ...sources, "src/p.ts": twoLead };
    const [configured, bare] = [writeProject({ ...files, "tsconfig.json": writeConfig() }), writeProject(files)];
    const options = ["--crisis", "calm"];
    expect(run(bare, "check", join(configured, "src/p.ts"), ...options).status).toBe(1);
    expect(run(configured, "check", join(bare, "src/p.ts"), ...options).status).toBe(0);
  });

  test("the file's configuration counts in every thread", { tags: "long" }, () => {
    // The states never end, so the search goes on until the other thread has loaded the file and ends the program.
    const endless = `import { isMainThread } from "node:worker_threads";
      import { kind } from "./fields.ts";
      export const claims = [{ name: "true", kind: "always", holds: () => true }];
      export default {
        name: "endless", init: () => 0, durable: () => null, leadership: () => ({ leader: null }), timers: () => ({ next: 1 }),
        step(_cluster, state) {
          if (!isMainThread) {
            process._rawDebug(\`The thread has \${kind} fields.\`);
            process.kill(process.pid, "SIGKILL");
          }
          return [state + 1, { type: "setTimer", timer: "next" }];
        },
      };`;
    const root = writeProject({ ...manifest, ...sources, "tsconfig.json": writeConfig(), "src/p.ts": endless });
    const { stderr } = run(directory, "check", join(root, "src/p.ts"), "--timing", "asynchronous", "--workers", "2");
    expect(stderr).toContain("The thread has assigned fields.");
  });
});

test.each<[string, Files, string]>([
  ["is cut off", { "tsconfig.json": writeConfig().slice(0, -9) }, "tsconfig.json"],
  ["lacks a comma", { "tsconfig.json": writeConfig().replace(",", " ") }, "tsconfig.json"],
  ["is in UTF-16", { "tsconfig.json": Buffer.from(`\uFEFF${writeConfig()}`, "utf16le") }, "tsconfig.json"],
  ["is a list", { "tsconfig.json": "[]" }, "tsconfig.json"],
  ["extends a missing file", { "tsconfig.json": '{ "extends": "./gone.json" }' }, "tsconfig.json"],
  ["extends a damaged file", { "tsconfig.json": '{ "extends": "./base.json" }', "base.json": "{ target" }, "base.json"],
  ["refers to a missing project", { "tsconfig.json": writeReferences("./gone.json") }, "gone.json"],
  ["has a reference without a path", { "tsconfig.json": '{ "references": ["./app"] }' }, "tsconfig.json"],
  ["has paths that are no lists", { "tsconfig.json": '{"compilerOptions":{"paths":{"a":"./a"}}}' }, "tsconfig.json"],
])("A tsconfig.json that %s is refused", async (_, files, damaged) => {
  const root = writeProject({ ...sources, ...files });
  await expect(loadModel("src/p.ts", root)).rejects.toMatchObject({
    code: "file-tsconfig",
    message: expect.stringContaining(`${join(root, damaged)} cannot be read: `),
  });
});

test("Without a temporary directory, the error says how to name one", async () => {
  const root = writeProject(sources);
  onTestFinished(() => void vi.unstubAllEnvs());
  for (const name of ["TMPDIR", "TEMP"]) vi.stubEnv(name, join(root, "src/p.ts"));
  await expect(loadModel("src/p.ts", root)).rejects.toMatchObject({ code: "file-unwritable" });
});

test("A package.json that is not JSON is refused", async () => {
  const root = writeProject({ ...sources, "package.json": '{ "type": "module", }' });
  await expect(loadModel("src/p.ts", root)).rejects.toMatchObject({ code: "file-unreadable" });
});

test.each<[string, Files]>([
  ["a module", { "package.json": '{ "type": "module" }' }],
  ["CommonJS", {}],
])("%s in UTF-16 is refused", async (_, files) => {
  const root = writeProject({ ...files, "p.ts": Buffer.from(`\uFEFF${writeNamed('"wide"')}`, "utf16le") });
  await expect(loadModel("p.ts", root)).rejects.toMatchObject({ code: "file-encoding" });
});

describe.each<[string, Files]>([
  ['"type": "module"', { "package.json": '{ "type": "module" }' }],
  ['"type": "commonjs"', { "package.json": '{ "type": "commonjs" }' }],
  ["no type", { "package.json": "{}" }],
  ["no package.json", {}],
])("In a project with %s", { tags: ["long"] }, (_, files) => {
  test.each([
    ["mine.ts", [], 1],
    ["mine.js", [], 1],
    ["mine.ts", ["--from", "bully"], 0],
  ])("the file from new %s %j is checked, and its errors have their line", (name, options, status) => {
    const root = writeProject(files);
    const check = (): ReturnType<typeof run> => run(root, "check", `./${name}`, "--crisis", "calm");
    run(root, "new", name, ...options);
    expect(check().status).toBe(status);

    const lines = readFileSync(join(root, name), "utf8").split("\n");
    const index = lines.findIndex((line) => /^\s+timers: /.test(line));
    writeFileSync(join(root, name), lines.with(index, "timers: () => missing,").join("\n"));
    expect(check()).toMatchObject({ status: 2, stderr: expect.stringContaining(`${name}:${index + 1}:`) });

    writeFileSync(join(root, name), lines.with(index, "timers: missing,").join("\n"));
    expect(check()).toMatchObject({ status: 2, stderr: expect.stringContaining(`${name}:${index + 1}:`) });
  });
});

describe("A configuration without a target", () => {
  const writeOptions = (compilerOptions: object, version = "5.9.3"): Files => ({
    "tsconfig.json": JSON.stringify({ compilerOptions }),
    "node_modules/typescript/package.json": JSON.stringify({ version }),
  });

  test("is refused for a class with fields, which compilers treat differently", async () => {
    const root = writeProject({ ...sources, ...writeOptions({ strict: true }) });
    const message = expect.stringMatching(/fields\.ts has a class with fields.*\n.*Set target/);
    await expect(loadModel("src/p.ts", root)).rejects.toMatchObject({ code: "file-tsconfig", message });
  });

  test("defines the fields with TypeScript 6, and without TypeScript", async () => {
    const later = writeProject({ ...sources, ...writeOptions({}, "6.0.3") });
    const none = writeProject({ ...sources, "tsconfig.json": "{}" });
    expect([...(await readNames(later)), ...(await readNames(none))]).toEqual(Array(4).fill("defined"));
  });

  test("serves if its module implies a target, or if no class has fields", async () => {
    const implied = writeProject({ ...sources, ...writeOptions({ module: "NodeNext" }) });
    const plain = writeProject({
      "src/p.ts": writeNamed('"plain"'),
      ...writeOptions({}),
      "tsconfig.json": "// Nothing yet.\n",
    });
    expect([await readNames(implied), await readNames(plain)]).toEqual([
      ["defined", "defined"],
      ["plain", "plain"],
    ]);
  });
});

test.each([
  "module.exports = protocol; module.exports.claims = claims;",
  "module.exports = { ...protocol, claims };",
  'module.exports = Object.defineProperty(protocol, "claims", { value: claims });',
])("A CommonJS protocol keeps its claims with %s", async (exported) => {
  const protocol = writeNamed('"p"').replace("export default", "const protocol =");
  const claims = 'const claims = [require("interregnum").atMostOneLeads()];';
  const { model, unused } = await loadModel(
    "p.cjs",
    writeProject({ "p.cjs": [protocol, claims, exported].join("\n") }),
  );
  expect([model.claims.map(({ name }) => name), unused]).toEqual([["at most one leads"], []]);
});
