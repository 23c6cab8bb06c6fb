/** Prints and draws the trace of a failed test, as the command line does. */
import type { Scenario } from "../../spec/scenario.ts";
import type { Trace } from "../checker/semantics/trace-types.ts";
import { counted, printable } from "../output/text/words.ts";
import { type Folding, foldedLines } from "../output/trace/fold/folded-lines.ts";
import { diagramOf } from "../output/trace/svg/diagram.ts";
import { saveDiagram } from "../scheduler/search/save-diagram.ts";
import { listFaults } from "./runs/scenarios.ts";

/** The most steps that an error prints. Each step compares the states of all processes. */
const mostPrinted = 200;

/** A scenario in the words of the options. */
export function describeScenario(scenario: Scenario): string {
  const list = (fields: readonly (readonly [string, unknown])[]): string =>
    `{ ${fields.map(([name, value]) => `${name}: ${JSON.stringify(value)}`).join(", ")} }`;
  const [faults, bounds] = [listFaults(scenario), Object.entries(scenario.bounds)];
  return printable(
    [
      counted(scenario.nodes, "process", "processes"),
      faults.length === 0 ? "no faults" : `faults: ${list(faults)}`,
      ...(bounds.length === 0 ? [] : [`bounds: ${list(bounds)}`]),
    ].join(", "),
  );
}

/** The scenario and the trace. Of a long trace, it shows the end. */
export function printTrace(scenario: Scenario, trace: Trace, listDecisive?: Folding["listDecisive"]): string {
  const { steps, repeatsFrom } = trace;
  const skipped = repeatsFrom === undefined ? Math.max(0, steps.length - mostPrinted) : 0;
  const end = skipped === 0 ? trace : { ...trace, initial: steps[skipped - 1]!.after, steps: steps.slice(skipped) };
  return [
    `  ${describeScenario(scenario)}`,
    ...(skipped === 0 ? [] : [`  The trace begins after ${counted(skipped, "step")}.`]),
    "",
    ...foldedLines(
      end,
      { width: 100, paint: (_, text) => text },
      { whole: "The verdicts in the error's cause have every step.", listDecisive },
    ),
  ].join("\n");
}

/** Draws a trace into a file, if one is given. Returns the lines that say so. */
export function drawTrace(file: string | undefined, heading: string, scenario: Scenario, trace: Trace): string[] {
  if (file === undefined) return [];
  const end = { is: "violated", words: heading } as const;
  return [saveDiagram(file, diagramOf(trace, { heading, about: [describeScenario(scenario)], end }))];
}

/** Prints what has no effect in a test that passes. */
export function warnOfUnused(sentences: readonly string[]): void {
  for (const sentence of sentences) process.emitWarning(`Not used: ${printable(sentence)}`, "InterregnumWarning");
}
