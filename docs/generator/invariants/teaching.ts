/** Turns a lesson into the parts of a page, and refuses a lesson that does not fit the reducer. */

import { isDeepStrictEqual } from "node:util";
import { fencingEntries } from "../../../model/catalogue/fencing/entries.ts";
import { catalogue, type Entry, type Row } from "../../../model/catalogue/index.ts";
import { isClaimedIn } from "../../../model/checker/explore/tested.ts";
import { configurationsOf } from "../../../model/checker/index.ts";
import { scenarioInWords } from "../../../model/cli/options/scenario.ts";
import type { PlayedChange } from "../../../model/museum/change.ts";
import { difference, exhibits, modelOf, sourcesOf } from "../../../model/museum/index.ts";
import { patched, type Replacement } from "../../../model/museum/patch.ts";
import { listQuotedNames } from "../../../model/output/pages/reason.ts";
import type { Break, Subject, Teaching } from "../../../model/output/pages/subject.ts";
import { plainName } from "../../../model/output/text/words.ts";
import type { Claim } from "../../../spec/claim.ts";
import { addressOfChange } from "../violation-address.ts";
import type { Counterexamples } from "./counterexamples.ts";
import { findExercise } from "./exercise.ts";
import type { Change, Edit, Lessons } from "./lessons/lesson.ts";
import {
  compile,
  type Declaration,
  findExcerpt,
  findReducer,
  readSource,
  unindent,
  writeExcerpt,
} from "./reducer-source.ts";

/** What the lessons of a row need. */
export interface Material {
  readonly row: Pick<Row, "id" | "algorithm" | "model" | "parameters">;
  /** All claims of the row, with their reasons. */
  readonly claims: readonly Claim[];
  readonly lessons: Lessons;
  readonly declarations: readonly Declaration[];
  readonly counterexamples: Counterexamples;
  /** Finds the entry in which an edit is explored; {@link findEntry} by default. */
  readonly findEntry?: (edit: Edit) => Entry;
}

/**
 * The lines and the break of a claim. Without a lesson, it has neither.
 *
 * @throws Error if the lesson does not fit the reason or the reducer
 */
export async function gatherTeaching(claim: Claim, material: Material): Promise<Teaching> {
  const { row, declarations } = material;
  const lesson = material.lessons[claim.name] ?? {};
  try {
    const lines = Object.entries(lesson.lines ?? {}).map(([words, quotes]) => {
      const isThere = claim.reason?.split(words).length === 2 && !words.includes(". ");
      if (!isThere) throw new Error(`“${words}” must occur in exactly one sentence of the reason`);
      return { words, quotes: quotes.map((quote) => writeExcerpt(findExcerpt(declarations, quote))) };
    });
    const broken = lesson.change && (await gatherBreak(claim, lesson.change, material));
    return { paper: lesson.paper, lines, broken };
  } catch (cause) {
    const where = `the lessons of ${row.id} (docs/generator/invariants/lessons)`;
    throw new Error(`Correct “${claim.name}” in ${where}: ${(cause as Error).message}`, { cause });
  }
}

/** A changed file, and where it is explored. */
interface Mutant {
  readonly file: string;
  readonly text: string;
  /** What turns the file into that text. */
  readonly bug: readonly Replacement[];
  readonly entry: Entry;
  /** The id of the catalogue's entry that has its model. */
  readonly origin: string;
}

/** A break with what the explorer needs to play it. */
interface PlayedBreak extends Break {
  readonly played: PlayedChange;
}

/** The content of `model/museum/changes.jsonl`: the changes of these pages. */
export function writeChanges(subjects: readonly Subject[]): string {
  const claims = subjects.flatMap((subject) => [subject, ...(subject.variants ?? [])]).flatMap((one) => one.claims);
  const breaks = claims.flatMap(({ teaching }) => (teaching?.broken as PlayedBreak | undefined) ?? []);
  // A variant can share a claim with its page.
  return [...new Set(breaks.map(({ played }) => `${JSON.stringify(played)}\n`))].join("");
}

