import { scenarioInWords } from "../../model/cli/options/scenario.ts";
import { type DiffLine, difference, type Exhibit, type Sources } from "../../model/museum/index.ts";
import { capital, count, counted } from "./words.ts";

/** An exhibit of the museum with its results: the verdict on the fixed protocol, and the length of the counterexample to the bug. */
export interface Shown {
  readonly exhibit: Exhibit;
  readonly sources: Sources;
  /** The name of the claim that catches it, and what the claim says. */
  readonly claimed: string;
  readonly words: string;
  readonly mended: { readonly verdict: string; readonly states: number };
  readonly steps: number;
}

/** The page *Museum of bugs*: real bugs, the lines that cause them, and the claims that catch them. */
export function museumPage(all: readonly Shown[]): string {
  return [
    "# Museum of bugs",
    `These ${all.length} bugs shipped in real systems, or the literature warns of them. Each is reproduced by changing a few lines of a reducer.
Under the smallest conditions that show the bug, a claim holds for the fixed reducer and is violated by the bug. Both were explored
when this page was generated. \`npx interregnum museum NAME\` prints the counterexample step by step.`,
    listOf(all),
    ...all.map(sectionOf),
    "",
  ].join("\n\n");
}

function listOf(all: readonly Shown[]): string {
  const rows = all.map(({ exhibit: { name, title, seen }, claimed, steps }) => {
    const where = seen.map(({ system }) => system).join(", ");
    return `| [${title}](#${name}) | ${where} | ${claimed} | ${count(steps)} |`;
  });
  return ["| bug | seen in | caught by | steps |", "|---|---|---|--:|", ...rows].join("\n");
}

function sectionOf({ exhibit, sources, claimed, words, mended, steps }: Shown): string {
  const { name, title, story, seen, place, ground, scenario, parameters } = exhibit;
  const circumstances = [
    ...scenarioInWords(scenario),
    ...(parameters === undefined ? [] : [`parameters \`${JSON.stringify(parameters)}\``]),
  ];
  return [
    `<a id="${name}"></a>\n\n## ${title}`,
    ...story,
    seen.map(({ system, reference, told }) => `- **${system}**, ${linked(reference)}: ${told}`).join("\n"),
    ...(ground === undefined
      ? []
      : [
          `For this exhibit, \`${place.file}\` is first changed, without the bug:`,
          diffOf(sources.own, sources.mended),
        ]),
    `The bug in \`${place.file}\`:`,
    diffOf(sources.mended, sources.buggy),
    `**Caught by “${claimed}”.** ${words} Conditions: ${circumstances.join("; ")}. Fixed: *${mended.verdict}*, in all
${count(mended.states)} ${exhibit.symmetry === true ? "orbits" : "states"}. With the bug: *violated* in ${counted(steps, "step")}.`,
    `\`\`\`sh\nnpx interregnum museum ${name}\n\`\`\``,
  ].join("\n\n");
}

/** An issue or a pull request as a link, any other reference unchanged. */
function linked(reference: string): string {
  const [, project, number] = /^([\w.-]+\/[\w.-]+)#(\d+)$/.exec(reference) ?? [];
  return project === undefined ? capital(reference) : `[${reference}](https://github.com/${project}/issues/${number})`;
}

const signs: Readonly<Record<DiffLine["kind"], string>> = { kept: " ", removed: "-", added: "+", gap: " …" };

function diffOf(before: string, after: string): string {
  const lines = difference(before, after, 2).map(({ kind, text }) => `${signs[kind]}${text}`.trimEnd());
  return `\`\`\`diff\n${lines.join("\n")}\n\`\`\``;
}
