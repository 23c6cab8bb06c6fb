/** Every way into the checker gives the same verdict. */
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, describe, expect, test } from "vitest";
import { scenarioOf } from "../../catalogue/crises.ts";
import { decide, judge, StepError } from "../../checker/index.ts";
import { checkAllStates } from "../../testing/index.ts";
import { loadModel } from "../load/load.ts";
import { crisisOf } from "../options/scenario.ts";
import { recorded } from "./fixtures/one-scenario.ts";
import { type SmallModel, smallModels } from "./small-models.ts";

const directory = mkdtempSync(join(tmpdir(), "interregnum-verdict-"));
afterAll(() => rmSync(directory, { recursive: true }));

type Outcome = SmallModel["outcome"];

const byStatus: readonly Outcome[] = ["passed", "failed", "throws", "open"];

const run = (line: string) => recorded(line.split(" "), { directory });
const read = (file: string): string => readFileSync(join(directory, file), "utf8");

/** Writes a model to a file, and returns its name without the extension. */
function save(name: string, source: string = smallModels[name]!.source): string {
  const file = name.replaceAll(/\W+/g, "-");
  writeFileSync(join(directory, `${file}.mjs`), source);
  return file;
}

function attempt(call: () => Outcome): Outcome {
  try {
    return call();
  } catch (error) {
    if (error instanceof StepError) return "throws";
    if ((error as { code?: string }).code === "testing-undecided") return "open";
    if (String(error).includes("Violated: ")) return "failed";
    throw error;
  }
}

async function askEveryWay(name: string): Promise<void> {
  const { crisis, outcome } = smallModels[name]!;
  const file = save(name);
  const options = `./${file}.mjs --crisis ${crisis}`;
  // Without a limit, these two search for many seconds before they give up.
  const limit = outcome === "open" ? { maxStates: 3_000 } : {};
  const check = await run(`check ${options}${outcome === "open" ? " --max-states 3000" : ""} --junit ${file}.xml`);
  const docs = await run(`docs ${options} --max-states 3000`);
  const junit = read(`${file}.xml`);
  const { model } = await loadModel(`./${file}.mjs`, directory);
  const { nodes: _, bounds: __, requests: ___, ...faults } = scenarioOf(crisisOf(crisis));
  const found: Readonly<Record<string, Outcome>> = {
    check: byStatus[check.status]!,
    matrix: byStatus[(await run(`matrix ${options} --max-states 3000`)).status]!,
    docs:
      docs.status === 2
        ? "throws"
        : docs.out.includes("Violated")
          ? "failed"
          : docs.out.includes("Undecided")
            ? "open"
            : "passed",
    junit: junit.includes("no step throws")
      ? "throws"
      : junit.includes("<failure")
        ? "failed"
        : junit.includes("<skipped")
          ? "open"
          : "passed",
    decide: attempt(() => judge(decide(model, scenarioOf(crisisOf(crisis)), { maxStates: 3_000 })).outcome),
    checkAllStates: attempt(() => checkAllStates(model, { faults, ...limit }) && "passed"),
  };
  expect(found).toEqual(Object.fromEntries(Object.keys(found).map((way) => [way, outcome])));
}

const isEndless = (name: string): boolean => name.startsWith("terms");

test.for(Object.keys(smallModels).filter((name) => !isEndless(name)))("%s", { tags: "long" }, askEveryWay);
test.for(Object.keys(smallModels).filter(isEndless))("%s", { tags: "long" }, askEveryWay);

describe("what was left out is named:", () => {
  test("the requests that were tried, beside the verdict with --notes", { tags: ["long", "gate"] }, async () => {
    const file = save("a harmless request");
    expect((await run(`check ./${file}.mjs --notes`)).out).toMatch(
      /✓ at most one leads: +holds, also with up to 3 requests/,
    );
    expect((await run(`check ./${file}.mjs --requests 0 --notes`)).out).toMatch(
      /✓ at most one leads: +holds without requests/,
    );
    expect((await run(`matrix ./${file}.mjs --crisis calm --notes`)).out).toContain("The model declares requests, so");
  });

  test("the requests that a violation needs, in a command that shows it", { tags: "long" }, async () => {
    const file = save("two requests that promote");
    expect((await run(`check ./${file}.mjs`)).out).toContain("is violated with --requests 2.");
    expect((await run(`check ./${file}.mjs --requests 0`)).status).toBe(0);
    const { out } = await run(`matrix ./${file}.mjs --crisis calm --nodes 2 --network unordered`);
    const command = /^npx interregnum (.* --claim at-most-one-leads)$/m.exec(out)![1]!;
    expect(command).toContain("--requests 2 --nodes 2 --network unordered");
    expect((await run(command)).status).toBe(1);
  });

  test("the requests that an example needs", async () => {
    expect((await run(`check ./${save("a witness that needs a request")}.mjs`)).out).toContain(
      "“asked” is seen with --requests 1.",
    );
  });

  test("what grows, what was covered, and the mark that would help", { tags: "long" }, async () => {
    const file = save("terms without end, and a claim without a mark");
    const { model } = await loadModel(`./${file}.mjs`, directory);
    expect(decide(model, scenarioOf(crisisOf("calm")), { maxStates: 30_000 })).toMatchObject({
      stopped: "states",
      growth: { field: "term" },
      covered: { bounds: { "state.term": expect.any(Number) } },
      unmarked: ["process 1 is ahead"],
    });
    expect((await run(`matrix ./${file}.mjs --crisis calm --max-states 3000 --relative-epochs`)).status).toBe(0);
  });

  test("declarations that have no effect", async () => {
    const source = smallModels["one leads"]!.source.replace("name:", "requests: () => [1], name:").replace(
      "claims:",
      "invariants: [], claims:",
    );
    const file = save("unused", `${source}\nexport const bounds = {};`);
    const { status, out, err } = await run(`check ./${file}.mjs`);
    const notes = `${out}\n${err}`.replaceAll(/\s+/g, " ");
    for (const words of ['key "invariants" of the model', 'protocol has "requests"', "export bounds"]) {
      expect(notes).toContain(words);
    }
    expect(status).toBe(0);
  });
});

