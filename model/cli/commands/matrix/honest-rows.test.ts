// @module-tag long

/** A row answers only for its own fault, and fails a protocol only for what it has promised. */
import { existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, describe, expect, test } from "vitest";
import { recorded } from "../../test/fixtures/one-scenario.ts";
import { untracked, write } from "../../test/small-models.ts";
import type { CellRecord } from "./cells.ts";

const directory = mkdtempSync(join(tmpdir(), "interregnum-rows-"));
afterAll(() => rmSync(directory, { recursive: true }));

let files = 0;

/** The status of a matrix in whose rows no claim is promised. */
const nothingTested = 3;

function save(source: string): string {
  const file = `./protocol-${files++}.mjs`;
  writeFileSync(join(directory, file), source);
  return file;
}

const run = (line: string): ReturnType<typeof recorded> => recorded(line.split(" "), { directory });
const read = (file: string): string => readFileSync(join(directory, file), "utf8");

/** The page that `docs` writes. */
async function document(line: string): Promise<string> {
  const { out } = await run(`docs ${line}`);
  return read(/Wrote (\S+\.md)/.exec(out)![1]!);
}

/** The status, and the answers of each row. */
async function tabulate(line: string): Promise<readonly [number, ...string[]]> {
  const { status, out } = await run(`matrix ${line} --json`);
  const rows: readonly { table: readonly CellRecord[] }[] = JSON.parse(out).rows[0]?.cells ?? [];
  return [status, ...rows.map(({ table }) => table.map(({ answer }) => answer).join(", "))];
}

interface Lock {
  readonly claims?: string;
  /** Whether the store counts its grants, and the model declares that number as an epoch. */
  readonly hasVersion?: boolean;
  /** Whether the lock of a crashed client expires; `true` by default. */
  readonly expires?: boolean;
}

/** Process 1 grants a lock that expires. The others apply for it at every tick. */
function saveLock({ claims = "", hasVersion = false, expires = true }: Lock): string {
  return save(`import * as kit from "interregnum";
const { amnesia, calm, crashAndReturn, leaderCrash, oneLeadsForGood, send, setTimer, storeCrash } = kit;
const later = (value, shift) => (value.version === undefined ? value : { ...value, version: shift(value.version) });
function serve(state, { type, from }) {
  if (type === "start") return [state, setTimer("free")];
  if (type === "timeout") return [${expires ? "{ ...state, owner: 0 }" : "state"}];
  if (state.owner !== 0 && state.owner !== from) return [state];
  const next = { owner: from, ${hasVersion ? "version: state.version + 1" : ""} };
  return [next, send(from, next), setTimer("free")];
}
function apply(state, { type, timer, message }) {
  if (type === "receive") return [{ ...message, holds: true }, setTimer("stop")];
  return timer === "stop" ? [{}] : [state, send(1, {}), setTimer("apply")];
}
export default {
  store: 1,
  claims: [${claims}],
  ${hasVersion ? "epochs: { state: later, message: later }," : ""}
  protocol: {
    name: "lock",
    init: ({ self }, disk) => (self === 1 ? { owner: disk ?? 0, ${hasVersion ? "version: 0" : ""} } : {}),
    durable: (state) => (state.holds ? null : (state.owner ?? null)),
    leadership: ({ self }, state) => (state.holds ? { leader: self } : { leader: null }),
    timers: () => ({ apply: 1, stop: 2, free: 3 }),
    step: ({ self }, state, event) => (self === 1 ? serve : apply)(state, event),
  },
};`);
}

