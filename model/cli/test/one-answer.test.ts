/**
 * One question has one answer, whichever command asks it.
 *
 * @module-tag long
 */
import { mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, describe, expect, test } from "vitest";
import type { Decision } from "../../checker/index.ts";
import { decideRecovery } from "../../matrix/cell.ts";
import type { CellRecord } from "../commands/matrix/cells.ts";
import { type Ended, interregnum } from "./fixtures/program.ts";
import { write } from "./small-models.ts";

const directory = mkdtempSync(join(tmpdir(), "interregnum-one-answer-"));
afterAll(() => rmSync(directory, { recursive: true }));

function save(name: string, source: string): string {
  writeFileSync(join(directory, `${name}.mts`), source);
  return `./${name}.mts`;
}

async function run(line: string): Promise<Ended> {
  const ended = await interregnum(line.split(" ").map((word) => word.replace(/^\./, directory)));
  expect(ended.status, ended.err).not.toBe(2);
  return ended;
}

const check = async (question: string): Promise<Decision> => JSON.parse((await run(`check ${question} --json`)).out);

async function readCells(question: string): Promise<readonly CellRecord[]> {
  return JSON.parse((await run(`matrix ${question} --json`)).out).rows[0].cells[0].table;
}

async function readPage(question: string): Promise<string> {
  const out = join(directory, "pages");
  rmSync(out, { recursive: true, force: true });
  await run(`docs ${question} --out ./pages`);
  return readFileSync(join(out, readdirSync(out).find((name) => name.endsWith(".md"))!), "utf8");
}

/** Whether an answer is good or bad. An undecided one is neither, and contradicts nothing. */
function rate(answer: string): readonly string[] {
  if (/violated|✗|loops|stuck|refused/.test(answer)) return ["bad"];
  return /holds|✓|recovers/.test(answer) ? ["good"] : [];
}

describe("check, matrix and docs do not contradict each other:", () => {
  const folder = new URL("../../bench/checker/elections/", import.meta.url);
  const crises = ["missing-link", "paused-process", "partition", "fast-clock", "leader-crash", "late-messages"];
  for (const [index, file] of readdirSync(folder).entries()) {
    for (const nodes of [3, 4]) {
      const crisis = nodes === 4 ? crises[0] : crises[1 + (index % 5)];
      const tags = file.startsWith("priority") ? ["gate"] : [];
      test(`${file} with ${nodes} processes under ${crisis}`, { tags }, async () => {
        const source = `import { atMostOneLeads, everythingBut } from "interregnum";
          import model from "${new URL(file, folder)}";
          export default { ...model, claims: [atMostOneLeads(everythingBut())] };`;
        const question = `${save("bench", source)} --crisis ${crisis} --nodes ${nodes} --max-states 30000`;
        const safety = await check(question);
        const recovery = (await check(`${question} --recovers`)).verdicts;
        const [, ofRecovery, ofClaim] = await readCells(question);
        const rows = (await readPage(question))
          .split("\n")
          .filter((line) => line.startsWith(`| ${crisis!.replace("-", " ")} |`));
        const { word } = decideRecovery({ recovery, others: [], isUnearned: false, hasEpochs: false });
        expect(rows.length).toBeGreaterThanOrEqual(2);
        expect(new Set([safety.verdicts[0]!.verdict, ofClaim!.answer, rows[0]!].flatMap(rate)).size).toBeLessThan(2);
        expect(new Set([word, ofRecovery!.answer].flatMap(rate)).size).toBeLessThan(2);
        expect(rows.at(-1)).toContain(ofRecovery!.answer);
      });
    }
  }
});

