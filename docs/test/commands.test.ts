import { expect, test } from "vitest";
import { optionHead, optionText } from "../../model/cli/options/options.ts";
import { commands } from "../../model/cli/run.ts";
import { describeCommand, findCommandFile, writeCommandPages } from "../generator/commands.ts";

/** What a page shows, without its links. */
function shown(page: string): string {
  const signs: Readonly<Record<string, string>> = { lt: "<", gt: ">", quot: '"', amp: "&" };
  return page
    .replaceAll(/<\/?(?:a|code|p|dl|dt|dd)\b[^>]*>/g, "")
    .replaceAll(/&(?:#(\d+)|(\w+));/g, (_, code, name) => (code ? String.fromCodePoint(code) : signs[name]!));
}

const all = await Promise.all(Object.values(commands).map((load) => load()));
const files = await writeCommandPages();

/** What the manual shows about a command: its page, or its section up to the next command. */
function findText(name: string): string {
  const parts = files.get(findCommandFile(name))!.split(/^##? (?=interregnum )/m);
  return shown(parts.find((part) => part.startsWith(`interregnum ${name}\n`))!).toLowerCase();
}

const pages = new Map(all.map(({ name }) => [name, findText(name)]));

test.each(all)("The manual has all that the help of $name says, or names the place of an option", (command) => {
  const text = pages.get(command.name)!;
  const said = [
    `npx interregnum ${command.usage}`,
    ...command.description.map((paragraph) => paragraph.replaceAll("`", "")),
    ...command.examples[0]!,
  ];
  expect(said.filter((part) => !text.includes(part.toLowerCase()))).toEqual([]);
  const unexplained = command.options.flatMap(([, group]) =>
    Object.entries(group).filter(([option, about]) => {
      const home = new RegExp(`^as in \\[(\\w+)\\].*\`--${option}\``, "m").exec(text)?.[1] ?? command.name;
      const explained = `${optionHead(option, about)}${optionText(about)}`.toLowerCase();
      return option !== "help" && !pages.get(home)!.includes(explained);
    }),
  );
  expect(unexplained).toEqual([]);
});

test("No two options on a page have the same place", () => {
  for (const page of files.values()) {
    const places = page.match(/(?<=<dt id=")[^"]+/g)!;
    expect(places).toEqual([...new Set(places)]);
  }
});

test("Text stays text, and only options of the command are links", () => {
  const page = describeCommand({
    name: "try",
    summary: "tries",
    usage: "try",
    description: ["Tries <b> & {@link x}", "See --nodes, --other and interregnum merge."],
    options: [["Options", { nodes: { takes: "number", words: "how many" } }]],
    examples: [],
    run: async () => 0,
  });
  expect(page).toContain("Tries &lt;b&gt; &amp; &#123;&#64;link x&#125;");
  expect(page).toContain('See <a href="#try--nodes"><code>--nodes</code></a>, <code>--other</code> and');
  expect(page).toContain('<a href="README.md#interregnum-merge"><code>interregnum merge</code></a>');
  expect(page).toContain('<dt id="try--nodes"><code>--nodes N</code></dt><dd>How many</dd>');
});
