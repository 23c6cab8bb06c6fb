/**
 * Writes a page for each command into `reference/commands`, and one about all of them. They are made of the tables
 * that `--help` prints. An option that several commands share is explained on one page.
 */

import type { Command } from "../../model/cli/options/command.ts";
import { type Option, optionHead, optionText } from "../../model/cli/options/options.ts";
import { commonOptions, ending, purpose } from "../../model/cli/overview.ts";
import { commands } from "../../model/cli/run.ts";
import { capitalize } from "../../model/output/pages/markdown.ts";
import { aliasSection } from "./aliases.ts";
import { origin } from "./invariants/subjects.ts";
import { definitions, escaped } from "./typedoc/html.ts";

/** The pages, by the names of their files. */
export async function writeCommandPages(): Promise<ReadonlyMap<string, string>> {
  const all = await Promise.all(Object.values(commands).map((load) => load()));
  const pages = all.map((command) => [`${command.name}.md`, commandPage(command, all)] as const);
  return new Map([["README.md", overviewPage(all)], ...pages].map(([file, text]) => [file, `${origin}\n\n${text}`]));
}

/** The page about all commands: what `interregnum --help` prints. */
function overviewPage(all: readonly Command[]): string {
  const listed = all.map(({ name, summary }) => ({
    term: `<a href="${name}.md"><code>${name}</code></a>`,
    text: prose(summary),
  }));
  return `# Commands

${paragraph(purpose)}

\`\`\`sh
npx interregnum [command] [options]
\`\`\`

${definitions(listed)}

## Options of all commands

${definitions(commonOptions.map(([option, words]) => ({ term: code(option), text: prose(words) })))}

${paragraph(`A command's --help --all has further examples. ${ending}`)}

${aliasSection}
`;
}

/** The command on whose page an option is explained: the first that has it with the same words, `check` before all. */
function findHome(option: string, about: Option, all: readonly Command[]): string | undefined {
  const spell = (one: Option): string => `${optionHead(option, one)} ${optionText(one)}`;
  const having = all.filter(({ options }) =>
    options.some(([, group]) => option in group && spell(group[option]!) === spell(about)),
  );
  return (having.find(({ name }) => name === "check") ?? having[0])?.name;
}

/** The page about a command: its help with one example, and without the options that another of `all` explains. */
export function commandPage(command: Command, all: readonly Command[] = []): string {
  const { name, usage, description, options } = command;
  const sorted = options.map(([title, group]) => ({
    title,
    entries: Object.entries(group)
      .filter(([option]) => option !== "help")
      .map(([option, about]) => ({ option, about, home: findHome(option, about, all) ?? name })),
  }));
  const own = sorted.flatMap(({ entries }) => entries.filter(({ home }) => home === name));
  const names = new Set(own.map(({ option }) => option));
  const groups = sorted.flatMap(({ title, entries }) => {
    const terms = entries
      .filter(({ home }) => home === name)
      .map(({ option, about }) => ({
        id: `--${option}`,
        term: code(optionHead(option, about)),
        text: prose(capitalize(optionText(about)), names),
      }));
    const shared = [...new Set(entries.map(({ home }) => home))]
      .filter((other) => other !== name)
      .map((other) => {
        const some = entries.filter(({ home }) => home === other).map(({ option }) => `\`--${option}\``);
        return `As in [${other}](${other}.md): ${some.join(", ")}.`;
      });
    return entries.length === 0 ? [] : [`## ${title}`, ...(terms.length === 0 ? [] : [definitions(terms)]), ...shared];
  });
  return `# interregnum ${name}

\`\`\`sh
npx interregnum ${usage}
\`\`\`

${description.map((text) => paragraph(text, names)).join("\n\n")}

${[examples(command.examples.slice(0, 1)), ...groups].join("\n\n")}
`;
}

function examples(calls: Command["examples"]): string {
  return definitions(calls.map(([call, what]) => ({ term: code(`npx ${call}`), text: prose(capitalize(what)) })));
}

function paragraph(text: string, options?: ReadonlySet<string>): string {
  return `<p>${prose(text, options)}</p>`;
}

function code(text: string): string {
  return `<code>${escaped(text)}</code>`;
}

/** A text of the help, in which options of the same command and other commands are links. */
function prose(text: string, options?: ReadonlySet<string>): string {
  return escaped(text)
    .replaceAll(/&#96;(.+?)&#96;/g, "<code>$1</code>")
    .replaceAll(/--[a-z][a-z-]*/g, (option) =>
      options?.has(option.slice(2)) ? `<a href="#${option}">${code(option)}</a>` : code(option),
    )
    .replaceAll(/\binterregnum ([a-z]+)\b/g, (call, name: string) =>
      options !== undefined && Object.hasOwn(commands, name) ? `<a href="${name}.md">${code(call)}</a>` : call,
    );
}
