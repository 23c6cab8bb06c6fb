// @module-tag long
/**
 * Each mistake gives a worse table than its right version, and the page shows that. To save time, a search has only the
 * faults of one row. `npm run test:mistakes` also runs every version with all default options.
 */
import { readFileSync } from "node:fs";
import { describe, expect, test } from "vitest";
import { type ElectionReport, exploreElection, type Row, type SearchOptions } from "../../index.ts";
import { leaseMs, type Style } from "./campaign.ts";
import { corpus, type Family, type Mistake, type RowName, styles } from "./corpus.ts";

const hasDefaults = process.env["INTERREGNUM_MISTAKES"] === "all";

const reports = new Map<string, Promise<ElectionReport>>();

function explore(
  family: Family,
  style: Style,
  mistake: string | undefined,
  options: SearchOptions,
): Promise<ElectionReport> {
  const key = JSON.stringify([family.title, style, mistake, options]);
  if (!reports.has(key)) reports.set(key, exploreElection({ ...family.create(style, mistake), table: {}, ...options }));
  return reports.get(key)!;
}

/** The part of the default search that fills a row. */
function narrow(row: RowName): object {
  // The second walk starts the processes apart.
  if (row === "calm") return { deviations: 0, walks: 2 };
  if (row === "stop") return { walks: 0, faults: [] };
  if (row === "stop with a fault") return { walks: 0, mostDelays: 4, faults: ["late request", "lost reply"] };
  return { walks: 0, faults: [row] };
}

/** The row of a mistake in the right version, and in the wrong one. */
async function compare(family: Family, style: Style, { name, row }: Mistake, options: object): Promise<[Row, Row]> {
  const find = async (mistake?: string): Promise<Row> =>
    (await explore(family, style, mistake, options)).rows!.find(({ fault }) => fault === row)!;
  return [await find(), await find(name)];
}

function listClaims({ failures }: Row): readonly string[] {
  return failures.map(({ claim }) => claim);
}

/** A few milliseconds more are no sign of a mistake: one more request is enough for those. */
function isWorse([right, wrong]: readonly [Row, Row]): boolean {
  const hasNewFailure = listClaims(wrong).some((claim) => !listClaims(right).includes(claim));
  return hasNewFailure || wrong.overlapMs > right.overlapMs + leaseMs / 10;
}

function show(row: Row): string {
  const claims = listClaims(row);
  if (claims.includes("no error is left uncaught")) return "uncaught error";
  if (claims.includes("a stopped process is quiet")) return "leads after `stop`";
  if (claims.includes("only one leader remains")) return "two remain";
  if (!row.leaderReturns) return "no leader";
  return row.safety === "one" ? "one" : `two for ${(row.overlapMs / 1000).toFixed(1)} s`;
}

describe.each(corpus)("$title", (family) => {
  const cases = family.mistakes.flatMap((mistake) =>
    mistake.styles.map((style) => [mistake.name, style, mistake] as const),
  );

  for (const [name, style, mistake] of cases) {
    const tags = mistake === corpus[0]!.mistakes[0] ? ["gate"] : [];
    test(`is worse if it ${name}, with a ${style}`, { tags }, async () => {
      expect(await compare(family, style, mistake, narrow(mistake.row))).toSatisfy(isWorse);
      if (hasDefaults) expect(await compare(family, style, mistake, {})).toSatisfy(isWorse);
    });
  }

  test.each(styles)("the right version with a %s has at most a short overlap, and only with a flag", async (style) => {
    const { rows } = await explore(family, style, undefined, hasDefaults ? {} : { deviations: 0, walks: 30 });
    const allowed = style === "flag" ? ["at most one leads", "epochs tell leaders apart"] : [];
    expect(rows!.flatMap(({ failures }) => failures).filter(({ claim }) => !allowed.includes(claim))).toEqual([]);
  });
});

async function writeTable(family: Family): Promise<string> {
  const lines = ["| the code | row | with a deadline | with a flag |", "|---|---|---|---|"];
  for (const mistake of family.mistakes) {
    const cells = [mistake.name, `\`${mistake.row}\``];
    for (const style of styles) {
      const rows = mistake.styles.includes(style) ? await compare(family, style, mistake, narrow(mistake.row)) : [];
      cells.push(rows.map(show).join(" → ") || "does not apply");
    }
    lines.push(`| ${cells.join(" | ")} |`);
  }
  return `${lines.join("\n")}\n`;
}

test("The manual shows rows of the default search for a release by GET, then DEL", async () => {
  const page = readFileSync(new URL("../../../../docs/reference/testing/README.md", import.meta.url), "utf8");
  const shown = /```text\n( +fault [^`]+)\n```/.exec(page)![1]!.split("\n");
  const { text } = await explore(
    corpus.find(({ title }) => title === "Redis")!,
    "flag",
    "releases by GET, then DEL",
    {},
  );
  expect(text.split("\n")).toEqual(expect.arrayContaining(shown));
});

test("The page has these results", async () => {
  const path = "../../../../docs/reference/testing/common-mistakes.md";
  let page = readFileSync(new URL(path, import.meta.url), "utf8");
  for (const family of corpus) {
    const upToTable = new RegExp(`(## ${family.title}\\n[^]*?\\n)(\\|.*\\n)+`);
    expect(page).toMatch(upToTable);
    page = page.replace(upToTable, `$1${await writeTable(family)}`);
  }
  await expect(page).toMatchFileSnapshot(path);
});
