import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { beforeAll, expect, onTestFinished, test } from "vitest";
import { checkOptions } from "../../../impl/hosts/portable/options.ts";
import { memoryStore } from "../../../impl/hosts/store/index.ts";
import { nodeNaming } from "../../../impl/hosts/store/node-naming.ts";
import { checkOnceOptions } from "../../../impl/hosts/store/once/once-options.ts";
import { checkedOptions } from "../../../impl/hosts/store/options.ts";
import { completeOptions } from "../../../model/scheduler/search/options.ts";
import { openSources, readOptions } from "./read.ts";
import { makeOptionPages, type OptionsByType, readAllOptions, writeTable } from "./tables.ts";

let all: OptionsByType;

beforeAll(() => {
  all = readAllOptions();
});

test("Each table of options says what the API comments say", () => {
  const pages = makeOptionPages(all);
  expect([...pages.keys()]).toContain("reference/stores/README.md");
  for (const [file, wanted] of pages) {
    const committed = readFileSync(new URL(`../../${file}`, import.meta.url), "utf8");
    expect(committed, `Run \`npm run docs:pages options\` for ${file}`).toBe(wanted);
  }
});

test("The default numbers in the comments are those that the code fills in", () => {
  const named = { store: memoryStore(), name: "defaults" };
  const elector = checkedOptions(named, "createStoreElector", nodeNaming);
  const check = completeOptions({ leaseMs: 3000, process: () => ({ leads: () => false }) });
  const filledIn = {
    StoreElectorOptions: { ...elector, leaseMs: 6 * elector.tickMs },
    RunOnceFields: checkOnceOptions({ ...named, at: 0, toleranceMs: 0 }, () => {}),
    NamedElectorOptions: checkOptions({ id: 1 }, ["1"]),
    Election: check,
    SearchOptions: { ...check, walks: [...check.walks].length },
  };
  for (const [type, settings] of Object.entries(filledIn)) {
    const numbers = all.get(type)!.flatMap(({ name, defaultValue }) => {
      const number = defaultValue?.match(/^[\d,.]+(?=$|[,;] )/)?.[0];
      return number !== undefined && name in settings ? [[name, Number(number.replaceAll(",", ""))]] : [];
    });
    expect(numbers, type).not.toEqual([]);
    expect(settings, type).toMatchObject(Object.fromEntries(numbers));
  }
});

/** The table of the interface `Options` in this code. */
function tabulate(code: string): string {
  const folder = mkdtempSync(join(tmpdir(), "interregnum-options-"));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const file = join(folder, "options.ts");
  writeFileSync(file, code);
  return writeTable(readOptions(openSources([file]), file, "Options"), { name: "#names" });
}

test("A table has the required options first, inherited options too, and no remarks", () => {
  const table = tabulate(`
    interface Base {
      /** Either a | b. @defaultValue a */
      kind?: string;
      omitted?: string;
    }
    interface Options extends Omit<Base, "omitted"> {
      /**
       * The name of
       * a {@link Base}.
       * @remarks Details.
       */
      name: string;
    }`);
  expect(table.split("\n").slice(2)).toEqual([
    "| [`name`](#names) | The name of a `Base`. | required |",
    "| `kind` | Either a \\| b. | a |",
  ]);
});

test.each([
  ["size: number", "Options.size has no comment"],
  ["/** The size. */ size?: number", "Options.size has no @defaultValue"],
])("The option `%s` is refused", (member, message) => {
  expect(() => tabulate(`interface Options {\n${member}\n}`)).toThrow(message);
});
