/** Prepares the argument of `interregnum explore`: an algorithm, a protocol, a trace, or logs of real processes. */

import { basename, resolve } from "node:path";
import { isDeepStrictEqual } from "node:util";
import { toJson } from "../../../spec/values.ts";
import { scenarioOf } from "../../catalogue/crises.ts";
import { describeChange, nameEarlier } from "../../catalogue/earlier/index.ts";
import { noStepThrows } from "../../checker/explore/exception.ts";
import { calmScenario, checkScenario, InputError } from "../../checker/index.ts";
import { findForeign } from "../../checker/semantics/foreign.ts";
import { checkHeap, formatSize, mostBytes } from "../../output/input/limits.ts";
import { quoted } from "../../output/text/shell.ts";
import { asRun } from "../cluster/as-run.ts";
import { markEarlierLogs, translateLog } from "../cluster/earlier-logs.ts";
import { listOf, pickOnePerList } from "../cluster/logs.ts";
import { journalsOf, ordered, readLogs } from "../cluster/validate.ts";
import { isPath, type Loaded, statusOf } from "../load/load.ts";
import { type Subject, subjectOf } from "../load/subject.ts";
import type { Context } from "../options/command.ts";
import { findGiven, readAs } from "../options/every-crisis.ts";
import type { Given } from "../options/options.ts";
import { bundled } from "../options/own-script.ts";
import { parametersFrom } from "../options/parameters.ts";
import { crisisOf, scenarioFrom, type settingOptions } from "../options/scenario.ts";
import type { ServedFile, Service } from "../process/serve.ts";
import type { Terminal } from "../process/terminal.ts";
import { type RowQuestion, serveRow } from "./explore-row.ts";
import { openedTrace } from "./replay.ts";
import { filesIn } from "./validate.ts";

/** What the page needs to show an argument. */
export interface GivenToPage {
  /** Files by their paths. The page loads the scripts among them before its own. */
  readonly files: ReadonlyMap<string, ServedFile>;
  /** The fragment of the page's address. */
  readonly hash: string;
  /** Keeps the files up to date. Returns a function that ends it. */
  watch(service: Service): Promise<() => void>;
}

const nothingToWatch = async (): Promise<() => void> => () => {};

/**
 * Prepares an argument for the page.
 *
 * @throws InputError if the argument names nothing, or something that cannot be played
 */
export async function givenBy(
  argument: string | undefined,
  context: Context,
  given?: Given<typeof settingOptions>,
): Promise<GivenToPage> {
  const option = given && findGiven({ ...given, crisis: [given.crisis ?? []].flat(), "relative-epochs": false });
  const isRecorded = argument !== undefined && (argument.endsWith(".json") || isLog(argument, context.terminal));
  if (option !== undefined && (argument === undefined || isRecorded)) {
    throw new InputError(
      "option-conflict",
      `explore: --${option} works only for an algorithm or a protocol\nName one: interregnum explore raft --${option} …`,
    );
  }
  if (argument === undefined) return { files: new Map(), hash: "", watch: nothingToWatch };
  if (isRecorded) return argument.endsWith(".json") ? traceIn(argument, context) : logsIn(argument, context);
  const subject = await subjectOf(argument, context);
  const { loaded } = subject;
  const setting = option === undefined ? "" : readAs("explore", () => writeSetting(given!, subject));
  if (loaded === undefined) return { files: new Map(), hash: `#${argument}${setting}`, watch: nothingToWatch };
  return { hash: `#own${setting}`, ...ownScript(loaded, argument, context.terminal, given?.set) };
}

/** The most processes of an address. */
const mostPlayed = 9;

/** What follows the algorithm in the address of a scenario: see `web/play/address.ts`. */
function writeSetting(given: Given<typeof settingOptions>, subject: Subject): string {
  const { model, isBuiltIn } = subject;
  const scenario = scenarioFrom(given, subject);
  checkScenario(model, scenario);
  const { nodes, bounds, ...fields } = scenario;
  if (nodes > mostPlayed) {
    throw new InputError(
      "scenario-nodes",
      `explore: --nodes is ${nodes}\nThe page shows up to ${mostPlayed} processes.`,
    );
  }
  // The page fits the faults of an address without changes to the algorithm, and takes any other as it is.
  const usual = [{ nodes }, { nodes, model, isOwn: !isBuiltIn }].map((setting): Readonly<Record<string, unknown>> => {
    return { ...(given.crisis === undefined ? calmScenario : scenarioOf(crisisOf(given.crisis), setting)) };
  });
  const isChanged = ([name, value]: readonly [string, unknown]): boolean =>
    usual.some((one) => !isDeepStrictEqual(value, one[name]));
  const processes = isBuiltIn ? Array.from({ length: nodes }, (_, i) => i + 1) : undefined;
  const changes = {
    ...Object.fromEntries(Object.entries(fields).filter(isChanged)),
    ...(Object.keys(given.bound).length > 0 && { bounds }),
    ...(Object.keys(given.set).length > 0 && { parameters: parametersFrom(given.set, model, processes) }),
  };
  const rest = Object.keys(changes).length === 0 ? "" : `//${encodeURIComponent(JSON.stringify(changes))}`;
  // An address has the number of processes anyway, so the page has no crisis for that.
  const isSize = given.crisis !== undefined && crisisOf(given.crisis).fields?.nodes !== undefined;
  const crisis = isSize ? "calm" : (given.crisis ?? "");
  return `/${crisis}/${nodes}${rest}`;
}

