/** What a page teaches about a claim beside its reason. In all texts, code stands in backticks. */
import type { Scenario } from "../../../../model/checker/index.ts";
import type { Replacement } from "../../../../model/museum/patch.ts";

/**
 * Lines of a reducer: the name of a function or constant, and a piece of each line that is wanted from it. A line
 * brings the lines that continue it. Without pieces, the whole declaration is quoted. If two files declare the name,
 * write `file/name`.
 */
export type Quote = readonly [declaration: string, ...pieces: string[]];

/** A small change of a reducer, and a scenario within the premises of a claim in which it violates the claim. */
export interface Edit {
  /** The declaration that is changed, as in a {@link Quote}. */
  readonly in: string;
  readonly replace: Replacement;
  /** The id of an entry of the catalogue. */
  readonly entry: string;
  /** What differs from that entry. */
  readonly scenario?: Partial<Scenario>;
  readonly parameters?: object;
}

/** A change of quoted lines: an edit, or the name of an exhibit of the museum. */
export type Change = (Edit | { readonly exhibit: string }) & {
  /** What the changed reducer does, in a sentence that begins with “Suppose”. */
  readonly suppose: string;
  /** The stored run that follows, in two or three sentences. */
  readonly story: string;
};

/** The lesson about one claim. */
export interface Lesson {
  /** A sentence with the name that the literature has for the claim. */
  readonly paper?: string;
  /** The lines that make a sentence of the reason true, by some words of that sentence. */
  readonly lines?: Readonly<Record<string, readonly Quote[]>>;
  readonly change?: Change;
  /** An entry of the catalogue in which the unchanged reducer violates the claim, and the story of its stored run. */
  readonly fault?: { readonly entry: string; readonly story: string };
}

/** Lessons by the names of their claims. */
export type Lessons = Readonly<Record<string, Lesson>>;

/** The lesson about recovery. No model has this claim, so the lesson also brings its reason and its premises. */
export interface RecoveryLesson extends Required<Pick<Lesson, "lines">> {
  readonly reason: string;
  /** Its entry is a cell of the matrix as it is, so that the answer for the unchanged reducer is pinned. */
  readonly change: Omit<Extract<Change, Edit>, "scenario" | "parameters">;
  /** What this algorithm needs beside a fair run whose faults end. */
  readonly premises: readonly string[];
  /** Why it does not recover from the other faults. */
  readonly limits: string;
}
