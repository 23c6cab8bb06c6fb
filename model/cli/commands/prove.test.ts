import { mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterEach, describe, expect, test, vi } from "vitest";
import { registry } from "../../catalogue/registry.ts";
import { recorded } from "../test/fixtures/recorder.ts";

afterEach(() => {
  vi.unstubAllEnvs();
});

test("a proof is shown with its actions, an election and the steps of the reducer", { tags: "long" }, async () => {
  const { status, out, err } = await recorded(["prove", "token-ring"]);
  expect({ status, err }).toEqual({ status: 0, err: "" });
  expect(out).toContain(`
                             begin  give  keep  take  learn
  one leader per generation  ✓      ✓     ✓     ✓     ✓
`);
  expect(out).toContain("∀p, q, g: given(g, p) ∧ given(g, q) ⇒ p = q");
  expect(out).toContain("  1. process 1 makes the token of generation 1, which nobody else takes, and\n");
  expect(out.match(/✓ \d processes.*: all [\d,]+ transitions/g)).toHaveLength(3);
  expect(out).toContain("✓ The reducer, tested in 64 generated clusters of 1 to 9 processes");
});

test("a file without a proof is refused", { tags: ["long", "gate"] }, () =>
  inDirectory(async (directory) => {
    writeFileSync(
      join(directory, "own.mjs"),
      `export default { name: "own", init: () => 0, step: (_, state) => [state], durable: () => null,
        leadership: () => ({ leader: null }), timers: () => ({}) };`,
    );
    const { status, err } = await recorded(["prove", "./own.mjs"], { directory });
    expect({ status, err }).toEqual({ status: 2, err: expect.stringContaining("./own.mjs exports no proof") });
  }),
);

/** Writes `own.mjs`, with one initial state and further source text. */
function writeProof(directory: string, states: string, more = ""): void {
  writeFileSync(
    join(directory, "own.mjs"),
    `import { exists, forall, implies, relation, sort, action } from "${new URL("../../../spec/proof/index.ts", import.meta.url)}";
      export const protocol = { name: "own", init: () => "new", durable: () => null,
        step: (_, state) => [state === "doomed" ? "bad" : "done"],
        leadership: () => ({ leader: null }), timers: () => ({}) };
      export const initialStates = ({ processes, parameters }) => [${states}];
      const node = sort("process", "p q");
      const [done, ready] = ["done", "ready"].map((name) => relation(name, [node], "{1} is " + name));
      const facts = ({ process, state }) =>
        ({ done: ["ready", "done"], bad: ["done"] }[state] ?? []).map((name) => [name, process]);
      export const proof = { facts, lasting: ["done", "ready"], specification: {
        name: "own", title: "Own", premises: "None.", sorts: [node], given: [], relations: [done, ready],
        invariants: [{ name: "order", words: "Done is ready.", formula: forall([node], (p) => implies(done(p), ready(p))) }],
        actions: [action("end", [node], "{1} ends", (p) => ({ guard: [], effect: [ready.add(p), done.add(p)] }))],
        succeeds: exists([node], (p) => done(p)) } };
      ${more}`,
  );
}

test.each([
  ["break an invariant", 'processes.map(() => "bad")', 1, "“order” is not true. from initialStates:"],
  ["lead to a step that is no action", 'processes.map(() => "doomed")', 1, "does this. from initialStates:"],
  ["are correct", 'processes.map(() => "done")', 0, "✓ The reducer"],
  ["are correct, and only for three processes", '["done", "new", "new"]', 0, "✓ The reducer"],
  ["fit no cluster", "[]", 2, "initialStates fails"],
])("initial states are compared with the proof: they %s", { tags: "long" }, (_, states, expected, words) =>
  inDirectory(async (directory) => {
    writeProof(directory, states);
    const { status, out, err } = await recorded(["prove", "./own.mjs"], { directory });
    expect((out + err).replace(/\s+/g, " ")).toContain(words);
    expect(status).toBe(expected);
    expect(out.includes("The reducer is tested, not proved.")).toBe(status === 0);
  }),
);

describe("without a part of the proof", () => {
  const args = ["prove", "raft", "--without", "vote: condition 2"];

  test("the smallest counterexample is shown in words and as a picture", { tags: "long" }, async () => {
    const { status, out } = await recorded(args);
    expect(status).toBe(1);
    expect(out).toContain("✗ “vote” does not preserve “one vote per term”\n");
    expect(out).toMatch(/\n {4}step {4}process \d votes in term 0 for process \d\n/);
    expect(out).toMatch(/\n {4}process 1 +votedFor \d +granted \d\n/);
    expect(out).toContain("    broken  No process grants its vote to two candidates in one term.\n");
  });

  test("the JSON has the same counterexample", { tags: ["long", "gate"] }, async () => {
    const { conditions } = JSON.parse((await recorded([...args, "--json"])).out).proofs[0];
    const violated = conditions.filter(({ outcome }: { outcome: string }) => outcome !== "holds");
    expect(violated).toEqual([
      {
        invariant: "one vote per term",
        action: "vote",
        outcome: "violated",
        counterexample: {
          before: expect.any(Array),
          step: expect.stringContaining("votes in"),
          after: expect.any(Array),
        },
      },
    ]);
  });
});

