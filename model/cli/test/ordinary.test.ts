/** A protocol with a class, a set, a map, `undefined` and mapped imports, through the built program and its files. */
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, describe, expect, test } from "vitest";
import { calmScenario, type Exploration, explore } from "../../checker/index.ts";
import { loadModel } from "../load/load.ts";
import { bundled, type OwnScript } from "../options/own-script.ts";
import { interregnum } from "./fixtures/program.ts";

const directory = mkdtempSync(join(tmpdir(), "interregnum-ordinary-"));
afterAll(() => rmSync(directory, { recursive: true }));
const file = join(directory, "roll.ts");

mkdirSync(join(directory, "lib"));
writeFileSync(join(directory, "tsconfig.json"), '{ "compilerOptions": { "paths": { "@/*": ["./lib/*"] } } }');
writeFileSync(
  join(directory, "lib", "roll.ts"),
  "export class Roll { heard = new Set(); last = undefined; get first() { return [...this.heard][0] ?? null; } }",
);
writeFileSync(
  file,
  `import { atMostOneLeads, broadcast } from "interregnum";
  import { Roll } from "@/roll";
  export const protocol = {
    name: "roll", init: (_, heard = new Set()) => Object.assign(new Roll(), { heard }), durable: ({ heard }) => heard,
    leadership: (_, { first }) => ({ leader: first }), timers: () => ({}),
    step: ({ self, processes }, { heard }, event) => event.type === "start"
      ? [Object.assign(new Roll(), { heard }), ...broadcast(processes, new Map([[self, { note: undefined }]]))]
      : [Object.assign(new Roll(), { heard: new Set([...heard, ...event.message.keys()]), last: event.from })],
  };
  export const claims = [atMostOneLeads()];
  export const plainState = { encode: (state) => ({ ...state }), decode: (data) => Object.assign(new Roll(), data) };`,
);

/** Each process has heard some of three in some order. */
const states = (1 + 3 + 6 + 6) ** 3;

async function check(...args: readonly string[]): Promise<Exploration> {
  const { out, err } = await interregnum(["check", file, "--to-the-end", "--json", ...args]);
  expect(out, err).not.toBe("");
  return JSON.parse(out);
}

describe("an ordinary protocol", { tags: "long" }, () => {
  test("has the same states in threads", async () => {
    expect((await check("--workers", "2")).states).toBe(states);
  });

  test("has the same states after a checkpoint", async () => {
    const kept = join(directory, "roll.kept");
    expect((await check("--max-states", "500", "--checkpoint", kept)).states).toBeLessThan(states);
    expect((await check("--resume", kept)).states).toBe(states);
  });

  test("has traces that can be replayed, and test vectors", async () => {
    const [trace, vectors] = [join(directory, "trace.json"), join(directory, "vectors.jsonl")];
    await interregnum(["check", file, "--trace", "json", "--trace-out", trace, "--vectors", vectors]);
    const { status, out } = await interregnum(["replay", trace]);
    expect([status, out]).toEqual([0, expect.stringContaining("heard: Set {} → Set {1}")]);
    const lines = readFileSync(vectors, "utf8").trimEnd().split("\n");
    // Each process starts, and receives a message in each way to extend its set.
    expect(lines).toHaveLength(3 * (1 + 3 + 6 + 6));
    expect(lines.some((line) => line.includes('"next":{"heard":{"$Set":[3,1,2]},"last":2}'))).toBe(true);
  });

  test("has the same states in the script for the page", async () => {
    const loaded = await loadModel(file, directory);
    let stopping: Promise<() => void> | undefined;
    const result = await new Promise<OwnScript>(
      (resolve) => (stopping = bundled(loaded, { title: "roll", file: "roll" }, resolve)),
    );
    (await stopping)?.();
    const { own } = new Function(`${"script" in result ? result.script : ""}; return interregnumOwn();`)();
    expect(explore(own.model, calmScenario, { toTheEnd: true }).states).toBe(states);
  });
});
