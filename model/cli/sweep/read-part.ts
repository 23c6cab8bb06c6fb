/** Reads and checks what other machines wrote: parts in files, and jobs and results in the queue. */
import * as v from "valibot";
import { InputError } from "../../checker/index.ts";
import { said } from "../../checker/util/errors.ts";
import { count, findMismatch, integerFrom, name, parseJson, recordOf, type Schema } from "../../output/input/json.ts";
import { checkHeap } from "../../output/input/limits.ts";
import { type JobData, type Refusal, sweepingCommands, unpacked } from "./jobs.ts";
import { computeSum, differenceBetween, type Part } from "./part.ts";
import { resultSchemas } from "./results.ts";

const shardNumber = v.pipe(integerFrom(1), v.maxValue(999_999, "at most 999999"));
const word = v.pipe(v.string(), v.notValues(["--help", "-h"], "an option of a run"));

const job = v.object({
  command: v.tupleWithRest([v.picklist(sweepingCommands)], word),
  files: recordOf(name),
  shard: shardNumber,
  of: shardNumber,
});

const partSchema: Schema<Part> = v.object({
  ...job.entries,
  interregnum: v.pipe(v.string(), v.regex(/^[\w.+-]{1,100}$/, "a version")),
  runs: count,
  seconds: v.pipe(v.number(), v.minValue(0, "at least 0")),
  found: v.array(v.strictTuple([count, v.unknown()])),
  sum: v.exactOptional(name),
});

/** Whether data from a queue is a job. */
export function isJobData(data: unknown): data is JobData {
  return v.is(job, data);
}

/** Whether the progress of a job is a worker's refusal. */
export function isRefusal(data: unknown): data is Refusal {
  return v.is(v.object({ worker: name, why: name }), data);
}

/**
 * Reads the text of a part. {@link checkResults} checks its results.
 *
 * @param place - the file, for messages
 * @throws InputError `part-unreadable` if it is no part
 */
export function readPart(text: string, place: string, remedy: string): Part {
  let content: unknown;
  try {
    content = parseJson(text);
  } catch (error) {
    if (!(error instanceof SyntaxError)) throw error;
    const why = error.message.replaceAll(/\s+/g, " ");
    throw new InputError("part-unreadable", `${place} cannot be read as JSON: ${why}\n${remedy}`);
  }
  const part = content as Part;
  const problem =
    findMismatch(partSchema, part) ?? (part.shard > part.of ? `there is no part ${part.shard}/${part.of}` : undefined);
  if (problem !== undefined) throw new InputError("part-unreadable", `${place} is not a part: ${problem}\n${remedy}`);
  return part;
}

/**
 * Checks that a part has one valid result for each of its runs, and was not changed.
 *
 * @throws InputError `part-unreadable` if it is damaged
 */
export function checkResults(part: Part, place: string, remedy: string): void {
  const result = resultSchemas[part.command[0] as keyof typeof resultSchemas];
  const isChanged = (): boolean => part.sum !== undefined && part.sum !== computeSum(part);
  const problem =
    findWrongRun(part) ??
    findMismatch(v.object({ found: v.array(v.tuple([count, result])) }), part) ??
    (isChanged() ? "its checksum does not fit, so it was changed after it was written" : undefined);
  if (problem !== undefined) throw new InputError("part-unreadable", `${place} is damaged: ${problem}\n${remedy}`);
}

function findWrongRun({ shard, of, runs, found }: Part): string | undefined {
  const wanted = Math.ceil((runs - shard + 1) / of);
  if (found.length !== wanted) return `it has ${found.length} results, and part ${shard}/${of} has ${wanted} runs`;
  const wrong = found.findIndex(([run], i) => run !== shard - 1 + i * of);
  return wrong < 0
    ? undefined
    : `“found[${wrong}]” is of run ${found[wrong]![0]}, not of run ${shard - 1 + wrong * of}`;
}

/**
 * Reads a result from the queue.
 *
 * @param wanted - the part that the job was to compute
 * @throws InputError `part-unreadable` if it is damaged, too large, or another part
 */
export function readResult(stored: unknown, wanted: Omit<Part, "seconds" | "found">, place: string): Part {
  const remedy = "Run the command again: it repeats these runs.";
  let bytes: Buffer;
  try {
    bytes = unpacked(v.parse(v.string("it is no text"), stored));
  } catch (error) {
    throw new InputError("part-unreadable", `${place} cannot be read: ${said(error)}\n${remedy}`);
  }
  checkHeap(place, 2 * bytes.length);
  const part = readPart(bytes.toString(), place, remedy);
  const other = part.shard === wanted.shard ? differenceBetween(wanted, part) : `it is part ${part.shard}`;
  if (other !== undefined)
    throw new InputError("part-unreadable", `${place} is not what its job asked for: ${other}\n${remedy}`);
  checkResults(part, place, remedy);
  return part;
}