test("the run to an exception is printed, written and replayed", { tags: "long" }, async () => {
  const file = save("an assertion");
  const { status, err } = await run(`check ./${file}.mjs --trace json --trace-out thrown.json`);
  expect([status, err]).toEqual([
    2,
    expect.stringMatching(/who asks\? \[protocol-throws\].*\(1 step, shortest\).*receives ask/s),
  ]);
  expect(await run("replay thrown.json")).toMatchObject({ status: 0, out: expect.stringContaining("receives ask") });
  expect((await run(`replay thrown.json --model ./${save("an answer")}.mjs`)).out).toContain("does not throw any more");
  expect((await run("explore thrown.json --no-open")).err).toContain("interregnum replay thrown.json");
  expect(JSON.parse((await run(`check ./${file}.mjs --json`)).out)).toMatchObject({
    error: { code: "protocol-throws" },
    verdicts: [{ steps: 1 }],
  });
  for (const way of ["--strategy depth", "--strategy walk", "--strategy diagrams", "--reduction"]) {
    expect((await run(`check ./${file}.mjs ${way}`)).err).toContain("(1 step, shortest)");
  }
});

test("a row of the matrix does not contradict itself: a counterexample counts for each claim that it violates", {
  tags: ["long", "gate"],
}, async () => {
  const counting = `import { atMostOneLeads, crises, send, setTimer } from "interregnum";
export default {
  protocol: {
    name: "counting",
    init: ({ self }) => ({ leads: self === 1, silent: 0 }),
    durable: () => null,
    leadership: ({ self }, { leads }) => ({ leader: leads ? self : null }),
    timers: () => ({ beat: 1 }),
    step({ self }, state, { type }) {
      if (type === "receive") return [{ ...state, silent: 0 }];
      if (self === 1) return [state, send(2, "alive"), setTimer("beat")];
      return state.silent > 6 ? [{ ...state, leads: true }] : [{ ...state, silent: state.silent + 1 }, setTimer("beat")];
    },
  },
  claims: [atMostOneLeads(crises.filter(({ name }) => name === "paused process"))],
};`;
  const { status, out } = await run(
    `matrix ./${save("counting", counting)}.mjs --nodes 2 --safe --crisis paused-process`,
  );
  expect([status, out]).toEqual([1, expect.stringMatching(/paused process +two +✗ violated\n\n✗ “at most one leads”/)]);
});

test("the matrix says stuck if only a request leads out, although it takes requests to show two leaders", async () => {
  const { source } = smallModels["two requests that promote"]!;
  const file = save("way out", source.replace('() => ["promote"]', '(process) => (process === 2 ? ["promote"] : [])'));
  const line = `matrix ./${file}.mjs --nodes 2 --crisis leader-crash`;
  expect((await run(line)).out).toMatch(/leader crash +fenced +stuck/);
  expect((await run(`${line} --requests 2`)).out).toMatch(/leader crash +fenced +refused/);
});

test.each([
  ["refused", 1],
  ["stuck", null],
])("the matrix says %s if a request leads there", async (word, epoch) => {
  // Process 1 leads in epoch 5 until it is asked to resign. Then process 2 leads in another epoch, or nobody does.
  const source = `export default {
  protocol: {
    name: "handover",
    init: ({ self }) => (self === 1 ? 5 : null),
    durable: () => null,
    timers: () => ({}),
    leadership: ({ self }, epoch) => (epoch === null ? { leader: null } : { leader: self, epoch }),
    step: (_, state, { type }) =>
      type === "request" ? [null, { type: "send", to: 2, message: "go" }] : [type === "receive" ? ${epoch} : state],
  },
  requests: (process) => (process === 1 ? ["resign"] : []),
  claims: [],
};`;
  const line = `matrix ./${save(`handover ${word}`, source)}.mjs --nodes 2 --crisis calm`;
  expect((await run(line)).out).toMatch(new RegExp(`^calm +one +${word}$.*--requests 1`, "ms"));
  expect((await run(`${line} --requests 0`)).out).toMatch(/^calm +one +recovers/m);
});
