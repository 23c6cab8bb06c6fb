/** Writes the page of invariants of one protocol: ours for the manual, and a user's for `interregnum docs`. */
import type { Claim } from "../../../spec/claim.ts";
import { claimInWords, nameClaim } from "../text/claims.ts";
import { plainName } from "../text/words.ts";
import { type Book, hasFormula, writeClaim } from "./claim.ts";
import { escapeText, makePlace, writeFolded, writeHeading } from "./markdown.ts";
import { explainFaults, explainFormulas } from "./notation.ts";
import { drawArgument } from "./pictures/argument.ts";
import { writePremises } from "./premises.ts";
import { nameInFull, writePromises } from "./promises.ts";
import { restsOn } from "./reason.ts";
import { describeResults, scenarioWords, writeExamples, writeResults, writeScenarios } from "./results.ts";
import { type Aside, linkPages, writeAsides } from "./second-page.ts";
import type { Explained, LinkTo, Subject, Variant } from "./subject.ts";

/** The places of the sections that are not about a claim. */
const ownPlaces =
  "claims promises the-argument results recovery-from-faults roles what-must-happen what-was-explored further-scenarios notation proof what-rests-on-what on-the-second-page";

const argumentPlace = "what-rests-on-what";

/** The places of the claims of a page, by their names. A place follows the name, so that links survive a new title. */
export function placeClaims(claims: readonly Claim[]): ReadonlyMap<string, string> {
  const taken = new Set(ownPlaces.split(" "));
  return new Map(claims.map(({ name, kind }) => [name, makePlace(claimInWords(name, kind), taken)]));
}

/** The page, its second page if it has one, its pictures and its trace files, by their paths from the folder of the page. */
export function writePage(subject: Subject): ReadonlyMap<string, string> {
  const { file, claims, variants = [] } = subject;
  const placesByName = placeClaims(claims.map(({ claim }) => claim));
  const places = new Map(claims.map((one) => [identify(one), placesByName.get(one.claim.name)!]));
  const linkTo = linkWithin(subject, places);
  const book: Book = { file, draw: subject.draw, pictures: new Map(), runs: new Map(), code: new Map() };
  const writeSection = (one: Explained): readonly string[] => {
    const place = places.get(identify(one))!;
    const heading = writeHeading(2, nameInFull(one), place);
    return [heading, ...writeClaim(one, subject, { place, linkTo, book })];
  };
  const asides = claims.filter(({ isAside }) => isAside);
  const main = [
    subject.origin,
    `# Invariants of ${escapeText(subject.title)}`,
    ...subject.opening,
    ...writePromises(subject, linkTo),
    ...(subject.argument === undefined ? [] : ["## The argument", ...subject.argument]),
    ...writeDependencies(subject, book),
    ...(subject.roles === undefined ? [] : ["## Roles", subject.roles]),
    ...claims.filter((one) => !asides.includes(one)).flatMap(writeSection),
    ...writeFaults(subject, linkTo),
    ...(subject.recovery === undefined ? [] : ["## Recovery from faults", ...subject.recovery]),
    ...(subject.appendix ?? []),
  ];
  const ofClaims = asides.flatMap(writeSection);
  const ofVariants = variants.map((variant) => writeVariant(variant, places, book));
  const details = [
    ...ofClaims,
    ...ofVariants.flatMap(({ parts }) => parts),
    ...writeExamples(subject),
    "## What was explored",
    scenarioWords([subject, ...variants].flatMap(({ explored }) => explored)),
    ...(subject.leftOut ?? []),
    ...writeScenarios(subject, linkTo),
  ];
  const pictures = [...book.pictures].map(([svg, picture]) => [`${file}/${picture.file}.svg`, svg] as const);
  if (subject.hasSecondPage !== true)
    return new Map([[`${file}.md`, join([...main, ...details, ...writeNotation(subject)])], ...pictures, ...book.runs]);

  const sections: readonly Aside[] = [
    ...asides.map((one) => ({ place: places.get(identify(one))!, title: escapeText(nameInFull(one)) })),
    ...ofVariants.map(({ aside }) => aside),
    ...["What must happen", "What was explored", "Further scenarios"]
      .filter((title) => details.includes(`## ${title}`))
      .map((title) => ({ title, place: plainName(title) })),
  ];
  const first = [...main, ...writeAsides(sections), ...writeNotation(subject)];
  const second = [
    subject.origin,
    `# Details of ${escapeText(subject.title)}`,
    `This page continues [the invariants of ${escapeText(subject.title)}](${file}.md). That page has the main promises, and explains [the signs in the formulas](#notation).`,
    ...details,
  ];
  return new Map([...linkPages(file, [join(first), join(second)], sections), ...pictures, ...book.runs]);
}

function join(parts: readonly string[]): string {
  return `${parts.join("\n\n")}\n`;
}

/** Markdown: the picture of which claim rests on which, if there is any such pair. Adds it to the book. */
function writeDependencies({ file, claims }: Subject, book: Book): readonly string[] {
  const pairs = claims.flatMap((user) =>
    claims.filter((used) => restsOn(user, used)).map((used) => [nameClaim(used.claim), nameClaim(user.claim)] as const),
  );
  if (pairs.length === 0) return [];
  book.pictures.set(drawArgument(pairs), { place: argumentPlace, file: argumentPlace });
  return [
    "## What rests on what",
    "An arrow leads from a claim to each claim whose reason uses it. Claims without an arrow are left out.",
    `![Which claim rests on which](${file}/${argumentPlace}.svg)`,
  ];
}

/** Markdown: the section with the table of all claims under all faults. */
function writeFaults(subject: Subject, linkTo: LinkTo): readonly string[] {
  const { claims, explored } = subject;
  if (claims.length === 0) return [];
  return ["## Results", describeResults(subject), ...writeResults(subject, linkTo), ...explainFaults(explored)];
}

function writeNotation({ claims, examples, terms, variants = [] }: Subject): readonly string[] {
  const explained = [...claims, ...variants.flatMap((variant) => variant.claims)].map(({ claim }) => claim);
  const formulas = [...explained, ...examples].filter(hasFormula).map(({ formula }) => formula);
  const notation = explainFormulas(formulas, terms);
  return notation === "" ? [] : ["## Notation", notation];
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
  return (name, text) => {
    const found = claims.find(({ claim }) => claim.name === name)!;
    return `[${escapeText(text ?? nameClaim(found.claim))}](#${places.get(identify(found))})`;
  };
}

/** The results of a variant, and those of its claims that no section explains yet. Adds their places. */
function writeVariant(
  variant: Variant,
  places: Map<string, string>,
  book: Book,
): { readonly parts: readonly string[]; readonly aside: Aside } {
  const own = variant.claims.filter((one) => !places.has(identify(one)));
  const ownByName = placeClaims(own.map(({ claim }) => claim));
  for (const one of own) places.set(identify(one), `${variant.place}-${ownByName.get(one.claim.name)!}`);
  const linkTo = linkWithin(variant, places);
  const title = `Variant: ${variant.title}`;
  const parts = [
    writeHeading(2, title, variant.place),
    ...variant.writeOpening(linkTo),
    ...writeResults(variant, linkTo),
    writeFolded("What was explored", writeScenarios(variant, linkTo, "**Further scenarios.**").join("\n\n")),
    ...own.flatMap((one) => {
      const place = places.get(identify(one))!;
      return [writeHeading(3, nameInFull(one), place), ...writeClaim(one, variant, { place, linkTo, book })];
    }),
  ];
  const inner = own.map((one) => places.get(identify(one))!);
  return { parts, aside: { place: variant.place, title: escapeText(title), inner } };
}
