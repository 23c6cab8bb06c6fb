/** The package as its users see it: its entries exist, and an import brings nothing along that it does not need. */
import { accessSync, constants, existsSync, readdirSync, readFileSync } from "node:fs";
import { createRequire } from "node:module";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { describe, expect, test } from "vitest";
import { registry } from "../../model/catalogue/registry.ts";
import { entries } from "../../model/package-entries.ts";
import { bundled, bundleOf, entryNamed } from "./entries.ts";
import { contents, files } from "./sources.ts";

const root = fileURLToPath(new URL("../..", import.meta.url));
const { bin, version } = JSON.parse(readFileSync(join(root, "package.json"), "utf8")) as {
  version: string;
  bin: Readonly<Record<string, string>>;
};
const { resolve } = createRequire(import.meta.url);
const algorithms = Object.keys(registry);

test("The package has an entry for the contract, two for each algorithm, one for each host, and the explorer", () => {
  const hosts = readdirSync(join(root, "impl/hosts")).filter((name) =>
    existsSync(join(root, "impl/hosts", name, "index.ts")),
  );
  const promised = [
    "interregnum",
    ...algorithms.flatMap((name) => [`interregnum/${name}`, `interregnum/${name}/model`]),
    ...hosts.map((name) => `interregnum/hosts/${name}`),
    "interregnum/define",
    "interregnum/foreign",
    "interregnum/model",
    "interregnum/model/threads",
    "interregnum/proof",
    "interregnum/testing",
  ];
  expect(entries.map(({ name }) => name).sort()).toEqual(promised.sort());
});

test.each(entries)("$name lists its exports by name: `export *` would publish whatever a file adds", ({ source }) => {
  expect(contents.get(source)!.match(/^export\s+(type\s+)?\*.*/gm) ?? []).toEqual([]);
});

test.each(entries)("$name was built: if not, `npm run build`", ({ types, code }) => {
  expect([types, code].filter((file) => !existsSync(join(root, file)))).toEqual([]);
});

test.each(entries)("Node resolves $name to its own file, though patterns overlap", ({ name, code }) => {
  expect(resolve(name)).toBe(join(root, code));
});

test.each([
  "interregnum/rafft",
  "interregnum/raft/raft.js",
  "interregnum/raft/index",
  "interregnum/hosts/voters",
  "interregnum/hosts/node/model",
  "interregnum/model/checker",
  "interregnum/dist/spec/index.js",
])("%s cannot be imported", (name) => {
  expect(() => resolve(name)).toThrow("Cannot find module");
});

test("The command is a file that may be executed, and what it runs was built: if not, `npm run build`", () => {
  const [command] = Object.values(bin);
  expect(() => accessSync(join(root, command!), constants.X_OK)).not.toThrow();
  expect(existsSync(join(root, "dist/cli/main.js"))).toBe(true);
});

test("The threads and processes that the command line starts were bundled beside it", () => {
  const started = files
    .filter((file) => /^model\/(cli|checker\/threads)\/.*(?<!\.test)\.ts$/.test(file))
    .flatMap((file) => [
      ...contents
        .get(file)!
        .matchAll(/\bbeginThread\("([^"]+)"|(?:import\.meta\.url\.endsWith|new URL\(extension).*"\.\/([\w-]+)\.js"/g),
    ])
    .map(([, thread, other]) => `${thread ?? other}.js`);
  expect(started).toContain("matrix-thread.js");
  expect(started).toContain("child.js");
  expect(started.filter((name) => !existsSync(join(root, "dist/cli", name)))).toEqual([]);
});

test.each(Object.entries(registry))(
  "%s is exported under its own name, and its model below it",
  async (name, algorithm) => {
    const { from, protocol, model } = algorithm.exported!;
    expect(from).toBe(`interregnum/${name}`);
    const exportedBy = async (entry: string): Promise<Readonly<Record<string, unknown>>> =>
      import(join(root, entryNamed(entry).source));
    expect((await exportedBy(from))[protocol]).toBe(algorithm.model.protocol);
    expect((await exportedBy(`${from}/model`))[model]).toBe(algorithm.model);
    if (algorithm.isMessage !== null) expect(Object.values(await exportedBy(from))).toContain(algorithm.isMessage);
  },
);

test("A name stands for the same value in every entry", async () => {
  const values = new Map<string, unknown>();
  const elsewhere: string[] = [];
  for (const { name: entry, source } of entries.filter((one) => !one.name.startsWith("interregnum/hosts/")))
    for (const [name, value] of Object.entries(await import(join(root, source)))) {
      if (values.has(name) && values.get(name) !== value) elsewhere.push(`${name} of ${entry}`);
      values.set(name, value);
    }
  expect(values.size).toBeGreaterThan(200);
  expect(elsewhere).toEqual([]);
});

const sizesPage = contents.get("docs/reference/sizes.md")!;

test("The sizes were recorded for this version: if not, `npx tsx .ci/record-sizes.ts`", () => {
  expect(sizesPage).toContain(`measured for version ${version}.`);
});

test("The changelog has a section for this version", () => {
  expect(contents.get("CHANGELOG.md")).toContain(`\n## ${version}\n`);
});

/** The most bytes of each entry, minified and compressed: 1.5 times its size in the last release. */
const heaviest: Readonly<Record<string, number>> = Object.fromEntries(
  [...sizesPage.matchAll(/^\| `(.+?)` \|.*\| ([\d.]+) \|$/gm)].map(([, name, kB]) => [name, 1.5 * Number(kB) * 1000]),
);

