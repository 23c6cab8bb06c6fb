/** The interface of a command, and the text of its help. */
import type { Algorithm } from "../../catalogue/registry.ts";
import { hanging, padded, wrapped } from "../../output/text/layout.ts";
import type { Hashes } from "../load/imported-files.ts";
import type { ExitStatus } from "../process/stage.ts";
import type { Terminal } from "../process/terminal.ts";
import { type Options, optionLines, parsed } from "./options.ts";

/** What a command gets from its environment. */
export interface Context {
  readonly terminal: Terminal;
  /** The built-in algorithms by their names. */
  readonly algorithms: Readonly<Record<string, Algorithm>>;
  /** The results of all runs of a sweep, if they exist already. Then the command only reports them. */
  readonly merged?: Merged;
}

/** The results of all runs of a sweep. */
export interface Merged {
  /** The version that computed the results. */
  readonly interregnum: string;
  readonly runs: number;
  /** The user's files that were imported. */
  readonly files: Hashes;
  /** The result of each run, after its number. */
  readonly found: readonly (readonly [run: number, found: unknown])[];
  /** The processor time. */
  readonly seconds: number;
}

/** A command: its arguments, its help, and its function. */
export interface Command {
  readonly name: string;
  /** What the command does, for its line in the overview. */
  readonly summary: string;
  /** The arguments after `interregnum`. */
  readonly usage: string;
  /** Set if its argument can be a built-in algorithm. The command then gets the official name for an alias. */
  readonly takesAlgorithm?: true;
  /** What the command does, in paragraphs. */
  readonly description: readonly string[];
  /** The options in groups, each under a title. */
  readonly options: readonly (readonly [title: string, options: Options])[];
  /** What `--help` prints without `--all`, if the whole help is much longer than a screen. */
  readonly brief?: {
    readonly description: string;
    /** The most useful options, each with a few words. */
    readonly options: readonly (readonly [option: string, words: string])[];
  };
  /** Example calls, each with its purpose. */
  readonly examples: readonly (readonly [call: string, what: string])[];
  /**
   * Runs the command. It is not called for `--help`.
   *
   * @throws InputError if the input is invalid
   */
  run(args: readonly string[], context: Context): Promise<ExitStatus>;
}

/** The options that every command has. */
export const helpOption: { readonly help: { readonly takes: "flag"; readonly short: "h"; readonly words: string } } = {
  help: { takes: "flag", short: "h", words: "Print this help" },
};

/**
 * Whether the arguments of a command ask for its help.
 *
 * @throws InputError if an option is wrong
 */
export function asksForHelp(command: Command, args: readonly string[]): boolean {
  return parsed(command.name, { ...joinOptions(command), ...helpOption }, Number.POSITIVE_INFINITY, args).given.help;
}

/** The options of all groups of a command. */
export function joinOptions({ options }: Command): Options {
  return Object.fromEntries(options.flatMap(([, group]) => Object.entries(group)));
}

/**
 * The help of a command.
 *
 * @param isWhole - whether `--all` was typed
 */
export function helpOf(command: Command, { width, paint }: Terminal, isWhole: boolean): string {
  const title = (text: string): string => paint("bold", text);
  const usage = `${title("Usage:")} interregnum ${command.usage}`;
  const { brief } = command;
  if (brief !== undefined && !isWhole) {
    const indent = Math.max(...brief.options.map(([option]) => option.length)) + 4;
    return [
      usage,
      ...wrapped(brief.description, width),
      "",
      ...brief.options.flatMap(([option, words]) => hanging(padded(`  ${option}`, indent), words, width)),
      "",
      title("Examples"),
      ...command.examples.slice(0, 2).map(([call]) => `  ${call}`),
      `${title("All options:")} interregnum ${command.name} --help --all`,
    ].join("\n");
  }
  const lines = [
    usage,
    ...command.description.flatMap((paragraph) => ["", ...wrapped(paragraph, width)]),
    ...command.options.flatMap(([name, options]) => ["", title(name), ...optionLines(options, width)]),
    "",
    title("Examples"),
    ...command.examples.flatMap(([call, what]) => [`  ${call}`, ...hanging("      ", what, width)]),
  ];
  return lines.join("\n");
}
