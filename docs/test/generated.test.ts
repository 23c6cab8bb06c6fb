// @module-tag long
// @module-tag gate
/** The committed pages are what the generator writes today. Results are pinned, and traces are stored. */
import { existsSync, readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { rows } from "../../model/catalogue/index.ts";
import { findReasons } from "../../model/catalogue/reasons.ts";
import { placeClaims } from "../../model/output/pages/page.ts";
import { nameSecondPage } from "../../model/output/pages/second-page.ts";
import { plainName } from "../../model/output/text/words.ts";
import { docs, listGenerated, makePages } from "../generator/pages.ts";

let made: ReturnType<typeof makePages> | undefined;
const getPages = (): ReturnType<typeof makePages> => (made ??= makePages());

/** The first and the second page of an algorithm as one text. */
async function readBoth(algorithm: string): Promise<string> {
  const pages = await getPages();
  return [algorithm, nameSecondPage(algorithm)].map((name) => pages.get(`invariants/${name}.md`)!).join("\n");
}

test("The pages of invariants, bugs and commands are up to date", async () => {
  const pages = await getPages();
  const read = (file: string): string | null =>
    existsSync(new URL(file, docs)) ? readFileSync(new URL(file, docs), "utf8") : null;
  const outdated = [...new Set([...pages.keys(), ...listGenerated()])].filter((file) => read(file) !== pages.get(file));
  expect(outdated, "Run `npm run docs:pages`, and commit the result").toEqual([]);
});

test.each(rows)(
  "Each claim of $id has a reason and its predicate, and each name in a formula is explained",
  async (row) => {
    const page = await readBoth(row.algorithm);
    const where = `spec/algorithms/${row.algorithm}/reasons.ts`;
    const sections = page.split(/^###? /m).filter((section) => section.includes("**What is checked.**"));
    expect(sections.length).toBeGreaterThanOrEqual(row.model.claims.filter(({ kind }) => kind !== "sometimes").length);
    const lacking = (part: RegExp): readonly string[] =>
      sections.filter((section) => !part.test(section)).map((section) => section.split("\n")[0]!);
    expect(lacking(/^\*\*Why it/m), `Give these a reason in ${where}`).toEqual([]);
    expect(lacking(/This code from `spec\/|The code of \[/)).toEqual([]);

    const notation = page.slice(page.indexOf("## Notation"));
    const formulas = sections.flatMap((section) => /^`(.*)`$/m.exec(section)?.[1] ?? []);
    const names = new Set([...formulas.join(" ").matchAll(/([\p{L}₀]+)′?\(/gu)].map(([, name]) => name));
    expect(
      [...names].filter((name) => !notation.includes(`- \`${name}(`)),
      `Explain these terms in ${where}`,
    ).toEqual([]);
  },
);

test.each(rows)("The reasons of $id name only claims that exist", async ({ id, algorithm }) => {
  const page = await readBoth(algorithm);
  const { argument, claims } = findReasons(id)!;
  const quoted = [...[...argument, ...Object.values(claims)].join(" ").matchAll(/“(.*?)”/g)].map(([, name]) => name!);
  const places = [...Object.keys(claims), ...quoted].map(plainName);
  const headings = [...page.matchAll(/^###? (.*)$/gm)].map(([, heading]) =>
    plainName(heading!.replace(/^(?!Never).*: /, "")),
  );
  headings.push(...[...page.matchAll(/Its name in code and in files is “(.*?)”/g)].map(([, name]) => plainName(name!)));
  expect(places.filter((place) => !headings.includes(place) && !headings.includes(`never-${place}`))).toEqual([]);
});

test("No page of invariants shows the same definitions twice, and it repeats a picture only in a fold", async () => {
  for (const { id } of rows.filter(({ id, algorithm }) => id === algorithm)) {
    const page = await readBoth(id);
    const definitions = [...page.matchAll(/it uses<\/summary>\n\n```ts\n(.*?)\n```/gs)].flatMap(([, code]) =>
      code!.split(/\n\n(?=\S)/),
    );
    const shown = [...definitions, ...(page.match(/(?<!<\/summary>\n\n)^!\[.*$/gm) ?? [])];
    expect(shown.filter((part, i) => shown.indexOf(part) !== i)).toEqual([]);
  }
});

test("A run of a reducer that `check` does not know has no command", async () => {
  const page = await readBoth("synod");
  expect(page).toContain("In the scenario *The synod with quorums that do not meet*");
  expect(page).not.toContain('"phase1":[[1],[2,3]]');
  expect(page).toContain("npx interregnum check synod");
});

test("No column of a table says only “not tested”, and no section promises a claim where its table has brackets", async () => {
  const pages = await getPages();
  for (const [file, page] of pages) {
    for (const [table] of page.matchAll(/^\| fault \| \[.*?\n\n/gms)) {
      const [head, , ...lines] = table
        .trim()
        .split("\n")
        .map((line) => line.slice(2, -2).split(" | "));
      for (const [column, link] of [...head!.entries()].slice(1)) {
        expect(
          lines.some((cells) => cells[column] !== "not tested"),
          `${file}: ${link}`,
        ).toBe(true);
        const [, other, place] = /\(([\w.-]*)#(.*)\)$/.exec(link)!;
        const promise = readPromise(other === "" ? page : pages.get(`invariants/${other}`)!, place!);
        const bracketed = lines.filter((cells) => cells[column]!.startsWith("(")).map(([fault]) => `*${fault}*`);
        expect(
          bracketed.filter((fault) => promise.includes(fault)),
          `${file}: ${link}`,
        ).toEqual([]);
      }
    }
  }
});

test.each(rows.filter(({ id, algorithm }) => id === algorithm))(
  "The page of $id begins with a row for each promise, and its probes and scenarios are on the second page",
  async ({ id, model }) => {
    const page = (await getPages()).get(`invariants/${id}.md`)!;
    const [, opening] = page.split(/^## /m);
    expect(opening).toMatch(/^Promises\n/);
    const promised = model.claims.filter(({ kind, under }) => kind !== "sometimes" && under.length > 0);
    const linked = [...opening!.matchAll(/^\| \[.*?#([\w-]+)\) \|/gm)].map(([, place]) => place);
    expect(linked).toEqual(expect.arrayContaining([...placeClaims(promised).values()]));
    expect(opening).not.toMatch(/\*\*Violated|Not tested/);
    expect(page).not.toMatch(/It is never promised|^## (Variant|What was explored|Further scenarios)/m);
  },
);

test("The opening of a page on an algorithm without epochs does not speak of them", async () => {
  const without = rows.filter(({ id, algorithm, model }) => id === algorithm && model.epochs === undefined);
  expect(without.map(({ id }) => id)).toContain("bully");
  for (const { id } of without) {
    const [, opening] = (await getPages()).get(`invariants/${id}.md`)!.split(/^## /m);
    expect(opening, id).not.toMatch(/\b(epoch|term)s?\b/);
  }
});

test("The opening on Raft says what holds in a partition", async () => {
  const page = (await getPages()).get("invariants/raft.md")!;
  expect(/^- \*\*Network partition.*/m.exec(page)![0]).toMatchInlineSnapshot(
    `"- **Network partition** (1 partition): Two processes can lead at once, but in different terms, so a fencing token can tell them apart. The minority cannot elect a leader on its own. Holds: [one leader per term](#one-leader-per-epoch) (proved) and 4 more promises. After the partition heals, one process leads permanently. Some of this was checked only without requests."`,
  );
});

test("The opening explains the term and the fencing token before it uses them", async () => {
  const [, introduction] = /^## Promises\n\n(.*)/m.exec((await getPages()).get("invariants/raft.md")!)!;
  expect(introduction).toContain("[term](../concepts/glossary.md#epoch-term-ballot-view) (epoch) is");
  expect(introduction).toContain("[fencing token](../concepts/glossary.md#fencing-token) is");
});

test.each(rows.filter(({ id, algorithm }) => id === algorithm))(
  "The opening on $id speaks of requests exactly if its table leaves them out",
  async ({ id, model }) => {
    const [, opening] = (await getPages()).get(`invariants/${id}.md`)!.split(/^## /m);
    const hasRequests = model.requests !== undefined;
    expect(opening!.includes("Some of this was checked only without requests.")).toBe(hasRequests);
    // The row on recovery has the answers of the matrix, which include requests.
    const claims = opening!.replace(/^\| \[(Liveness: r|R)ecovery.*/m, "");
    const checked = claims.match(/Checked (for all \w+ )?in \d+ scenarios?[^.]*/g) ?? [];
    expect(checked.filter((sentence) => sentence.endsWith("without requests") !== hasRequests)).toEqual([]);
  },
);

test("A violation that needs a request stands in the opening and in the table of faults", async () => {
  const page = (await getPages()).get("invariants/viewstamped.md")!;
  const claim = "[leaders have what is committed](#leaders-have-what-is-committed)";
  expect(/^- \*\*Disk loss.*/m.exec(page)![0]).toContain(`Violated, and not promised here: ${claim} (with a request)`);
  expect(page).toContain(`${claim} |\n| --- |`);
  expect(/^\| amnesia \|.*/m.exec(page)![0]).toMatch(/\| \(✗\) \|$/);
});

test("The legend of a table of faults explains only marks of that table", async () => {
  const all = [...(await getPages())].flatMap(([file, page]) =>
    [...page.matchAll(/((?:^\| fault \| \[.*\n(?:\|.*\n)+\n)+)((?:- .*\n)*)/gm)].map((found) => ({ file, found })),
  );
  expect(all.length).toBeGreaterThan(20);
  for (const { file, found } of all) {
    const cells = found[1]!.replaceAll(/^\| fault .*/gm, "");
    const marks = [...found[2]!.matchAll(/^- \*\*(\(|[^*]+)/gm)].map(([, mark]) => mark!);
    expect(marks, file).not.toEqual([]);
    expect(
      marks.filter((mark) => !cells.includes(mark)),
      file,
    ).toEqual([]);
  }
});

test("A line of the opening names the amount of its fault, and says if its answer is proved or not promised", async () => {
  const pages = await getPages();
  const readRestart = (id: string): string => /^- \*\*Crash-recovery.*/m.exec(pages.get(`invariants/${id}.md`)!)![0];
  expect(readRestart("garcia-molina")).toContain("1 crash, 1 restart): No run has two leaders at once");
  expect(readRestart("raft")).toContain("1 crash, 1 restart): Two processes can lead at once, but in different terms");
  expect(readRestart("record-lease")).toContain("No run has two leaders at once (proved).");
  expect(readRestart("raft-log")).toMatch(/No run has two leaders at once \(.*?not promised\)/);
});

test("The opening tells the token ring from Raft, and says what a new cluster cannot show", async () => {
  const pages = await getPages();
  expect(pages.get("invariants/token-ring.md")).toMatch(/^- \*\*Network partition.*Each side can elect a leader/m);
  expect(pages.get("invariants/record-lease.md")).toMatch(/^- \*\*Disk loss.*if the latest epoch was lost/m);
});

test("The opening tells the rings apart by a lost message", async () => {
  const pages = await getPages();
  const readLoss = (id: string): string => /^- \*\*Lost message.*/m.exec(pages.get(`invariants/${id}.md`)!)![0];
  expect(readLoss("token-ring")).toContain("Afterwards, one process leads permanently.");
  expect(readLoss("chang-roberts")).toContain("there may never be exactly one leader again");
  expect(readLoss("lelann")).toContain("Violated, and not promised here: [the highest is elected]");
});

/** The first sentence on the premises in the section at a place, without its exceptions. */
function readPromise(page: string, place: string): string {
  const lines = page.split("\n");
  const isHeading = (line: string): boolean => line.startsWith("## ") && plainName(line.slice(3)) === place;
  const start = lines.findIndex((line) => line.startsWith(`<a id="${place}"></a>`) || isHeading(line));
  const premises = lines.slice(start).find((line) => line.startsWith("**Premises.**"))!;
  return premises.split(". ")[0]!.replaceAll(/except [^;]*/g, "");
}