/** Files that the bundle of a reducer may contain: no claim, no model, no host. */
const reducer = /^spec\/(?!claim)(?!.*claims\.ts$)|^impl\/(?!hosts\/)(?!.*model\.ts$)|^node_modules\/ts-pattern\//;
const explored = /^(spec|impl)\/(?!hosts\/)|^node_modules\/ts-pattern\//;
/** Files that the bundles of the other entries may contain. */
const allowed: Readonly<Record<string, RegExp>> = {
  interregnum: /^spec\//,
  "interregnum/proof": /^spec\//,
  "interregnum/define": /^spec\/|^impl\/algorithms\/[^/]+$/,
  "interregnum/foreign": /^(spec|model\/(checker|foreign))\//,
  "interregnum/model": /^(spec|model\/checker)\//,
  "interregnum/model/threads": /^(spec|model\/checker)\//,
  "interregnum/testing": /^(spec|model\/(checker|output|scheduler|testing))\/|^node_modules\/(.*ansi.*|.*-width)\//,
  "interregnum/hosts/memory": /^spec\/|^impl\/hosts\/|^impl\/algorithms\/requirements\./,
  "interregnum/hosts/node":
    /^spec\/|^impl\/(hosts|algorithms\/raft-production)\/|^impl\/algorithms\/[^/]+$|^node_modules\/ts-pattern\//,
  "interregnum/hosts/portable":
    /^spec\/|^impl\/(hosts(?!\/node)|algorithms\/raft-production)\/|^impl\/algorithms\/[^/]+$|^node_modules\/ts-pattern\//,
  "interregnum/hosts/runner":
    /^spec\/|^impl\/hosts\/(runner\/)?[^/]+$|^impl\/algorithms\/(check-cluster|requirements)\./,
  "interregnum/hosts/store":
    /^spec\/|^impl\/(hosts|algorithms\/record-lease)\/|^impl\/algorithms\/[^/]+$|^node_modules\/(croner|ts-pattern)\//,
  "interregnum/hosts/browser": /^(spec|impl)\/|^node_modules\/ts-pattern\//,
};

describe("An entry, bundled for a platform without Node's modules unless it is made for Node:", () => {
  test.each(algorithms)("interregnum/%s: contains only the contract and its reducer, and is small", async (name) => {
    const { inputs, bytes, zipped } = await bundleOf(`interregnum/${name}`);
    expect(inputs.filter((input) => !reducer.test(input))).toEqual([]);
    expect(zipped).toBeGreaterThan(500);
    expect(zipped, `${name}: ${bytes} bytes, ${zipped} zipped`).toBeLessThanOrEqual(
      heaviest[`interregnum/${name}`] ?? heaviest["interregnum/NAME"]!,
    );
  });

  test.each(algorithms)("interregnum/%s/model: adds only claims, and they are small", async (name) => {
    const [alone, both] = [
      await bundleOf(`interregnum/${name}`),
      await bundleOf(`interregnum/${name}`, `interregnum/${name}/model`),
    ];
    expect(both.inputs.filter((input) => !explored.test(input))).toEqual([]);
    expect(both.inputs).toContain("spec/claim.ts");
    expect(both.zipped - alone.zipped).toBeLessThanOrEqual(heaviest["interregnum/NAME/model"]!);
  });

  test("A program that only elects over a store does not carry spread", { tags: ["long", "gate"] }, async () => {
    const measure = async (names: string): Promise<number> =>
      (await bundled(`export { ${names} } from "./impl/hosts/store/index.ts";`, "node")).zipped;
    expect(await measure("createStoreElector")).toBeLessThan((await measure("createStoreElector, spread")) - 9_000);
  });

  test("A program without a schedule does not carry croner", { tags: ["long", "gate"] }, async () => {
    const hasCroner = async (names: string): Promise<boolean> =>
      (await bundled(`export { ${names} } from "./impl/hosts/store/index.ts";`, "node")).kept.some((input) =>
        input.includes("croner"),
      );
    expect([await hasCroner("createStoreElector, runOnce, readLastRun"), await hasCroner("runDue")]).toEqual([
      false,
      true,
    ]);
  });

  test("A page that only elects among tabs carries nothing of the store's elector", async () => {
    const hasStore = async (name: string): Promise<boolean> => {
      const { kept } = await bundled(`export { ${name} } from "./impl/hosts/browser/index.ts";`);
      return kept.some((input) => /hosts\/store\/|record-lease/.test(input));
    };
    expect(await hasStore("createTabElector")).toBe(false);
    expect(await hasStore("createStoreElector")).toBe(true);
  });

  const others = entries.map(({ name }) => name).filter((name) => !algorithms.includes(name.split("/")[1] ?? ""));

  test.each(others)("%s: contains only its own folders, and is small", async (name) => {
    const { inputs, bytes, zipped } = await bundleOf(name);
    expect(inputs.filter((input) => !allowed[name]!.test(input))).toEqual([]);
    expect(zipped, `${name}: ${bytes} bytes, ${zipped} zipped`).toBeLessThan(heaviest[name]!);
  });

  test("cannot be bundled if it imports a module of Node", async () => {
    await expect(bundled('export * from "./model/cli/process/version.ts";')).rejects.toThrow(/node:fs/);
  });
});
