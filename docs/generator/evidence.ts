/**
 * Writes the results of the catalogue for the documentation: `generated/evidence.json`
 * for the plugin, `generated/invariants.md`, and a page for each algorithm in
 * `generated/invariants/`. They are the pinned results, which the tests compute again
 * for every entry. The museum of bugs, `generated/museum.md`, is explored here.
 */

import { mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { catalogue, type Entry, type Row, rows } from "../../model/catalogue/index.ts";
import { pinned } from "../../model/catalogue/pins.ts";
import { registry } from "../../model/catalogue/registry.ts";
import { canonical, explore, withWitnesses } from "../../model/checker/index.ts";
import { checkCommand, flagsOf } from "../../model/cli/report/check-command.ts";
import { type Exhibit, exhibits, isKept, modelFrom, sourcesOf, verdictOf } from "../../model/museum/index.ts";
import { claimInWords } from "../../model/output/text/claims.ts";
import { scenarioAsTyped } from "../../model/output/text/options.ts";
import type { Setting } from "../../model/web/play/game.ts";
import { settingFor } from "../../model/web/play/given.ts";
import { proofsAbout } from "../../proofs/inductive/index.ts";
import type { Claim } from "../../spec/claim.ts";
import type { Model } from "../../spec/model.ts";
import { algorithmPage } from "./algorithm-page.ts";
import { exportedClaims } from "./claims.ts";
import { findingsOf } from "./findings.ts";
import { invariantsPage } from "./invariants.ts";
import { museumPage, type Shown } from "./museum.ts";
import type { Chapter, EvidenceRecord, Run, Said } from "./record.ts";
import { count } from "./words.ts";

const exported = await exportedClaims();
const generated = new URL("../generated/", import.meta.url);

function saidBy(claim: Claim): Said {
  return {
    name: claim.name,
    kind: claim.kind,
    words: claim.words,
    formula: claim.formula,
    under: claim.under,
    remembers: claim.history?.words ?? null,
    source: claim.source ?? null,
    witness: claim.witness?.name ?? null,
    exportedAs: exported.filter((one) => one.claim === claim && !one.isMade).map((one) => one.as),
  };
}

function runOf(entry: Entry): Run {
  const { scenario } = entry;
  const { states, transitions, depth, cut } = pinned[entry.id]!;
  return {
    title: entry.title,
    crisis: entry.crisis,
    why: entry.why ?? null,
    scenario,
    parameters: entry.parameters ?? null,
    states,
    transitions,
    depth,
    cut,
    command: commandOf(entry),
    setting: settingOf(entry),
    findings: findingsOf(entry),
  };
}

/** The command that explores an entry; `null` for a model that the command line does not know. */
function commandOf(entry: Entry): string | null {
  const { algorithm, crisis, scenario } = entry;
  if (!(algorithm in registry)) return null;
  if (crisis !== null) return checkCommand(entry);
  // The bounds follow among the other options.
  const options = scenarioAsTyped({ ...scenario, bounds: {} });
  return `${["npx interregnum check", algorithm, ...options].join(" ")}${flagsOf(entry)}`;
}

/** How the explorer plays an entry; `null` if it cannot, since the model has claims of its own. */
function settingOf(entry: Entry): Setting | null {
  const { algorithm, crisis, scenario, parameters, model, relativeEpochs = false } = entry;
  const usual = registry[algorithm];
  if (usual === undefined) return null;
  if (!usual.model.claims.every(({ name }) => model.claims.some((claim) => claim.name === name))) return null;
  const own = parametersOf({ parameters, model });
  const isUsual = canonical(own) === canonical(parametersOf(usual));
  const setting = settingFor(algorithm, crisis, scenario, isUsual ? null : own);
  if (relativeEpochs || canonical(scenario.bounds) === canonical(usual.bounds)) return setting;
  return { ...setting, changes: { ...setting.changes, bounds: scenario.bounds } };
}

/** Whether an entry has the same variant of the algorithm as a row of the matrix, under any conditions. */
function belongsTo(row: Row, entry: Entry): boolean {
  if (entry.row !== null || entry.algorithm !== row.algorithm) return entry.row === row.id;
  return entry.model === row.model || canonical(parametersOf(entry)) === canonical(parametersOf(row));
}

function parametersOf({ parameters, model }: { readonly parameters?: unknown; readonly model: Model }): unknown {
  return parameters ?? model.parameters ?? null;
}

/** What belongs to no row: the known answers, and runs with other parameters. */
const unplaced = catalogue.filter((entry) => !rows.some((row) => belongsTo(row, entry)));

/** Whether others published the number of states of an entry. */
function isKnown({ title }: Entry): boolean {
  return title.startsWith("Known answer: ");
}

/** A proof is about the main row of an algorithm, not about its variants. */
function isProved({ id, algorithm }: Row): boolean {
  return id === algorithm && proofsAbout(algorithm).length > 0;
}

/** A chapter for each row of the matrix, since the variants of an algorithm have different claims. */
function chapterOf(row: Row): Chapter {
  const { id, algorithm, title, promise } = row;
  const text = readFileSync(new URL(`../algorithms/${algorithm}.md`, import.meta.url), "utf8");
  return {
    ...{ id, algorithm, title, promise },
    page: /^# (.+)$/m.exec(text)![1]!,
    claims: withWitnesses(row.model.claims).map(saidBy),
    runs: catalogue.filter((entry) => belongsTo(row, entry)).map(runOf),
    others:
      id === algorithm ? unplaced.filter((entry) => entry.algorithm === algorithm && !isKnown(entry)).map(runOf) : [],
    isProved: isProved(row),
  };
}

/** Explores an exhibit of the museum, fixed and with the bug. */
async function shown(exhibit: Exhibit): Promise<Shown> {
  const { name, scenario, claim, symmetry = false } = exhibit;
  const sources = sourcesOf(exhibit);
  const explored = async (text: string) =>
    explore(await modelFrom(text, exhibit), scenario, { claims: [claim], symmetry });
  const mended = await explored(sources.mended);
  const { verdict, steps } = verdictOf(await explored(sources.buggy), exhibit);
  if (!isKept(verdictOf(mended, exhibit)) || verdict !== "violated") {
    throw new Error(`the exhibit ${name} does not show its bug; see \`npx interregnum museum ${name}\``);
  }
  const { kind, words } = (await modelFrom(sources.own, exhibit)).claims.find((one) => one.name === claim)!;
  const { states } = mended;
  return {
    exhibit,
    sources,
    claimed: claimInWords(claim, kind),
    words,
    mended: { verdict: verdictOf(mended, exhibit).verdict, states },
    steps: steps!,
  };
}

const record: EvidenceRecord = {
  chapters: rows.map(chapterOf),
  knownAnswers: unplaced.filter(isKnown).map(runOf),
};
mkdirSync(new URL("invariants/", generated), { recursive: true });
writeFileSync(new URL("evidence.json", generated), `${JSON.stringify(record, null, 2)}\n`);
writeFileSync(new URL("invariants.md", generated), invariantsPage(record));
for (const name of new Set(record.chapters.map(({ algorithm }) => algorithm))) {
  const own = record.chapters.filter(({ algorithm }) => algorithm === name);
  writeFileSync(new URL(`invariants/${name}.md`, generated), algorithmPage(own));
}

const museum: Shown[] = [];
for (const exhibit of exhibits) museum.push(await shown(exhibit));
writeFileSync(new URL("museum.md", generated), museumPage(museum));

const runs = [...record.chapters.flatMap(({ runs, others }) => [...runs, ...others]), ...record.knownAnswers];
console.log(`evidence: ${runs.length} runs, ${count(runs.reduce((sum, run) => sum + run.states, 0))} states`);
