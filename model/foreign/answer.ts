/** Reads one line of a program's output. */
import { isPlainObject } from "../../spec/values.ts";
import { ProgramError } from "../checker/semantics/foreign.ts";
import { canonical } from "../checker/util/canonical-json.ts";
import { shown } from "../checker/util/errors.ts";

/** The fields of an answer, as canonical texts. */
export interface Result {
  readonly next: string;
  readonly effects: string;
  readonly durable: string;
  readonly leadership: string;
  /** Only a boot needs them; empty if they were left out. */
  readonly timers: string;
}

/** A result, or the text of a panic. */
export type Answer = Result | { readonly panic: string };

const decoder = new TextDecoder("utf-8", { fatal: true });

/**
 * @param id - the number of the question
 * @param isBoot - whether the question has neither a state nor events
 * @returns `null` for an empty line
 * @throws ProgramError `program-answer` if the line is not an answer to that question
 */
export function readAnswer(line: Uint8Array, id: number, isBoot: boolean): Answer | null {
  const refuse = (what: string, remedy: string): never => {
    const text = Buffer.from(line.subarray(0, 400)).toString().trimEnd();
    throw new ProgramError("program-answer", `${what}\n${remedy}\nline      ${text}${line.length > 400 ? " …" : ""}`);
  };
  const logs =
    "Write each answer as JSON on one line, in UTF-8, without NaN or Infinity. Write logs to standard error.";
  let data: unknown;
  try {
    const text = decoder.decode(line);
    if (text.trim() === "") return null;
    data = JSON.parse(text);
  } catch {
    return refuse("printed a line that is not JSON", logs);
  }
  if (!isPlainObject(data) || !("id" in data || "next" in data))
    return refuse("printed a line that is no answer", logs);
  if (data["id"] !== id)
    return refuse(`answered without the id ${id} of the question`, "Answer each question once, and copy its id.");
  const { error = null } = data;
  // Python's text for a failed assertion is empty, and so is Go's for no error.
  if (error === "") refuse("answered with an empty error", "Give a text after a panic. Otherwise leave error out.");
  if (error !== null && error !== false)
    return { panic: typeof error === "string" ? error.slice(0, 2000).trimEnd() : shown(error) };
  const read = (name: string, isValid?: (value: unknown) => boolean, expected?: string): string => {
    // Go writes an empty list as null.
    const value = name === "effects" && data[name] === null ? [] : data[name];
    if (value === undefined)
      refuse(`answered without ${name}`, "Give id, next, effects, durable, leadership and timers; or id and error.");
    if (isValid?.(value) === false) refuse(`answered with ${shown(value)} as ${name}`, `Give ${expected}.`);
    const fault = findFault(value, 0);
    if (fault !== null) refuse(`answered with ${fault} in ${name}`, "Write that part as a string.");
    return canonical(value);
  };
  return {
    next: read("next"),
    effects: read("effects", areEffects, 'a list, in which an effect for a timer has only "type" and "timer"'),
    durable: read("durable"),
    leadership: read("leadership", (value) => hasOnly(value, "leader", "epoch"), '{"leader":…,"epoch":…}'),
    timers:
      isBoot || (data["timers"] ?? null) !== null
        ? read("timers", isPlainObject, "an object with the ticks of each timer")
        : "",
  };
}

/** A field that is passed over, such as a duration, would make the checker explore another protocol. */
function hasOnly(value: unknown, ...names: readonly string[]): boolean {
  return isPlainObject(value) && Object.keys(value).every((name) => names.includes(name));
}

function areEffects(value: unknown): boolean {
  return (
    Array.isArray(value) && value.every((effect) => effect?.type !== "setTimer" || hasOnly(effect, "type", "timer"))
  );
}

const deepest = 400;

/** What cannot be kept as it was written. Two integers beyond 2^53 would be read as one, and so would their states. */
function findFault(value: unknown, depth: number): string | null {
  if (typeof value === "number") return Math.abs(value) > Number.MAX_SAFE_INTEGER ? "a number of 2^53 or more" : null;
  if (typeof value !== "object" || value === null) return null;
  if (depth === deepest) return `a value that is nested more than ${deepest} deep`;
  for (const part of Object.values(value)) {
    const fault = findFault(part, depth + 1);
    if (fault !== null) return fault;
  }
  return null;
}

/** The fields in which two answers differ. Two panics are equal: their texts may have addresses. */
export function listDifferences(one: Answer, other: Answer): readonly (keyof Result | "panic")[] {
  if ("panic" in one || "panic" in other) return "panic" in one === "panic" in other ? [] : ["panic"];
  return (Object.keys(one) as (keyof Result)[]).filter((name) => one[name] !== other[name]);
}