async function gatherBreak({ name }: Claim, change: Change, material: Material): Promise<PlayedBreak> {
  const { row, declarations, counterexamples } = material;
  const { file, text, bug, entry, origin } =
    "exhibit" in change ? readExhibit(change.exhibit) : applyEdit(change, material);
  const { model, scenario, parameters = model.parameters } = entry;
  const claim = model.claims.find((one) => one.name === name);
  const configurations = configurationsOf(model, scenario.nodes, parameters ?? null);
  if (claim === undefined || !isClaimedIn(claim, { scenario, configurations }, model)) {
    throw new Error(`the claim is not promised in “${entry.id}”, so a violation says nothing about the change`);
  }
  const own = readSource(file);
  const quoted = listSupport(material.claims, name)
    .flatMap((one) => Object.values(material.lessons[one]?.lines ?? {}).flat())
    .map((quote) => findExcerpt(declarations, quote))
    .flatMap((excerpt) => (excerpt.file === file ? excerpt.numbers : []));
  const oldLines = difference(own, text, Infinity).filter(({ kind }) => kind !== "added");
  if (!quoted.some((number) => oldLines[number - 1]?.kind === "removed")) {
    throw new Error("the change touches no line that is quoted for this claim, or for a claim on which it rests");
  }
  const { protocol } = await compile(row.algorithm, { [file]: text });
  const changed = { ...entry, id: `${entry.id} (changed)`, model: { ...model, protocol } };
  const usual: Readonly<Record<string, unknown>> = Object(row.parameters ?? row.model.parameters);
  const settings = Object.entries(parameters ?? {})
    .filter(([key, value]) => !isDeepStrictEqual(value, usual[key]))
    .map(([key, value]) => `${key}=${JSON.stringify(value)}`);
  const trace = counterexamples.find(changed, claim);
  const conditions = scenarioInWords(scenario).join("; ");
  const [exportedBy, exported] = findReducer(row.algorithm);
  const played = {
    name: `${plainName(row.id)}.${plainName(name)}`,
    title: change.suppose,
    story: change.story,
    conditions: [conditions, ...(settings.length === 0 ? [] : [`with ${settings.join(", ")}`])].join("; "),
    entry: origin,
    claim: name,
    file,
    bug,
    exportedBy,
    protocol: exported,
  };
  return {
    address: `change/${played.name}`,
    played: { ...played, address: addressOfChange(played, { protocol, scenario, trace }) },
    suppose: change.suppose,
    story: change.story,
    diff: writeDiff(own, text, 0),
    conditions,
    settings,
    trace,
    exercise: findExercise(row.algorithm, { before: own, after: text, entry, claim: name, trace }),
  };
}

/** A claim and all claims on which its reason rests. */
function listSupport(claims: readonly Claim[], claim: string): readonly string[] {
  const names = new Set([claim]);
  for (const name of names) {
    for (const used of listQuotedNames(claims.find((one) => one.name === name)?.reason)) names.add(used);
  }
  return [...names];
}

function readExhibit(name: string): Mutant {
  const exhibit = exhibits.find((one) => one.name === name && one.ground === undefined);
  if (exhibit === undefined) throw new Error(`${name} is no exhibit that changes the reducer as it is`);
  const { place, scenario, parameters, symmetry = false } = exhibit;
  const { algorithm, file } = place;
  const model = modelOf(place);
  const entry = { id: name, title: name, algorithm, row: null, crisis: null, model, scenario, parameters, symmetry };
  const origin = catalogue.find((one) => one.algorithm === algorithm && one.model.protocol === model.protocol)!.id;
  return { file, text: sourcesOf(exhibit).buggy, bug: exhibit.bug, entry, origin };
}

function applyEdit(edit: Edit, { declarations, findEntry: find = findEntry }: Material): Mutant {
  const { file, text } = findExcerpt(declarations, [edit.in]);
  const changed = patched(text, [edit.replace], edit.in);
  const own = readSource(file);
  const isUnique = own.split(edit.replace[0]).length === 2;
  const bug = [isUnique ? edit.replace : ([text, changed] as const)];
  return { file, text: patched(own, bug, file), bug, entry: find(edit), origin: edit.entry };
}

/** The entry of an edit, with the unchanged reducer. It has no reductions, since the edit may break their premises. */
export function findEntry(edit: Edit): Entry {
  const given = [...catalogue, ...fencingEntries].find(({ id }) => id === edit.entry);
  if (given === undefined) throw new Error(`the catalogue has no entry “${edit.entry}”`);
  const { id, title, algorithm, row, crisis, model, parameters = model.parameters } = given;
  return {
    ...{ id, title, algorithm, row, crisis, model },
    scenario: { ...given.scenario, ...edit.scenario },
    parameters: edit.parameters === undefined ? parameters : { ...(parameters as object), ...edit.parameters },
  };
}

const signs = { kept: " ", removed: "-", added: "+", gap: " …" } as const;

/** The difference between two texts, with `context` equal lines around each change. */
export function writeDiff(before: string, after: string, context: number): string {
  const lines = difference(before, after, context);
  const texts = unindent(lines.map(({ text }) => text));
  return lines.map(({ kind }, i) => `${signs[kind]} ${texts[i]}`.trimEnd()).join("\n");
}
