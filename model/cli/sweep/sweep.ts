/** Sweeps: many independent runs, done here, in shards, or by other machines through a queue. */
import { InputError } from "../../checker/index.ts";
import { importedFiles } from "../load/imported-files.ts";
import type { Context } from "../options/command.ts";
import type { Given } from "../options/options.ts";
import { isForeignLoaded } from "../process/calls.ts";
import type { ExitStatus } from "../process/stage.ts";
import type { Terminal } from "../process/terminal.ts";
import { build } from "../process/version.ts";
import { computeSum, differingFile, type Found, type Part, runsOf, shardFrom } from "./part.ts";

/** The options that all sweeps have. */
export const sweepOptions = {
  shard: {
    takes: "word",
    value: "K/N",
    words: "Do only part K of N, and print JSON for interregnum merge",
  },
  queue: {
    takes: "word",
    value: "URL",
    words: "Give the runs to interregnum worker at redis://host:port, or rediss:// for TLS",
  },
} as const;

/** The runs of a command. */
export interface Sweep<F = unknown> {
  /** The number of runs. */
  readonly runs: number;
  /**
   * Does the runs with these numbers until it is interrupted.
   *
   * @returns the results, as plain data, in the order of the numbers
   */
  readonly gather: (numbers: readonly number[], terminal: Terminal) => Promise<readonly Found<F>[]>;
  /** Says why a result from a file cannot be that of its run; undefined if it can. It has passed its schema. */
  readonly findMisfit: (found: Found<F>) => string | undefined;
  /**
   * Prints the results of all runs, and returns the exit status.
   *
   * @param seconds - the processor time
   */
  readonly report: (found: readonly Found<F>[], seconds: number) => ExitStatus;
}

/**
 * Does the runs of a sweep where the options say, and reports the results.
 *
 * @param command - the command with its arguments
 */
export async function swept<F>(
  { runs, gather, findMisfit, report }: Sweep<F>,
  given: Given<typeof sweepOptions>,
  command: readonly string[],
  context: Context,
): Promise<ExitStatus> {
  const { terminal } = context;
  const [name] = command as [string];
  const shard = given.shard === undefined ? undefined : shardFrom(given.shard, name);
  if (shard !== undefined && given.queue !== undefined) {
    throw new InputError(
      "option-conflict",
      `${name}: --shard and --queue do not work together\nGive one of them. A queue divides the runs by itself.`,
    );
  }
  if (isForeignLoaded() && (shard !== undefined || given.queue !== undefined)) {
    throw new InputError(
      "program-unsupported",
      `${name}: nothing shows that all parts would ask the same program\nLeave out --${shard === undefined ? "queue" : "shard"}.`,
    );
  }
  const sweep = {
    command: withoutOptions(command, Object.keys(sweepOptions)),
    files: importedFiles(terminal.directory),
  };
  const known = context.merged;
  if (known !== undefined) {
    const changed = differingFile(known.files, sweep.files);
    if (changed !== undefined) {
      throw new InputError(
        "part-other",
        `${changed} has changed since these parts were run\nRestore the file, or run the parts again.`,
      );
    }
    const found = known.found as readonly Found<F>[];
    if (known.runs !== runs) throw refuseResults(known, `there are ${known.runs} runs, and the command has ${runs}`);
    for (const one of found) {
      const misfit = findMisfit(one);
      if (misfit !== undefined) throw refuseResults(known, `run ${one[0]} ${misfit}`);
    }
    return report(found, known.seconds);
  }
  if (given.queue !== undefined) {
    const { queued } = await import("./queue.ts");
    const part = await queued({ ...sweep, runs }, given.queue, terminal);
    return typeof part === "number" ? part : report(part.found as readonly Found<F>[], part.seconds);
  }
  const begun = process.cpuUsage();
  const secondsUsed = (): number => {
    const { user, system } = process.cpuUsage(begun);
    return (user + system) / 1e6;
  };
  if (shard === undefined) {
    const all = Array.from({ length: runs }, (_, run) => run);
    const found = await gather(all, terminal);
    return report(found, secondsUsed());
  }
  const { noticed, wasInterrupted } = noticingInterruption(terminal);
  const found = await gather(runsOf(shard, runs), noticed);
  if (wasInterrupted()) {
    terminal.err("interregnum: interrupted. A part is printed only when it is complete.");
    return 3;
  }
  const part: Part = { interregnum: build(), ...sweep, ...shard, runs, seconds: secondsUsed(), found };
  terminal.out(JSON.stringify({ ...part, sum: computeSum(part) }));
  return 0;
}

/** The error for merged results that are not those of their command. */
export function refuseResults({ interregnum }: Pick<Part, "interregnum">, why: string): InputError {
  if (interregnum === build()) return new InputError("part-unreadable", `${why}\nRun the parts again.`);
  return new InputError(
    "part-version",
    `${why}\nThese parts are from interregnum ${interregnum}, and this is ${build()}. Use the same version to merge them.`,
  );
}

/** Removes some options and their values from the arguments. */
function withoutOptions(args: readonly string[], names: readonly string[]): readonly string[] {
  const flags = names.map((name) => `--${name}`);
  return args.filter((word, i) => {
    const isValue = flags.includes(args[i - 1] ?? "");
    return !isValue && !flags.some((flag) => word === flag || word.startsWith(`${flag}=`));
  });
}

/** A terminal that records whether its signal reported a Ctrl-C. */
export function noticingInterruption(terminal: Terminal): {
  readonly noticed: Terminal;
  readonly wasInterrupted: () => boolean;
} {
  let isAborted = false;
  const interruptible: Terminal["interruptible"] = (work, seconds) =>
    terminal.interruptible(
      (signal) =>
        work({
          get aborted() {
            isAborted ||= signal.aborted;
            return isAborted;
          },
        }),
      seconds,
    );
  return { noticed: { ...terminal, interruptible }, wasInterrupted: () => isAborted };
}