test("the name of an algorithm selects all proofs about it", () =>
  inDirectory(async (directory) => {
    expect((await recorded(["prove", "lease", "--smt", "."], { directory })).status).toBe(0);
    expect(readdirSync(directory).toSorted()).toEqual(["lease", "lease-time"]);
  }));

/** Runs `test` with a new directory, and removes it. */
async function inDirectory(test: (directory: string) => Promise<void>): Promise<void> {
  const directory = mkdtempSync(join(tmpdir(), "interregnum-proofs-"));
  try {
    await test(directory);
  } finally {
    rmSync(directory, { recursive: true });
  }
}

test("the list of claims names the proof of a built-in algorithm, but not for a user's protocol with the same name", () =>
  inDirectory(async (directory) => {
    const proved = "proved     for any number of processes: interregnum prove raft\n";
    const { raft } = registry;
    expect((await recorded(["claims", "raft"], { algorithms: { raft: raft! } })).out).toContain(proved);
    writeFileSync(
      join(directory, "own.mjs"),
      `const protocol = { name: "raft", init: () => 0, step: (_, state) => [state], durable: () => null,
        leadership: () => ({ leader: null }), timers: () => ({}) };
      const claim = { name: "one leader per epoch", kind: "always", words: "", formula: "", under: [], holds: () => true };
      export default { protocol, claims: [claim] };`,
    );
    const { status, out } = await recorded(["claims", "./own.mjs"], { directory });
    expect(status).toBe(0);
    expect(out).not.toContain("proved");
  }));

test("the conditions are written for any SMT solver, and writing them needs none", () =>
  inDirectory(async (directory) => {
    vi.stubEnv("PATH", "");
    const { status, out } = await recorded(["prove", "raft", "--smt", "conditions"], { directory });
    expect({ status, out }).toMatchObject({ status: 0, out: expect.stringContaining("30 files") });
    const folder = join(directory, "conditions", "raft");
    const files = readdirSync(folder);
    const again = await recorded(["prove", "raft", "--smt", "conditions", "--json"], { directory });
    expect(JSON.parse(again.out).files.toSorted()).toEqual(files.map((file) => join(folder, file)).toSorted());
    expect(files).toHaveLength(30);
    expect(files).toContain("vote.one-vote-per-term.smt2");
    for (const file of files) {
      expect(readFileSync(join(folder, file), "utf8")).toMatch(/^\(set-logic UF\)\n[\s\S]*\(check-sat\)\n$/);
    }
  }));

test.each([
  [["prove", "rafd"], "proof-unknown", "Did you mean raft?"],
  [["prove", "raft", "--without", "vote: condition 9"], "part-unknown", "Did you mean"],
  [["prove", "--without", "one vote per term"], "proof-missing", "For example"],
  [["prove", "raft", "--solver", "yices"], "option-choice", "z3-solver"],
  [["prove", "raft", "--solver", "cvc5"], "solver-missing", "npm install --save-dev z3-solver"],
  [["prove", "raft", "--smt", "/dev/null/conditions"], "file-unwritable", "Name a directory"],
])("%j ends with %s and a remedy", async (args, code, remedy) => {
  vi.stubEnv("PATH", "");
  const { status, err } = await recorded(args);
  expect(status).toBe(2);
  expect(err).toContain(`[${code}]`);
  expect(err.replaceAll(/\s+/g, " ")).toContain(remedy);
});

test("a violation of the claim that an own invariant proves is printed", { tags: "long" }, () =>
  inDirectory(async (directory) => {
    const claim = `import { always } from "${new URL("../../../spec/index.ts", import.meta.url)}";
      export const claims = [always("never done", ({ processes }) => processes.every(({ state }) => state !== "done"))];
      proof.specification.invariants[0].proves = "never done";`;
    writeProof(directory, 'processes.map(() => "new")', claim);
    const { status, out } = await recorded(["prove", "./own.mjs"], { directory, width: 400 });
    expect(out).toMatch(/✗ .* In the checker, this is violated/);
    expect(status).toBe(1);
  }),
);

test.each([0, 1])("the initial states of configuration %i are compared with the proof", { tags: "long" }, (bad) =>
  inDirectory(async (directory) => {
    const configurations = `export const configurations = (length) =>
      [0, 1].map((parameters) => ({ processes: Array.from({ length }, (_, i) => i + 1), parameters }));`;
    writeProof(directory, `["new", "new", parameters === ${bad} ? "bad" : "new"]`, configurations);
    expect((await recorded(["prove", "./own.mjs"], { directory })).status).toBe(1);
  }),
);
