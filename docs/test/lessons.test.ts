// @module-tag long
/** Each promised claim is violated by a change of the lines that its page quotes, and by nothing else in that run. */
import { describe, expect, test } from "vitest";
import { catalogue, rows } from "../../model/catalogue/index.ts";
import { pinned } from "../../model/catalogue/pins.ts";
import { addReason } from "../../model/catalogue/reasons.ts";
import { explore } from "../../model/checker/index.ts";
import { writePage } from "../../model/output/pages/page.ts";
import { restsOn } from "../../model/output/pages/reason.ts";
import { nameSecondPage } from "../../model/output/pages/second-page.ts";
import { openCounterexamples } from "../generator/invariants/counterexamples.ts";
import { lessons } from "../generator/invariants/lessons/index.ts";
import type { Lesson } from "../generator/invariants/lessons/lesson.ts";
import { listDeclarations, readSource } from "../generator/invariants/reducer-source.ts";
import { findEntry, gatherTeaching } from "../generator/invariants/teaching.ts";
import { gatherPage } from "../generator/pages.ts";

describe.each([...new Set(rows.map(({ algorithm }) => algorithm)), "fencing", "voters"])("The page of %s", (page) => {
  let gathered: ReturnType<typeof gatherPage> | undefined;
  const getSubject = (): ReturnType<typeof gatherPage> => (gathered ??= gatherPage(page));
  const ids = [page, ...rows.filter(({ id, algorithm }) => algorithm === page && id !== page).map(({ id }) => id)];

  test("shows a change for each promised claim, and tells each run in two or three sentences", async () => {
    const files = writePage(await getSubject());
    const text = [page, nameSecondPage(page)].map((name) => files.get(`${name}.md`)!).join("\n");
    const unfinished = text
      .split(/^###? /m)
      .filter(
        (section) =>
          (section.includes("It is promised") && !section.includes("```diff")) || section.includes(", it is violated."),
      );
    expect(
      unfinished.map((section) => section.split("\n")[0]),
      `Complete lessons/${page}.ts`,
    ).toEqual([]);
    const stories = ids
      .flatMap((id) => Object.values(lessons[id] ?? {}))
      .flatMap(({ change, fault }) => [change?.story ?? [], fault?.story ?? []].flat());
    expect(stories.filter((story) => ![2, 3].includes(story.split(/\. /).length))).toEqual([]);
    expect(stories.filter((story) => !text.includes(story.split(/[^\w ,]/)[0]!))).toEqual([]);
  });

  test("states each claim in one sentence", async () => {
    const subject = await getSubject();
    const statements = [subject, ...(subject.variants ?? [])].flatMap(({ claims }) =>
      claims.map((one) => one.claim.words),
    );
    expect(statements.filter((words) => !/^[^.]+\.$/.test(words))).toEqual([]);
  });

  test("has an argument without a circle", async () => {
    const open = new Set((await getSubject()).claims);
    for (let round = open.size; round > 0; round--) {
      for (const one of open) if (![...open].some((other) => restsOn(one, other))) open.delete(one);
    }
    expect([...open].map(({ claim }) => claim.name)).toEqual([]);
  });

  test("blames only the change: the reducer as it is keeps the claim in the same scenario", async () => {
    const subject = await getSubject();
    const parts = [subject, ...(subject.variants ?? [])];
    for (const [i, id] of ids.entries()) {
      for (const [name, { change }] of Object.entries(lessons[id] ?? {})) {
        // The tests of the museum show this for its exhibits.
        if (change === undefined || "exhibit" in change) continue;
        const { model, scenario, parameters } = findEntry(change);
        if (change.scenario === undefined && change.parameters === undefined) {
          expect(pinned[change.entry]!.verdicts[name], name).toMatch(/^holds/);
          continue;
        }
        const { trace } = parts[i]!.claims.find(({ claim }) => claim.name === name)!.teaching!.broken!;
        const bounds = { ...scenario.bounds, ...(trace.repeatsFrom === undefined && { depth: trace.steps.length }) };
        const { witness: _, ...claim } = model.claims.find((one) => one.name === name)!;
        const options = { parameters, maxStates: 2_000_000 };
        const { verdicts } = explore({ ...model, claims: [claim] }, { ...scenario, bounds }, options);
        expect(verdicts[0]!.verdict, name).toMatch(/^holds/);
      }
    }
  });
});

test("A change violates each claim that an algorithm promises in some entry of the catalogue", () => {
  const entries = catalogue.filter(({ algorithm }) => rows.some((row) => row.algorithm === algorithm));
  const unbroken = entries.flatMap(({ algorithm, model }) =>
    model.claims
      .filter(
        ({ name, kind, under }) => kind !== "sometimes" && under.length > 0 && !lessons[algorithm]?.[name]?.change,
      )
      .map(({ name }) => `${algorithm}: ${name}`),
  );
  expect([...new Set(unbroken)]).toEqual([]);
});

describe("A lesson", () => {
  const row = rows.find(({ id }) => id === "raft")!;
  const claims = row.model.claims.map((claim) => addReason("raft", claim));
  const claim = claims.find(({ name }) => name === "one leader per epoch")!;
  const own = lessons["raft"]![claim.name]!;
  const teach = async (changed: Lesson): ReturnType<typeof gatherTeaching> =>
    gatherTeaching(claim, {
      row,
      claims,
      lessons: { [claim.name]: { ...own, ...changed } },
      declarations: await listDeclarations("raft"),
      counterexamples: openCounterexamples("raft"),
    });

  test("quotes the line that stands at the place that it names", async () => {
    const { place, code } = (await teach({})).lines[0]!.quotes[0]!;
    const [first] = code.split("\n");
    const [, file, line] = /^\[(.*), line (\d+)\]/.exec(place)!;
    expect(place).toContain(`(../../impl/algorithms/${file}#L${line})`);
    expect(readSource(`impl/algorithms/${file}`).split("\n")[Number(line) - 1]!.trim()).toBe(first);
  });

  test.each<[string, Lesson, string]>([
    ["its line is gone", { lines: { overlap: [["vote", "isTaken"]] } }, "0 lines of vote"],
    ["its sentence is gone", { lines: { "three majorities": [["vote"]] } }, "exactly one sentence"],
    ["it changes a line that it does not quote", { lines: { overlap: [["follow"]] } }, "touches no line"],
    ["its scenario is outside the premises", { change: { ...own.change!, entry: "raft, amnesia" } }, "not promised"],
    [
      "its change is harmless",
      { change: { ...own.change!, replace: ["!isFree", "isFree === false"] } },
      "no counterexample",
    ],
  ])("is refused if %s", async (_, lesson, message) => {
    await expect(teach(lesson)).rejects.toThrow(message);
  });
});
