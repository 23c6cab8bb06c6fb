import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { type IncomingMessage, request } from "node:http";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { text } from "node:stream/consumers";
import { afterAll, describe, expect, test } from "vitest";
import { registry } from "../../catalogue/registry.ts";
import { formatWithProof } from "../../matrix/marks.ts";
import type { OwnRow } from "../../matrix/own-row.ts";
import { type Recording, recorded } from "../test/fixtures/one-scenario.ts";
import { exampleProtocol } from "./example-protocol.ts";

const directory = mkdtempSync(join(tmpdir(), "interregnum-explore-"));
afterAll(() => rmSync(directory, { recursive: true }));

/** Runs the command, and interrupts it as Ctrl-C does when `visit` is done. */
async function served(args: readonly string[], visit: (address: string) => Promise<void>): Promise<Recording> {
  const lines: string[] = [];
  return recorded(["explore", "--no-open", ...args], {
    algorithms: registry,
    directory,
    out: (line) => void lines.push(line),
    interruptible: async (work) => {
      await visit(/http:\S+/.exec(lines.join("\n"))![0]);
      return work({ aborted: true });
    },
  });
}

interface Answer {
  readonly status: number;
  readonly headers: IncomingMessage["headers"];
  readonly body: string;
}

function ask(address: string, options: { readonly method?: string; readonly headers?: object } = {}): Promise<Answer> {
  return new Promise((resolve, reject) => {
    const asked = request(address, options as object, (response) => {
      const { statusCode: status = 0, headers } = response;
      text(response).then((body) => resolve({ status, headers, body }), reject);
    });
    asked.on("error", reject).end();
  });
}

/** Connects as a page does. `told` is the first event that it gets. */
async function listen(address: string): Promise<{ readonly told: Promise<string> }> {
  const events = await new Promise<IncomingMessage>((resolve) => {
    // The connection ends with the command.
    request(new URL("/events", address), resolve)
      .on("error", () => {})
      .end();
  });
  events.on("error", () => {});
  const told = new Promise<string>((resolve) => {
    events.on("data", (part) => String(part).includes("event: ") && resolve(String(part)));
  });
  return { told };
}

