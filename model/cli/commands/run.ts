/** `interregnum run`: runs an election between real processes, with faults on demand. */

import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join, resolve } from "node:path";
import { InputError } from "../../checker/index.ts";
import { said } from "../../checker/util/errors.ts";
import { mostBytes } from "../../output/input/limits.ts";
import { quoted } from "../../output/text/shell.ts";
import { Cluster } from "../cluster/cluster.ts";
import { healed, perform, validatedFleet } from "../cluster/fault-injection.ts";
import { Watch } from "../cluster/leader-watch.ts";
import { type Deed, scriptHelp, scriptOf } from "../cluster/script.ts";
import type { Validation } from "../cluster/validate.ts";
import { readText } from "../input/read-text.ts";
import { type Command, type Context, helpOption } from "../options/command.ts";
import { parsed } from "../options/options.ts";
import { findRunning, type Running } from "../options/running.ts";
import type { ExitStatus } from "../process/stage.ts";
import type { Terminal } from "../process/terminal.ts";
import { describeFailure, electionInWords, liveElection } from "./run-live.ts";
import { validationLines } from "./validate.ts";

const options = {
  nodes: { takes: "number", value: "N", least: 1, words: "The number of processes; 5 by default" },
  tick: { takes: "number", value: "MS", least: 1, words: "The length of a tick in milliseconds; 50 by default" },
  script: {
    takes: "word",
    value: "FILE",
    words: "Run the commands in this file, then heal everything and print a report",
  },
  out: {
    takes: "word",
    value: "DIR",
    words: "Keep the disks, logs and elections in this new directory",
  },
  json: { takes: "flag", words: "With --script: print the report as JSON" },
  ...helpOption,
} as const;

/** The command `run`. */
export const realRun: Command = {
  name: "run",
  summary: "Run an election between real processes, and cause faults",
  usage: "run <algorithm | ./file.ts> [options]",
  takesAlgorithm: true,
  description: [
    "Starts processes on this machine that elect a leader over TCP, and shows the leader of each epoch.",
    "On a terminal, type the number of a process, then k (kill), r (restart), w (wipe), p (pause or resume) or s (resign). c cuts off all that you chose, h heals, and q quits.",
    "With --script, each line of the file is one command:",
    ...scriptHelp.map(([line, what]) => `${line}: ${what}.`),
    "At the end of a script all partitions are healed, all processes are restarted, and their logs are validated.",
    "Exit status: 0 one leads at the end, 1 none does, an epoch had two leaders, a process failed, or a step or claim is wrong, 2 bad input.",
  ],
  options: [["Options", options]],
  examples: [
    ["interregnum run raft --nodes 5", "Run five processes, and control them with keys."],
    ["interregnum run ./my-protocol.ts --nodes 3", "Run your own protocol, with its default parameters."],
    ["interregnum run raft --script crisis.txt --out evidence", "Run a script, and keep the logs."],
  ],
  run,
};

async function run(args: readonly string[], context: Context): Promise<ExitStatus> {
  const { given, positionals } = parsed("run", options, 1, args);
  const { terminal } = context;
  const running = await findRunning("run", positionals[0], terminal.directory);
  const { algorithm, file } = running;
  const { nodes = 5, tick: tickMs = 50 } = given;
  if (nodes > 50) throw new InputError("option-number", `run: --nodes ${nodes} is too many\nGive at most 50.`);
  const ids = Array.from({ length: nodes }, (_, i) => i + 1);
  const deeds = given.script === undefined ? null : scriptOf(textOf(given.script, terminal), given.script, ids);
  if (deeds === null && terminal.keys === undefined) {
    throw new InputError(
      "option-missing",
      "run: there is no terminal to read keys from\nGive a script: --script FILE.",
    );
  }
  const { directory, isKept } = directoryFor(given.out, terminal);
  let cluster: Cluster | undefined;
  try {
    cluster = await Cluster.start({ algorithm, file, nodes, tickMs, directory });
    if (deeds === null) {
      await liveElection(algorithm, cluster, terminal);
      const model = file === undefined ? "" : ` --model ${quoted(positionals[0]!)}`;
      if (isKept)
        terminal.out(`\nNext, check the logs:\n  npx interregnum validate ${quoted(given.out!)} --crashed${model}`);
      return 0;
    }
    return await scripted(running, cluster, deeds, { terminal, tickMs, isJson: given.json, directory, isKept });
  } finally {
    await cluster?.close();
    if (!isKept) rmSync(directory, { recursive: true, force: true });
  }
}

function textOf(path: string, { directory }: Terminal): string {
  const absolute = resolve(directory, path);
  const remedy = "Give the path of a script file.";
  return readText({ path, absolute, mostBytes: mostBytes.script, code: "script", remedy });
}

/** The directory for disks and logs: the user's own, which must not contain logs yet, or a temporary one. */
function directoryFor(
  out: string | undefined,
  terminal: Terminal,
): { readonly directory: string; readonly isKept: boolean } {
  if (out === undefined) return { directory: mkdtempSync(join(tmpdir(), "interregnum-run-")), isKept: false };
  const directory = resolve(terminal.directory, out);
  try {
    mkdirSync(directory, { recursive: true });
    mkdirSync(join(directory, "logs"));
  } catch (error) {
    throw new InputError("output", `${out} cannot be used: ${said(error)}\nName a directory that does not exist yet.`);
  }
  return { directory, isKept: true };
}

interface Stage {
  readonly terminal: Terminal;
  readonly tickMs: number;
  readonly isJson: boolean;
  readonly directory: string;
  readonly isKept: boolean;
}

async function scripted(
  { algorithm, model }: Running,
  cluster: Cluster,
  deeds: readonly Deed[],
  stage: Stage,
): Promise<ExitStatus> {
  const { terminal, isJson, tickMs } = stage;
  const begun = Date.now();
  const say = (text: string): void => {
    if (!isJson) terminal.out(`${((Date.now() - begun) / 1000).toFixed(3).padStart(8)} s  ${text}`);
  };
  const watch = new Watch(cluster, (election) => say(electionInWords(election)));
  const failures: string[] = [];
  cluster.on((happening) => {
    const failure = describeFailure(happening);
    if (failure !== null) failures.push(failure);
  });
  for (const { id, leads } of cluster.leaders)
    say(electionInWords({ process: id, epoch: leads ?? null, ms: null, messages: null }));
  for (const deed of deeds) say(await perform(deed, cluster, watch));
  const leader = await healed(cluster, Math.max(10_000, 100 * tickMs));
  say(
    leader === null
      ? "everything is healed, but the processes do not agree on a leader"
      : `everything is healed, and all follow process ${leader}`,
  );
  await cluster.close();
  const validation = validatedFleet(model, cluster);
  const { elections, shared } = watch;
  if (stage.isKept) writeFileSync(join(stage.directory, "elections.json"), `${JSON.stringify(elections, null, 2)}\n`);
  const failed = failures.length === 0 ? {} : { failures };
  if (isJson) terminal.out(JSON.stringify({ algorithm, leader, shared, elections, validation, ...failed }, null, 2));
  else
    terminal.out(
      [
        "",
        ...failures.map((failure) => `✗ ${failure}`),
        ...shared.map(({ epoch, processes }) => `✗ ${processes.join(" and ")} both led epoch ${epoch}`),
        ...validationLines(algorithm, validation, terminal),
      ].join("\n"),
    );
  return leader === null || shared.length > 0 || failures.length > 0 || isViolated(validation) ? 1 : 0;
}

function isViolated({ deviation, judgements }: Validation): boolean {
  return deviation !== null || judgements.some(({ isKept }) => isKept === false);
}
