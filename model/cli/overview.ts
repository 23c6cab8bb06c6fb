/** What `interregnum --help` prints. */
import { hanging, padded, wrapped } from "../output/text/layout.ts";
import type { Command, Context } from "./options/command.ts";

/** What the program does, for the help. */
export const purpose =
  "interregnum explores every state that a leader election can reach, and shows which faults it survives.";

/** The options that can stand before any command or after every one. */
export const commonOptions: readonly (readonly [option: string, words: string])[] = [
  ["-h, --help", "Print this help, or the help of a command. With --all, print all of it"],
  ["-v, --version", "Print the version"],
  ["--json", "Print the result of a command as JSON"],
];

/** The first calls to try. */
const firstCalls: readonly (readonly [call: string, what: string])[] = [
  ["interregnum", "What is the worst that a fault does to five algorithms?"],
  ["interregnum explore", "Play an election in your browser"],
  ["interregnum check raft --crisis partition", "Check one algorithm with one kind of fault"],
  ["interregnum check ./my-protocol.ts", "Check your own protocol"],
  ["interregnum museum", "See bugs from real systems"],
];

/** What the exit statuses mean, and when colours are used. */
export const ending =
  "Exit status: 0 no claim is violated, 1 a claim is violated, 2 bad input, 3 not finished. Colours are used only on a terminal, and not if NO_COLOR is set.";

/** The help for the whole program. Unless `isAll`, it fits a screen of 80 by 24 with the prompt. */
export function overview(commands: readonly Command[], { terminal, algorithms }: Context, isAll: boolean): string {
  const { width, paint } = terminal;
  const title = (text: string): string => paint("bold", text);
  const rows = (entries: readonly (readonly [string, string])[]): readonly string[] => {
    const indent = Math.max(...entries.map(([name]) => name.length)) + 4;
    return entries.flatMap(([name, text]) => hanging(padded(`  ${name}`, indent), text, width));
  };
  const usage = `${title("Usage:")} interregnum [command] [options]   (alone, it compares five algorithms)`;
  const list = rows(commands.map(({ name, summary }) => [name, summary]));
  if (!isAll) {
    const more = "interregnum COMMAND --help. Algorithms and exit statuses: --help --all";
    const start = "interregnum check raft --crisis missing-link";
    return [
      usage,
      "",
      ...list,
      "",
      ...hanging(`${title("Try:")}  `, start, width),
      ...hanging(`${title("More:")} `, more, width),
    ].join("\n");
  }
  return [
    ...wrapped(purpose, width),
    "",
    usage,
    "",
    title("Commands"),
    ...list,
    "",
    title("Algorithms"),
    ...rows(Object.entries(algorithms).map(([name, algorithm]) => [name, `${algorithm.title}. ${algorithm.line}`])),
    "",
    title("Options"),
    ...rows(commonOptions),
    "",
    title("Examples"),
    ...rows(firstCalls),
    "",
    ...wrapped(ending, width),
  ].join("\n");
}
