/**
 * Runs a reducer twice with the same random choices: once with small numbers, and once with large ones in the same
 * order. Both runs must be the same. This also finds bugs that violate no claim in a short run.
 */
import { type GeneratedRun, generateRuns, type Source } from "../../../model/prover/comparison/generate.ts";
import type { RaftLog } from "../../../spec/algorithms/raft-log/vocabulary.ts";
import type { Model } from "../../../spec/model.ts";
import { shuffle } from "../../../spec/proof/ids.ts";
import type { Configuration, Vocabulary } from "../../../spec/vocabulary.ts";
import { logPositions, writeEntries } from "./hosted.ts";

/** The first difference between clusters with the ids 1 to n and clusters with other ids; `null` if there is none. */
export function compareIds(model: Model): string | null {
  const plain: Source<Vocabulary> = {
    model,
    generate: (processes, { choose }) => ({
      processes: shuffle(processes, choose),
      timing: choose(3) === 0 ? "timely" : "asynchronous",
    }),
  };
  return compareSources(plain, { ...plain, ids: "rising" });
}

/** The first difference between logs that end at 1 to 4 and logs that end around 1,000 or at a power of two. */
export function compareLogPositions(model: Model): string | null {
  const makePosition = logPositions[model.protocol.name]!;
  const beginAt = (lengths: readonly number[]): Source<Vocabulary> => ({
    model,
    generate(processes, { choose }) {
      const least = lengths[choose(lengths.length)]!;
      const log = Object.fromEntries(processes.map((process) => [process, makePosition(least + choose(4))]));
      return { parameters: { ...(model.parameters as object), log } };
    },
  });
  return compareSources(beginAt([1, 1, 1, 1]), beginAt([998, 1022, 4094, 9998]));
}

/**
 * The first difference between Raft's logs with about 150 common entries and those with a thousand or more. The lengths
 * differ by whole batches of 64 entries, since a message never reaches beyond its batch.
 */
export function compareLogs(model: Model<RaftLog>): string | null {
  const beginWith = (lengths: readonly number[]): Source<RaftLog> => ({
    // A snapshot of the first entries is left out, since it would shift the entries that are compared.
    model: { ...model, requests: () => [{ type: "propose", command: "x" }] },
    generate(processes, { choose }) {
      const length = lengths[choose(lengths.length)]!;
      const common = writeEntries(length, 1);
      const logs = processes.map((process) => [process, [...common, ...writeEntries(choose(6), 1 + choose(2))]]);
      return { parameters: { ...model.parameters!, logs: Object.fromEntries(logs) } };
    },
  });
  const readEnd = ({ log, commitIndex }: RaftLog["State"], { parameters }: Configuration<RaftLog>): unknown => {
    const first = Math.min(...Object.values(parameters.logs).map(({ length }) => length));
    const terms = log.entries.slice(first).map(({ term }) => term);
    return { added: log.entries.length - first, terms, committed: commitIndex === 0 ? null : commitIndex - first };
  };
  const long = [998, 1022, 2046];
  const short = long.map((length) => 128 + (length % 64));
  return compareSources(beginWith(short), beginWith(long), readEnd);
}

/** Reads the part of a state that must be equal in both runs. */
type Read<V extends Vocabulary> = (state: V["State"], configuration: Configuration<V>) => unknown;

function compareSources<V extends Vocabulary>(
  small: Source<V>,
  large: Source<V>,
  read: Read<V> = () => null,
): string | null {
  const effort = { clusters: 8, continuations: 0 };
  const twins = generateRuns(large, effort);
  for (const run of generateRuns(small, effort)) {
    const twin: GeneratedRun<V> = twins.next().value;
    const expected = describeSteps(run, read);
    const found = describeSteps(twin, read);
    const step = [...expected, "the end"].findIndex((line, i) => line !== (found[i] ?? "the end"));
    if (step >= 0)
      return `step ${step} of ${twin.configuration.processes.join(", ")} is ${found[step]}, not ${expected[step]}`;
  }
  return null;
}

/** What can be seen of each step without an id or an index. Processes have their numbers from 0. */
function describeSteps<V extends Vocabulary>(
  { configuration, transitions }: GeneratedRun<V>,
  read: Read<V>,
): readonly string[] {
  return transitions.map(({ happening: { type, process }, after, thrown }) => {
    const { state, leadership, timers } = after[process] ?? {};
    const part = state === undefined ? null : read(state, configuration);
    const inboxes = after.map(({ inbox }) => inbox.length);
    return JSON.stringify({ type, process, leadership, timers, inboxes, part, throws: thrown !== undefined });
  });
}
