/**
 * `npm run bench -- planner [TEXT]`: runs commands that choose their own searches, in turn with the latest release. It
 * prints their processor time and peak memory, and each answer that differs. It fails if an answer has become weaker.
 *
 * All commands take about half an hour of processor time. With a text, it runs only those that contain it.
 */
import { ownMatrices, runCommand } from "../../model/bench/checker/commands.ts";
import { bundleRelease } from "./build.ts";
import { findPackage } from "./packages.ts";
import { listChanges } from "./speed/answers.ts";
import { latestRelease } from "./table.ts";

const all: readonly string[] = [
  "npx interregnum check raft",
  "npx interregnum check ./dist/model/bench/checker/elections/forgotten-vote.js",
  ...ownMatrices.map(({ name }) => name),
];
const [text = ""] = process.argv.slice(2);
const commands = all.filter((command) => command.includes(text));
if (commands.length === 0) throw new Error(`No command contains “${text}”. There are:\n${all.join("\n")}`);

function compare(before: number, after: number, unit: string): string {
  return `${before.toFixed(1)} → ${after.toFixed(1)} ${unit} (${(after / before).toFixed(2)} times)`;
}

bundleRelease(latestRelease, findPackage(latestRelease));
for (const command of commands) {
  const released = runCommand(`${command} --json`, findPackage(latestRelease));
  const today = runCommand(`${command} --json`);
  const time = compare(released.cpuSeconds, today.cpuSeconds, "processor s");
  console.log(`${command}\n  ${time}, ${compare(released.megabytes, today.megabytes, "MB")}`);
  const changes = listChanges(JSON.parse(released.output), JSON.parse(today.output));
  for (const { question, before, after, isWeaker } of changes) {
    console.log(`  ${isWeaker ? "WEAKER" : "stronger"}: ${question}: ${before} → ${after}`);
    if (isWeaker) process.exitCode = 1;
  }
}
