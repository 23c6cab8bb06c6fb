import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, expect, test } from "vitest";
import type { Terminal } from "../../process/terminal.ts";
import { type Recording, recorded } from "../../test/fixtures/recorder.ts";

const directory = mkdtempSync(join(tmpdir(), "interregnum-epochs-"));
afterAll(() => rmSync(directory, { recursive: true }));
let files = 0;

/** Process 1 leads, and begins term after term. Only a request makes it send `note`. */
function writeModel({ next = "s.term + 1", disk = "s.term", epochs = "", top = "" } = {}): string {
  const file = `./model-${++files}.mjs`;
  const code = `const send = (message) => ({ type: "send", to: 2, message });
const wait = { type: "setTimer", timer: "next" };
${top}
export default { ${epochs} claims: [], requests: () => ["note"], protocol: {
  name: "renewals",
  init: (_, term) => ({ term: term ?? 0, limit: 500 }),
  durable: (s) => ${disk},
  leadership: (_, s) => ({ leader: 1, epoch: s.term }),
  timers: () => ({ next: 1 }),
  step({ self }, s, { type, message }) {
    if (self !== 1) return [{ ...s, term: Math.max(s.term, message?.term ?? s.term) }];
    if (type === "request") return [s, send({ note: s.term })];
    return type === "start" ? [s, wait] : [{ ...s, term: ${next} }, send({ term: s.term }), wait];
  },
} };`;
  writeFileSync(join(directory, file), code);
  return file;
}

const small = ["--nodes", "2", "--requests", "0"];
const bounded = [...small, "--bound", "state.term=3"];

function check(file: string, options = bounded, terminal: Partial<Terminal> = {}): Promise<Recording> {
  return recorded(["check", file, "--recovers", "--notes", ...options], { directory, width: 1_000, ...terminal });
}

test("The printed declaration decides recovery when it is pasted", { tags: ["long", "gate"] }, async () => {
  const { status, out } = await check(writeModel());
  expect(status).toBe(3);
  const [epochs] = /^ {2}epochs: \{$.*?^ {2}\},$/ms.exec(out)!;
  expect(epochs).toContain("shift(m.note)");
  expect(epochs).toContain("saturation: 2");
  expect(epochs).not.toContain("limit");
  expect(out).toContain("not proved");
  expect((await check(writeModel({ epochs }), small)).status).toBe(0);
  expect((await check(writeModel({ epochs }))).out).not.toContain("paste");
});

test.each([
  ["raises its term by 2", { next: "s.term + 2" }, "epochs: {", "saturation"],
  ["takes only odd terms", { next: "s.term + 1 + (s.term % 2)" }, "period: (size) => size", "saturation"],
  ["forgets its term", { disk: "null" }, "only in scenarios without restarts", "durable:"],
  ["treats one term specially", { next: "s.term + (s.term === 9 ? 2 : 1)" }, "found none", "epochs: {"],
  ["hangs in high terms", { next: "(() => { while (s.term > 1e9); })() ?? s.term + 1" }, "found none", "epochs: {"],
  ["throws beyond the bound", { next: "s.term > 9 ? s.no.field : s.term + 1" }, "undecided", "epochs: {"],
])("A protocol that %s gets only what passes the tests", { tags: "long" }, async (_what, parts, shown, absent) => {
  const { status, out } = await check(writeModel(parts));
  expect(status).toBe(3);
  expect(out).toContain(shown);
  expect(out).not.toContain(absent);
});

test("The advice is the same if the program gets no processor for three seconds", { tags: "long" }, async () => {
  const top = `let hasStalled = false;
function stall(term) {
  if (hasStalled || term < 1e9) return;
  hasStalled = true;
  Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 3_000);
}`;
  const { out } = await check(writeModel({ top, next: "stall(s.term) ?? s.term + 1" }));
  expect(out).toContain("saturation: 2,");
});

test("The matrix prints the declaration too, but not into JSON", { tags: ["long", "gate"] }, async () => {
  const command = ["matrix", writeModel(), "--crisis", "calm", "--notes", ...bounded];
  const text = await recorded(command, { directory });
  const json = await recorded([...command, "--json"], { directory });
  expect(text.out).toContain("epochs: {");
  expect(JSON.parse(json.out)).toHaveProperty("rows");
  expect(text.status).toBe(json.status);
});

test.each(["check --recovers", "matrix"])(
  "Without --notes, %s has one line about it",
  { tags: ["long", "gate"] },
  async (command) => {
    const { out } = await recorded([...command.split(" "), writeModel(), "--crisis", "calm", ...bounded], {
      directory,
    });
    expect(out.match(/.*epochs.*/g)).toEqual([expect.stringContaining("--notes prints one to paste")]);
  },
);

test("Ctrl-C after the report ends the tests", async () => {
  const printed: string[] = [];
  const { status } = await check(writeModel(), bounded, {
    out: (text) => void printed.push(text),
    interruptible: (work) => {
      const signal = { aborted: false };
      if (printed.length > 0) setImmediate(() => Object.assign(signal, { aborted: true }));
      return work(signal);
    },
  });
  expect(status).toBe(3);
  expect(printed.join()).not.toContain("keep growing");
});
