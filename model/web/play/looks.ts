/**
 * Reads from states and messages how to draw them. A protocol only declares who leads. Candidates and votes are found
 * by the usual names of fields, so that they are drawn for a user's protocol, too.
 */

import type { ProcessId } from "../../../spec/vocabulary.ts";
import type { ProcessSnapshot } from "../../checker/index.ts";
import { headingOf } from "../../output/text/values.ts";
import { capitalize } from "../../output/text/words.ts";

/** How a process is drawn. */
export interface Look {
  readonly role: "leader" | "follower" | "candidate" | "voter" | "alone" | "down";
  /** The protocol's own word for the role. */
  readonly word: string | null;
  /** The processes that a candidate counts as its supporters; `null` if it counts none. */
  readonly votes: readonly ProcessId[] | null;
  /** Whom a voter has voted for. */
  readonly votedFor: ProcessId | null;
}

/** The roles in which the built-in algorithms ask for the lead. */
const standing =
  /candidate$|^(preparing|proposing|elec[12]|halting|looking|active|drawing|collecting|asking|taking|inviter|view-change)$/i;

/** How a process is drawn. */
export function readLook({ process, status, state, leadership: { leader } }: ProcessSnapshot): Look {
  const word = findField(state, ["role", "status"], (value) => typeof value === "string");
  const plain = { word, votes: null, votedFor: null };
  if (status !== "up") return { role: "down", ...plain };
  if (leader !== null) return { role: leader === process ? "leader" : "follower", ...plain };
  const votedFor = findField(state, ["votedFor"], (value) => typeof value === "number");
  const found = findField(state, ["votes", "promises", "supporters"], isListOfProcesses);
  const votes = found === null ? null : [...found];
  if (word === null ? (votes?.length ?? 0) > 0 || votedFor === process : standing.test(word)) {
    return { ...plain, role: "candidate", votes };
  }
  return votedFor === null || votedFor === process
    ? { role: "alone", ...plain }
    : { ...plain, role: "voter", votedFor };
}

function isListOfProcesses(value: unknown): value is Iterable<ProcessId> {
  return (Array.isArray(value) || value instanceof Set) && [...value].every((one) => typeof one === "number");
}

/** A field of a value, or of an object in it. */
function findField<T>(value: unknown, names: readonly string[], isWanted: (found: unknown) => found is T): T | null {
  if (typeof value !== "object" || value === null) return null;
  for (const part of [value, ...Object.values(value)]) {
    const found = names.map((name) => (part as Record<string, unknown> | null)?.[name]).find(isWanted);
    if (found !== undefined) return found;
  }
  return null;
}

/** The process whose lease a store has recorded; `null` if there is none. */
export function readHolder({ state }: ProcessSnapshot): ProcessId | null {
  return findField(state, ["holder"], (value) => typeof value === "number");
}

/** How a replicated log is drawn. Indexes begin at 1. */
export interface LogLook {
  /** The index of the last entry that a snapshot replaces, or 0. */
  readonly compacted: number;
  /** The terms of the entries after it. */
  readonly terms: readonly number[];
  /** The index of the last entry that the process knows to be committed, or 0. */
  readonly committed: number;
}

/** The log of a process; `null` unless it has `entries` with a `term` each, and a `commitIndex`. */
export function readLog({ state }: Pick<ProcessSnapshot, "state">): LogLook | null {
  const isNumber = (value: unknown) => typeof value === "number";
  const committed = findField(state, ["commitIndex"], isNumber);
  const entries = findField(state, ["entries", "log"], isListOfEntries);
  if (committed === null || entries === null) return null;
  const snapshot = findField(state, ["snapshot"], (value) => typeof value === "object");
  const compacted = findField(snapshot, ["lastIncludedIndex"], isNumber) ?? 0;
  return { compacted, terms: entries.map(({ term }) => term), committed };
}

function isListOfEntries(value: unknown): value is readonly { readonly term: number }[] {
  return Array.isArray(value) && value.every((entry) => typeof entry?.term === "number");
}

/** What a leader knows about the logs of the others, by process. */
export type Progress = Readonly<Record<"nextIndex" | "matchIndex", Readonly<Record<ProcessId, number>>>>;

/** `null` unless the state has `nextIndex` and `matchIndex`, each an object with a number for each process. */
export function readProgress({ state }: Pick<ProcessSnapshot, "state">): Progress | null {
  const nextIndex = findField(state, ["nextIndex"], isNumberByProcess);
  const matchIndex = findField(state, ["matchIndex"], isNumberByProcess);
  return nextIndex === null || matchIndex === null ? null : { nextIndex, matchIndex };
}

/** A list does not count, since it is unknown whether it begins with process 0 or 1. */
function isNumberByProcess(value: unknown): value is Readonly<Record<ProcessId, number>> {
  if (typeof value !== "object" || value === null || Symbol.iterator in value) return false;
  return Object.values(value).every((one) => typeof one === "number");
}

/** How a message is drawn. */
export interface MessageLook {
  readonly name: string;
  /** One or two letters, a sign if it grants or refuses a vote, or the number that it carries round a ring. */
  readonly letters: string;
  /** The number of its colour. A request and its response have the same. */
  readonly colour: number;
  readonly isAnswer: boolean;
}

/** The number of colours for messages. The first is that of candidates, and the second that of leaders. */
const colours = 6;

/** The fields with the number that a message carries round a ring. */
const carried = ["id", "value", "identity", "leader", "generation"];

/** How a message is drawn. */
export function readMessage(message: unknown, isInRing = false): MessageLook {
  const name = headingOf(message);
  const stem = name.replace(/(?<=.)(Response|Reply|Ok)$/, "");
  const isAnswer =
    stem !== name || /^(ack|answer|promise|accepted|granted|refused|written|record|ok|no|rej)$/i.test(name);
  const [first = "?", ...others] = stem.match(/\p{Lu}?[\p{Ll}\p{Lo}]+|\p{Lu}|\p{N}/gu) ?? [];
  const second = others[0] === "Pre" ? "Pre" : others.at(-1);
  const letters =
    second === undefined ? [...first].slice(0, 2).join("") : [...first][0]! + [...second][0]!.toUpperCase();
  const isGranted = findField(message, ["voteGranted", "granted"], (value) => typeof value === "boolean");
  const hash = [...stem].reduce((sum, letter) => (sum * 31 + letter.codePointAt(0)!) % 9973, 0);
  const usual = [
    /vote|^election|^prepare$|^promise|^(id|identity|from|M1|token)$/i,
    /heartbeat|^append|^coordinator|^elected$/i,
  ].findIndex((one) => one.test(stem));
  const number = isInRing ? findField(message, carried, (value) => typeof value === "number") : null;
  const sign = isGranted === null ? capitalize(letters) : isGranted ? "✓" : "✗";
  return {
    name,
    letters: number === null ? sign : String(number),
    colour: usual >= 0 ? usual : 2 + (hash % (colours - 2)),
    isAnswer: isAnswer || isGranted !== null,
  };
}
