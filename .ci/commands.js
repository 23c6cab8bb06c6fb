// `node .ci/commands.js [--record] [PAGE...]` runs every `npx interregnum` command in the `sh` blocks of these pages, as
// many at once as there are processors. A command must end with the status and the verdict in `.ci/commands.json`, and
// print the lines of a `text` block directly below it. A status alone would not do: a crash and a violated claim both
// end with 1. `--record` writes that file instead; review its diff.
//
// The program that npx would start is started directly: npx itself takes as long as most of the commands, and .ci/run
// has tried it.
import { execFile, spawnSync } from "node:child_process";
import { existsSync, mkdirSync, readdirSync, readFileSync, writeFileSync } from "node:fs";
import { availableParallelism } from "node:os";
import { relative } from "node:path";
import { isDeepStrictEqual, parseArgs } from "node:util";

const started = `"${process.execPath}" model/cli/bin.js`;
const recordFile = ".ci/commands.json";
const recorded = existsSync(recordFile) ? JSON.parse(readFileSync(recordFile, "utf8")) : {};

/** The pages that are checked if none is named: all recorded ones, and those of new algorithms. */
function listPages() {
  const algorithms = readdirSync("docs/algorithms").filter((file) => file.endsWith(".md"));
  return [...new Set([...Object.keys(recorded), ...algorithms.map((file) => `docs/algorithms/${file}`)])];
}

/** The commands of a page, each with the line that runs it here. */
function commandsOf(page, index) {
  const blocks = [
    ...readFileSync(page, "utf8").matchAll(/^```(\w+)[^\n]*\n([\s\S]*?)^```(?:\n\n```text\n([\s\S]*?)^```)?/gm),
  ];
  // If a page shows a protocol in a file, its commands mean that file.
  const own = blocks.find(([, language, code]) => language === "ts" && /^export default\b/m.test(code ?? ""));
  const protocol = `docs/generated/protocol-${index}.ts`;
  if (own !== undefined) {
    mkdirSync("docs/generated", { recursive: true });
    writeFileSync(protocol, own[2] ?? "");
  }
  return blocks
    .filter(([, language]) => ["sh", "bash", "console", "shell"].includes(language ?? ""))
    .flatMap(([, , code = "", output = ""]) =>
      code.split("\n").map((line) => ({ command: line.replace(/^npm ci && | #.*/g, "").trim(), output })),
    )
    .filter(({ command }) => command.startsWith("npx interregnum"))
    .map(({ command, output }) => ({
      page,
      command,
      output: output.split("\n"),
      line: command.replace("npx interregnum", started).replaceAll(/\.\/[\w-]+\.ts\b/g, `./${protocol}`),
    }));
}

/** Runs a command, and gives its exit status, null after a signal, and its output. */
function ended(line) {
  return new Promise((resolve) => {
    const child = execFile("bash", ["-c", line], { timeout: 300_000, maxBuffer: 1 << 26 }, (_error, stdout, stderr) => {
      resolve({ status: child.exitCode, stdout, stderr });
    });
  });
}

/** The verdict of each claim without the length of its trace, the rows of tables with verdicts, and costs. */
function readVerdict(stdout) {
  // A sentence of the note on requests may come to stand at the beginning of a line.
  const ofClaim = /^(?!For what holds)[^:.]+: (holds( within bounds| with probability 1)?|violated|undecided)/;
  const ofTable =
    /^[✓✗] | [✓✗] +([✓✗]|stuck|loops)|( (ok|overlap|livelock|BOTH SIDES|SPLIT BRAIN)\*?){5}$|^messages(, worst case| on average)/;
  return stdout
    .split("\n")
    .map((line) => line.trim().replaceAll(/ +/g, " "))
    .flatMap((line) => ofClaim.exec(line)?.[0] ?? (ofTable.test(line) ? line : []));
}

const { values, positionals } = parseArgs({ options: { record: { type: "boolean" } }, allowPositionals: true });
const pages = positionals.length > 0 ? positionals.map((page) => relative(".", page)) : listPages();
const absent = pages.find((page) => !existsSync(page));
if (absent !== undefined) {
  console.error(
    `There is no page ${absent}. Give its path from the root. If it was moved or deleted, correct ${recordFile}.`,
  );
  process.exit(2);
}
const remedy = "If that is intended, run: node .ci/commands.js --record";

/** What is wrong with the result of a command; `null` if nothing is. */
function findFault({ page, command, output }, result, { stdout, stderr }) {
  if (/^ +at .*:\d+:\d+\)?$/m.test(stderr)) return "it prints the stack of an error";
  if (result.verdict.length === 0 || ![0, 1, 3].includes(result.status)) return "it ends without a verdict";
  const missing = output.find((line) => !stdout.includes(line));
  if (missing !== undefined) return `it does not print: ${missing}`;
  const expected = recorded[page]?.[command];
  if (values.record || isDeepStrictEqual(result, expected)) return null;
  return `it gives ${JSON.stringify(result)}\nrecorded ${JSON.stringify(expected) ?? "is nothing"}\n${remedy} ${page}`;
}

const commands = pages.flatMap(commandsOf);
const left = [...commands];
const results = new Map();

function fail(text) {
  console.log(`FAILED ${text}`);
  process.exitCode = 1;
}

async function work() {
  for (let next = left.shift(); next !== undefined; next = left.shift()) {
    const { status, stdout, stderr } = await ended(next.line);
    const result = { status, verdict: readVerdict(stdout) };
    results.set(next, result);
    const fault = findFault(next, result, { stdout, stderr });
    if (fault === null) console.log(`ok (${status}): ${next.command}`);
    else fail(`(${status}): ${next.command}\n${fault}\n${stdout}${stderr}`);
  }
}

if (spawnSync(process.execPath, [".scripts/prepare.js"], { stdio: "inherit" }).status !== 0) fail("to build");
await Promise.all(Array.from({ length: availableParallelism() }, work));

const found = Object.fromEntries(pages.map((page) => [page, {}]));
for (const one of commands) found[one.page][one.command] = results.get(one);

// A command that is no longer found must not drop out of this check unnoticed.
for (const page of pages) {
  const gone = Object.keys(recorded[page] ?? {}).filter((command) => found[page][command] === undefined);
  if (gone.length > 0 && !values.record) fail(`${page} no longer has: ${gone.join("; ")}\n${remedy} ${page}`);
}
if (commands.length === 0) fail(`there is no command in: ${pages.join(", ")}`);
if (values.record && process.exitCode === undefined) {
  writeFileSync(recordFile, `${JSON.stringify({ ...recorded, ...found }, null, 2)}\n`);
}
