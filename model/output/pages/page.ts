/** Writes the page of invariants of one protocol: ours for the manual, and a user's for `interregnum docs`. */
import type { Claim } from "../../../spec/claim.ts";
import { findTitle } from "../../../spec/titles.ts";
import { claimInWords, nameClaim } from "../text/claims.ts";
import { type Book, hasFormula, writeClaim } from "./claim.ts";
import { capitalize, escapeText, type Heading, makeHeading, writeFolded } from "./markdown.ts";
import { explainFormulas, explainMarks } from "./notation.ts";
import { drawArgument } from "./pictures/argument.ts";
import { writePremises } from "./premises.ts";
import { restsOn } from "./reason.ts";
import { describeResults, listColumns, scenarioWords, writeExamples, writeResults, writeScenarios } from "./results.ts";
import { type Explained, type LinkTo, listResults, type Subject, type Variant } from "./subject.ts";

/** The places of the sections that are not about a claim. */
const ownPlaces =
  "claims results recovery-from-faults roles what-must-happen what-was-explored further-scenarios notation proof what-rests-on-what";

const argumentPlace = "what-rests-on-what";

/** The headings of the claims of a page, by their names. A place follows the name, so that links survive a new title. */
export function makeHeadings(claims: readonly Claim[]): ReadonlyMap<string, Heading> {
  const taken = new Set(ownPlaces.split(" "));
  const headingOf = (claim: Claim): Heading => {
    const { markdown, place } = makeHeading(capitalize(claimInWords(claim.name, claim.kind)), taken);
    const title = findTitle(claim);
    if (title === undefined) return { markdown, place };
    return { markdown: `<a id="${place}"></a>\n\n## ${escapeText(capitalize(title))}`, place };
  };
  return new Map(claims.map((claim) => [claim.name, headingOf(claim)]));
}

/** The page and its pictures, by their paths from the folder of the page. */
export function writePage(subject: Subject): ReadonlyMap<string, string> {
  const { claims, variants = [] } = subject;
  const headings = makeHeadings(claims.map(({ claim }) => claim));
  const places = new Map(claims.map((one) => [identify(one), headings.get(one.claim.name)!.place]));
  const linkTo = linkWithin(subject, places);
  const book: Book = { file: subject.file, draw: subject.draw, pictures: new Map(), code: new Map() };
  const all = [subject, ...variants];
  const everyClaim = all.flatMap((one) => one.claims).map(({ claim }) => claim);
  const formulas = [...everyClaim, ...subject.examples].filter(hasFormula).map(({ formula }) => formula);
  const notation = explainFormulas(formulas, subject.terms);
  const marks = all
    .flatMap((one) => listColumns(one).flatMap(({ claim }) => listResults(one.explored, claim.name)))
    .flatMap(({ explored, finding }) => (explored.isFault ? finding : []));
  const pairs = claims.flatMap((user) =>
    claims.filter((used) => restsOn(user, used)).map((used) => [nameClaim(used.claim), nameClaim(user.claim)] as const),
  );
  if (pairs.length > 0) book.pictures.set(drawArgument(pairs), { place: argumentPlace, file: argumentPlace });
  const parts = [
    subject.origin,
    `# Invariants of ${escapeText(subject.title)}`,
    ...subject.opening,
    ...(subject.roles === undefined ? [] : ["## Roles", subject.roles]),
    ...(pairs.length === 0
      ? []
      : [
          "## What rests on what",
          "An arrow leads from a claim to each claim whose reason uses it. Claims without an arrow are left out.",
          `![Which claim rests on which](${subject.file}/${argumentPlace}.svg)`,
        ]),
    ...(claims.length === 0
      ? []
      : ["## Results", describeResults(subject), ...writeResults(subject, linkTo), explainMarks(marks)]),
    ...(notation === "" ? [] : ["[Notation](#notation) explains the signs in the formulas."]),
    ...(subject.recovery === undefined ? [] : ["## Recovery from faults", ...subject.recovery]),
    ...claims.flatMap((one) => {
      const { markdown, place } = headings.get(one.claim.name)!;
      return [markdown, ...writeClaim(one, subject, { place, linkTo, book })];
    }),
    ...writeExamples(subject),
    "## What was explored",
    scenarioWords(all.flatMap((one) => one.explored)),
    ...writeScenarios(subject, linkTo),
    ...(subject.appendix ?? []),
    ...variants.flatMap((variant) => writeVariant(variant, places, book)),
    ...(notation === "" ? [] : ["## Notation", notation]),
  ];
  const files = [...book.pictures].map(([svg, { file }]) => [`${subject.file}/${file}.svg`, svg] as const);
  return new Map([[`${subject.file}.md`, `${parts.join("\n\n")}\n`], ...files]);
}

/** Claims share a section if this is the same. */
function identify({ claim, predicate }: Explained): string {
  return JSON.stringify([
    claim.name,
    claim.words,
    claim.formula,
    claim.reason,
    writePremises(claim),
    claim.needs?.words,
    predicate.code,
  ]);
}

function linkWithin({ claims }: Pick<Subject, "claims">, places: ReadonlyMap<string, string>): LinkTo {
  return (name, text = name) => {
    const found = claims.find(({ claim }) => claim.name === name)!;
    return `[${escapeText(findTitle(found.claim) ?? text)}](#${places.get(identify(found))})`;
  };
}

/** The results of a variant, and those of its claims that no section explains yet. Adds their places. */
function writeVariant(variant: Variant, places: Map<string, string>, book: Book): readonly string[] {
  const own = variant.claims.filter((one) => !places.has(identify(one)));
  const headings = makeHeadings(own.map(({ claim }) => claim));
  for (const one of own) places.set(identify(one), `${variant.place}-${headings.get(one.claim.name)!.place}`);
  const linkTo = linkWithin(variant, places);
  return [
    `<a id="${variant.place}"></a>`,
    `## Variant: ${escapeText(variant.title)}`,
    ...variant.writeOpening(linkTo),
    ...writeResults(variant, linkTo),
    writeFolded("What was explored", writeScenarios(variant, linkTo, "**Further scenarios.**").join("\n\n")),
    ...own.flatMap((one) => {
      const place = places.get(identify(one))!;
      const heading = `### ${escapeText(capitalize(nameClaim(one.claim)))}`;
      return [`<a id="${place}"></a>`, heading, ...writeClaim(one, variant, { place, linkTo, book })];
    }),
  ];
}
