/** Gathers what the page of an algorithm says: claims and reasons, pinned results, proofs and known bugs. */
import { readdirSync, readFileSync } from "node:fs";
import { nameWithRequest } from "../../../model/catalogue/entry.ts";
import { type Row, rows } from "../../../model/catalogue/index.ts";
import { addReason, findReasons } from "../../../model/catalogue/reasons.ts";
import { registry } from "../../../model/catalogue/registry.ts";
import { withWitnesses } from "../../../model/checker/index.ts";
import { exhibits } from "../../../model/museum/index.ts";
import { describeCast } from "../../../model/output/pages/common-faults.ts";
import { escapeText, writeCode } from "../../../model/output/pages/markdown.ts";
import { placeClaims } from "../../../model/output/pages/page.ts";
import { type FindPredicate, indexPredicates } from "../../../model/output/pages/predicates.ts";
import { isEverythingBut } from "../../../model/output/pages/premises.ts";
import { writeReason } from "../../../model/output/pages/reason.ts";
import {
  type Counterexample,
  type Explained,
  listFailures,
  listResults,
  type Subject,
  type Variant,
} from "../../../model/output/pages/subject.ts";
import { nameAmong } from "../../../model/output/text/claims.ts";
import { counted, listed, plainName } from "../../../model/output/text/words.ts";
import { type Claim, isLiveness } from "../../../spec/claim.ts";
import { epochsTellLeadersApart } from "../../../spec/claims/fencing.ts";
import { drawSequence } from "../pictures/sequence.ts";
import type { Counterexamples } from "./counterexamples.ts";
import { readElection } from "./election.ts";
import { lessons } from "./lessons/index.ts";
import { recoveryLessons } from "./lessons/recovery.ts";
import { addMajorities } from "./majorities.ts";
import { inOwnWords, place } from "./placement.ts";
import { describeProof, writeProofs } from "./proofs.ts";
import { addRecovery } from "./recovery.ts";
import { listDeclarations } from "./reducer-source.ts";
import { findAddress, listScenarios, type Pinned, readParameters } from "./scenarios.ts";
import { gatherTeaching } from "./teaching.ts";

/** The first line of each generated page. */
export const origin = "<!-- Written by `npm run docs:pages`. Do not edit. -->";

const root = new URL("../../../", import.meta.url);
const findPredicate = indexFolder("spec");

/** Finds the predicates of claims in a folder, given by its path from the root of the repository. */
export function indexFolder(...folders: readonly string[]): FindPredicate {
  return indexPredicates(
    new Map(
      folders
        .flatMap((folder) =>
          readdirSync(new URL(folder, root), { recursive: true, encoding: "utf8" }).map(
            (file) => `${folder}/${file.replaceAll("\\", "/")}`,
          ),
        )
        .filter((file) => /(?<!\.test|reasons)\.ts$/.test(file) && !file.startsWith("spec/proof/"))
        .sort()
        .map((file) => [file, readFileSync(new URL(file, root), "utf8")]),
    ),
  );
}

/** The title of the manual's page on an algorithm, with the variant of a row. */
export function findTitle({ id, algorithm }: Pick<Row, "id" | "algorithm">): string {
  const page = readFileSync(new URL(`docs/algorithms/${algorithm}.md`, root), "utf8");
  return /^# (.+)$/m.exec(page)![1]! + id.slice(algorithm.length);
}

/** The subject of an algorithm's page, given its main row. */
export async function gatherSubject(row: Row, counterexamples: Counterexamples): Promise<Subject> {
  const others = rows.filter(({ id, algorithm }) => algorithm === row.algorithm && id !== row.id);
  const own = await gatherRow(row, counterexamples);
  const variants: Variant[] = [];
  for (const [i, other] of others.entries()) {
    variants.push(await gatherVariant(other, [row, ...others.slice(0, i)], counterexamples));
  }
  const claims = own.claims.map(({ claim }) => claim);
  const places = placeClaims(claims);
  const linkTo = (name: string): string => `[${nameAmong(name, claims)}](#${places.get(name)!})`;
  const links = listed(variants.map((variant) => `[${variant.title}](#${variant.place})`));
  return {
    ...{ ...own, origin, variants, file: row.id, title: nameInSentence(findTitle(row)) },
    opening: [
      `[How the algorithm works](../algorithms/${row.id}.md) · [How to read this page](README.md#how-to-read-a-page)`,
    ],
    argument: [
      ...addMajorities(
        row.id,
        findReasons(row.id)!.argument.map((text) => writeReason(text, [...places.keys()], linkTo)),
      ),
      ...(row.id in recoveryLessons
        ? ["[Recovery](#recovery) explains why a leader is elected after a fault, and why it stays."]
        : []),
      ...(others.length === 0 ? [] : [`${describeParameters(row)} For other parameters, see ${links}.`]),
    ],
    election: readElection(row),
    cast: describeCast(row.model),
    glossary: "../concepts/glossary.md",
    hasSecondPage: true,
    terms: Object.assign({}, ...[...others, row].map(({ id }) => findReasons(id)?.terms)),
    appendix: writeProofs(row),
    draw: drawSequence,
  };
}

/** A title that is no proper name needs an article: “Invariants of the token ring”. */
function nameInSentence(title: string): string {
  return title.replace(/^The /, "the ").replace(/^(Token ring|Lease)\b/, (noun) => `the ${noun.toLowerCase()}`);
}

