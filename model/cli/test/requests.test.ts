/** A cell of a model with requests stands for the runs with and without them. */
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, describe, expect, test } from "vitest";
import { type Recording, recorded } from "./fixtures/one-scenario.ts";

const directory = mkdtempSync(join(tmpdir(), "interregnum-requests-"));
afterAll(() => rmSync(directory, { recursive: true }));

const spec = join(import.meta.dirname, "../../../spec/index.ts");

/** The output has no line breaks, so that a test finds whole sentences. */
async function run(...args: readonly string[]): Promise<Recording> {
  const { out, ...rest } = await recorded(args, { directory });
  return { ...rest, out: out.replaceAll(/\s+/g, " ") };
}

function save(name: string, source: string): string {
  writeFileSync(join(directory, `${name}.mjs`), source);
  return `./${name}.mjs`;
}

/** Changes the cells of an expected table. */
function editTable(name: string, edit: (cell: Record<string, unknown>) => object): void {
  const table = JSON.parse(readFileSync(join(directory, name), "utf8"));
  writeFileSync(join(directory, name), JSON.stringify({ ...table, cells: table.cells.map(edit) }));
}

/** A lock in process 1. On request, its holder unlocks it with one atomic call, or with a read and then a delete. */
function saveLock(unlock: "Release" | "Read"): string {
  const source = `import { atMostOneLeads, cancelTimer, everythingBut, oneLeadsForGood, send, setTimer } from "${spec}";
    function serve(state, event) {
      if (event.type === "start") return state.holder === null ? [state] : [state, setTimer("expiry")];
      if (event.type === "timeout") return [{ ...state, holder: null }];
      const { type, id } = event.message;
      const answer = (isOk) => send(event.from, { type: isOk ? "Ok" : "Refused", id });
      const holds = state.holder === event.from;
      if (type === "Read") return [state, answer(holds)];
      if (type !== "Lock" && (holds || type === "Delete"))
        return [{ ...state, holder: null }, cancelTimer("expiry"), answer(true)];
      if (type === "Lock" && (holds || state.holder === null))
        return [{ ...state, holder: event.from }, setTimer("expiry"), answer(true)];
      return [state, answer(false)];
    }
    function call(state, type, leads) {
      const id = state.id + 1;
      return [{ ...state, id, leads, pending: type }, send(1, { type, id }), setTimer("retry")];
    }
    function use(state, event) {
      if (event.type === "request") return state.leads ? call(state, "${unlock}", false) : [state];
      if (event.type !== "receive") return call(state, "Lock", state.leads && state.pending === null);
      if (event.message.id !== state.id || state.pending === null) return [state];
      const isOk = event.message.type === "Ok";
      if (isOk && state.pending === "Read") return call(state, "Delete", false);
      return [{ ...state, leads: isOk && state.pending === "Lock", pending: null }];
    }
    export default {
      store: 1,
      requests: (process) => (process === 1 ? [] : ["unlock"]),
      protocol: {
        name: "lock",
        init: (_cluster, disk) => ({ holder: null, id: 0, leads: false, pending: null, ...disk }),
        durable: ({ holder, id }) => ({ holder, id }),
        leadership: ({ self }, { leads }) => ({ leader: leads ? self : null }),
        timers: () => ({ expiry: 5, retry: 1 }),
        step: ({ self }, state, event) => (self === 1 ? serve : use)(state, event),
      },
      claims: [atMostOneLeads(everythingBut("amnesia", "lost write", "pause", "fast clock")), oneLeadsForGood()],
    };`;
  return save(`lock-${unlock}`, source);
}

describe("a lock that is unlocked on request", { tags: "long" }, () => {
  const late = ["--crisis", "late-messages", "--safe"];

  test("has two leaders if a late delete removes the lock of the next holder", async () => {
    const { status, out } = await run("matrix", saveLock("Read"), ...late);
    expect(status).toBe(1);
    expect(out).toContain("late messages two");
    expect(out).toContain("--requests 1 --late-ticks 6 --claim at-most-one-leads");
  });

  test("has ≤ with an atomic unlock, since the runs with a request are too many", async () => {
    const { status, out } = await run("matrix", saveLock("Release"), ...late);
    expect(status).toBe(3);
    expect(out).toMatch(/late messages one ≤ .*holds ≤/);
    expect(out).toContain("≤ under late messages: some runs with requests are not decided.");
  });

  test("recovers from amnesia in `matrix` and `docs`, which both assume that the store returns", async () => {
    const amnesia = [saveLock("Release"), "--crisis", "amnesia"];
    expect((await run("matrix", ...amnesia)).out).toContain("amnesia two recovers");
    await run("docs", ...amnesia, "--out", "lock");
    expect(readFileSync(join(directory, "lock/lock-Release.md"), "utf8")).toContain("| amnesia | recovers |");
  });
});

