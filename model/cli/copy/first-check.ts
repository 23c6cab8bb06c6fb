/** The options with which a user should check a copy. */
import { registry } from "../../catalogue/registry.ts";

/** The default bounds of these algorithms have room for only one election. */
const boundsForFailover: Readonly<Record<string, Readonly<Record<string, number>>>> = {
  "raft-log": { term: 2, log: 2 },
  "raft-production": { term: 2 },
};

/** The options that are on by default when a reducer runs, and off in its model. */
const runsWith: Readonly<Record<string, readonly string[]>> = { "raft-production": ["transfer=true"] };

/** A copy of these gets its verdicts for all terms. */
const needsNoBounds: readonly string[] = ["raft"];

/** The arguments after the file's name. For most algorithms they include bounds, since a file has none by default. */
export function listCheckOptions(algorithm: string): readonly string[] {
  const usual = needsNoBounds.includes(algorithm) ? {} : registry[algorithm]!.bounds;
  const bounds = { ...usual, ...boundsForFailover[algorithm] };
  return [
    ...(runsWith[algorithm] ?? []).flatMap((setting) => ["--set", setting]),
    ...Object.entries(bounds).flatMap(([name, most]) => ["--bound", `${name}=${most}`]),
  ];
}
