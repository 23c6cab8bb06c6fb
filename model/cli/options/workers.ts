/** The option `--workers`, and the threads that it starts. */
import { availableParallelism } from "node:os";
import { registry } from "../../catalogue/registry.ts";
import { singleWorkerFeature } from "../../checker/explore/compatibility.ts";
import { type ExploreOptions, InputError } from "../../checker/index.ts";
import { mostWorkers, Threads } from "../../checker/threads/index.ts";
import type { Subject } from "../load/subject.ts";
import type { WorkerArgument } from "./worker-model.ts";

/** The option that says how many threads explore. */
export const workerOptions = {
  workers: {
    takes: "number",
    least: 1,
    words: "The threads of a breadth-first search; by default all processors in large runs",
  },
} as const;

/** The options that decide whether several threads can explore. */
export interface WorkersWanted {
  readonly workers: number | undefined;
  /** The option by which the command line adds to the model, such as a claim, if any. Other threads do not have that. */
  readonly addsClaim: string | undefined;
}

/**
 * The threads that explore together, or undefined if there is only one.
 *
 * @param options - the options of the exploration
 * @param argument - the name of the model, or its file relative to `directory`
 * @throws InputError if several threads are requested but cannot be used
 */
export function workersFrom(
  { workers, addsClaim }: WorkersWanted,
  options: ExploreOptions,
  argument: string,
  { isBuiltIn, model }: Subject,
  directory: string,
): Threads | undefined {
  if (workers !== undefined && workers > mostWorkers) {
    throw new InputError(
      "workers-number",
      `check: --workers ${workers} is too many\nGive a whole number from 1 to ${mostWorkers}.`,
    );
  }
  const alone = addsClaim ?? singleWorkerFlag(options);
  if (alone !== undefined && workers !== undefined && workers > 1) {
    throw new InputError(
      "workers",
      `check: --workers ${workers} does not work with ${alone}, which needs a single thread\nLeave out --workers or ${alone}.`,
    );
  }
  // The default number of threads must not change any result. With symmetry or relative epochs, each thread tests
  // separately whether it may use them, and may number more cells.
  const isPlain = alone === undefined && !options.symmetry && !options.relativeEpochs;
  const members = workers ?? (isPlain ? Math.min(availableParallelism(), mostWorkers) : 1);
  // A thread imports the model by its name, so the name must lead to the same model.
  const isKnown = !isBuiltIn || registry[argument]?.model === model;
  if (members < 2 || !isKnown) return undefined;
  const source = { module: module.href, export: "modelOf", argument: { argument, directory } satisfies WorkerArgument };
  return new Threads(source, { workers: members, from: workers === undefined ? worthSharing : 0 });
}

/** The first option that needs a single worker, as the user types it. */
function singleWorkerFlag(options: ExploreOptions): string | undefined {
  const feature = singleWorkerFeature(options);
  if (feature === "strategy") return `--strategy ${options.strategy}`;
  return feature === "checkpoints" ? "a checkpoint" : feature && `--${feature}`;
}

/** The number of states at which more threads start by default. A smaller exploration would end soon after that. */
const worthSharing = 2_000_000;

const module = new URL(import.meta.url.endsWith(".ts") ? "./worker-model.ts" : "./worker-model.js", import.meta.url);