describe("If the options remove the fault of a row", () => {
  const lock = saveLock({ claims: "oneLeadsForGood()" });
  const spared = `${lock} --crashing 2,3 --crisis store-crash`;
  const both = `${spared} --crisis leader-crash`;
  const reason = "--crashing rules out a crash of the store.";

  test("the row says so in the text, the JSON and JUnit, and the other rows give the status", {
    tags: "gate",
  }, async () => {
    const { status, out } = await run(`matrix ${both} --junit rows.xml`);
    expect([status, out]).toEqual([0, expect.stringContaining(`Not tested under store crash: ${reason}`)]);
    expect(read("rows.xml")).toContain(`name="store crash, leaders"><skipped message="not tested: ${reason}"`);
    const { rows, refused } = JSON.parse((await run(`matrix ${both} --json`)).out);
    expect(rows[0].cells).toMatchObject([{ crisis: "leader crash" }]);
    expect(refused).toMatchObject([{ crisis: "store crash", answer: "not tested", words: reason }]);
  });

  test("nothing passes without another row", async () => {
    expect(await tabulate(spared)).toEqual([3]);
    expect(await tabulate(`${lock} --crisis missing-link --nodes 2`)).toEqual([3]);
    expect(await tabulate(`${lock} --crisis store-crash --restarts 1`)).toEqual([3]);
    expect((await run(`docs ${spared} --out none`)).err).toContain("no fault is left");
  });

  test("check gives no pass, but still fails for a violation", async () => {
    const { status, out } = await run(`check ${spared} --recovers --json`);
    expect([status, JSON.parse(out).verdicts[0].notTested]).toEqual([3, { needs: "a crash of the store" }]);
    const split = save(write("atMostOneLeads()", "init: () => ({ leads: true, term: 0 }),"));
    expect((await run(`check ${split} --crisis lost-message --losses 0`)).status).toBe(1);
  });

  test("the page leaves the row out, and says why", async () => {
    const page = await document(`${both} --out page`);
    expect(page).toMatch(/Under store crash, not tested: .*rules out a crash of the store/);
    expect(page).not.toContain("| store crash |");
  });

  test("an expected table opens if it has answers in the row, which are then no longer decided", async () => {
    await run(`matrix ${both} --expect spared.json --update`);
    const table = JSON.parse(read("spared.json"));
    expect(table.cells.map(({ crisis }: CellRecord) => crisis)).not.toContain("store crash");
    expect((await run(`matrix ${both} --expect spared.json`)).status).toBe(0);
    const copies = table.cells.map((cell: CellRecord) => ({ ...cell, crisis: "store crash" }));
    writeFileSync(join(directory, "spared.json"), JSON.stringify({ ...table, cells: [...table.cells, ...copies] }));
    const { status, out } = await run(`matrix ${both} --expect spared.json`);
    expect([status, out]).toEqual([3, expect.stringContaining("The row store crash has no answer")]);
  });

  test("without another row, no table is written, and a table with answers does not pass", async () => {
    const update = await run(`matrix ${spared} --expect empty.json --update --junit empty.xml`);
    expect([update.status, existsSync(join(directory, "empty.json"))]).toEqual([3, false]);
    expect(read("empty.xml")).toContain('<skipped message="not tested');
    await run(`matrix ${lock} --crashing 2,3 --crisis leader-crash --expect empty.json --update`);
    writeFileSync(join(directory, "empty.json"), read("empty.json").replaceAll(/leader([ -]crash)/g, "store$1"));
    const { status, out } = await run(`matrix ${spared} --expect empty.json`);
    expect([status, out]).toEqual([3, expect.stringContaining("--expect empty.json --update")]);
  });
});

