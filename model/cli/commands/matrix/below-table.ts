/** What is too long for a cell of the table: the names of claims, errors, and warnings about bounds. */
import { type Entry, hasItsFault } from "../../../catalogue/entry.ts";
import { findProvedClaim } from "../../../catalogue/proved.ts";
import { judge } from "../../../checker/index.ts";
import { type CellResult, safetyOf } from "../../../matrix/cell-result.ts";
import { describeMinority } from "../../../matrix/minority.ts";
import { nameAmong } from "../../../output/text/claims.ts";
import { hanging, wrapped } from "../../../output/text/layout.ts";
import { listed, printable } from "../../../output/text/words.ts";
import type { Page } from "../../../output/trace/lines.ts";
import { describeNarrowBounds } from "../../report/left-out.ts";
import { markClaims, unclaimedViolationsIn } from "../../report/own-claims.ts";
import { nameOf } from "../../report/verdicts.ts";
import { type Cell, listCells } from "./cells.ts";

/** Something to say about one row. */
export type Finding = readonly [text: string, entry: Entry];

/** All rows of a table, also those in which the protocol has thrown. */
export function listEntries(all: readonly CellResult[], refused: readonly Cell[]): readonly Entry[] {
  return [...new Set([...all, ...refused].map(({ entry }) => entry))];
}

/** The rows of each text. */
export function groupFindings(findings: readonly Finding[]): ReadonlyMap<string, readonly Entry[]> {
  const groups = new Map<string, readonly Entry[]>();
  for (const [text, entry] of findings) groups.set(text, [...new Set([...(groups.get(text) ?? []), entry])]);
  return groups;
}

/** Such as `under amnesia, lost write` or `in every row but calm`. Commas join them, since some names have an “and”. */
export function nameRows(some: readonly Entry[], all: readonly Entry[]): string {
  const ofVariant = all.filter(({ row }) => row === some[0]?.row);
  if (ofVariant.length < all.length && some.length > 2 && some.every((entry) => ofVariant.includes(entry)))
    return `for ${some[0]!.row}, ${nameRows(some, ofVariant)}`;
  const name = (entries: readonly Entry[]): string => {
    const isInEveryVariant = ({ crisis }: Entry): boolean =>
      all.every((other) => other.crisis !== crisis || entries.includes(other));
    return [...new Set(entries.map((one) => (isInEveryVariant(one) ? one.crisis : `${one.crisis} (${one.row})`)))].join(
      ", ",
    );
  };
  const others = all.filter((entry) => !some.includes(entry));
  if (some.length <= Math.max(2, others.length)) return `under ${name(some)}`;
  return others.length === 0 ? "in every row" : `in every row but ${name(others)}`;
}

/** The claims that are violated within their premises. */
export function listBroken(all: readonly CellResult[], refused: readonly Cell[]): readonly Finding[] {
  const found = all.flatMap(({ entry, exploration, own }) =>
    [own, exploration]
      .flatMap((search) => (search === undefined ? [] : judge(search).failed))
      .map((one): Finding => [`“${nameOf(one)}” ${one.kind === "sometimes" ? "never happens" : "is violated"}`, entry]),
  );
  const beforeErrors = refused.flatMap(({ claim, entry }): readonly Finding[] => {
    return claim === undefined
      ? []
      : [[`“${printable(nameAmong(claim, entry.own?.claims ?? []))}” is violated`, entry]];
  });
  return [...found, ...beforeErrors];
}

/** The claim that is proved for a cell, unless its searches have violated that very claim. */
export function nameProved(found: CellResult): string {
  const claim = findProvedClaim(found.entry) ?? "";
  const { word, because } = safetyOf(found);
  return word === "two" || because === claim ? "" : claim;
}

/** The sentences on bounds that leave no room for a failover or for the faults. */
export function warnOfBounds(all: readonly CellResult[], refused: readonly Cell[]): readonly string[] {
  const entries = listEntries(all, refused);
  const narrow = all.flatMap(({ entry, exploration, own }): readonly Finding[] => {
    const text = describeNarrowBounds(exploration) ?? (own && describeNarrowBounds(own));
    return text === undefined ? [] : [[text, entry]];
  });
  return [...groupFindings(narrow)].map(([text, rows]) => `Bounds ${nameRows(rows, entries)}: ${text}.`);
}

/** Why a row has a ≤ that no bound explains. The column of the claims shows only the worst of them. */
function explainRequests(found: CellResult): readonly string[] {
  const showsClaims = found.own !== undefined && markClaims(found.own)?.word === "holds";
  const shown = listCells(found).filter(({ column }) => column !== "claim" || showsClaims);
  return shown.some(({ lacksRequests }) => lacksRequests) ? ["some runs with requests are not decided"] : [];
}

/** The lines directly below the table. */
export function explainCells(all: readonly CellResult[], refused: readonly Cell[], page: Page): readonly string[] {
  const { width, paint } = page;
  const entries = listEntries(all, refused);
  const collect = (read: (found: CellResult) => readonly (string | undefined)[]): readonly Finding[] =>
    all.flatMap((found) => read(found).flatMap((text): readonly Finding[] => (text ? [[text, found.entry]] : [])));
  const write = (
    head: string,
    findings: readonly Finding[],
    phrase: (text: string, rows: string) => string,
  ): readonly string[] =>
    [...groupFindings(findings)].flatMap(([text, rows]) => hanging(head, phrase(text, nameRows(rows, entries)), width));
  const outside = all.flatMap(({ own }) => (own === undefined ? [] : unclaimedViolationsIn(own)));
  const unpromised = [...new Set(outside.map((one) => `“${nameOf(one)}”`))];
  const proved = collect((found) => [nameProved(found)]);
  const minorities = new Set(
    all.flatMap(({ entry, exploration }) => describeMinority(entry, exploration.verdicts) ?? []),
  );
  const thrown = refused.filter(({ entry }) => hasItsFault(entry));
  const unanswered = refused
    .filter(({ entry, column }) => !hasItsFault(entry) && column !== "claim")
    .map(({ reason, entry }): Finding => [reason!.words, entry]);
  const lines = [
    ...write(`${paint("red", "✗")} `, listBroken(all, refused), (text, rows) => `${text} ${rows}.`),
    ...(unpromised.length === 0
      ? []
      : hanging(`${paint("yellow", "(✗)")} `, `Violated where not promised: ${listed(unpromised)}.`, width)),
    ...[...groupFindings(unanswered)].flatMap(([words, rows]) =>
      wrapped(`Not tested under ${rows.map(({ crisis }) => crisis).join(", ")}: ${words}`, width),
    ),
    ...thrown.flatMap(({ crisis, column, reason }) => [
      ...wrapped(`${column === "claim" ? "Before that error" : `Not tested under ${crisis}`}: ${reason!.words}`, width),
      ...(reason!.command === undefined ? [] : [`  ${reason!.command}`]),
    ]),
    ...warnOfBounds(all, refused).flatMap((sentence) => wrapped(sentence, width)),
    ...write("≤ ", collect(explainRequests), (text, rows) => `${rows}: ${text}.`),
    ...[...minorities].flatMap((sentence) => wrapped(sentence, width)),
    ...write("", proved, (name, rows) => `“${name}” is proved for any cluster size ${rows}.`),
  ];
  return lines.length === 0 ? [] : ["", ...lines];
}
