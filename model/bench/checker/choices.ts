/** Compares what `check` chooses by itself with the options that a user could give. */
import { timed } from "./commands.ts";
import type { BesideOptions } from "./record.ts";
import { checkReference } from "./spin.ts";

/** A command, and the options that may be faster. */
export interface Rivalry {
  readonly name: string;
  readonly command: string;
  readonly options: readonly string[];
}

const [breadth, diagrams, symmetry, reduction] = ["--workers 1", "--strategy diagrams", "--symmetry", "--reduction"];

const checkRaft = "npx interregnum check raft --requests 0";

/** The models of the bench that a search finishes. Options that take minutes are left out. */
export const rivalries: readonly Rivalry[] = [
  rival("raft election, 3 processes", `${checkReference} --bound term=2`, breadth, diagrams, symmetry),
  rival("raft election, 4 processes", `${checkReference} --nodes 4 --bound term=1`, breadth, diagrams, symmetry),
  rival("raft election, 5 processes", `${checkReference} --nodes 5 --bound term=1`, diagrams, reduction),
  rival(
    "bully with faults",
    "npx interregnum check bully --nodes 4 --crashes 2 --restarts 1 --claim leaders-outrank-followers",
    breadth,
    diagrams,
  ),
  rival("raft on a slow network", `${checkRaft} --crisis slow-network --bound term=2`, symmetry),
  rival("raft in a partition", `${checkRaft} --crisis partition --bound term=3`, breadth, symmetry),
];

function rival(model: string, command: string, ...options: readonly string[]): Rivalry {
  return { name: `the default for ${model}`, command, options };
}

/** Measures a command without options, and with each. */
export function compareWithOptions({ name, command, options }: Rivalry, runs: number): BesideOptions {
  // One term has no room for a second leader, so even a whole search is no pass.
  const mayBeOpen = command.endsWith("--bound term=1");
  const measure = (line: string): number => timed({ name: line, words: "", mayBeOpen }, runs).cpuSeconds;
  const all = options.map((best) => ({ best, bestSeconds: measure(`${command} ${best}`) }));
  return { name, cpuSeconds: measure(command), ...all.toSorted((a, b) => a.bestSeconds - b.bestSeconds)[0]! };
}
