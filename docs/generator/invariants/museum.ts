/** The page *Museum of bugs*: real bugs, the lines that cause them, and the claims that catch them. */
import { scenarioInWords } from "../../../model/cli/options/scenario.ts";
import { type Exhibit, exhibits, findClaim, modelOf, sourcesOf } from "../../../model/museum/index.ts";
import { escapeText, writeBlock, writeCode, writeList } from "../../../model/output/pages/markdown.ts";
import { placeClaims } from "../../../model/output/pages/page.ts";
import { writeReason } from "../../../model/output/pages/reason.ts";
import { nameClaim } from "../../../model/output/text/claims.ts";
import { capitalize, counted } from "../../../model/output/text/words.ts";
import { findTitle, origin } from "./subjects.ts";
import { writeDiff } from "./teaching.ts";

/** The titles of the models that are no algorithms. */
const otherTitles: Readonly<Record<string, string>> = { fencing: "Fencing", voters: "Agreed voters" };

/** Writes the page. `model/museum/museum.test.ts` explores each exhibit, and confirms its claim and its steps. */
export function writeMuseum(): string {
  const algorithms = [...new Set(exhibits.map(({ place }) => place.algorithm))].map((id) => ({
    title: otherTitles[id] ?? findTitle({ id, algorithm: id }),
    own: exhibits.filter(({ place }) => place.algorithm === id),
  }));
  return `${[
    origin,
    "# Museum of bugs",
    `These ${exhibits.length} bugs shipped in real systems, or the literature warns of them. Each is reproduced by changing a few lines of a reducer. Under the smallest conditions that show the bug, one of the [invariants](README.md) holds for the correct reducer and is violated with the bug.`,
    ...algorithms.flatMap(({ title, own }) => [
      `## ${title}`,
      writeList(own.map(({ name, title }) => `[${escapeText(title)}](#${name})`)),
      ...own.flatMap(writeExhibit),
    ]),
  ].join("\n\n")}\n`;
}

function writeExhibit(exhibit: Exhibit): readonly string[] {
  const { name, title, story, seen, place, ground, scenario, parameters, steps } = exhibit;
  const sources = sourcesOf(exhibit);
  const claim = findClaim(modelOf(place), exhibit.claim);
  const link = `[${nameClaim(claim)}](${place.algorithm}.md#${placeClaims([claim]).get(claim.name)!})`;
  const conditions = [
    ...scenarioInWords(scenario).map(escapeText),
    ...(parameters === undefined ? [] : [`parameters ${writeCode(JSON.stringify(parameters))}`]),
  ];
  return [
    `<a id="${name}"></a>`,
    `### ${escapeText(title)}`,
    ...story.map((text) => writeReason(text)),
    writeList(
      seen.map(({ system, reference, told }) => `**${system}**, ${linkToSource(reference)}: ${writeReason(told)}`),
    ),
    ...(ground === undefined
      ? []
      : [
          `For this exhibit, \`${place.file}\` is first changed, without the bug:`,
          writeBlock("diff", writeDiff(sources.own, sources.mended, 2)),
        ]),
    `The bug in \`${place.file}\`:`,
    writeBlock("diff", writeDiff(sources.mended, sources.buggy, 2)),
    `**Caught by** ${link} in ${counted(steps, "step")}. Conditions: ${conditions.join("; ")}.`,
    writeBlock("sh", `npx interregnum museum ${name}`),
  ];
}

/** An issue or a pull request as a link, any other reference unchanged. */
function linkToSource(reference: string): string {
  const [, project, number] = /^([\w.-]+\/[\w.-]+)#(\d+)$/.exec(reference) ?? [];
  if (project === undefined) return escapeText(capitalize(reference));
  return `[${reference}](https://github.com/${project}/issues/${number})`;
}
