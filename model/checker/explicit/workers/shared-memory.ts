import { InputError, ProtocolError, said } from "../../util/errors.ts";

/**
 * The memory that all workers share. It consists of plain buffers, so that it can be passed to
 * other threads as it is.
 */
export interface SharedMemory {
  /** How many workers there are, at least 1. Worker 0 is the one that began the exploration. */
  readonly members: number;
  /** How many fields a state has. */
  readonly fields: number;
  /**
   * 32-bit integers at the places that `words` names; then a wake-up counter for each worker; then
   * for each worker a row of depths by claim.
   */
  readonly control: SharedArrayBuffer;
  /** 64-bit numbers: the counts of each worker. */
  readonly counts: SharedArrayBuffer;
  /** The keys of all values that have numbers, as UTF-16 text: see `SharedNumbers`. */
  readonly ledger: SharedArrayBuffer;
  /** States on their way between workers: a ring buffer for each pair of workers. */
  readonly mail: SharedArrayBuffer;
  /** Why a worker failed: JSON as UTF-16 text. */
  readonly problem: SharedArrayBuffer;
}

/** The indices of the shared integers. */
export const words = {
  /** The lock of the shared numbers: 0 if it is free. */
  lock: 0,
  /** How long the text of the shared numbers is, in characters. */
  numbersLength: 1,
  /** How long the text of the failure is, in characters; 0 as long as no worker has failed. */
  failed: 2,
  /** 1 when the exploration is ending. */
  end: 3,
  /** How many levels there were when the workers began to share states; 0 before. */
  levels: 4,
  /** How often workers have finished a level: the sum for all workers. */
  finished: 5,
  /** How often workers have closed a level: the sum for all workers. */
  closed: 6,
  /** How many levels worker 0 has released. */
  released: 7,
  /** How many workers are ready. */
  ready: 8,
  /** How many workers have ended. */
  ended: 9,
  /** 1 when a worker has run out of memory. */
  exhausted: 10,
  /** The first of the wake-up counters. */
  wakeUps: 16,
} as const;

/** How many integers each worker has for the depths at which it decided claims. */
export const claimsPerWorker = 32;

/** The index of the first of these depths of a worker. */
export function decisionsOf(memory: SharedMemory, worker: number): number {
  return words.wakeUps + memory.members + worker * claimsPerWorker;
}

/** How many integers a ring buffer has room for: 2 MB, a power of two. */
export const ringWords: number = 1 << 19;

/**
 * How many integers stand before a ring buffer. They hold two counters, of the integers written and
 * of those read, each in a cache line of its own.
 */
export const ringHeader = 32;

/** The index of the second counter. */
export const readAt = 16;

/** How long the text of the shared numbers may get, in characters. Pages that are never written take no memory. */
const mostInNumbers = 1 << 28;

/** How long the text of a failure may get, in characters. */
export const mostInFailure: number = 1 << 16;

/** Creates the shared memory for so many workers and states of so many fields. */
export function sharedMemory(workers: number, fields: number): SharedMemory {
  const pairs = workers * workers;
  return {
    members: workers,
    fields,
    control: new SharedArrayBuffer(4 * (words.wakeUps + workers * (1 + claimsPerWorker))),
    counts: new SharedArrayBuffer(8 * 8 * workers),
    ledger: new SharedArrayBuffer(2 * mostInNumbers),
    mail: new SharedArrayBuffer(4 * pairs * (ringHeader + ringWords)),
    problem: new SharedArrayBuffer(2 * mostInFailure),
  };
}

/** Writes a text, without its end if there is no room for it. Returns how many characters were written. */
export function writeText(to: Uint16Array, at: number, text: string): number {
  const length = Math.min(text.length, to.length - at);
  for (let i = 0; i < length; i++) to[at + i] = text.charCodeAt(i);
  return length;
}

/** Reads a text that {@link writeText} wrote. */
export function readText(from: Uint16Array, at: number, length: number): string {
  let text = "";
  for (let i = at; i < at + length; i += 4096) {
    text += String.fromCharCode(...from.subarray(i, Math.min(i + 4096, at + length)));
  }
  return text;
}

/** An error as it goes from one thread to another. */
interface Failure {
  readonly kind: "protocol" | "input" | "other";
  readonly code: string;
  readonly message: string;
}

/** Records why a worker failed. The first failure stays. */
export function writeFailure(memory: SharedMemory, error: unknown): void {
  const control = new Int32Array(memory.control);
  if (Atomics.compareExchange(control, words.failed, 0, -1) !== 0) return;
  const failure: Failure =
    error instanceof InputError
      ? { kind: error instanceof ProtocolError ? "protocol" : "input", code: error.code, message: error.message }
      : { kind: "other", code: "worker", message: said(error) };
  // At most an eighth of the room: JSON may write one character as six, and JSON that is cut off cannot be parsed.
  const short = { ...failure, message: failure.message.slice(0, 8_000) };
  Atomics.store(control, words.failed, writeText(new Uint16Array(memory.problem), 0, JSON.stringify(short)));
}

/** The error of the worker that failed, or null if none did. */
export function failureIn(memory: SharedMemory): Error | null {
  const length = Atomics.load(new Int32Array(memory.control), words.failed);
  if (length <= 0) return null;
  const text = readText(new Uint16Array(memory.problem), 0, length);
  const { kind, code, message } = JSON.parse(text) as Failure;
  if (kind === "protocol") return new ProtocolError(code, message);
  return new InputError(code, kind === "input" ? message : `a worker failed: ${message}`);
}
