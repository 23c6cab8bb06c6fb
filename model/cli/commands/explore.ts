/** `interregnum explore`: serves the explorer, a page for watching and playing elections. */
import { existsSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { setTimeout as pause } from "node:timers/promises";
import { InputError } from "../../checker/index.ts";
import { packageRoot } from "../../package-root.ts";
import { type Command, type Context, helpOption } from "../options/command.ts";
import { parsed } from "../options/options.ts";
import { settingOptions } from "../options/scenario.ts";
import { openBrowser } from "../process/open-browser.ts";
import { type ServedFile, serve } from "../process/serve.ts";
import type { ExitStatus } from "../process/stage.ts";
import { givenBy } from "./explore-given.ts";

const optionTable = {
  port: { takes: "number", least: 1, words: "The port of the page; a free one by default" },
  "no-open": { takes: "flag", words: "Print the address, but do not open a browser" },
  ...helpOption,
} as const;

/** The command `explore`. */
export const explore: Command = {
  name: "explore",
  summary: "Watch and play elections in a browser",
  usage: "explore [algorithm | ./file.ts | trace.json | logs] [options]",
  takesAlgorithm: true,
  description: [
    "Opens the explorer in your browser. You cause faults or choose each step, and the checker says which claims can still be violated.",
    "Your own protocol is loaded again whenever you save it. In a trace of check, or the logs of run --out, you can continue differently from any step.",
    "Only programs on this machine can reach the page. Ctrl-C ends the command.",
    "Exit status: 0 ended with Ctrl-C, 2 bad input.",
  ],
  options: [
    ["Options", optionTable],
    ["For an algorithm or a protocol", settingOptions],
  ],
  examples: [
    ["interregnum explore", "Watch five processes of Raft."],
    ["interregnum explore raft", "Play an election of Raft."],
    ["interregnum explore ./my-protocol.ts", "Play your own protocol."],
    ["interregnum explore raft.json", "Play a trace that check wrote with --trace json --trace-out raft.json."],
    ["interregnum explore --port 8080 --no-open", "Print the address, but do not open a browser."],
  ],
  run,
};

async function run(args: readonly string[], context: Context): Promise<ExitStatus> {
  const { given: options, positionals } = parsed("explore", { ...optionTable, ...settingOptions }, 1, args);
  const { terminal } = context;
  const { port = 0 } = options;
  if (port > 65_535) {
    throw new InputError("option-port", `explore: --port is ${port}\nGive a number from 1 to 65535.`);
  }
  const [argument] = positionals;
  const given = await givenBy(argument, context, options);
  const scripts = [...given.files.keys()].filter((path) => path.endsWith(".js"));
  const service = await serve(new Map([...pageFiles(scripts), ...given.files]), port);
  const stop = await given.watch(service);
  const address = service.address + given.hash;
  try {
    terminal.out(`The page is at ${address}\nPress Ctrl-C to end it.`);
    if (!options["no-open"]) openBrowser(address);
    await terminal.interruptible(async (signal) => {
      while (!signal.aborted) await pause(100);
    });
  } finally {
    stop();
    service.close();
  }
  return 0;
}

/**
 * The files of the page, which the build writes.
 *
 * @param scripts - the paths of the scripts that are loaded before the page's own
 */
function pageFiles(scripts: readonly string[]): ReadonlyMap<string, ServedFile> {
  const directory = join(packageRoot(), "dist/page");
  if (!existsSync(join(directory, "index.html"))) {
    throw new InputError("page-missing", `explore: the page is missing in ${directory}\nBuild it: npm run build`);
  }
  const file = (name: string, type: string): ServedFile => ({
    type: `${type}; charset=utf-8`,
    content: () => readFileSync(join(directory, name)),
  });
  return new Map([
    ["/", withScripts(file("index.html", "text/html"), scripts)],
    ["/checker.js", file("checker.js", "text/javascript")],
    ["/museum.js", file("museum.js", "text/javascript")],
    ["/licences.txt", file("licences.txt", "text/plain")],
    ["/page.js", file("page.js", "text/javascript")],
    ["/page.css", file("page.css", "text/css")],
  ]);
}

function withScripts({ type, content }: ServedFile, scripts: readonly string[]): ServedFile {
  const elements = scripts.map((path) => `<script src="${path.slice(1)}"></script>`).join("");
  return { type, content: () => String(content()).replace('<script src="page.js">', `${elements}$&`) };
}