/** @param earlier - the rows that the page has shown before it */
async function gatherVariant(row: Row, earlier: readonly Row[], counterexamples: Counterexamples): Promise<Variant> {
  const { claims, explored } = await gatherRow(row, counterexamples);
  const { argument } = findReasons(row.id)!;
  const same = earlier.find(({ id }) => findReasons(id)!.argument === argument);
  const names = claims.map(({ claim }) => claim.name);
  return {
    ...{ claims, explored, title: findTitle(row), place: plainName(row.id) },
    writeOpening: (linkTo) =>
      same === undefined
        ? [describeParameters(row), ...argument.map((text) => writeReason(text, names, linkTo))]
        : [`${describeParameters(row)} The argument is that for ${findTitle(same)}.`],
  };
}

async function gatherRow(
  row: Row,
  counterexamples: Counterexamples,
): Promise<Pick<Subject, "claims" | "examples" | "explored">> {
  const explored = listScenarios(row);
  // Some claims are about options, and only the scenarios with these options have them.
  // A cell with a request has only the claims of that cell.
  const repeated = explored.map(({ entry }) => nameWithRequest(entry.id));
  const further = explored
    .filter(({ isFault, entry }) => !isFault && !repeated.includes(entry.id))
    .flatMap(({ entry }) => entry.model.claims);
  const all = [...row.model.claims, ...further.filter(({ name }) => name !== epochsTellLeadersApart().name)]
    .flatMap((claim) => withWitnesses([claim]))
    .filter((claim, i, claims) => claims.findIndex(({ name }) => name === claim.name) === i)
    .map((claim) => addReason(row.id, claim));
  const claims = all
    .filter(({ kind }) => kind !== "sometimes")
    .sort((a, b) => Number(b.name === row.promise) - Number(a.name === row.promise));
  const isOwn = (file: string): boolean => file.startsWith(`spec/algorithms/${row.algorithm}/`);
  const material = {
    row,
    claims,
    counterexamples,
    lessons: lessons[row.id] ?? {},
    declarations: await listDeclarations(row.algorithm),
  };
  const explained: Explained[] = [];
  for (const claim of claims) {
    explained.push({
      claim,
      teaching: await gatherTeaching(claim, material),
      counterexample: findCounterexample(row, claim, explored, counterexamples),
      predicate: findPredicate(claim, isOwn),
      bugs: listBugs(row, claim),
      proof: describeProof(row, claim.name),
      propertyTest: describePropertyTest(row, claim, explored),
    });
  }
  return {
    explored,
    claims: (await addRecovery(explained, material, findPredicate)).map((one) =>
      place({ ...one, claim: inOwnWords(one.claim, row) }, row),
    ),
    examples: all.filter(({ kind }) => kind === "sometimes"),
  };
}

function describeParameters({ parameters, model }: Row): string {
  const all = Object.entries((parameters ?? model.parameters) as object);
  return `The parameters are ${writeCode(all.map(([name, value]) => `${name}=${JSON.stringify(value)}`).join(" "))}.`;
}

/** The counterexample that the lesson of a claim tells. */
export function findCounterexample(
  row: Pick<Row, "id">,
  claim: Claim,
  all: readonly Pinned[],
  stored: Counterexamples,
): Counterexample | undefined {
  const fault = lessons[row.id]?.[claim.name]?.fault;
  if (fault === undefined) return undefined;
  const [failure] = listFailures(
    all.filter(({ entry }) => entry.id === fault.entry),
    claim.name,
  );
  if (failure === undefined || failure.finding.steps === null) {
    throw new Error(
      `“${fault.entry}” has no pinned counterexample to “${claim.name}”; correct the lesson of ${row.id}`,
    );
  }
  const { entry } = failure.explored as Pinned;
  const trace = stored.find(entry, claim, failure.finding.steps);
  return {
    explored: failure.explored,
    story: fault.story,
    trace,
    address: findAddress(entry, claim, trace),
  };
}

/**
 * `proofs/properties/schedules.test.ts` draws random faults for each algorithm with its default parameters. They are
 * seldom within narrow premises, so only claims with broad ones count as tested there.
 */
function describePropertyTest(row: Row, claim: Claim, explored: readonly Pinned[]): string | undefined {
  const faults = explored.filter(({ isFault }) => isFault);
  const isTested =
    readParameters(row) === readParameters(registry[row.algorithm]!) &&
    !isLiveness(claim) &&
    claim.under.some(isEverythingBut) &&
    listResults(faults, claim.name).some(({ finding }) => finding.verdict.startsWith("holds"));
  return isTested ? "It is tested on random runs of 4 to 9 processes." : undefined;
}

/** Markdown: the exhibits of the museum that a claim catches. */
export function listBugs({ id }: Pick<Row, "id">, { name }: Claim): readonly string[] {
  return exhibits
    .filter(({ place, claim }) => place.algorithm === id && claim === name)
    .map(({ name, title, seen, steps }) => {
      const systems = listed([...new Set(seen.map(({ system }) => escapeText(system)))]);
      return `[${escapeText(title)}](museum.md#${name}), in ${counted(steps, "step")} (${systems}).`;
    });
}
