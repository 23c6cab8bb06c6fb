/**
 * `npm run bench -- planner [TEXT]`: runs commands that choose their own searches, in turn with the latest release. It
 * prints their processor time and peak memory, and each answer that differs. It fails if an answer has become weaker.
 * `speed/answers.ts` has the rule.
 *
 * It does the same for a sample of mutants of the bench's elections, and for the museum's bugs without their bounds.
 *
 * All this takes about 45 minutes of processor time. With a text, such as `mutant` or `museum`, it runs only the
 * questions that contain it.
 */
import { ownMatrices, runCommand } from "../../model/bench/checker/commands.ts";
import { registry } from "../../model/catalogue/registry.ts";
import { usualStatesOfACell } from "../../model/checker/decide/index.ts";
import { findMissingRoom } from "../../model/checker/decide/room.ts";
import type * as Checker from "../../model/checker/index.ts";
import { isPath, loadModel } from "../../model/cli/load/load.ts";
import { type Exhibit, exhibits, modelFrom, sourcesOf } from "../../model/museum/index.ts";
import type { Model } from "../../spec/model.ts";
import { findPackage, importEntry, scratch, type Version } from "./packages.ts";
import { release, root } from "./release.ts";
import { type HasRoom, listChanges, type Result } from "./speed/answers.ts";
import { writeMutants } from "./speed/mutants.ts";

/** The answer of one version to a question, and what it has cost. */
interface Measured {
  readonly result: Result;
  readonly cpuSeconds: number;
  readonly megabytes?: number;
}

interface Question {
  readonly name: string;
  load(): Promise<Model>;
  ask(version: Version): Promise<Measured>;
}

function askCommand(command: string): Question {
  const [, , , subject = ""] = command.split(" ");
  return {
    name: command,
    load: async () => (isPath(subject) ? await loadModel(subject, root) : registry[subject]!).model,
    async ask(version) {
      const { output, ...costs } = runCommand(`${command} --json`, findPackage(version));
      return { ...costs, result: JSON.parse(output) };
    },
  };
}

const releasedEffortOfACell = { choice: { goesOnAtLimit: true, statesUntilFailover: 10_000_000 } };

/** The planner must find the bug with the effort of a cell of the matrix. */
function askAboutExhibit(exhibit: Exhibit): Question {
  const load = (): Promise<Model> => modelFrom(sourcesOf(exhibit).buggy, exhibit);
  return {
    name: `museum: ${exhibit.name}`,
    load,
    async ask(version) {
      const { decide } = await importEntry<typeof Checker>(version, "model");
      const model = await load();
      const effort = version === "today" ? ({ effort: "cell" } as const) : releasedEffortOfACell;
      const options = { maxStates: usualStatesOfACell, claims: [exhibit.claim], ...effort };
      const begun = process.cpuUsage();
      const result = decide(model, { ...exhibit.scenario, bounds: {} }, options);
      const { user, system } = process.cpuUsage(begun);
      return { result, cpuSeconds: (user + system) / 1e6 };
    },
  };
}

const commands: readonly string[] = [
  "npx interregnum check raft --crisis calm",
  "npx interregnum check ./dist/model/bench/checker/elections/forgotten-vote.js --crisis calm",
  ...ownMatrices.map(({ name }) => name),
  ...writeMutants(scratch),
];
const all = [...commands.map(askCommand), ...exhibits.map(askAboutExhibit)];
const [text = ""] = process.argv.slice(2);
const questions = all.filter(({ name }) => name.includes(text));
if (questions.length === 0)
  throw new Error(`No question contains “${text}”. There are:\n${all.map(({ name }) => name).join("\n")}`);

function compare(before: number, after: number, unit: string): string {
  return `${before.toFixed(1)} → ${after.toFixed(1)} ${unit} (${(after / before).toFixed(2)} times)`;
}

for (const { name, load, ask } of questions) {
  console.log(name);
  const released = await ask(release).catch((error: Error) => {
    if (!name.includes("mutant") || !error.message.includes("[protocol")) throw error;
    console.log("  It breaks the contract of a protocol, so there is nothing to compare.");
  });
  if (released === undefined) continue;
  const today = await ask("today");
  const memory = released.megabytes === undefined ? "" : `, ${compare(released.megabytes, today.megabytes!, "MB")}`;
  console.log(`  ${compare(released.cpuSeconds, today.cpuSeconds, "processor s")}${memory}`);
  const model = await load();
  const hasRoom: HasRoom = (scenario) => findMissingRoom(model, scenario, model.parameters) === null;
  for (const { question, before, after, isWeaker } of listChanges(released.result, today.result, hasRoom)) {
    console.log(`  ${isWeaker ? "WEAKER" : "stronger"}: ${question}: ${before} → ${after}`);
    if (isWeaker) process.exitCode = 1;
  }
}