describe("a request that gives too many states for any search", { tags: "long" }, () => {
  const source = `import { atMostOneLeads, everythingBut } from "${spec}";
    export default {
      requests: () => Array.from({ length: 200 }, (_, i) => i),
      protocol: {
        name: "notes",
        init: () => ({ note: null }),
        durable: () => null,
        leadership: () => ({ leader: 1 }),
        timers: () => ({}),
        step: (_cluster, state, event) => [event.type === "request" ? { note: event.request } : state],
      },
      claims: [atMostOneLeads(everythingBut())],
    };`;
  const calm = ["--crisis", "calm", "--max-states", "100"];

  test("gives the cells of `matrix` and `docs` their ≤, unless requests are ruled out", async () => {
    const file = save("notes", source);
    const { status, out } = await run("matrix", file, ...calm);
    expect(status).toBe(3);
    expect(out).toMatch(/calm one ≤ .*holds ≤ ≤ under calm: some runs with requests are not decided\./);
    expect((await run("matrix", file, ...calm, "--requests", "0")).out).not.toContain("≤");
    await run("docs", file, ...calm, "--out", "pages");
    expect(readFileSync(join(directory, "pages/notes.md"), "utf8")).toContain("Checked within bounds in 1 scenario");
  });

  test("is undecided against a table that has these cells without ≤, and advises --update", async () => {
    const options = [save("notes", source), ...calm, "--expect", "notes.json"];
    await run("matrix", ...options, "--update");
    editTable("notes.json", (cell) => ({ ...cell, answer: String(cell["answer"]).replace(/(one|holds) ≤/, "$1") }));
    const { status, out } = await run("matrix", ...options);
    expect(status).toBe(3);
    expect(out).toContain("was one, is now one ≤");
    expect(out).toContain("--update");
  });
});

describe("a leader that never stays after a request", { tags: "long" }, () => {
  // Process 1 leads at once. After a request, it gives up and takes the lead in turns, and counts them.
  const source = `import { oneLeadsForGood, setTimer } from "${spec}";
    export default {
      requests: (process) => (process === 1 ? ["campaign"] : []),
      protocol: {
        name: "restless",
        init: () => ({ turns: 0 }),
        durable: () => null,
        leadership: (_cluster, { turns }) => ({ leader: (turns & 1) === 0 ? 1 : null }),
        timers: () => ({ turn: 1 }),
        step: (_cluster, state, event) =>
          event.type === "start" ? [state] : [{ turns: state.turns + 1 }, setTimer("turn")],
      },
      claims: [oneLeadsForGood()],
    };`;
  const calm = ["--crisis", "calm", "--max-states", "2000"];

  test("is violated if the checker can follow its counter", async () => {
    const { status } = await run("matrix", save("followed", source.replace("(turns & 1)", "turns % 2")), ...calm);
    expect(status).toBe(1);
  });

  test("may loop in both columns, and the report leads to that run", async () => {
    const { status, out } = await run("matrix", save("restless", source), ...calm, "--trace");
    expect(status).toBe(3);
    expect(out).toMatch(/calm one ≤ may loop may loop/);
    expect(out).toContain("A livelock is suspected even without faults, in a run with a request");
    expect(out).toContain("For a verdict, declare “epochs”");
    expect(out).not.toContain("Passed");
  });

  test.each([
    ["holds", {}, 1],
    ["holds", { requests: 1 }, 1],
    ["holds ≤", {}, 1],
  ])("is compared with a table that says %s with %j", async (answer, faults, status) => {
    const options = [save("restless", source), ...calm, "--expect", "restless.json"];
    await run("matrix", ...options, "--update");
    editTable("restless.json", (cell) => (cell["column"] === "claim" ? { ...cell, answer, faults } : cell));
    expect((await run("matrix", ...options)).status).toBe(status);
  });
});
