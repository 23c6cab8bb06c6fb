/**
 * `npm run bench -- release`: the commands in the manual of the last release take at most three times its processor
 * time. Their counts of states would be steadier, but they leave out the searches that a command adds by itself.
 *
 * A command fails if it takes more than two processor seconds and exceeds that factor, in two measurements of both sides.
 * It is never compared if it needs a server, a browser, the real clock or a file that its page does not show in full.
 * Neither are `new`, `certificates`, `--resume`, and commands inside a sentence.
 *
 * - `INTERREGNUM_COMMANDS=all` compares over 200 commands, with the whole matrix. That takes hours.
 * - `INTERREGNUM_COMMANDS=prove` compares those that contain this text.
 */
import assert from "node:assert/strict";
import { readdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { setImmediate } from "node:timers/promises";
import { createProject, findPackage, type Version } from "./packages.ts";
import { release } from "./release.ts";
import { type Command, findCommands } from "./speed/commands.ts";
import { compare } from "./speed/compare.ts";
import { type Measurement, measure } from "./speed/measure.ts";

const factorMax = 3;

/** The manual has this only for four processes. With three its own search is short, so an added search stands out. */
const smallCheck: Command = {
  page: "docs/reference/checker/large-models.md",
  args: "check raft --relative-epochs --symmetry",
};

/** The options that a step in CHANGELOG.md adds to a released command, so that it asks the same. Empty this at the next release. */
const steps: Readonly<Record<string, string>> = {
  "check raft --nodes 4 --symmetry --relative-epochs": "--requests 0",
  "check raft-production --crisis reordered-messages --recovers --relative-epochs --strategy diagrams --notes":
    "--requests 0",
};

/** The pages whose commands are compared unless INTERREGNUM_COMMANDS is set. They take a few minutes. */
const usualPages: readonly string[] = [
  "README.md",
  ...["protocols", "bounds", "documenting", "large-models"].map((page) => `docs/reference/checker/${page}.md`),
  "docs/reference/connectivity.md",
  "docs/algorithms/lelann.md",
  "docs/algorithms/raft.md",
  "docs/algorithms/synod.md",
];

function isUsual({ page, args }: Command): boolean {
  return usualPages.includes(page) && !/^matrix (raft|synod) --breaking-points/.test(args);
}

const wanted = process.env["INTERREGNUM_COMMANDS"];

/** This only ends a command that runs away. */
const todaySecondsMax = wanted === undefined ? 120 : 3_600;

function listCommands(): readonly Command[] {
  const directory = findPackage(release);
  const files = readdirSync(join(directory, "docs"), { recursive: true }).map((file) => `docs/${file}`);
  const pages = ["README.md", ...files.filter((file) => file.endsWith(".md"))];
  const all = [smallCheck, ...pages.flatMap((page) => findCommands(page, readFileSync(join(directory, page), "utf8")))];
  const chosen = all.filter(wanted === undefined ? isUsual : ({ args }) => wanted === "all" || args.includes(wanted));
  return [...new Map(chosen.map((command) => [command.args, command])).values()];
}

function run({ args, file }: Command, version: Version, secondsMax: number): Measurement {
  const cwd = createProject(version);
  if (file !== undefined) writeFileSync(join(cwd, file.name), file.code);
  const line = version === "today" ? `${args} ${steps[args] ?? ""}` : args;
  return measure(`"${process.execPath}" node_modules/interregnum/model/cli/bin.js ${line}`, cwd, secondsMax);
}

test(`No command does several times the work that it did in version ${release}`, async (context) => {
  const commands = listCommands();
  assert.ok(commands.length >= (wanted === undefined ? 15 : 1), `only ${commands.length} commands were found`);
  for (const command of commands) {
    await context.test(`interregnum ${command.args}`, (each) => {
      const { isSlower, times } = compare({
        today: () => run(command, "today", todaySecondsMax),
        released: (secondsMax) => run(command, release, secondsMax),
        factorMax,
      });
      each.diagnostic(times);
      assert.ok(!isSlower, `It takes more than ${factorMax} times the processor time: ${times}.`);
    });
    // Measurements block the event loop. Without this turn, Node would print nothing until the last one has ended.
    await setImmediate();
  }
});