describe("A second timeout, which only a longer fault reaches,", () => {
  // Process 2 takes over after two silent beats, and gives process 1 up after twelve.
  const protocol = `init: ({ self }) => ({ leads: self === 1, term: self, silent: 0 }),
    step({ self }, state, { type }) {
      if (self === 1) return [state, send(2, "beat"), setTimer("beat")];
      if (type === "receive") return [{ ...state, silent: 0 }];
      return [{ ...state, leads: state.leads || state.silent >= 2, silent: Math.min(12, state.silent + 1) }, setTimer("beat")];
    },`;
  const claim = 'always("nobody is given up", ({ processes }) => processes[1].state.silent < 12)';
  const source = write(`${claim}, oneLeadsForGood([])`, protocol);

  for (const [crisis, option] of [
    ["paused-process", "missed-ticks"],
    ["fast-clock", "extra-ticks"],
    ["late-messages", "late-ticks"],
  ]) {
    test(`fails every command under ${crisis}`, { tags: option === "missed-ticks" ? ["gate"] : [] }, async () => {
      const question = `${save("second", source)} --nodes 2 --crisis ${crisis}`;
      for (const command of ["check --claimed", "matrix"]) {
        expect(await run(`${command} ${question}`)).toMatchObject({ status: 1 });
        expect(await run(`${command} ${question} --${option} 5`)).toMatchObject({ status: 0 });
      }
      expect(await readPage(question)).toContain(`It needs --${option}`);
    });
  }

  test("also fails a table that was written with fewer searches, and says so", async () => {
    const question = `matrix ${save("second", source)} --nodes 2 --crisis fast-clock --safe --expect ./second.json`;
    await run(`${question} --update`);
    editTable("second.json", (text) => text.replace('"violated"', '"holds"'));
    expect(await run(question)).toMatchObject({ status: 1 });
    editTable("second.json", (text) => text.replace('"searches": 2,', ""));
    expect(await run(question)).toMatchObject({ status: 1, out: expect.stringContaining("fewer searches") });
  });
});

describe("If a longer fault has too many states for its short search,", () => {
  const saveRanking = (design: object, claim = ""): string =>
    save(
      "ranking",
      `import { everythingBut, never, oneLeadsForGood } from "interregnum";
      import { createRanking } from "${new URL("fixtures/second-count.ts", import.meta.url)}";
      export default createRanking(${JSON.stringify(design)}, [${claim}]);`,
    );

  test.each([
    ["a long run", "paused-process", { patience: 3, settling: 8 }],
    ["a long run", "late-messages --nodes 2", { patience: 6, settling: 30 }],
    ["a loop", "fast-clock --nodes 2", { patience: 6, settling: 20, needsRequest: true }],
  ])("%s leads to the state that is stuck under %s", async (_, crisis, design) => {
    const question = `${saveRanking(design)} --crisis ${crisis}`;
    expect((await readCells(question))[1]!.answer).toBe("stuck");
    expect((await check(`${question} --recovers`)).verdicts).toContainEqual(
      expect.objectContaining({ claim: "one can lead again", verdict: "violated" }),
    );
  });

  test("matrix names the ticks of a failure", async () => {
    const { out } = await run(`matrix ${saveRanking({ patience: 1, settling: 12 })} --nodes 2 --crisis paused-process`);
    expect(out.replaceAll("\n", " ")).toMatch(/only with a longer fault under paused process \(\d\d ticks\)/);
  });

  test("a long run without a loop is shown by every command, and fails an expected table", async () => {
    const ask = (design: object): string =>
      `${saveRanking({ patience: 2, ...design }, "oneLeadsForGood(everythingBut())")} --nodes 2 --crisis paused-process --max-states 5000`;
    await run(`matrix ${ask({ settling: 1_000 })} --expect ./ranking.json --update`);
    const question = ask({ settling: 12, countsOn: true });
    for (const command of ["check", "check --recovers"]) {
      const { out } = await run(`${command} ${question}`);
      expect(out.replaceAll(/\s+/g, " ")).toMatch(/may loop with --missed-ticks \d\d.*A long run/);
    }
    expect((await readCells(question)).slice(1).map(({ answer }) => answer)).toEqual(["may loop", "may loop"]);
    expect(await readPage(question)).toMatch(/\| paused process \| may loop \|/);
    expect(await run(`matrix ${question} --expect ./ranking.json`)).toMatchObject({ status: 1 });
  });

  test("its first levels still count for a claim about states", async () => {
    const claim = 'never("it stays", ({ processes: [, { state }] }) => state.isAsked && state.reign === 15)';
    const file = saveRanking({ patience: 20, settling: 15, needsRequest: true }, claim);
    for (const command of ["check", "matrix"])
      expect(await run(`${command} ${file} --nodes 2 --crisis fast-clock`)).toMatchObject({ status: 1 });
  });
});

function editTable(name: string, edit: (text: string) => string): void {
  writeFileSync(join(directory, name), edit(readFileSync(join(directory, name), "utf8")));
}

