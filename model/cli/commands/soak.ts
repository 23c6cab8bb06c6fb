/** `interregnum soak`: causes random faults in real processes, with many seeds. */

import { hanging } from "../../output/text/layout.ts";
import { counted, grouped, listed } from "../../output/text/words.ts";
import type { Page } from "../../output/trace/lines.ts";
import { type Soaked, soaked } from "../cluster/soak.ts";
import { type Command, type Context, helpOption } from "../options/command.ts";
import { parsed } from "../options/options.ts";
import { findRunning } from "../options/running.ts";
import type { ExitStatus } from "../process/stage.ts";
import type { Found } from "../sweep/part.ts";
import { type Sweep, sweepOptions, swept } from "../sweep/sweep.ts";

const options = {
  seeds: { takes: "number", least: 1, words: "The number of seeds, each with its own cluster; 1 by default" },
  seed: { takes: "number", words: "The first seed; 1 by default" },
  crises: { takes: "number", least: 1, words: "The number of faults for each seed; 100 by default" },
  seconds: { takes: "number", least: 1, words: "Cause no more faults after this time for each seed; 900 by default" },
  nodes: { takes: "number", least: 2, words: "The number of processes; 5 by default" },
  tick: { takes: "number", value: "MS", least: 1, words: "The length of a tick in milliseconds; 20 by default" },
  json: { takes: "flag", words: "Print the results of each seed as JSON" },
  ...sweepOptions,
  ...helpOption,
} as const;

/** The command `soak`. */
export const soak: Command = {
  name: "soak",
  summary: "Test an election between real processes with random faults",
  usage: "soak <algorithm | ./file.ts> [options]",
  takesAlgorithm: true,
  description: [
    "Kills, pauses and disconnects processes on this machine at random. After each fault one must lead, no epoch may have two leaders, and every logged step must follow the algorithm.",
    "The seed determines the faults. Their exact times depend on the machine.",
    "Exit status: 0 no problem was found, 1 a problem was found, 2 bad input, 3 not finished.",
  ],
  options: [["Options", options]],
  examples: [
    ["interregnum soak raft --crises 20", "Cause 20 faults, in about a minute."],
    ["interregnum soak raft --seeds 100 --queue redis://10.0.0.5", "Use all machines with a worker."],
  ],
  run,
};

async function run(args: readonly string[], context: Context): Promise<ExitStatus> {
  const { given, positionals } = parsed("soak", options, 1, args);
  const { terminal } = context;
  const running = await findRunning("soak", positionals[0], terminal.directory);
  const { algorithm } = running;
  const { seed: first = 1, seeds = 1, crises = 100, seconds = 900, nodes = 5, tick: tickMs = 20 } = given;
  const sweep: Sweep<Soaked> = {
    runs: seeds,
    gather: async (numbers, { progress }) => {
      const all: Found<Soaked>[] = [];
      for (const number of numbers) {
        const seed = first + number;
        const show = (done: number): void => progress?.(`seed ${seed}: ${done} of ${crises} crises`);
        all.push([number, await soaked({ ...running, nodes, tickMs, crises, seconds, seed, progress: show })]);
      }
      progress?.(null);
      return all;
    },
    findMisfit: ([number, one]) =>
      one.seed === first + number && one.algorithm === algorithm && one.nodes === nodes && one.tickMs === tickMs
        ? undefined
        : "has another seed or other options",
    report: (found) => {
      const all = found.map(([, one]) => one);
      const page = { ...terminal, width: terminal.width };
      terminal.out(given.json ? JSON.stringify(all, null, 2) : linesOf(algorithm, all, page).join("\n"));
      return all.some(({ complaints }) => complaints.length > 0) ? 1 : 0;
    },
  };
  return swept(sweep, given, ["soak", ...args], context);
}

function linesOf(algorithm: string, all: readonly Soaked[], { width, paint }: Page): readonly string[] {
  const sum = (of: (one: Soaked) => number): number => all.reduce((total, one) => total + of(one), 0);
  const slowest = Math.max(...all.map(({ electionMs }) => electionMs.most ?? 0));
  const complaints = all.flatMap((one) => one.complaints.map((text) => `seed ${one.seed}: ${text}`));
  const total = [
    counted(all.length, "seed"),
    counted(
      sum(({ crises }) => crises),
      "fault",
    ),
    `${counted(
      sum(({ elections }) => elections),
      "election",
    )} (the slowest took ${grouped(slowest)} ms)`,
    counted(
      sum(({ steps }) => steps),
      "step",
    ),
  ];
  return [
    ...hanging("", `${paint("bold", algorithm)}: ${listed(total)}`, width),
    ...(complaints.length === 0
      ? [`${paint("green", "✓")} no problem was found`]
      : complaints.flatMap((text) => hanging(`${paint("red", "✗")} `, text, width))),
  ];
}
