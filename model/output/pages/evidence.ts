/** What the section of a claim says about its results: where it holds, and where it breaks. */
import type { Trace } from "../../checker/index.ts";
import { actionInWords } from "../text/actions.ts";
import { namesIn } from "../text/names.ts";
import { reasonInWords } from "../text/not-tested.ts";
import { leadersInWords } from "../text/states.ts";
import { changes } from "../text/values.ts";
import { counted, listed } from "../text/words.ts";
import { escapeText, writeBlock, writeFolded, writeList } from "./markdown.ts";
import { type Explained, type Explored, listFailures, listResults, type Result } from "./subject.ts";

/** Markdown: a list of the reasons to believe a claim, and of what they leave open. */
export function writeEvidence({ claim, proof, propertyTest }: Explained, all: readonly Explored[]): string {
  const results = listResults(all, claim.name);
  const having = (verdict: string): readonly Result[] => results.filter(({ finding }) => finding.verdict === verdict);
  const [whole, bounded, open] = [having("holds"), having("holds within bounds"), having("undecided")];
  const countStates = (some: readonly Result[]): string =>
    counted(
      some.reduce((sum, { explored }) => sum + explored.states, 0),
      "state",
    );
  const whyOf = ({ finding: { reason } }: Result): string => escapeText(reasonInWords(reason!));
  const untested = having("not tested");
  const held = [...whole, ...bounded];
  const lines = [
    proof === undefined
      ? held.length > 0 && "**No proof** covers more processes than were explored."
      : `**Proved** ${proof}`,
    whole.length > 0 && `**Explored completely** (${countStates(whole)}): it holds ${nameScenarios(whole)}.`,
    bounded.length > 0 && `**Explored within bounds** (${countStates(bounded)}): it holds ${nameScenarios(bounded)}.`,
    open.length > 0 && `**Undecided** ${nameScenarios(open)}.`,
    ...[...new Set(untested.map(whyOf))].map((why) => {
      return `**Not tested** ${nameScenarios(untested.filter((result) => whyOf(result) === why))}: ${why}.`;
    }),
    propertyTest !== undefined && `**Property-tested** ${propertyTest}`,
    held.length > 0 &&
      claim.witness !== undefined &&
      `**Not trivially true**: wherever it holds, the checker also found its [witness](#what-must-happen), “${escapeText(claim.witness.name)}”.`,
  ];
  return writeList(lines.filter((line) => line !== false)) || "- None: it held in no scenario.";
}

/** The faults by their names, and the number of other scenarios. */
function nameScenarios(results: readonly Result[]): string {
  const faults = results.filter(({ explored }) => explored.isFault).map(({ explored }) => explored.name);
  const others = results.length - faults.length;
  const named = faults.filter((name) => name !== "calm");
  const parts = [
    ...(named.length < faults.length ? ["without faults"] : []),
    ...(named.length === 0 ? [] : [`under ${listed(named.map((name) => `*${name}*`))}`]),
    ...(others === 0 ? [] : [`in ${counted(others, "[further scenario", "[further scenarios")}](#further-scenarios)`]),
  ];
  return parts.length < 2 ? parts.join("") : `${parts.slice(0, -1).join(", ")}, and ${parts.at(-1)}`;
}

/**
 * Markdown: where a claim is violated, and one counterexample.
 *
 * @param picture - the path of the counterexample's picture, unless it is too long for one
 */
export function writeFailures(explained: Explained, all: readonly Explored[], picture?: string): readonly string[] {
  const { claim, counterexample } = explained;
  const failures = listFailures(all, claim.name);
  if (failures.length === 0) {
    const isLimited = listResults(all, claim.name).some(({ finding }) => !finding.claimed);
    const warning = isLimited ? " Outside its premises, more faults or more processes may still break it." : "";
    return [`**Where it breaks.** No counterexample was found in what was explored.${warning}`];
  }
  const inOrder = listResults(all, claim.name).filter(({ finding }) => finding.verdict === "violated");
  const defects = inOrder.filter(({ finding }) => finding.claimed);
  const expected = inOrder.filter(({ finding }) => !finding.claimed);
  const where = [
    "**Where it breaks.**",
    ...(defects.length === 0 ? [] : [`**Within its premises, it is violated** ${nameScenarios(defects)}.`]),
    ...(expected.length === 0 ? [] : [`Outside its premises, it is violated ${nameScenarios(expected)}.`]),
  ].join(" ");
  const shown = counterexample?.explored ?? failures[0]!.explored;
  const command = shown.writeCommand(claim.name);
  const commands = command === null ? [] : [writeBlock("sh", command)];
  if (counterexample === undefined) return [where, ...commands];
  const { trace, story, address } = counterexample;
  const scenario = shown.name === "calm" ? "Without faults" : `In the scenario *${escapeText(shown.name)}*`;
  if (picture === undefined) {
    return [
      where,
      `${scenario}, a counterexample has ${counted(trace.steps.length, "step")}: too many to draw.`,
      ...commands,
    ];
  }
  return [
    where,
    `${scenario}, a ${trace.repeatsFrom === undefined && counterexample.mayBeLonger !== true ? "shortest " : ""}counterexample has ${counted(trace.steps.length, "step")}.${describeEnd(trace)}${story === undefined ? "" : ` ${escapeText(story)}`}`,
    `![Sequence diagram of the counterexample](${picture})`,
    ...(address === undefined ? [] : [writePlayComment(address)]),
    ...(trace.steps.length === 0 ? [] : [writeFolded("The steps in words", listSteps(trace))]),
    ...commands,
  ];
}

/** A comment with an address in the explorer. A site that contains the explorer turns it into a link. */
export function writePlayComment(address: string): string {
  return `<!-- play: ${encodeURI(address).replaceAll("--", "-%2D")} -->`;
}

function describeEnd({ steps, repeatsFrom }: Trace): string {
  if (repeatsFrom === undefined) return steps.length === 0 ? " The claim is false from the start." : "";
  if (repeatsFrom === steps.length) return " Then nothing happens any more.";
  return ` From step ${repeatsFrom + 1} on, they repeat forever.`;
}

function listSteps(trace: Trace): string {
  const names = namesIn(trace);
  const lines = trace.steps.map(({ step, action, after }, i) => {
    const before = trace.steps[i - 1]?.after ?? trace.initial;
    const [was, is] = [before, after].map(({ processes }) =>
      "process" in action ? processes.find(({ process }) => process === action.process)?.state : undefined,
    );
    const changed = was === undefined || is === undefined ? [] : changes(was, is);
    const leaders = leadersInWords(after, names);
    const parts = [
      actionInWords(action, names) + (changed.length === 0 ? "" : ` (${changed.join("; ")})`),
      ...(leaders === leadersInWords(before, names) ? [] : [`Now ${leaders}`]),
    ];
    return `${step}. ${escapeText(parts.join(". "))}`;
  });
  return lines.join("\n");
}
