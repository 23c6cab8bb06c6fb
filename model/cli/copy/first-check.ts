/** The options with which a user should check and run a copy. */
import { registry } from "../../catalogue/registry.ts";

/** The default bounds of these algorithms have room for only one election. */
const boundsForFailover: Readonly<Record<string, Readonly<Record<string, number>>>> = {
  "raft-log": { term: 2, log: 2 },
  "raft-production": { term: 2 },
};

/** Switches that are off in a model, and on in the default algorithm of `createElector`. */
const runsWith: Readonly<Record<string, { readonly name: string; readonly gives: string }>> = {
  "raft-production": { name: "transfer", gives: "hand over at close() or on request" },
};

/** A copy of these gets its verdicts for all terms. */
const needsNoBounds: readonly string[] = ["raft"];

/** The runs with requests of these are too many to be decided, so the first check would be no pass. */
const needsNoRequests: readonly string[] = ["zookeeper"];

/** The arguments of a check of one scenario. For most algorithms they include bounds, since a file has none by default. */
export function listCheckOptions(algorithm: string): readonly string[] {
  const usual = needsNoBounds.includes(algorithm) ? {} : registry[algorithm]!.bounds;
  const bounds = { ...usual, ...boundsForFailover[algorithm] };
  return [
    ...listSettings(algorithm),
    ...Object.entries(bounds).flatMap(([name, most]) => ["--bound", `${name}=${most}`]),
    ...(needsNoRequests.includes(algorithm) ? ["--requests", "0"] : []),
  ];
}

function listSettings(algorithm: string): readonly string[] {
  const needed = runsWith[algorithm];
  return needed === undefined ? [] : ["--set", `${needed.name}=true`];
}

/**
 * The lines with the commands that check a copy.
 *
 * @param file - as an argument
 */
export function listCheckAdvice(algorithm: string, file: string): readonly string[] {
  const write = (...words: readonly string[]): string => `  npx interregnum ${words.join(" ")}`;
  const options = listCheckOptions(algorithm);
  const bounded = [
    "",
    "That can take minutes for this algorithm, and leave a promise undecided. These",
    "commands answer within bounds, without faults and under each fault:",
    "",
    write("check", file, "--crisis", "calm", ...options),
  ];
  return [
    write("check", file, ...listSettings(algorithm)),
    ...(options.includes("--bound") ? bounded : []),
    write("matrix", file, ...options),
  ];
}

/** The lines that say which parameters make a copy do what the default algorithm does. */
export function listRunAdvice(algorithm: string): readonly string[] {
  const needed = runsWith[algorithm];
  if (needed === undefined) return [];
  return [
    `To run it in place of the default algorithm, give createElector parameters: { ${needed.name}: true }.`,
    `Otherwise a leader does not ${needed.gives}.`,
    "",
  ];
}
