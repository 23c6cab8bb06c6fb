/** A specification: an algorithm for any number of processes, and the invariants that prove it safe. */
import { type Declaration, type Formula, type Sort, type Variable, type Variables, variablesOf } from "./formula.ts";
import type { Effect } from "./relation.ts";

/** Something that is true, in words and as a formula. */
export interface Statement {
  readonly name: string;
  readonly words: string;
  readonly formula: Formula;
}

/** An invariant of the proof. */
export interface Invariant extends Statement {
  /** The claim of the package that it proves. Absent if it only helps to prove the others. */
  readonly proves?: string;
  /** Whether it is a result in itself, although it is not a claim of the package. */
  readonly isResult?: true;
}

/** A condition of an action that no invariant needs, and why. */
export interface Harmless {
  readonly harmless: string;
  readonly formula: Formula;
}

/** What an action needs and does. */
export interface Body {
  readonly guard: readonly (Formula | Harmless)[];
  readonly effect: readonly Effect[];
}

/** A step that is possible in every state that fulfils its conditions. */
export interface Action extends Body {
  readonly name: string;
  /** In words, with `{1}` for the first parameter, `{2}` for the second and so on. */
  readonly words: string;
  readonly parameters: readonly Variable[];
}

/** A fixed relation, and what is true of it in every cluster. */
export interface Theory {
  readonly relation: { readonly declaration: Declaration };
  readonly axioms: readonly Statement[];
  /**
   * Whether the relation holds for things with these numbers from 0, in a cluster with so many things of each sort.
   * Must agree with the axioms.
   */
  holds(things: readonly number[], sizeOf: (sort: Sort) => number): boolean;
  /** Describes the relation in one cluster, if this needs words, such as the order of a ring. */
  inWords?(holds: (...things: readonly number[]) => boolean, sizeOf: (sort: Sort) => number): string;
  /** Whether the things can be numbered in every cluster so that `holds` is right. */
  readonly isNumbering: boolean;
}

/** An algorithm, for any number of processes. */
export interface Specification {
  readonly name: string;
  /** The algorithm that it is about; by default the one of the same name. */
  readonly algorithm?: string;
  readonly title: string;
  /** What may fail and what may not, in sentences. */
  readonly premises: string;
  readonly sorts: readonly Sort[];
  /** What is known about every cluster. */
  readonly given: readonly Theory[];
  /** The relations that actions change. At the beginning they hold for nothing. */
  readonly relations: readonly { readonly declaration: Declaration }[];
  readonly actions: readonly Action[];
  readonly invariants: readonly Invariant[];
  /** The state after a successful election. Some run must reach it. */
  readonly succeeds: Formula;
}

/** An action of the process that is its first parameter. Without parameters, it belongs to no process. */
export function action<const Sorts extends readonly Sort[]>(
  name: string,
  sorts: Sorts,
  words: string,
  body: (...parameters: Variables<Sorts>) => Body,
): Action {
  const parameters = variablesOf(sorts);
  return { name, words, parameters, ...body(...parameters) };
}

/** A condition that makes an action more similar to the algorithm, but that no invariant needs. */
export function harmless(formula: Formula, reason: string): Harmless {
  return { harmless: reason, formula };
}

/** The formulas of the conditions of an action. */
export function conditionsOf({ guard }: Body): readonly Formula[] {
  return guard.map((condition) => ("harmless" in condition ? condition.formula : condition));
}

/** The name of the algorithm that a specification is about. */
export function algorithmOf({ name, algorithm = name }: Specification): string {
  return algorithm;
}

/** All relations of a specification, the fixed ones first. */
export function declarationsOf({ given, relations }: Specification): readonly Declaration[] {
  return [...given.map(({ relation }) => relation), ...relations].map(({ declaration }) => declaration);
}
