/** `npx tsx .ci/record-sizes.ts` is a step of each release. It writes the sizes of this tree into the manual. */
import { execFileSync } from "node:child_process";
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { registry } from "../model/catalogue/registry.ts";
import { bundleOf } from "./test/entries.ts";

const root = join(import.meta.dirname, "..");
const { version } = JSON.parse(readFileSync(join(root, "package.json"), "utf8"));
const sizesPage = "docs/reference/sizes.md";
const rows = readFileSync(join(root, sizesPage), "utf8").match(/(?<=^\| `)interregnum[^`]*/gm)!;

/** The bytes for a row of the page. A row with NAME stands for the largest algorithm without a row of its own. */
async function measureRow(row: string): Promise<number> {
  if (!row.includes("NAME")) return (await bundleOf(row)).zipped;
  const sizes: number[] = [];
  for (const name of Object.keys(registry)) {
    const entry = row.replace("NAME", name);
    if (rows.includes(entry)) continue;
    const reducer = `interregnum/${name}`;
    const { zipped } = await bundleOf(reducer);
    sizes.push(entry === reducer ? zipped : (await bundleOf(reducer, entry)).zipped - zipped);
  }
  return Math.max(...sizes);
}

function measureSmallPackage(): number {
  const cwd = mkdtempSync(join(tmpdir(), "interregnum-size-"));
  try {
    execFileSync("npm", ["run", "--silent", "pack:elect", "--", "--pack-destination", cwd], { cwd: root });
    writeFileSync(join(cwd, "package.json"), "{}");
    execFileSync("npm", ["install", `./interregnum-elect-${version}.tgz`], { cwd });
    return Number(execFileSync(process.execPath, [join(root, ".ci/installed-bytes.js")], { cwd }));
  } finally {
    rmSync(cwd, { recursive: true });
  }
}

function rewrite(page: string, place: RegExp, value: string): void {
  const text = readFileSync(join(root, page), "utf8");
  if (!place.test(text))
    throw new Error(`${page} has no place that matches ${place}. Correct the page or this script.`);
  writeFileSync(join(root, page), text.replace(place, value));
}

const roundUp = (value: number): string => (Math.ceil(10 * value) / 10).toFixed(1);

for (const row of rows) {
  const kilobytes = roundUp((await measureRow(row)) / 1e3);
  rewrite(sizesPage, new RegExp(`(?<=^\\| \`${row}\` .*\\| )[\\d.]+(?= \\|$)`, "m"), kilobytes);
  if (row === "interregnum/NAME") rewrite("README.md", /[\d.]+(?= kB to a bundle)/, kilobytes);
}
const megabytes = roundUp(measureSmallPackage() / 1e6);
rewrite("docs/install.md", /(?<=installs )[\d.]+(?= MB)/, megabytes);
rewrite("docs/install.md", /(?<= MB in version )\S+(?=\. )/, version);
rewrite(sizesPage, /(?<=measured for version )\S+(?=\. )/, version);
