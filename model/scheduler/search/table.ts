/** A verdict for each fault. The search goes on after a violation, and each run counts for the row of its deviations. */
import { builtInClaims } from "../run/election.ts";
import { type Deviation, racingStop, type Schedule } from "../run/schedule.ts";
import type { Timeline } from "../run/timeline.ts";

/** What a row may show: `one`, `fenced` or `two`, and the names of other claims that may be violated. */
export type ExpectedTable = Readonly<Record<string, string | readonly string[]>>;

/** A violated claim. Uncaught errors with different messages are different failures. */
export interface Failure {
  readonly claim: string;
  readonly why: string;
  /** Give it as the option `replay`, together with `table`. */
  readonly schedule: Schedule;
}

/** What the runs with one kind of deviation have shown. */
export interface Row {
  /** A fault, `stop` or an action; `calm`; or `together`, which has what only several kinds in one run have caused. */
  readonly fault: string;
  readonly schedules: number;
  readonly safety: "one" | "fenced" | "two";
  readonly leaderReturns: boolean;
  readonly failures: readonly Failure[];
}

const [calm, together] = ["calm", "together"];

export const otherRows: readonly string[] = [calm, together, "stop"];

function listKinds(deviations: readonly Deviation[]): readonly string[] {
  return [...new Set(deviations.map(({ kind }) => (kind === racingStop ? "stop" : kind)))].sort();
}

function findRow(kinds: readonly string[]): string {
  return kinds.length > 1 ? together : (kinds[0] ?? calm);
}

/** Numbers and identifiers do not make an error another one. */
export function identify(claim: string, why: string): string {
  return claim === builtInClaims.throws ? `${claim}: ${why.replace(/\w*\d[\w-]*/g, "#")}` : claim;
}

/** The claims that may be violated with this value of `safety`, or with this row of a table. */
export function listAllowed(words: string | readonly string[]): readonly string[] {
  const { one, fenced } = builtInClaims;
  return [words]
    .flat()
    .flatMap((word) => (word === "two" ? [one, fenced] : word === "fenced" ? [one] : word === "one" ? [] : [word]));
}

/** The claims that a run with these deviations may violate. */
export function listTolerated(
  table: ExpectedTable,
  safety: string,
  deviations: readonly Deviation[],
): readonly string[] {
  const kinds = listKinds(deviations);
  return [
    ...listAllowed(safety),
    ...[...kinds, findRow(kinds)].flatMap((row) => (Object.hasOwn(table, row) ? listAllowed(table[row]!) : [])),
  ];
}

export class Table {
  readonly #counts = new Map<string, number>();
  /** The first run with each failure, for each combination of kinds. */
  readonly #found = new Map<string, { readonly id: string; readonly claim: string; readonly run: Timeline }>();

  add(run: Timeline): void {
    const kinds = listKinds(run.taken);
    const row = findRow(kinds);
    this.#counts.set(row, (this.#counts.get(row) ?? 0) + 1);
    for (const [claim, why] of run.violated) {
      const id = identify(claim, why);
      const key = JSON.stringify([kinds, id]);
      if (!this.#found.has(key)) this.#found.set(key, { id, claim, run });
    }
  }

  /**
   * The rows, in the order of `faults`. A failure of several kinds together is left out if one of them has it alone.
   *
   * @param shrink - removes the deviations without which a run still `fails`
   */
  *finish(
    faults: readonly string[],
    shrink: (run: Timeline, fails: (run: Timeline) => boolean) => Generator<void, Timeline>,
  ): Generator<void, readonly Row[]> {
    const rows = new Map<string, Map<string, Failure>>();
    const isKnown = (id: string, kinds: readonly string[]): boolean =>
      [...kinds, findRow(kinds)].some((row) => rows.get(row)?.has(id));
    const sizeOf = ({ run }: { readonly run: Timeline }): number => listKinds(run.taken).length;
    for (const { id, claim, run } of [...this.#found.values()].sort((a, b) => sizeOf(a) - sizeOf(b))) {
      if (isKnown(id, listKinds(run.taken))) continue;
      const fails = ({ violated }: Timeline): boolean =>
        violated.has(claim) && identify(claim, violated.get(claim)!) === id;
      // What fails without any fault also fails in the row of this one.
      const least =
        sizeOf({ run }) > 1
          ? yield* shrink(run, fails)
          : yield* shrink(run, (other) => other.taken.length > 0 && fails(other));
      const kinds = listKinds(least.taken);
      if (isKnown(id, kinds)) continue;
      const row = findRow(kinds);
      const schedule = { seed: least.schedule.seed, deviations: least.taken };
      rows.set(
        row,
        (rows.get(row) ?? new Map<string, Failure>()).set(id, { claim, why: least.violated.get(claim)!, schedule }),
      );
    }
    const names = new Set([
      calm,
      ...faults,
      ...[...this.#counts.keys(), ...rows.keys()].filter((row) => row !== together),
      together,
    ]);
    return [...names]
      .filter((fault) => this.#counts.has(fault) || rows.has(fault))
      .map((fault) => describeRow(fault, this.#counts.get(fault) ?? 1, [...(rows.get(fault)?.values() ?? [])]));
  }
}

export function findSafety(has: (claim: string) => boolean): Row["safety"] {
  return has(builtInClaims.fenced) ? "two" : has(builtInClaims.one) ? "fenced" : "one";
}

function describeRow(fault: string, schedules: number, failures: readonly Failure[]): Row {
  const has = (name: string): boolean => failures.some(({ claim }) => claim === name);
  return { fault, schedules, safety: findSafety(has), leaderReturns: !has(builtInClaims.returns), failures };
}

/** The table that these rows just meet. */
export function stateRows(rows: readonly Row[]): ExpectedTable {
  const state = ({ safety, failures }: Row): string | readonly string[] => {
    const others = [...new Set(failures.map(({ claim }) => claim))].filter(
      (claim) => !listAllowed("two").includes(claim),
    );
    return others.length === 0 ? safety : [safety, ...others];
  };
  return Object.fromEntries(rows.filter(({ failures }) => failures.length > 0).map((row) => [row.fault, state(row)]));
}
