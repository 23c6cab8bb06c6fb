/**
 * `npm run bench -- release`: the commands in the manual of the last release take at most three times its processor
 * time. Their counts of states would be steadier, but they leave out the searches that a command adds by itself.
 *
 * A command fails if it takes more than two processor seconds and exceeds its factor, in two measurements of both sides.
 * It is never compared if it needs a server, a browser, the real clock or a file that its page does not show in full.
 * Neither are `new`, `certificates`, `--resume`, and commands inside a sentence.
 *
 * - `INTERREGNUM_COMMANDS=all` compares over 200 commands, with the whole matrix. That takes hours.
 * - `INTERREGNUM_COMMANDS=prove` compares those that contain this text.
 * - `INTERREGNUM_RELEASE=0.1.0-e04b141` compares with an earlier release.
 */
import assert from "node:assert/strict";
import { readdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { setImmediate } from "node:timers/promises";
import { bundleRelease } from "./build.ts";
import { createProject, findPackage, type Version } from "./packages.ts";
import { type Command, findCommands } from "./speed/commands.ts";
import { compare } from "./speed/compare.ts";
import { type Measurement, measure } from "./speed/measure.ts";
import { latestRelease, type Release, releases } from "./table.ts";

interface Limit {
  readonly factorMax: number;
  readonly reason?: string;
}

const usualLimit: Limit = { factorMax: 3 };

/** Commands that do more on purpose. They are listed by release, so an exception ends with the next one. */
const exceptions: { readonly [release in Release]?: Readonly<Record<string, Limit>> } = {
  "0.2.0": {
    "docs ./appointment.ts": { factorMax: 10, reason: "the page has a row on recovery, which needs its own searches" },
  },
  "0.4.0": {
    "check raft-production --crisis reordered-messages --recovers": {
      factorMax: 8,
      reason: "the first request gets the searches of the matrix, and has 50 times the states of the main search",
    },
  },
};

/** The manual has this only for four processes. With three its own search is short, so an added search stands out. */
const smallCheck: Command = { page: "docs/check/large-models.md", args: "check raft --relative-epochs --symmetry" };

/** The pages whose commands are compared unless INTERREGNUM_COMMANDS is set. They take a few minutes. */
const usualPages: readonly string[] = [
  "README.md",
  "docs/check/checking.md",
  "docs/check/documenting.md",
  "docs/check/large-models.md",
  // After 0.3.0, their commands stand on these pages.
  ...["protocols", "bounds", "documenting", "large-models"].map((page) => `docs/reference/checker/${page}.md`),
  "docs/reference/connectivity.md",
  "docs/algorithms/lelann.md",
  "docs/algorithms/raft.md",
  "docs/algorithms/synod.md",
];

function isUsual({ page, args }: Command): boolean {
  return usualPages.includes(page) && !/^matrix (raft|synod) --breaking-points/.test(args);
}

const { INTERREGNUM_COMMANDS: wanted, INTERREGNUM_RELEASE: named } = process.env;
const release = (named ?? latestRelease) as Release;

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
  return measure(`"${process.execPath}" node_modules/interregnum/model/cli/bin.js ${args}`, cwd, secondsMax);
}

test(`No command does several times the work that it did in version ${release}`, async (context) => {
  assert.ok(release in releases, `INTERREGNUM_RELEASE must be one of: ${Object.keys(releases).join(", ")}`);
  const commands = listCommands();
  assert.ok(commands.length >= (wanted === undefined ? 15 : 1), `only ${commands.length} commands were found`);
  bundleRelease(release, findPackage(release));
  for (const command of commands) {
    await context.test(`interregnum ${command.args}`, (each) => {
      const { factorMax, reason } = exceptions[release]?.[command.args] ?? usualLimit;
      if (reason !== undefined) each.diagnostic(`It may take ${factorMax} times as long: ${reason}`);
      const { isSlower, times } = compare({
        today: () => run(command, "today", todaySecondsMax),
        released: (secondsMax) => run(command, release, secondsMax),
        factorMax,
      });
      each.diagnostic(times);
      const remedy = "If it does more on purpose, add an exception to .ci/releases/speed.ts.";
      assert.ok(!isSlower, `It takes more than ${factorMax} times the processor time: ${times}. ${remedy}`);
    });
    // Measurements block the event loop. Without this turn, Node would print nothing until the last one has ended.
    await setImmediate();
  }
});