describe("If the options remove only a part of the faults of a crisis", () => {
  const file = save(write("atMostOneLeads(everythingBut())", "step: (_, state) => [state],"));

  test.each([
    ["--crisis crash-and-return --restarts 0", "--restarts rules out a restart"],
    ["--crisis crash-and-partition --partitions 0", "--partitions rules out a partition"],
  ])("check %s passes and says what is left out, but the row has no answer", async (options, reason) => {
    const sentence = `Only a part of the crisis was tried, since ${reason}.`;
    const { status, out } = await run(`check ${file} ${options} --junit part.xml`);
    expect([status, out.replaceAll("\n", " ")]).toEqual([0, expect.stringContaining(sentence)]);
    expect(read("part.xml")).toContain(sentence);
    const { verdicts, missingPart } = JSON.parse((await run(`check ${file} ${options} --json`)).out);
    expect([verdicts[0].verdict, verdicts[0].notTested, missingPart]).toEqual(["holds", undefined, sentence]);
    expect(await tabulate(`${file} ${options}`)).toEqual([3]);
  });

  test("the matrix has the status of the remaining faults, also from its parts", async () => {
    const options = "--crisis crash-and-return --restarts 0";
    expect((await run(`matrix ${file} ${options}`)).out).toMatch(/Undecided .* No\srow\swas\stested/);
    const throwing = save(write("atMostOneLeads()", `step: () => { throw new Error("no step"); },`));
    expect((await run(`matrix ${throwing} ${options}`)).status).toBe(2);
    const count = `step: (_, state) => [{ ...state, count: (state.count ?? 0) + 1 }, setTimer("beat")],`;
    const endless = `${save(write("atMostOneLeads(everythingBut())", count) + untracked)} ${options} --max-states 200`;
    const { status, out } = await run(`matrix ${endless}`);
    expect([status, out.replaceAll("\n", " ")]).toEqual([3, expect.stringContaining("options leave is unfinished")]);
    for (const [asked, expected] of Object.entries({ [endless]: 3, [`${file} ${options} --crisis calm`]: 0 })) {
      writeFileSync(join(directory, "rest.json"), (await run(`matrix ${asked} --shard 1/1 --json`)).out);
      expect((await run("merge rest.json")).status).toBe(expected);
    }
  });

  const crashFree = `kit.always("no crash", ({ faults }) => faults.crashes === 0)`;
  const partly = "--crisis crash-and-return --restarts 0 --safe";

  test("a promise that the remaining faults break still fails the matrix", async () => {
    const lock = saveLock({ claims: crashFree });
    expect(await tabulate(`${lock} ${partly}`)).toEqual([1]);
    expect(await tabulate(`${lock} ${partly} --crisis calm --junit broken.xml`)).toEqual([1, "one, holds"]);
    expect(read("broken.xml")).toContain("<failure");
    const { out } = await run(`matrix ${lock} ${partly}`);
    const command = out.trimEnd().split("\n").at(-1)!.replace("npx interregnum ", "");
    expect([command, (await run(command)).status]).toEqual([expect.stringMatching(/^check /), 1]);
  });

  test("it also fails an expected table, until the table accepts it", async () => {
    const source = read(saveLock({ claims: crashFree }));
    const compare = async (text: string, more = ""): Promise<number> => {
      // A module is imported only once, so each version has its own file.
      return (await run(`matrix ${save(text)} ${partly} --crisis calm --expect partly.json${more}`)).status;
    };
    expect(await compare(source.replace("crashes === 0", "crashes < 2"), " --update")).toBe(0);
    expect(await compare(source)).toBe(1);
    expect(await compare(source, " --update")).toBe(0);
    expect(await compare(source)).toBe(0);
  });

  test("a table that has answers in the row does not pass, and a broken promise fails it", async () => {
    const asked = "--crisis crash-and-return --restarts 0 --crashing 2,3 --expect guarding.json";
    const lock = saveLock({ claims: "kit.atMostOneLeads([calm, leaderCrash, crashAndReturn])" });
    await run(`matrix ${lock} --crisis leader-crash --crashing 2,3 --expect guarding.json --update`);
    const earlier = {
      ...JSON.parse(read("guarding.json")),
      options: "--crashing 2,3 --crisis crash-and-return --restarts 0",
    };
    writeFileSync(
      join(directory, "guarding.json"),
      JSON.stringify(earlier).replaceAll("leader crash", "crash and return"),
    );
    const { status, out } = await run(`matrix ${lock} ${asked} --junit guarding.xml`);
    expect([status, out]).toEqual([3, expect.stringContaining("--expect guarding.json --update")]);
    expect(read("guarding.xml")).toContain("<failure");
    const splitting = read(lock).replace("state.owner !== 0 && state.owner !== from", "false");
    expect((await run(`matrix ${save(splitting)} ${asked}`)).status).toBe(1);
  });
});

describe("If --crashing spares some processes under a leader crash", () => {
  // Process 1 always leads, and nobody takes over. In the second model, the terms of the others rise without end.
  const beat = `step: ({ self }, state) => (self === 1 ? [state, setTimer("beat")] : [state]),`;
  const count = `step: (_, state) => [{ ...state, term: state.term + 1 }, setTimer("beat")],`;
  const finite = save(write("atMostOneLeads()", beat));
  const endless = save(write("atMostOneLeads()", count, "epochs: { state: later, message: (message) => message },"));
  const reason = "--crashing rules out a crash of a leader";

  test.each([finite, endless])(
    "every command says if only followers can crash, and no row has an answer (%#)",
    async (file) => {
      const asked = `${file} --crisis leader-crash --crashing 2,3`;
      for (const [command, expected] of Object.entries({ matrix: 3, check: 0 })) {
        const { status, out } = await run(`${command} ${asked}`);
        expect([status, out.replaceAll("\n", " ")]).toEqual([expected, expect.stringContaining(reason)]);
      }
      expect((await run(`docs ${asked} --out followers`)).err).toContain(reason);
    },
  );

  test("the row has its answer if a leader can crash", async () => {
    expect(await tabulate(`${finite} --crisis leader-crash --crashing 1`)).toEqual([1, "one, stuck, holds, violated"]);
    expect(await tabulate(`${saveLock({})} --crisis leader-crash --crashing 3`)).toEqual([
      nothingTested,
      "one, recovers",
    ]);
  });
});