/** The script for a user's own protocol, and its row of the map with these changes of its parameters. */
function ownScript(
  loaded: Loaded,
  argument: string,
  terminal: Terminal,
  set: RowQuestion["set"] = {},
): Pick<GivenToPage, "files" | "watch"> {
  const title = basename(loaded.file);
  if (findForeign(loaded.model.protocol) !== undefined) {
    throw new InputError(
      "program-unsupported",
      `explore: ${title} starts a program, and the page runs in a browser, which cannot do that\nDraw a run with check --trace svg, or step through it with check --trace json and replay.`,
    );
  }
  let script = "";
  const row = serveRow({ file: loaded.file, set });
  return {
    files: new Map([
      ["/own.js", scriptOf(() => script)],
      ["/row.json", row],
    ]),
    async watch(service) {
      let isFirst = true;
      const stop = await bundled(loaded, { title, file: quoted(argument) }, (result) => {
        if ("script" in result) {
          script = result.script;
          row.reset();
          if (!isFirst) terminal.err(`Loaded ${title} again.`);
          service.tell("saved", "");
        } else {
          terminal.err(result.problem);
          service.tell("problem", result.problem, true);
        }
        isFirst = false;
      });
      return () => {
        stop();
        row.reset();
      };
    },
  };
}

/** A trace from a file, with its protocol. */
async function traceIn(path: string, context: Context): Promise<GivenToPage> {
  const { file, subject, trace, earlier } = await openedTrace(path, undefined, context);
  if (file.claim === noStepThrows) {
    throw new InputError(
      "trace-throws",
      `explore: ${path} ends with an exception, and the page cannot play that\nStep through it with: interregnum replay ${quoted(path)}`,
    );
  }
  const { loaded } = subject;
  const name = earlier === undefined ? subject.name : nameEarlier(earlier);
  if (earlier !== undefined) context.terminal.err(describeChange(earlier));
  const own = loaded === undefined ? null : ownScript(loaded, subject.title, context.terminal);
  const { scenario, parameters, claim } = file;
  const { initial, steps, repeatsFrom } = trace;
  const algorithm = own === null ? name : "own";
  const run = runScript({ algorithm, scenario, parameters, claim, initial, steps, repeatsFrom });
  return { files: new Map([...(own?.files ?? []), run]), hash: "#trace", watch: own?.watch ?? nothingToWatch };
}

/** Whether an argument names logs of real processes: one log, or a directory. */
function isLog(path: string, { directory }: Terminal): boolean {
  return path.endsWith(".ndjson") || (isPath(path) && statusOf(resolve(directory, path), path)?.isDirectory() === true);
}

/** Logs of real processes, with their steps merged into a possible order. */
async function logsIn(path: string, context: Context): Promise<GivenToPage> {
  const files = filesIn(path, context.terminal.directory);
  const logs = readLogs(files, true);
  const { name, model } = await subjectOf(logs[0]!.boot.protocol, context);
  const journals = journalsOf(logs.map((log) => translateLog(model.protocol, log)));
  const lists = pickOnePerList(journals).map((journal) => `[${listOf(journal)}]`);
  if (lists.length > 1) {
    throw new InputError(
      "log-refused",
      `${path} cannot be played: its list of processes changes: ${lists.join(" and ")}\nCheck it with interregnum validate ${path}`,
    );
  }
  const marked = markEarlierLogs(model.protocol, journals);
  if (marked !== null) context.terminal.err(describeChange(marked.earlier));
  const order = ordered(model, marked?.journals ?? journals);
  if ("why" in order) {
    throw new InputError(
      "log-deviation",
      `${order.path}, line ${order.line}: ${order.why}\nThese logs cannot be played. For details: interregnum validate ${path}`,
    );
  }
  const logged = asRun(order, journals);
  // The page gets the whole run as one text, with the state after each step.
  const length = logged.steps.reduce((sum, step) => sum + JSON.stringify(toJson(step)).length, 0);
  if (length > mostBytes.json) {
    throw new InputError(
      "log-unreadable",
      `${path} is too long to be played: its steps take more than ${formatSize(mostBytes.json)}\nCheck it with interregnum validate ${path}`,
    );
  }
  checkHeap(path, 4 * length);
  const run = runScript({ algorithm: marked === null ? name : nameEarlier(marked.earlier), ...logged });
  return { files: new Map([run]), hash: "#trace", watch: nothingToWatch };
}

/** The script that passes a run to the page. */
function runScript(run: object): readonly [path: string, file: ServedFile] {
  const text = `interregnumTrace = ${JSON.stringify(toJson(run))};`;
  return ["/trace.js", scriptOf(() => text)];
}

function scriptOf(content: () => string): ServedFile {
  return { type: "text/javascript; charset=utf-8", content };
}
