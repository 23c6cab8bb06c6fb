/**
 * Writes the page of commands into `reference/commands`, and a page for each command whose help is long. They are made
 * of the tables that `--help` prints. An option that several commands share is explained in one place.
 */

import type { Command } from "../../model/cli/options/command.ts";
import { type Option, optionHead, optionText } from "../../model/cli/options/options.ts";
import { commonOptions, ending, purpose } from "../../model/cli/overview.ts";
import { commands } from "../../model/cli/run.ts";
import { capitalize } from "../../model/output/text/words.ts";
import { aliasSection } from "./aliases.ts";
import { filesSection, machinesSection } from "./command-topics.ts";
import { origin } from "./invariants/subjects.ts";
import { definitions, escaped } from "./typedoc/html.ts";

const overviewFile = "README.md";

/** These have a page of their own. Every other command is a section of the overview. */
const longCommands: ReadonlySet<string> = new Set(["check", "matrix", "run"]);

/** The file that describes a command. */
export function findCommandFile(name: string): string {
  return longCommands.has(name) ? `${name}.md` : overviewFile;
}

/** The heading of a command's page or section, in Markdown. */
export function writeCommandHeading(name: string): string {
  return `${longCommands.has(name) ? "#" : "##"} interregnum ${name}`;
}

function findAddress(name: string): string {
  return longCommands.has(name) ? findCommandFile(name) : `${overviewFile}#interregnum-${name}`;
}

/** The place of an option. Commands that share a page can have options of the same name. */
function nameOptionPlace(name: string, option: string): string {
  return longCommands.has(name) ? `--${option}` : `${name}--${option}`;
}

/** The pages, by the names of their files. */
export async function writeCommandPages(): Promise<ReadonlyMap<string, string>> {
  const all = await Promise.all(Object.values(commands).map((load) => load()));
  const pages = all
    .filter(({ name }) => longCommands.has(name))
    .map((command) => [findCommandFile(command.name), `${describeCommand(command, all)}\n`] as const);
  return new Map([[overviewFile, overviewPage(all)], ...pages].map(([file, text]) => [file, `${origin}\n\n${text}`]));
}

/** The page about all commands: what `interregnum --help` prints, and the help of each short command. */
function overviewPage(all: readonly Command[]): string {
  const listed = all.map(({ name, summary }) => ({
    term: `<a href="${findAddress(name)}"><code>${name}</code></a>`,
    text: prose(summary),
  }));
  const sections = all.filter(({ name }) => !longCommands.has(name)).map((command) => describeCommand(command, all));
  return `# Commands

${paragraph(purpose)}

\`\`\`sh
npx interregnum [command] [options]
\`\`\`

${definitions(listed)}

## Options of all commands

${definitions(commonOptions.map(([option, words]) => ({ term: code(option), text: prose(words) })))}

${paragraph(`A command's --help --all has further examples. ${ending}`)}

${[aliasSection, ...sections, machinesSection, filesSection].join("\n\n")}
`;
}

/** The command under which an option is explained: the first that has it with the same words, `check` before all. */
function findHome(option: string, about: Option, all: readonly Command[]): string | undefined {
  const spell = (one: Option): string => `${optionHead(option, one)} ${optionText(one)}`;
  const having = all.filter(({ options }) =>
    options.some(([, group]) => option in group && spell(group[option]!) === spell(about)),
  );
  return (having.find(({ name }) => name === "check") ?? having[0])?.name;
}

/** The page or the section about a command: its help with one example, and without the options that another of `all` explains. */
export function describeCommand(command: Command, all: readonly Command[] = []): string {
  const { name, usage, description, options } = command;
  const sorted = options.map(([title, group]) => ({
    title,
    entries: Object.entries(group)
      .filter(([option]) => option !== "help")
      .map(([option, about]) => ({ option, about, home: findHome(option, about, all) ?? name })),
  }));
  const own = sorted.flatMap(({ entries }) => entries.filter(({ home }) => home === name));
  const places = new Map(own.map(({ option }) => [`--${option}`, nameOptionPlace(name, option)]));
  const groups = sorted.flatMap(({ title, entries }) => {
    const terms = entries
      .filter(({ home }) => home === name)
      .map(({ option, about }) => ({
        id: nameOptionPlace(name, option),
        term: code(optionHead(option, about)),
        text: prose(capitalize(optionText(about)), places),
      }));
    const shared = [...new Set(entries.map(({ home }) => home))]
      .filter((other) => other !== name)
      .map((other) => {
        const some = entries.filter(({ home }) => home === other).map(({ option }) => `\`--${option}\``);
        return `As in [${other}](${findAddress(other)}): ${some.join(", ")}.`;
      });
    const heading = longCommands.has(name) ? `## ${title}` : `**${title}**`;
    return entries.length === 0 ? [] : [heading, ...(terms.length === 0 ? [] : [definitions(terms)]), ...shared];
  });
  return `${writeCommandHeading(name)}

\`\`\`sh
npx interregnum ${usage}
\`\`\`

${description.map((text) => paragraph(text, places)).join("\n\n")}

${[examples(command.examples.slice(0, 1)), ...groups].join("\n\n")}`;
}

function examples(calls: Command["examples"]): string {
  return definitions(calls.map(([call, what]) => ({ term: code(`npx ${call}`), text: prose(capitalize(what)) })));
}

function paragraph(text: string, places?: ReadonlyMap<string, string>): string {
  return `<p>${prose(text, places)}</p>`;
}

function code(text: string): string {
  return `<code>${escaped(text)}</code>`;
}

/**
 * A text of the help, in which options of the same command and other commands are links.
 *
 * @param places - the place of each option of the command
 */
function prose(text: string, places?: ReadonlyMap<string, string>): string {
  return escaped(text)
    .replaceAll(/&#96;(.+?)&#96;/g, "<code>$1</code>")
    .replaceAll(/--[a-z][a-z-]*/g, (option) =>
      places?.has(option) ? `<a href="#${places.get(option)}">${code(option)}</a>` : code(option),
    )
    .replaceAll(/\binterregnum ([a-z]+)\b/g, (call, name: string) =>
      places !== undefined && Object.hasOwn(commands, name) ? `<a href="${findAddress(name)}">${code(call)}</a>` : call,
    );
}