describe("If the options contradict the scenario of a row", () => {
  const lock = saveLock({ claims: "oneLeadsForGood()" });
  const quick = "--safe --max-states 500";

  test("the text, JUnit and the page name that row", async () => {
    const { out } = await run(`matrix ${lock} --crashing 2,3 ${quick} --junit all.xml`);
    const text = out.replaceAll("\n", " ");
    expect(text).toMatch(
      /Not tested under calm, [^:]*partition[^:]*: --crashing rules out that scenario \(crashing says/,
    );
    expect(text).toMatch(/Not tested with these options: store crash, calm, [^.]*paused process[^.]*four nodes\./);
    expect(read("all.xml")).toContain('name="partition, leaders"><skipped message="not tested: --crashing rules');
    const page = await document(`${lock} --crashing 2,3 --max-states 500 --out all`);
    expect(page).toMatch(/Under partition, not tested: .*rules out/);
  });

  test.each([
    ["--crashes 0", "amnesia", "--crashes rules out a crash."],
    ["--restarts 1", "calm", "--restarts rules out that scenario (restarts is 1 and crashes is 0)."],
    ["--nodes 2", "failing link", "--nodes rules out a third process."],
    ["--links 1-2,1-3", "four nodes", "--links rules out a row with another number of processes."],
  ])("with %s, every row is answered or refused", async (options, crisis, words) => {
    const { rows, refused } = JSON.parse((await run(`matrix ${lock} ${options} ${quick} --json`)).out);
    expect(refused).toContainEqual(expect.objectContaining({ crisis, words }));
    expect(rows[0].cells.length + refused.length).toBe(options.startsWith("--nodes") ? 18 : 19);
  });

  test("naming that row is an error", async () => {
    expect((await run(`matrix ${lock} --crashing 2,3 --crisis calm --crisis leader-crash`)).status).toBe(2);
  });

  test("the command that tries every kind of fault leaves such options out", async () => {
    const options = "--crashes 1 --crashing 2,3 --network fifo --timing timely --links 1-2,1-3,2-3 --bound inflight=9";
    const { out } = await run(`check ${lock} ${options}`);
    expect(out.trimEnd()).toMatch(/every kind of fault:\s+npx interregnum matrix \S+ --bound inflight=9$/);
  });
});

describe("With a store", () => {
  describe("a safety promise under a leader crash counts for a crash of the store", () => {
    // The store admits one client. A client that hears nothing from the store leads anyway.
    const file = save(`import { atMostOneLeads, calm, leaderCrash, send, setTimer } from "interregnum";
function serve(state, { type, from }) {
  return type === "receive" ? [{ isTaken: true }, send(from, { isGranted: !state.isTaken })] : [state];
}
function apply(state, { type, message }) {
  if (type === "start") return [state, send(1, {}), setTimer("wait")];
  return type === "receive" ? [{ leads: message.isGranted }] : [{ leads: state.leads ?? true }];
}
export default {
  store: 1,
  claims: [atMostOneLeads([calm, leaderCrash])],
  protocol: {
    name: "impatient",
    init: () => ({}),
    durable: () => null,
    leadership: ({ self }, { leads }) => ({ leader: leads ? self : null }),
    timers: () => ({ wait: 2 }),
    step: ({ self }, state, event) => (self === 1 ? serve : apply)(state, event),
  },
};`);
    const asked = `${file} --crisis store-crash`;

    test("in check and matrix, with their JSON and JUnit", { tags: "gate" }, async () => {
      expect((await run(`check ${file} --crisis leader-crash --claimed`)).status).toBe(0);
      const { status, out } = await run(`check ${asked} --claimed --json --junit safety.xml`);
      expect([status, JSON.parse(out).verdicts[0]]).toMatchObject([1, { verdict: "violated", claimed: true }]);
      expect(read("safety.xml")).toContain("<failure");
      expect(await tabulate(`${asked} --safe --junit safety-rows.xml`)).toEqual([1, "two, violated"]);
      expect(read("safety-rows.xml")).toContain("<failure");
    });

    test("on the page and in an expected table", async () => {
      expect((await run(`docs ${asked} --out safety`)).out).toContain("Violated within");
      await run(`matrix ${asked} --safe --expect safety.json --update`);
      expect(JSON.parse(read("safety.json")).cells).toContainEqual(
        expect.objectContaining({ claim: "at most one leads", answer: "violated" }),
      );
    });
  });

  test("a liveness promise counts for its crash only if the claim names that, in every command", async () => {
    for (const [premise, status, answer] of [
      ["leaderCrash", nothingTested, "(violated)"],
      ["storeCrash", 1, "violated"],
    ] as const) {
      const asked = `${saveLock({ claims: `oneLeadsForGood([calm, ${premise}])` })} --crisis store-crash`;
      expect(await tabulate(asked)).toEqual([status, `one, stuck, ${answer}`]);
      expect((await run(`check ${asked} --claimed`)).status).toBe(status);
      expect((await run(`docs ${asked} --out ${premise}`)).out.includes("Violated within")).toBe(status === 1);
    }
  });

  test.each([
    ["oneLeadsForGood()", "(violated)"],
    [
      `kit.sometimes("a client is down", (w) => w.processes[1].status === "down", { under: [leaderCrash] })`,
      "(not tested)",
    ],
  ])("an expected table fails if it promises more for that crash than the claim does: %s", async (claims, answer) => {
    const line = `matrix ${saveLock({ claims })} --crisis store-crash --expect lapsed.json`;
    await run(`${line} --update`);
    writeFileSync(join(directory, "lapsed.json"), read("lapsed.json").replace(answer, "violated"));
    const { status, out } = await run(`${line} --json`);
    expect([status, JSON.parse(out).differences]).toMatchObject([1, [{ change: "worse" }]]);
  });

  test("recovery and the protocol's own claim assume the same restart, also under amnesia", {
    tags: "gate",
  }, async () => {
    const lock = saveLock({ claims: "oneLeadsForGood([crashAndReturn, amnesia])" });
    const table = await tabulate(`${lock} --crisis leader-crash --crisis crash-and-return --crisis amnesia`);
    expect(table).toEqual([0, "one, recovers, holds", "one, recovers, holds", "two, recovers, holds"]);
  });

  test.each(["crash-and-return", "amnesia"])("the command for a violation under %s assumes it, too", async (crisis) => {
    const claims = `kit.eventuallyAlways("calm again", ({ faults }) => faults.crashes === 0, { under: [crashAndReturn, amnesia] })`;
    const { status, out } = await run(`matrix ${saveLock({ claims })} --crisis ${crisis}`);
    const command = out.trimEnd().split("\n").at(-1)!.replace("npx interregnum ", "");
    expect([status, command]).toEqual([1, expect.stringContaining("--fairness returns=weak")]);
    expect((await run(command)).status).toBe(1);
  });
});

describe("If both the store and its clients may crash", () => {
  const claims = "oneLeadsForGood([calm, leaderCrash, crashAndReturn])";
  const correct = saveLock({ claims });
  const faulty = saveLock({ claims, expires: false });

  test("the row leader crash answers for the clients, and its command shows the broken promise", async () => {
    const options = "--crisis leader-crash --crashing 1,2,3";
    expect(await tabulate(`${correct} ${options}`)).toEqual([0, "one, recovers, holds"]);
    expect(await tabulate(`${faulty} ${options}`)).toEqual([1, "one, stuck, violated"]);
    const { out } = await run(`matrix ${faulty} ${options}`);
    const command = out.trimEnd().split("\n").at(-1)!.replace("npx interregnum ", "");
    expect((await run(`${command} --claimed`)).status).toBe(1);
    expect((await run(`docs ${faulty} ${options} --out any`)).out).toContain("Violated within");
  });

  test("another row shows the violation in brackets, unless a promise is broken", async () => {
    expect(await tabulate(`${correct} --crisis calm --crashes 1`)).toEqual([nothingTested, "one, stuck, (violated)"]);
    expect(await tabulate(`${faulty} --crisis calm --crashes 1`)).toEqual([1, "one, stuck, violated"]);
  });

  test.each(["--crashes 1", "--crisis crash-and-return"])("check %s counts only the promised runs", async (faults) => {
    const judge = async (line: string): Promise<readonly unknown[]> => {
      const { status, out } = await run(`check ${line} ${faults} --json`);
      const [{ verdict, claimed }] = JSON.parse(out).verdicts;
      return [status, verdict, claimed];
    };
    expect(await judge(`${correct} --claimed`)).toEqual([0, "holds", true]);
    expect(await judge(`${faulty} --claimed`)).toEqual([1, "violated", true]);
    expect(await judge(correct)).toEqual([1, "violated", false]);
    expect(await judge(faulty)).toEqual([1, "violated", true]);
  });

  test("a store that stops breaks a promise that names its crash", async () => {
    const lock = saveLock({ claims: "oneLeadsForGood([storeCrash, crashAndReturn])" });
    expect((await run(`check ${lock} --crisis crash-and-return --claimed`)).status).toBe(1);
  });
});

describe("If a model declares epochs", () => {
  const rows = "--crisis calm --crisis leader-crash";

  test("it recovers although no leader has one", async () => {
    expect(await tabulate(`${saveLock({ hasVersion: true })} ${rows}`)).toEqual([
      nothingTested,
      "one, recovers",
      "one, recovers",
    ]);
  });

  test("it does not recover if the leader that stays has a refused one", async () => {
    // Process 2 leads in epoch 1 and steps down. Then process 1 leads for good, in epoch 0.
    const step = `step: ({ self }, state, { type }) => {
      if (type === "start") return [state, ...(self === 2 ? [setTimer("beat")] : [])];
      return type === "timeout" ? [{ ...state, leads: false }, send(1, {})] : [{ ...state, leads: true }];
    }, init: ({ self }) => ({ leads: self === 2, term: self === 2 ? 1 : 0 }),`;
    const file = save(write("", step, "epochs: { state: later, message: (message) => message },"));
    expect(await tabulate(`${file} --crisis calm`)).toEqual([nothingTested, "one, refused"]);
  });
});

test("The table, a comparison and JUnit all warn of a bound that has no room for the fault", async () => {
  // Process 1 hands the lead to process 2, and then sends it a message at every tick. It counts these without end.
  const beats = `step: ({ self }, state, { type }) => {
    if (self !== 1) return [{ ...state, leads: state.leads || type === "receive" }];
    if (type === "start") return [state, setTimer("beat")];
    return [{ ...state, leads: false, term: state.term + 1 }, send(2, {}), setTimer("beat")];
  },`;
  const file = save(write("atMostOneLeads(everythingBut())", beats) + untracked);
  const bounds = "--bound inflight=3 --bound state.term=9";
  const line = `matrix ${file} --safe --crisis late-messages --late-ticks 4 ${bounds} --expect room.json`;
  const table = await run(`${line} --update`);
  const comparison = await run(`${line} --junit room.xml`);
  expect(comparison.status).toBe(3);
  for (const text of [table.out, comparison.out, read("room.xml")])
    expect(text.replaceAll("\n", " ")).toContain("Bounds under late messages: inflight ≤ 3 is too low");
});

test("An open claim changes the status only within its premises", async () => {
  // A process counts without end once it has heard nothing for three ticks, which needs a partition.
  const counting = `timers: () => ({ beat: 1, silence: 3 }), step: ({ self }, state, { timer }) => {
    if (self === 1) return [state, send(2, {}), send(3, {}), setTimer("beat")];
    return [{ ...state, term: state.term + Number(timer === "silence") }, setTimer("silence")];
  },`;
  const statusUnder = async (premises: string): Promise<number> => {
    const file = save(write(`atMostOneLeads(${premises})`, counting) + untracked);
    const [status, , row] = await tabulate(`${file} --crisis calm --crisis partition --safe --max-states 100`);
    expect(row).toMatch(/undecided\)?$/);
    return status;
  };
  expect([await statusUnder("[calm]"), await statusUnder("everythingBut()")]).toEqual([0, 3]);
});

test.each([" --bound term=2", ""])(
  "If no leader is ever replaced, the next command decides the row (%#)",
  async (bound) => {
    // Process 1 always leads. Once it has crashed, the other one stands for election in vain.
    const step = `timers: () => ({ beat: 1, election: 2 }), step: ({ self }, state, { type }) => {
    if (self === 1) return [state, send(2, {}), setTimer("beat")];
    return [{ ...state, term: state.term + Number(type === "timeout") }, setTimer("election")];
  },`;
    const file = save(write("oneLeaderPerEpoch()", step, "bounds: { term: (state) => state.term },") + untracked);
    const { status, out } = await run(`matrix ${file} --nodes 2 --safe --crisis leader-crash${bound}`);
    expect([status, out]).toEqual([3, expect.not.stringContaining("--max-states")]);
    const command = out.trimEnd().split("\n").at(-1)!.replace("npx interregnum ", "");
    expect([command.split(" ")[0], (await run(command)).status]).toEqual(["check", 0]);
  },
);
