/** What the commands say of a file that declares nothing about its terms, or declares something false. */
import { mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import MarkdownIt from "markdown-it";
import { afterAll, describe, expect, test } from "vitest";
import { type Sketch, writeToy } from "../../tracker/test/toys.ts";
import { type Checked, type Recording, recorded, recordedAsJson } from "./fixtures/one-scenario.ts";

const directory = mkdtempSync(join(tmpdir(), "interregnum-all-terms-"));
afterAll(() => rmSync(directory, { recursive: true }));

/** Writes a toy, and returns the arguments that name it. */
function save(name: string, sketch: Sketch): readonly string[] {
  writeFileSync(join(directory, `${name}.mjs`), writeToy(sketch));
  return [`./${name}.mjs`, "--nodes", "2", "--max-states", "1000"];
}

/** Process 2 follows the terms of process 1, and takes a role in the term 5000. */
const inLateTerm = (role: string): Sketch => ({
  top: `const choose = (term) => (term === 5000 ? "${role}" : "idle");`,
  on: "Round: (_state, { term }) => [{ term, role: choose(term) }]",
});

const following: Sketch = { on: "Round: (state, { term }) => [{ ...state, term }]" };

/** The output has no line breaks, so that a test finds whole sentences. */
async function run(...args: readonly string[]): Promise<Recording> {
  const { out, ...rest } = await recorded(args, { directory });
  return { ...rest, out: out.replaceAll(/\s+/g, " ") };
}

const check = (...args: readonly string[]): Promise<Checked> => recordedAsJson(["check", ...args], { directory });

describe("a correct election", () => {
  test("holds for all terms, and `check` exits with 0", async () => {
    const { status, out } = await run("check", ...save("correct", following));
    expect(status).toBe(0);
    expect(out).toContain("✓ at most one leads: holds for all terms");
    expect(out).toContain("That covers 2 processes without faults.");
    expect(out).not.toContain("proved");
  });

  test("has the verdict `holds` in JSON, with the fields that hold terms", { tags: "long" }, async () => {
    const { status, byClaim } = await check(...save("correct", following));
    expect(status).toBe(0);
    expect(byClaim["at most one leads"]).toMatchObject({ verdict: "holds", trackedFields: ["term"] });
  });

  test("holds only within a bound that the user gives", { tags: "long" }, async () => {
    const { byClaim } = await check(...save("correct", following), "--bound", "state.term=3");
    expect(byClaim["at most one leads"]!.verdict).toBe("holds within bounds");
  });

  test("has a matrix whose result begins with the rows that hold for all terms", { tags: "long" }, async () => {
    const { out } = await run("matrix", ...save("correct", following), "--crisis", "calm", "--crisis", "leader-crash");
    expect(out).toMatch(/\(exit status \d\): the claims of 2 of 2 rows hold for all terms, but it can get stuck/);
  });

  test("has a page that says “all terms”", { tags: "long" }, async () => {
    const pages = join(directory, "pages");
    expect((await run("docs", ...save("correct", following), "--crisis", "calm", "--out", pages)).status).toBe(0);
    const page = readFileSync(join(pages, readdirSync(pages).find((name) => name.endsWith(".md"))!), "utf8");
    expect(page).toMatch(/^\| \*\*calm\*\*.*\| all terms \|/m);
    expect(page).toContain("*All terms* means any number of elections");
  });

  test("has a page that says whose states the search for one term counts", { tags: "long" }, async () => {
    const pages = join(directory, "one-term");
    const file = save("per-epoch", { ...following, claims: "oneLeaderPerEpoch()" });
    expect((await run("docs", ...file, "--crisis", "slow-network", "--out", pages)).status).toBe(0);
    const page = readFileSync(join(pages, readdirSync(pages).find((name) => name.endsWith(".md"))!), "utf8");
    expect(page).toMatch(/^\| \*\*slow network\*\*.*\| \d+ of single processes \|$/m);
  });

  test("may be an unchanged copy of Raft", { tags: ["long", "gate"] }, async () => {
    expect((await run("new", "raft.ts", "--from", "raft")).status).toBe(0);
    const { status, out } = await run("check", "./raft.ts");
    expect(status).toBe(0);
    expect(out).toContain("one leader per epoch: holds for all terms");
  });
});

describe("an expression that the tracker cannot follow", { tags: ["long"] }, () => {
  const site = "in changed.mjs:2 depends on the size of a term";

  test("is named by `--expect` as the reason why a cell is no longer decided", async () => {
    const options = ["--crisis", "calm", "--expect", "table.json"];
    await run("matrix", ...save("unchanged", following), ...options, "--update");
    const { status, out } = await run("matrix", ...save("changed", inLateTerm("tired")), ...options);
    expect(status).toBe(3);
    expect(out).toContain(`\`term === 5000\` ${site}`);
    expect(out).not.toContain("too many states");
  });

  test("is code on the page of `docs`", async () => {
    const pages = join(directory, "changed-pages");
    await run("docs", ...save("changed", inLateTerm("tired")), "--crisis", "calm", "--out", pages);
    const page = readFileSync(join(pages, readdirSync(pages).find((name) => name.endsWith(".md"))!), "utf8");
    expect(new MarkdownIt().render(page)).toContain(`<code>term === 5000</code> ${site}`);
  });
});

test("if the tracker gives up, the report names the expression, its line and the bound", { tags: "long" }, async () => {
  const source = `import votes from "${join(import.meta.dirname, "../../bench/checker/undeclared/votes.ts")}";
    const forget = (voter) => (voter.term === 57_000 ? { ...voter, hasVoted: false } : voter);
    const step = (cluster, voter, event) => votes.protocol.step(cluster, forget(voter), event);
    export default { ...votes, protocol: { ...votes.protocol, step } };`;
  writeFileSync(join(directory, "late.mjs"), source);
  const obstacle = "`voter.term === 57_000` in late.mjs:2 depends on the size of a term";
  const { status, byClaim } = await check("./late.mjs");
  const verdict = byClaim["one leader per epoch"]!;
  expect(status).toBe(3);
  expect(verdict).toMatchObject({ verdict: "holds within bounds", obstacle });
  const { out } = await run("check", "./late.mjs");
  expect(out).toContain(`${obstacle}, so terms were checked up to ${verdict.bounds!["state.term"]}.`);
  expect(out).not.toContain("for all terms");
});

test("a shifted epoch costs only the claim that reads it", { tags: "long" }, async () => {
  const protocol =
    "leadership: ({ self }, { term, role }) => ({ leader: role === 'leader' ? self : null, epoch: term << 8 })";
  const claims = "atMostOneLeads(), oneLeaderPerEpoch()";
  const { status, byClaim } = await check(...save("shifted", { ...following, protocol, claims }));
  expect(status).toBe(3);
  expect(byClaim["at most one leads"]).toMatchObject({ verdict: "holds", trackedFields: ["term"] });
  expect(byClaim["one leader per epoch"]!.verdict).not.toBe("holds");
  expect(byClaim["one leader per epoch"]!.obstacle).toContain("`term << 8` in shifted.mjs");
});

describe("a request that looks at the size of a term", { tags: "long" }, () => {
  const obstacle = "`voter.term >= 100_000` in compact.mjs:2 depends on the size of a term";

  /** Writes an election whose request runs this expression, and returns its path. */
  function saveElection(name: string, compact: string): string {
    const source = `import votes from "${join(import.meta.dirname, "../../bench/checker/undeclared/votes.ts")}";
      const compact = (voter) => (${compact});
      const step = (cluster, voter, event) =>
        event.type === "request" ? [compact(voter)] : votes.protocol.step(cluster, voter, event);
      export default { ...votes, protocol: { ...votes.protocol, step }, requests: () => ["compact"] };`;
    writeFileSync(join(directory, `${name}.mjs`), source);
    return `./${name}.mjs`;
  }

  const saveResetting = (): string =>
    saveElection("compact", "voter.term >= 100_000 ? { ...voter, term: 0, hasVoted: false } : voter");

  test("is named by `check`, which speaks only of runs without requests", async () => {
    const { status, out } = await run("check", saveResetting());
    expect(status).toBe(3);
    expect(out).toContain("To leave them out, add --requests 0.");
    expect(out).toContain("✓ one leader per epoch: holds for all terms without requests");
    expect(out).not.toMatch(/for all terms(?! without requests)/);
    expect(out).toContain("Without requests, your code only compares");
    expect(out).toContain(`With requests, ${obstacle}, so not all terms were checked.`);
  });

  test("is found by the hunt if it does harm in an early term", async () => {
    const early = saveElection("early", "voter.term >= 100 ? { ...voter, term: 0, hasVoted: false } : voter");
    expect((await run("check", early)).status).toBe(1);
  });

  test("gives the cells of `matrix` their ≤", async () => {
    const { out } = await run("matrix", saveResetting(), "--crisis", "calm", "--crisis", "partition");
    expect(out).toMatch(/calm one ≤ .*holds ≤ .*partition fenced ≤ .*holds ≤/);
    expect(out).not.toMatch(/(?<!not decided )for all terms/);
    expect(out).toContain(obstacle);
  });

  test("limits the opening and the evidence of a page", async () => {
    const pages = join(directory, "compact");
    await run("docs", saveResetting(), "--crisis", "partition", "--out", pages);
    const page = readFileSync(join(pages, readdirSync(pages).find((name) => name.endsWith(".md"))!), "utf8");
    expect(page).toContain("Holds: [one leader per epoch](#one-leader-per-epoch) (within bounds)");
    expect(page).toMatch(/\| Checked within bounds in 1 scenario.* Without requests, it holds for all terms\. \|/);
  });

  test("is not suspected in a request that does nothing", async () => {
    const { out } = await run("check", saveElection("idle", "voter"));
    expect(out).toContain("any number of crashes, restarts, requests");
    expect(out).not.toMatch(/without requests|size of a term/i);
  });

  test("leaves a page to say that only some requests were tried", async () => {
    const pages = join(directory, "few");
    await run("docs", saveElection("idle", "voter"), "--crisis", "partition", "--out", pages);
    const page = readFileSync(join(pages, readdirSync(pages).find((name) => name.endsWith(".md"))!), "utf8");
    expect(page).toContain("So can more *requests* from clients or operators than [were tried]");
  });
});

test("a page says that it has left out the requests of a model", { tags: "long" }, async () => {
  const pages = join(directory, "unasked");
  const toy = save("unasked", { ...following, model: 'requests: () => ["go"]' });
  await run("docs", ...toy, "--crisis", "calm", "--crisis", "partition", "--requests", "0", "--out", pages);
  const page = readFileSync(join(pages, readdirSync(pages).find((name) => name.endsWith(".md"))!), "utf8");
  expect(page).toContain("What holds here was checked without *requests* from clients or operators.");
  expect(page).toContain("| Checked for all terms in 1 scenario, without requests. |");
  expect(page).toContain("The check marks are for runs without requests.");
});

describe("a declaration of epochs", { tags: "long" }, () => {
  const shift = "(value, shift) => ({ ...value, term: shift(value.term) })";
  const model = `epochs: { state: ${shift}, message: ${shift}, durable: ${shift}, saturation: 2 }`;

  test("that is true has precedence, and causes no warning", async () => {
    const { status, verdicts, contradiction } = await check(...save("declared", { ...following, model }));
    expect({ status, contradiction }).toEqual({ status: 0, contradiction: undefined });
    expect(verdicts.map(({ trackedFields }) => trackedFields).filter(Boolean)).toEqual([]);
  });

  test("is not used if the code looks at the size of a term, even if no test shows a difference", async () => {
    const { status, out } = await run("check", ...save("harmless", { ...inLateTerm("idle"), model }));
    expect(status).toBe(3);
    expect(out).toContain("The declaration “epochs” is not used, since `term === 5000` in harmless.mjs:2 depends on");
  });

  test("is said to be only tested if the code cannot be followed", async () => {
    const on = "Round: (state, { term }) => (Date.now(), [{ ...state, term }])";
    const { status, out } = await run("check", ...save("dated", { ...following, on, model }));
    expect(status).toBe(0);
    expect(out).toMatch(
      /The declaration “epochs” was only tested with some terms: `Date.now\(\)` in dated.mjs:\d+ uses Date/,
    );
  });

  test("is said to be only tested if a call changes a variable", async () => {
    const sketch = { top: "let heard = 0;", on: "Round: (state, { term }) => (heard++, [{ ...state, term }])" };
    const { out } = await run("check", ...save("counting", { ...following, ...sketch, model }));
    expect(out).toContain("was only tested with some terms: the variable `heard` is no part of a state");
  });

  test("gives no `holds` if the code really answers differently in that term", async () => {
    // A term in a text is no contradiction, and must not hide the one that follows it.
    const on = "Round: (_state, { term }) => (String(term), [{ term, role: choose(term) }])";
    const { status, byClaim, contradiction } = await check(...save("false", { ...inLateTerm("leader"), on, model }));
    expect(contradiction).toBe("`term === 5000` in false.mjs:2 depends on the size of a term");
    expect(byClaim["at most one leads"]!.verdict).not.toBe("holds");
    expect(status).not.toBe(0);
  });
});
