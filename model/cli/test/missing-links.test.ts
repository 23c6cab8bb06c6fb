/** The answers for the places of a missing link may differ in their bounds, and in what they put to the test. */
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, expect, test } from "vitest";
import { recorded } from "./fixtures/recorder.ts";

const directory = mkdtempSync(join(tmpdir(), "interregnum-links-"));
afterAll(() => rmSync(directory, { recursive: true }));

async function run(command: string): Promise<{ status: number; text: string }> {
  const { status, out } = await recorded(`${command} --crisis missing-link`.split(" "), { directory });
  return { status, text: out.replaceAll(/\s+/g, " ") };
}

/** Process 1 hands over to process 2 once. Each follower that it does not reach has a backlog of its own that grows. */
const backlogs = `import { always, missingLink, send, setTimer } from "interregnum";
export const claims = [always("one backlog", (world) => world.processes.every(({ state }) => !(state.a.length && state.b.length)), { under: [missingLink] })];
export const protocol = {
  name: "backlogs",
  init: () => ({ a: [], b: [], turn: 1 }),
  durable: () => null,
  leadership: ({ self }, { turn }) => (self === turn ? { leader: self, epoch: self } : { leader: null }),
  timers: () => ({ beat: 1, patience: 2, turn: 3 }),
  step({ self }, state, { type, timer }) {
    if (timer === "turn") return [{ ...state, turn: 2 }];
    const first = type === "start" ? [setTimer("turn")] : [];
    if (self === 1) return [state, send(2, "beat"), send(3, "beat"), setTimer("beat"), ...first];
    const field = self === 2 ? "a" : "b";
    return [{ ...state, [field]: type === "timeout" ? [...state[field], 0] : [] }, setTimer("patience"), ...first];
  },
};`;

test("An answer names the bounds of all pairs, and its table passes against itself", { tags: "long" }, async () => {
  writeFileSync(join(directory, "backlogs.mjs"), backlogs);
  const { text } = await run("check ./backlogs.mjs --max-states 3000");
  expect(text).toMatch(/--bound state\.a\.length=\d+ --bound state\.b\.length=\d+/);
  const table = "matrix ./backlogs.mjs --max-states 3000 --expect backlogs.json";
  await run(`${table} --update`);
  expect((await run(table)).status).toBe(0);
});

/** The leader gets its epoch by way of processes 2 and 3. If process 2 does not hear it, that leads briefly in a higher one. */
const relayed = `import { send, setTimer } from "interregnum";
export const claims = [];
export const epochs = {
  state: (state, shift) => ({ ...state, base: shift(state.base), own: state.own === null ? null : shift(state.own) }),
  message: (message) => message,
  saturation: 2,
};
export const protocol = {
  name: "relayed",
  init: () => ({ base: 1, own: null, missed: 0 }),
  durable: () => null,
  timers: () => ({ beat: 1, patience: 2 }),
  leadership: ({ self }, { own }) => (own === null ? { leader: self === 1 ? 1 : null } : { leader: self, epoch: own }),
  step({ self }, state, { type }) {
    if (self === 3) return type === "receive" ? [state, send(1, "epoch")] : [state];
    if (self === 1) return type === "receive" ? [{ ...state, own: state.base }] : [state, send(2, "beat"), setTimer("beat")];
    if (type === "start") return [state, send(3, "epoch"), setTimer("patience")];
    if (type === "receive" || state.missed < 3)
      return [{ ...state, missed: type === "receive" ? 0 : state.missed + 1 }, setTimer("patience")];
    return state.own === null ? [{ ...state, own: state.base + 1 }, setTimer("patience")] : [{ ...state, own: null }];
  },
};`;

test("A refused leader counts, although no leader has an epoch for the first pair", { tags: "long" }, async () => {
  writeFileSync(join(directory, "relayed.mjs"), relayed);
  expect((await run("check ./relayed.mjs --recovers --links 1-2,1-3")).status).toBe(0);
  const { status, text } = await run("check ./relayed.mjs --recovers");
  expect(status).toBe(1);
  expect(text).toContain("“process 1 does not stay a refused leader” is violated");
});
