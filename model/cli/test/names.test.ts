/** Whatever a user's file calls its parts, no output gets a control character, a line or a CI command from a name. */
import { mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, expect, test } from "vitest";
import { always, type Model, send, setTimer, sometimes, type Vocabulary } from "../../../spec/index.ts";
import { escapeCommands } from "../process/terminal.ts";
import { recorded } from "./fixtures/one-scenario.ts";
import { interregnum, withFile } from "./fixtures/program.ts";

const directory = mkdtempSync(join(tmpdir(), "interregnum-names-"));
afterAll(() => rmSync(directory, { recursive: true }));

const spoil = (name: string): string => `${name}\n¤\r\u001b[31m\u009b\u202e&#27;`;
const unescaped = /\n\s*¤|[^\P{Cc}\n]|\u202e/u;

const [timer, field] = [spoil("timer"), spoil("field")];
type Named = Vocabulary & { State: Readonly<Record<string, unknown>> };
const about = { words: spoil("words"), formula: spoil("formula"), source: spoil("source") };
const model: Model<Named> = {
  protocol: {
    name: spoil("protocol"),
    init: () => ({ role: spoil("role"), [field]: 0 }),
    durable: () => null,
    leadership: () => ({ leader: null }),
    timers: () => ({ [timer]: 1 }),
    step({ self }, state, event) {
      if (event.type === "start") return [state, setTimer(timer)];
      const message = { type: spoil("message"), [field]: new Set([spoil("member")]) };
      return event.type === "timeout" ? [state, send(3 - self, message)] : [{ [field]: 1 }];
    },
  },
  parameters: { [spoil("parameter")]: spoil("value") },
  processName: (process) => spoil(`process ${process}`),
  claims: [
    always<Named, number>(
      spoil("claim"),
      { [spoil("part")]: ({ processes }) => processes.some(({ state }) => state?.[field] === 0) },
      { ...about, history: { name: spoil("history"), words: spoil("words"), initial: 1, next: (value) => value } },
    ),
    always(spoil("untested"), () => true, { witness: sometimes(spoil("witness"), () => false) }),
  ],
};
const algorithms = { own: { model: model as Model, title: spoil("title"), line: "", bounds: {} } };

test.each([
  "check own --nodes 2 --profile --github",
  "check own --nodes 2 --timing asynchronous --trace short",
  "check own --nodes 2 --trace svg",
  "claims own",
  "walks own --nodes 2 --seeds 1",
])("%s", async (line) => {
  const { out, err } = await recorded(line.split(" "), { algorithms, directory });
  expect(out).toContain("\\u000a¤");
  expect(`${out}\n${err}`).not.toMatch(unescaped);
});

test.each(["graph", "junit", "vectors"])("The file of --%s", async (option) => {
  const args = ["check", "own", "--nodes", "2", "--timing", "asynchronous", `--${option}`, option];
  await recorded(args, { algorithms, directory });
  const text = readFileSync(join(directory, option), "utf8");
  expect(text).toContain("¤");
  expect(text).not.toMatch(unescaped);
  if (option !== "vectors") expect(text).not.toContain("&#27;");
});

test("Escaping keeps the meaning of JSON, and the colours of a terminal", () => {
  const value = { "\\##[error]": "::\u009b\u2028😀" };
  const text = escapeCommands(JSON.stringify(value, null, 2), {});
  expect(text).not.toMatch(/##\[|\u009b/);
  expect(JSON.parse(text)).toEqual(value);
  expect(escapeCommands("\u001b[1mbold", { isTTY: true })).toBe("\u001b[1mbold");
});

test("The program prints no command for GitHub but its own annotations", { tags: "long" }, async () => {
  const text = `import { always } from "interregnum";
    export const claims = [always("::notice::claim ##[error]", () => false)];
    export const protocol = { name: "::notice::protocol", init: () => 0, step: () => [0], durable: () => 0,
      leadership: () => ({ leader: null }), timers: () => ({}) };`;
  await withFile("named.mjs", text, async (file) => {
    const { out, err } = await interregnum(["check", file, "--github"]);
    expect(out).toContain("notice::claim");
    expect(out).not.toMatch(/^\s*::|##\[/m);
    expect(err).toMatch(/^::error file=[^\n]*\n$/);
  });
});
