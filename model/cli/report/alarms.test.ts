/** The first sentence of a result names two leaders, a deadlock or a livelock, whichever claims were checked. */
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, expect, test } from "vitest";
import { registry } from "../../catalogue/registry.ts";
import { recorded } from "../test/fixtures/one-scenario.ts";

const directory = mkdtempSync(join(tmpdir(), "interregnum-alarms-"));
afterAll(() => rmSync(directory, { recursive: true }));

async function run(line: string): Promise<{ status: number; text: string }> {
  const { status, out } = await recorded(line.split(" "), { algorithms: registry, directory });
  return { status, text: out.replaceAll(/\s+/g, " ") };
}

/** Each process leads from its start, if `leads` says so. */
function save(name: string, { leads = "true", epoch = "undefined", claims = "" }): string {
  const text = `import { always, atMostOneLeads, oneLeaderPerEpoch } from "interregnum";
export default {
  protocol: {
    name: "eager",
    init: () => false,
    step: ({ self }) => [${leads}],
    durable: () => null,
    leadership: ({ self }, leads) => (leads ? { leader: self, epoch: ${epoch} } : { leader: null }),
    timers: () => ({}),
  },
  claims: [${claims}],
};`;
  writeFileSync(join(directory, `${name}.mjs`), text);
  return `./${name}.mjs`;
}

const splitBrain = "two processes can lead at once, and no epoch tells them apart";

test.each([
  ["none", "", "Undecided", 3],
  ["other", 'always("true", () => true)', "Passed", 0],
])("A split brain is named although no claim is about it: %s", async (name, claims, label, expected) => {
  const file = save(name, { claims });
  const { status, text } = await run(`check ${file}`);
  expect(status).toBe(expected);
  expect(text).toContain(`${label} (exit status ${expected}): ${splitBrain};`);
  const [, next] = /npx interregnum (check .*\S)/.exec(text)!;
  expect(await run(next!)).toMatchObject({ status: 1, text: expect.stringContaining("at most one leads: violated") });
});

test.each([
  ["one-leader", { leads: "self === 1" }],
  ["fenced", { epoch: "self" }],
])("There is no such warning for a protocol without a split brain: %s", async (name, changes) => {
  expect((await run(`check ${save(name, changes)}`)).text).not.toContain("two processes");
});

test("Two leaders of one epoch stand before the count of the violated claims, and come next in a matrix", async () => {
  const claims = 'always("nobody leads", ({ processes }) => !processes[0].state), oneLeaderPerEpoch()';
  const file = save("twice", { epoch: "1", claims });
  expect((await run(`check ${file}`)).text).toContain(
    "Failed (exit status 1): two processes can lead in the same epoch; 2 claims are violated",
  );
  expect((await run(`matrix ${file} --crisis calm --safe`)).text).toContain(
    "Next, see the run that violates “one leader per epoch”",
  );
});

test.each([
  ["bully --crisis missing-link", "it can get stuck, and never have exactly one leader again;"],
  ["raft --crisis missing-link --requests 0", "a run can go on forever without one lasting leader (a livelock);"],
])("check %s --recovers says how it fails", { tags: ["long", "gate"] }, async (call, finding) => {
  expect((await run(`check ${call} --recovers`)).text).toContain(`Failed (exit status 1): ${finding}`);
});

test("The matrix of an algorithm begins with its default parameters, and warns only of those", {
  tags: "long",
}, async () => {
  const { text } = await run("matrix token-ring");
  expect(text).toMatch(/^token-ring: /);
  expect(text).toContain("Warning: it can fail to recover under slow network.");
});
