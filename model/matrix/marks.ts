/**
 * The answer of a cell as data: a word, and the signs around it.
 *
 * @remarks
 * Every decision about an answer reads {@link meanings}. Text such as `(one ≤)` is made only for printing, and is read
 * only from an expected table.
 */

import { bracket } from "../output/text/vocabulary.ts";
import type { RecoveryAnswer, SafetyAnswer } from "./cell.ts";

/** The three questions of a row. Each claim of the protocol has a cell of its own. */
export type Column = "leaders" | "recovery" | "claim";

/** All that a cell can say. `vocabulary.ts` explains the words to users. */
export type Word =
  | SafetyAnswer["word"]
  | RecoveryAnswer["word"]
  | NonNullable<RecoveryAnswer["outlook"]>
  | "holds"
  | "violated";

/** The answer of a cell. */
export interface Mark {
  readonly word: Word;
  /** Tables have the word in brackets if it is not promised. */
  readonly isPromised: boolean;
  /** Whether it may be worse beyond the bounds. Tables then add the sign ≤. */
  readonly isWithinBounds: boolean;
  /** Whether a proof says that it is no worse. Only the map shows that in a cell. */
  readonly isProved?: boolean;
}

/** What follows from a word. */
interface Meaning {
  /** The columns that can have it. */
  readonly columns: readonly Column[];
  /**
   * The best and the worst that may be true, from 0 to 5. They differ if the search has not settled the question.
   * From {@link failingGrade} on, it is a failure. An expected table is compared by these grades.
   */
  readonly grades: readonly [best: number, worst: number];
  /** Whether more searching could settle it. Nothing settles a question that the row does not put to the test. */
  readonly isOpen: boolean;
  /** Whether it tells too little to count as good or as bad. JUnit skips such a cell. */
  readonly isBlank: boolean;
  /** Of a failure, or of a run that looks like one: its place in a report. The most serious has 1. */
  readonly seriousness?: number;
  /** How good it is, if it is promised. The terminal, the site and the map each have a colour for that. */
  readonly tone: Tone;
}

export type Tone = "good" | "bad" | "open";

export const failingGrade = 2;

const settled = { isOpen: false, isBlank: false } as const;
/** There is evidence for one side, but no verdict. */
const leaning = { isOpen: true, isBlank: false, tone: "open" } as const;
const unknown = { isOpen: true, isBlank: true, tone: "open" } as const;

export const meanings: Readonly<Record<Word, Meaning>> = {
  one: { ...settled, columns: ["leaders"], grades: [0, 0], tone: "good" },
  fenced: { ...settled, columns: ["leaders"], grades: [1, 1], tone: "good" },
  recovers: { ...settled, columns: ["recovery"], grades: [0, 0], tone: "good" },
  holds: { ...settled, columns: ["claim"], grades: [0, 0], tone: "good" },

  violated: { ...settled, columns: ["claim"], grades: [5, 5], seriousness: 1, tone: "bad" },
  two: { ...settled, columns: ["leaders"], grades: [5, 5], seriousness: 2, tone: "bad" },
  stuck: { ...settled, columns: ["recovery"], grades: [5, 5], seriousness: 3, tone: "bad" },
  refused: { ...settled, columns: ["recovery"], grades: [4, 4], seriousness: 4, tone: "bad" },
  loops: { ...settled, columns: ["recovery"], grades: [3, 3], seriousness: 5, tone: "open" },

  "may loop": { ...leaning, columns: ["recovery", "claim"], grades: [2, 5], seriousness: 6 },
  "can recover": { ...leaning, columns: ["recovery", "claim"], grades: [0, 1] },

  "one or fenced": { ...unknown, columns: ["leaders"], grades: [0, 1] },
  "fenced or two": { ...unknown, columns: ["leaders"], grades: [1, 5] },
  undecided: { ...unknown, columns: ["leaders", "recovery", "claim"], grades: [0, 5] },
  "not tested": { ...unknown, columns: ["leaders", "claim"], grades: [0, 5], isOpen: false },
};

/** Whether a text is a word, without signs. */
export function isWord(text: string): text is Word {
  return Object.hasOwn(meanings, text);
}

/** Whether the answer is a failure, or a run that looks like one. */
export function isFailure({ word }: Pick<Mark, "word">): boolean {
  return meanings[word].grades[0] >= failingGrade;
}

/** Whether more searching could settle the answer. */
export function isOpen({ word }: Pick<Mark, "word">): boolean {
  return meanings[word].isOpen;
}

/** Whether the answer tells too little to count as good or as bad. */
export function isBlank({ word }: Pick<Mark, "word">): boolean {
  return meanings[word].isBlank;
}

/** Whether a claim is violated within its premises. */
export function isBrokenPromise({ word, isPromised }: Mark): boolean {
  return word === "violated" && isPromised;
}

/** How good an answer is. Outside the premises, a good answer is luck and a bad one is no surprise. */
export function toneOf({ word, isPromised }: Mark): Tone {
  return isPromised ? meanings[word].tone : "open";
}

/** A word without signs. */
export function markOf(word: Word): Mark {
  return { word, isPromised: true, isWithinBounds: false };
}

/** How many can lead. */
export function markSafety({ word, isProved, isWithinBounds, isInBrackets }: SafetyAnswer): Mark {
  return { word, isPromised: !isInBrackets, isWithinBounds, isProved };
}

/** Whether it recovers. A way back is always one within bounds. */
export function markRecovery({ word, isWithinBounds, outlook }: RecoveryAnswer): Mark {
  if (outlook === undefined) return { word, isPromised: true, isWithinBounds };
  return { word: outlook, isPromised: true, isWithinBounds: outlook === "can recover" };
}

/** The text of an answer, such as `(one ≤)`. Tables name their proofs apart: *fenced proved* looks stronger than *one*. */
export function formatMark({ word, isPromised, isWithinBounds }: Mark): string {
  return bracket(isWithinBounds ? `${word} ≤` : word, isPromised);
}

/** The text of an answer on the map, such as `fenced proved`. */
export function formatWithProof(mark: Mark): string {
  return mark.isProved === true ? `${mark.word} proved` : formatMark(mark);
}

/** The opposite of {@link formatMark}; `undefined` if the column cannot have such an answer. */
export function parseMark(text: string, column: Column): Mark | undefined {
  const isPromised = !(text.startsWith("(") && text.endsWith(")"));
  const inner = isPromised ? text : text.slice(1, -1);
  const isWithinBounds = inner.endsWith(" ≤");
  const word = isWithinBounds ? inner.slice(0, -" ≤".length) : inner;
  return isWord(word) && meanings[word].columns.includes(column) ? { word, isPromised, isWithinBounds } : undefined;
}