function saveElection(name: string, design: object, claim = ""): string {
  return save(
    name,
    `import { eventuallyAlways } from "interregnum";
    import { createElection } from "${new URL("fixtures/polls.ts", import.meta.url)}";
    export default createElection(${JSON.stringify(design)}, [${claim}]);`,
  );
}

test("check finds the state in which matrix says that PreVote is stuck", async () => {
  const question = `${saveElection("stuck", { polls: true, ignores: "poll" })} --crisis leader-crash --partitions 1`;
  expect((await readCells(question))[1]!.answer).toBe("stuck");
  expect((await check(`${question} --recovers`)).verdicts).toContainEqual(
    expect.objectContaining({ claim: "one can lead again", verdict: "violated" }),
  );
});

describe("If one request has too many states for a short search,", () => {
  // After the request, each process finishes 20 jobs at its own pace. Nobody replaces a leader that then resigns.
  function ask(resigns: boolean): string {
    const protocol = `init: ({ self }) => ({ leads: self === 1, done: 0 }),
      timers: () => ({ job: [1, 3] }),
      step({ processes }, state, { type }) {
        if (type === "start") return [state];
        if (type === "request") return [state, ...processes.map((each) => send(each, "drain"))];
        if (state.done < 20) return [{ ...state, done: state.done + 1 }, setTimer("job")];
        return [${resigns ? "{ ...state, leads: false }" : "state"}];
      },`;
    return `${save("draining", write("", protocol, 'requests: () => ["drain"],'))} --crisis calm`;
  }

  test("check finds the state in which matrix says that the protocol is stuck", async () => {
    const question = ask(true);
    expect((await readCells(question))[1]!.answer).toBe("stuck");
    const { status, out } = await run(`check ${question} --recovers --json`);
    expect(status).toBe(1);
    expect(JSON.parse(out).verdicts).toContainEqual(
      expect.objectContaining({ claim: "one can lead again", verdict: "violated" }),
    );
    expect(await run(`check ${question} --recovers --requests 0`)).toMatchObject({ status: 0 });
  });

  test("both commands decide that the correct protocol recovers", async () => {
    const question = ask(false);
    expect((await readCells(question))[1]!.answer).toBe("recovers");
    expect((await check(`${question} --recovers`)).requests).toMatchObject({ explored: 1 });
  });

  test("check also decides recovery with that request beyond the default bounds", async () => {
    const { verdicts } = await check("raft-production --crisis calm --recovers");
    expect(verdicts).toMatchObject(Array(6).fill({ verdict: "holds", withRequests: { same: 1 } }));
  });
});

describe("A process that returns from a partition with a higher term, and is ignored,", () => {
  const claim = `eventuallyAlways("everybody knows a leader", ({ processes }) => processes.every(({ leadership }) => leadership.leader !== null))`;
  const ask = (ignores?: string): string =>
    `${saveElection("sticky", { isSticky: true, ignores }, claim)} --crisis partition`;

  test("is shown by every command, and gives no verdict", async () => {
    const { verdict, longWalk } = (await check(ask("lead"))).verdicts[0]!;
    expect(verdict).toBe("undecided");
    const { cut, processes } = longWalk!.trace.steps.at(-1)!.after;
    const [highest, ...others] = processes.map(({ leadership }) => leadership).sort((a, b) => b.epoch! - a.epoch!);
    expect([cut, highest!.leader, others.some(({ leader }) => leader === null)]).toEqual([null, null, false]);
    expect((await readCells(ask("lead")))[2]!.answer).toBe("may loop");
    expect(await readPage(ask("lead"))).toMatch(
      /Undecided under partition\. Suspected livelock under partition\..*\*\*A suspected livelock\.\*\*.*\| partition \| may loop \|/s,
    );
  });

  test("fails the table of the correct protocol, however old that is", { tags: "gate" }, async () => {
    const options = "--safe --max-states 5000 --expect ./sticky.json";
    await run(`matrix ${ask()} ${options} --update`);
    const out = expect.stringMatching(/was undecided, is now may\s+loop/);
    expect(await run(`matrix ${ask("lead")} ${options}`)).toMatchObject({ status: 1, out });
    editTable("sticky.json", (text) => text.replace('"searches": 2,', ""));
    expect(await run(`matrix ${ask("lead")} ${options}`)).toMatchObject({ status: 1, out });
  });
});