describe("The page", () => {
  test("is served only on this machine, and only to requests for its own host name", async () => {
    const { status } = await served(["raft"], async (address) => {
      expect(address).toMatch(/^http:\/\/127\.0\.0\.1:\d+\/#raft$/);
      const { port } = new URL(address);
      const page = await ask(address);
      expect(page.body).toContain('<script src="page.js">');
      expect(page.headers["content-security-policy"]).toContain("default-src 'none'");
      expect(page.headers["cross-origin-resource-policy"]).toBe("same-origin");
      for (const file of ["page.js", "page.css", "checker.js", "museum.js"]) {
        expect((await ask(new URL(file, address).href)).status, file).toBe(200);
      }
      expect((await ask(address, { headers: { host: `localhost:${port}` } })).status).toBe(200);
      for (const host of ["example.org", `example.org:${port}`, "127.0.0.1"]) {
        expect((await ask(address, { headers: { host } })).status, host).toBe(403);
      }
      expect((await ask(address, { method: "POST" })).status).toBe(405);
      expect((await ask(new URL("/package.json", address).href)).status).toBe(404);
      const second = await recorded(["explore", "--no-open", "--port", port], { algorithms: registry });
      expect(second).toMatchObject({ status: 2, err: expect.stringContaining("another program uses it") });
    });
    expect(status).toBe(0);
  });

  test("loads a user's own protocol, and reloads it when it is saved", async () => {
    const file = join(directory, "mine.ts");
    writeFileSync(file, exampleProtocol("mine", true));
    await served(["./mine.ts"], async (address) => {
      expect(address).toMatch(/#own$/);
      const { told } = await listen(address);
      const script = async (): Promise<string> => (await ask(new URL("/own.js", address).href)).body;
      expect((await ask(address)).body).toContain('<script src="own.js"></script><script src="page.js">');
      expect(await script()).toMatch(/^function interregnumOwn\(\)/);
      writeFileSync(file, `${readFileSync(file, "utf8")}\nconsole.info("changed");\n`);
      expect(await told).toContain("event: saved");
      expect(await script()).toContain("changed");
    });
  });

  test("decides the row of a user's protocol for all terms, and again when it is saved", { tags: "long" }, async () => {
    await recorded(["new", "copy.ts", "--from", "raft"], { algorithms: registry, directory });
    const file = join(directory, "copy.ts");
    await served(["./copy.ts"], async (address) => {
      const readRow = async (): Promise<OwnRow> => JSON.parse((await ask(new URL("/row.json", address).href)).body);
      const readCalm = async (): Promise<unknown> => (await readRow()).cells[0]?.marks.map(formatWithProof);
      const patience = { timeout: 300_000, interval: 200 };
      await expect.poll(readCalm, patience).toEqual(["fenced", "recovers"]);
      writeFileSync(file, `${readFileSync(file, "utf8")}\nthrow new Error("half written");\n`);
      const ended = { cells: [], isDone: true, problem: expect.stringContaining("half written") };
      await expect.poll(readRow, patience).toEqual(ended);
    });
  });

  test("decides that row with the parameters of --set, and ends it if a step never returns", {
    tags: "long",
  }, async () => {
    const protocol = `export const parameters = { isEndless: false };
export const claims = [];
export const protocol = {
  name: "endless", init: () => 0, durable: () => null, leadership: () => ({ leader: null }), timers: () => ({}),
  step({ parameters }, state) { while (parameters.isEndless); return [state]; },
};`;
    writeFileSync(join(directory, "endless.mjs"), protocol);
    await served(["./endless.mjs", "--set", "isEndless=true"], async (address) => {
      const readRow = async (): Promise<OwnRow> => JSON.parse((await ask(new URL("/row.json", address).href)).body);
      await expect.poll(readRow, { timeout: 300_000, interval: 200 }).toEqual({
        cells: [],
        isDone: true,
        problem: expect.stringMatching(/^endless: step did not return within 10 seconds/),
        options: "--set isEndless=true",
      });
    });
  });

  test("tells a page that is loaded later that the file does not compile", { tags: "long" }, async () => {
    const file = join(directory, "broken.ts");
    writeFileSync(file, exampleProtocol("broken", true));
    await served(["./broken.ts"], async (address) => {
      await expect.poll(async () => (await ask(new URL("/own.js", address).href)).body).not.toBe("");
      const first = await listen(address);
      writeFileSync(file, "export default {{");
      expect(await first.told).toContain("event: problem");
      const reloaded = await listen(address);
      expect(await reloaded.told).toMatch(/event: problem\ndata: .*broken\.ts/);
    });
  });

  test.each([
    ["failing-link", "#raft/failing-link/3"],
    ["crash-and-partition", "#raft/crash-and-partition/3"],
    ["four-nodes", "#raft/calm/4"],
  ])("opens the crisis %s at %s", async (crisis, hash) => {
    const { status } = await served(["raft", "--crisis", crisis], async (address) => {
      expect(new URL(address).hash).toBe(hash);
    });
    expect(status).toBe(0);
  });

  test("loads a trace from a file", async () => {
    const check = ["check", "bully", "--crisis", "partition", "--claim", "at-most-one-leads"];
    await recorded([...check, "--trace", "json", "--trace-out", "trace.json"], { algorithms: registry, directory });
    await served(["trace.json"], async (address) => {
      expect(address).toMatch(/#trace$/);
      const { body } = await ask(new URL("/trace.js", address).href);
      const { algorithm, steps } = JSON.parse(/= (.*);$/.exec(body)![1]!);
      expect([algorithm, steps.length]).toEqual(["bully", 9]);
    });
  });
});

test.each([
  [["--port", "70000"], "Give a number from 1 to 65535"],
  [["buly"], "Did you mean bully?"],
  [["./missing.ts"], "there is no file ./missing.ts"],
  [["missing.json"], "there is no such file"],
])("%j is refused", async (args, remedy) => {
  const { status, err } = await recorded(["explore", "--no-open", ...args], { algorithms: registry, directory });
  expect(status).toBe(2);
  expect(err).toContain(remedy);
});
