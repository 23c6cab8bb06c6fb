/** Prints the list of exhibits, and single exhibits, as text and as JSON. */

import type { Claim } from "../../../spec/claim.ts";
import { addEvidence } from "../../checker/decide/index.ts";
import type { Exploration, Verdict } from "../../checker/index.ts";
import {
  type DiffLine,
  difference,
  type Exhibit,
  findClaim,
  modelOf,
  type Sources,
  verdictOf,
} from "../../museum/index.ts";
import { nameClaim } from "../../output/text/claims.ts";
import { hanging, padded, wrapped } from "../../output/text/layout.ts";
import { inWords } from "../../output/text/values.ts";
import { counted } from "../../output/text/words.ts";
import { type Page, traceLines } from "../../output/trace/lines.ts";
import { scenarioInWords } from "../options/scenario.ts";
import { lengthInWords } from "../options/strategy.ts";
import type { Format } from "../process/terminal.ts";

/** The results for an exhibit. */
export interface Visit {
  readonly exhibit: Exhibit;
  readonly sources: Sources;
  readonly buggy: Exploration;
  /** The exploration without the bug, or `null` if it was not made. */
  readonly mended: Exploration | null;
}

/** The number of unchanged lines around a changed one. */
const context = 2;

/** The list of exhibits, by algorithm, each with the systems that had the bug. */
export function guideText(exhibits: readonly Exhibit[], { width, paint }: Page): string {
  const indent = Math.max(...exhibits.map(({ name }) => name.length)) + 4;
  const algorithms = [...new Set(exhibits.map(({ place }) => place.algorithm))];
  return [
    ...algorithms.flatMap((algorithm) => [
      paint("bold", algorithm),
      ...exhibits
        .filter(({ place }) => place.algorithm === algorithm)
        .flatMap(({ name, title, seen }) => {
          const systems = [...new Set(seen.map(({ system }) => system))];
          return hanging(padded(`  ${name}`, indent), `${systems.join(", ")}: ${title}`, width);
        }),
    ]),
    "",
    ...wrapped(
      `${exhibits.length} bugs from real systems and papers. Next, read the story of one, and see how it is found:`,
      width,
    ),
    `  npx interregnum museum ${exhibits[0]!.name}`,
  ].join("\n");
}

function outcome({ verdict, steps }: Verdict): string {
  return verdict === "violated" ? `violated in ${counted(steps ?? 0, "step")}` : verdict;
}

/**
 * One exhibit: the verdicts, the story, the changed lines, the scenario and the trace. The verdicts are repeated at the
 * end, since a terminal shows only that.
 */
export function exhibitText({ exhibit, sources, buggy, mended }: Visit, page: Page): string {
  const { width, paint } = page;
  const { name, title, story, seen, place, ground, scenario, parameters } = exhibit;
  const heading = (text: string): readonly string[] => ["", paint("bold", text)];
  const { trace } = verdictOf(buggy, exhibit);
  const claim = claimOf(exhibit);
  const summary = [
    ...hanging(`${paint("bold", name)}  `, title, width),
    ...hanging("  ", `The claim “${nameClaim(claim)}”:`, width),
    ...(mended === null ? [] : verdictLines("corrected", mended, exhibit, page)),
    ...verdictLines("as shipped", buggy, exhibit, page),
  ];
  return [
    ...summary,
    ...story.flatMap((paragraph) => ["", ...hanging("  ", paragraph, width)]),
    ...heading("Seen in"),
    ...seen.flatMap(({ system, reference, told }) => hanging(`  ${system}  `, `${reference}: ${told}`, width)),
    ...(ground === undefined
      ? []
      : [...heading(`Changed first, without the bug: ${place.file}`), ...diffLines(groundOf(sources), page)]),
    ...heading(`The bug: ${place.file}`),
    ...diffLines(bugOf(sources), page),
    ...heading("Scenario"),
    ...scenarioInWords(scenario).flatMap((part) => hanging("  ", part, width)),
    ...(parameters === undefined ? [] : hanging("  parameters: ", inWords(parameters), width)),
    ...heading(`What catches it: “${nameClaim(claim)}”`),
    ...hanging("  ", claim.words, width),
    ...(trace === undefined ? [] : ["", ...traceLines(trace, page)]),
    "",
    ...summary,
    "Next, draw the counterexample:",
    `  npx interregnum museum ${name} --trace svg --trace-out ${name}.svg`,
  ].join("\n");
}

function claimOf({ place, claim }: Exhibit): Claim {
  return findClaim(modelOf(place), claim);
}

function verdictLines(what: string, exploration: Exploration, exhibit: Exhibit, page: Page): readonly string[] {
  const { width, paint } = page;
  const verdict = verdictOf(exploration, exhibit);
  const [mark, format, text]: readonly [string, Format, string] =
    verdict.verdict === "violated"
      ? ["✗", "red", `${outcome(verdict)} (${lengthInWords(addEvidence(verdict, exploration))})`]
      : verdict.verdict === "undecided"
        ? [" ", "yellow", "undecided"]
        : ["✓", "green", verdict.verdict];
  const seen = counted(exploration.states, exploration.symmetry ? "orbit" : "state");
  return hanging(`  ${paint(format, mark)} ${padded(what, 12)}`, `${text}; ${seen} explored`, width);
}

function bugOf({ mended, buggy }: Sources): readonly DiffLine[] {
  return difference(mended, buggy, context);
}

function groundOf({ own, mended }: Sources): readonly DiffLine[] {
  return difference(own, mended, context);
}

const signs: Readonly<Record<DiffLine["kind"], readonly [sign: string, format: Format]>> = {
  kept: ["  ", "dim"],
  removed: ["- ", "red"],
  added: ["+ ", "green"],
  gap: ["  …", "dim"],
};

/** Changed lines are not wrapped: they are code, and may be copied. */
function diffLines(lines: readonly DiffLine[], { paint }: Page): readonly string[] {
  return lines.map(({ kind, text }) => {
    const [sign, format] = signs[kind];
    const line = `${sign}${text}`.trimEnd();
    return line === "" ? "" : `  ${paint(format, line)}`;
  });
}

/** The list as JSON. */
export function guideAsJson(visits: readonly Visit[]): unknown {
  return { exhibits: visits.map(({ exhibit, buggy }) => ({ ...facts(exhibit), ...found(buggy, exhibit) })) };
}

/** One exhibit as JSON, with its trace. */
export function exhibitAsJson({ exhibit, sources, buggy, mended }: Visit): unknown {
  const { trace } = verdictOf(buggy, exhibit);
  return {
    ...facts(exhibit),
    ...(exhibit.ground === undefined ? {} : { taughtFirst: groundOf(sources) }),
    changed: bugOf(sources),
    ...(mended === null ? {} : { mended: found(mended, exhibit) }),
    asShipped: { ...found(buggy, exhibit), trace: trace ?? null },
  };
}

function facts(exhibit: Exhibit): object {
  const { name, title, story, seen, place, scenario, parameters, symmetry = false } = exhibit;
  const { name: claim, words, formula } = claimOf(exhibit);
  return {
    ...{ name, title, story, seen, algorithm: place.algorithm, file: place.file },
    claim: { name: claim, words, formula },
    ...{ scenario, parameters: parameters ?? null, symmetry },
  };
}

function found(exploration: Exploration, exhibit: Exhibit): object {
  const { verdict, steps = null } = verdictOf(exploration, exhibit);
  const { states, transitions, depth, cut, stopped } = exploration;
  return { verdict, steps, states, transitions, depth, cut, stopped };
}
