// @module-tag long
/** A livelock in which terms rise, in a protocol that declares nothing. */
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, beforeAll, expect, test } from "vitest";
import { recorded } from "./fixtures/one-scenario.ts";

const directory = mkdtempSync(join(tmpdir(), "interregnum-loops-"));
afterAll(() => rmSync(directory, { recursive: true }));
let files = 0;

/** Two processes with equal timers outbid each other in every term, until the second one `yields`. */
function saveRivals(yields: string, epoch = "term"): string {
  const file = `./rivals-${files++}.mjs`;
  const text = `import { cancelTimer, oneLeadsForGood, send, setTimer } from "interregnum";
    function step({ self }, state, { type, from, message }) {
      const { term, role } = state;
      if (type === "start") return [state, setTimer("wait")];
      if (type === "timeout") {
        if (role === "leader" || (self === 2 && ${yields})) return [state];
        return [{ term: term + 1, role: "bidder" }, send(3 - self, { type: "Bid", term: term + 1 }), setTimer("wait")];
      }
      if (message.type === "Yes") return [message.term === term ? { term, role: "leader" } : state];
      if (message.term <= term) return [state];
      return [{ term: message.term, role: "voter" }, send(from, { type: "Yes", term: message.term }), cancelTimer("wait")];
    }
    export default {
      claims: [oneLeadsForGood()],
      protocol: {
        name: "rivals",
        init: () => ({ term: 0, role: "voter" }),
        durable: () => null,
        leadership: ({ self }, { term, role }) => ({ leader: role === "leader" ? self : null, epoch: ${epoch} }),
        timers: () => ({ wait: 2 }),
        step,
      },
    };`;
  writeFileSync(join(directory, file), text);
  return file;
}

async function run(...words: readonly string[]): Promise<{ readonly status: number; readonly text: string }> {
  const { status, out, err } = await recorded(words, { directory });
  return { status, text: `${out} ${err}`.replaceAll(/\s+/g, " ") };
}

const pair = ["--nodes", "2", "--max-states", "20000"];

test.each(["term", "term * 2 + self - 1"])("is a violation, with the epoch %s", async (epoch) => {
  const { status, text } = await run("check", saveRivals("false", epoch), ...pair);
  expect(text).toContain("a livelock");
  expect(status).toBe(1);
});

test("is none if it ends in a term that no search reaches", async () => {
  const { status, text } = await run("check", saveRivals("term === 1e6"), ...pair);
  expect(text).toContain("may loop");
  expect(status).toBe(3);
});

beforeAll(() => run("check", saveRivals("false"), ...pair, "--trace", "json", "--trace-out", "loop.json"), 60_000);

test("has a trace that can be replayed", async () => {
  const { status, text } = await run("replay", "loop.json");
  expect(text).toContain("each time with all epochs higher by");
  expect(status).toBe(0);
});

test.each([
  ["term % 7 === 6", "is not the one after step"],
  ["term >= 1000", "`term >= 1000` in"],
])("is not replayed once a process yields if %s", async (yields, reason) => {
  const { status, text } = await run("replay", "loop.json", "--model", saveRivals(yields));
  expect(text).toContain(reason);
  expect(status).toBe(1);
});
