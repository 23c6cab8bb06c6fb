// Runs every `npx interregnum` command in the `sh` blocks of the pages named, as
// many at once as there are processors. A command fails if it ends with anything but
// 0 (as claimed), 1 (a claim fails) or 3 (not finished, as with random walks), or if
// it does not print the lines of a `text` block directly below it. The program that
// npx would start is started directly: npx itself takes as long as most of the
// commands, and .ci/run has tried it.
import { execFile } from "node:child_process";
import { existsSync, mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { availableParallelism } from "node:os";

const started = `"${process.execPath}" model/cli/bin.js`;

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
    .flatMap(([, , code = "", output = ""]) => code.split("\n").map((line) => ({ command: line.trim(), output })))
    .filter(({ command }) => command.startsWith("npx interregnum"))
    .map(({ command, output }) => ({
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

const pages = process.argv.slice(2).filter((file) => existsSync(file));
const commands = pages.flatMap(commandsOf);
// Two pages may have the same command.
const left = [...new Map(commands.map((one) => [one.line, one])).values()];
let failures = 0;

async function work() {
  for (let next = left.shift(); next !== undefined; next = left.shift()) {
    const { status, stdout, stderr } = await ended(next.line);
    const missing = next.output.find((line) => !stdout.includes(line));
    const isFine = [0, 1, 3].includes(status) && missing === undefined;
    console.log(`${isFine ? "ok" : "FAILED"} (${status}): ${next.command}`);
    if (isFine) continue;
    if (missing !== undefined) console.log(`it does not print: ${missing}`);
    failures += 1;
    console.log(stdout, stderr);
  }
}

await Promise.all(Array.from({ length: availableParallelism() }, work));
process.exitCode = failures === 0 ? 0 : 1;
