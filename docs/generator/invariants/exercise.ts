/** The commands with which a reader repeats the change of a lesson in a copy of the algorithm. */

import type { Entry } from "../../../model/catalogue/index.ts";
import { registry } from "../../../model/catalogue/registry.ts";
import type { Trace } from "../../../model/checker/index.ts";
import { copyAlgorithm } from "../../../model/cli/copy/copy.ts";
import { withRecoveryClaims } from "../../../model/cli/options/claims.ts";
import { flagsOf } from "../../../model/cli/report/check-command.ts";
import { type DiffLine, difference } from "../../../model/museum/patch.ts";
import type { Exercise } from "../../../model/output/pages/subject.ts";
import { writeClaimOption } from "../../../model/output/text/claim-names.ts";
import { scenarioAsTyped } from "../../../model/output/text/options.ts";
import { plainName } from "../../../model/output/text/words.ts";

/** A change of a source file, and the run in which it violates a claim. */
interface Shown {
  readonly before: string;
  readonly after: string;
  readonly entry: Entry;
  readonly claim: string;
  readonly trace: Trace;
}

const copies = new Map<string, string>();

/** The exercise for a change; `undefined` if the copy lacks its lines, its claim or its setting. */
export function findExercise(algorithm: string, { before, after, entry, claim, trace }: Shown): Exercise | undefined {
  if (!Object.hasOwn(registry, algorithm) || !canBeTyped(algorithm, entry, claim)) return undefined;
  if (!copies.has(algorithm)) copies.set(algorithm, copyAlgorithm(algorithm, "mine"));
  const changed = transferChange(copies.get(algorithm)!, before, after);
  if (changed === undefined) return undefined;
  // Each claim has its own file, so that the changes of a page do not add up.
  const file = `${plainName(claim)}.ts`;
  const relativeEpochs = trace.epochsRise !== undefined;
  const options = scenarioAsTyped({ ...entry.scenario, bounds: {} });
  // The spread is a bound on relative epochs, and a violation is found without it.
  const { spread: _, ...bounds } = entry.scenario.bounds;
  const scenario = { ...entry.scenario, bounds };
  const { model } = registry[algorithm]!;
  const flags = flagsOf({ algorithm: file, model, scenario, parameters: trace.parameters, relativeEpochs });
  // The changed lines alone can occur twice.
  const lines = copies.get(algorithm)!.split("\n");
  const line = changed.split("\n").findIndex((text, index) => text !== lines[index]) + 1;
  return {
    commands: [
      `npx interregnum new ${file} --from ${algorithm}`,
      `# Make the change above in your copy ${file}, where it begins at line ${line}${relativeEpochs ? ". Also uncomment the epochs of its model" : ""}.`,
      `${[`npx interregnum check ./${file}`, ...options].join(" ")}${flags} ${writeClaimOption(claim, model.claims)}`,
    ],
    solution: relativeEpochs ? changed.replace(/\/\/ (?=.*\bepochs: \w+Epochs)/, "") : changed,
  };
}

/** Whether options of `check` can turn the usual model into that of the entry. */
function canBeTyped(name: string, { model, parameters = model.parameters }: Entry, claim: string): boolean {
  const usual = withRecoveryClaims({ ...registry[name]!, name, isBuiltIn: false }).model;
  return (
    usual.claims.some((one) => one.name === claim) &&
    model.initialStates === usual.initialStates &&
    model.configurations === usual.configurations &&
    Object.keys(parameters ?? {}).every((key) => Object.hasOwn(Object(usual.parameters), key))
  );
}

/** Makes a change of a source file in the copy. It takes as many lines around it as are needed to find the place. */
function transferChange(copy: string, before: string, after: string): string | undefined {
  for (const context of [0, 1, 2, 3]) {
    const lines = difference(before, after, context);
    const removed = listPieces(lines, "added");
    const added = listPieces(lines, "removed");
    const isUnique = removed.every((piece) => copy.split(piece).length === 2);
    if (isUnique) return removed.reduce((text, piece, i) => text.replace(piece, () => added[i]!), copy);
  }
  return undefined;
}

/** The texts between the gaps of a difference, without one kind of line. A copy does not export its helpers. */
function listPieces(lines: readonly DiffLine[], without: DiffLine["kind"]): readonly string[] {
  const pieces = [""];
  for (const { kind, text } of lines) {
    if (kind === "gap") pieces.push("");
    else if (kind !== without) pieces[pieces.length - 1] += `${text.replace(/^export /, "")}\n`;
  }
  return pieces;
}
