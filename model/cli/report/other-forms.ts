/** Writes the files of `check` beside its report, for CI systems and for Graphviz. */
import { resolve } from "node:path";
import type { Model } from "../../../spec/model.ts";
import { type Decision, type Scenario, type StateGraphOptions, stateGraph } from "../../checker/index.ts";
import { dotOf } from "../../output/trace/dot.ts";
import type { Given } from "../options/options.ts";
import type { Terminal } from "../process/terminal.ts";
import { annotationsOf, junitOf } from "./ci.ts";
import type { Told } from "./report.ts";
import type { Advice } from "./summary.ts";
import { writeTrace } from "./trace-output.ts";

/** The options for these files. */
export const otherForms = {
  graph: {
    takes: "word",
    value: "FILE",
    words: "Also write the graph of up to 1,000 states, for Graphviz",
  },
  vectors: {
    takes: "word",
    value: "FILE",
    words: "Also write every distinct step as JSON Lines, to test a port. Implies --to-the-end",
  },
  junit: {
    takes: "word",
    value: "FILE",
    words: "Also write the verdicts as JUnit XML",
  },
  github: { takes: "flag", words: "Also print annotations for GitHub Actions" },
} as const;

type Asked = Given<typeof otherForms>;

/**
 * Writes the graph of all states, if it was requested.
 *
 * @throws InputError if there are too many states, or if the file cannot be written
 */
export function writeGraph(
  { graph: path }: Asked,
  model: Model,
  scenario: Scenario,
  options: StateGraphOptions,
  { directory }: Terminal,
): void {
  if (path === undefined) return;
  const text = dotOf(stateGraph(model, scenario, options), model.protocol.name);
  writeTrace(text, { path, file: resolve(directory, path) }, "--graph");
}

/**
 * Writes the results in the requested formats for CI systems.
 *
 * @param file - the protocol's file, relative to the current directory; `undefined` for a built-in algorithm
 */
export function writeForCi(
  { junit, github }: Asked,
  result: Decision,
  advice: Advice & Pick<Told, "seconds">,
  file: string | undefined,
  terminal: Terminal,
): void {
  if (junit !== undefined) {
    const out = { path: junit, file: resolve(terminal.directory, junit) };
    writeTrace(junitOf(result, advice, advice.seconds), out, "--junit");
  }
  if (github) for (const line of annotationsOf(result, advice, file)) (terminal.annotate ?? terminal.err)(line);
}
