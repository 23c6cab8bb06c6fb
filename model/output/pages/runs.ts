/** The runs in the section of a claim: one of a changed reducer, and one of the reducer as it is. */

import type { Trace } from "../../checker/index.ts";
import { describeLongRun } from "../text/claims.ts";
import { counted, listed } from "../text/words.ts";
import { escapeText, writeBlock, writeCode } from "./markdown.ts";
import { writeQuote, writeReason } from "./reason.ts";
import { tellTrace } from "./story/story.ts";
import { type Break, type Explained, type Explored, listFailures, type SavedRun } from "./subject.ts";

/** Markdown: the picture of a run, with `more` paragraphs below it, and a `story` above it. */
export type ShowRun = (
  trace: Trace,
  title: string,
  more: readonly string[],
  story?: readonly string[],
) => readonly string[];

/** Nobody follows a longer counterexample in a picture. */
const mostSteps = 300;

/** Markdown: a change of the reducer, and the run that follows. */
export function writeBreak(
  { suppose, story, diff, conditions, settings, trace, address, exercise }: Break,
  show: ShowRun,
): readonly string[] {
  const given = settings.length === 0 ? "" : `; with ${settings.map(writeCode).join(", ")}`;
  return [
    `**If the code were wrong.** ${writeReason(suppose)}`,
    writeBlock("diff", diff),
    writeReason(story),
    ...show(trace, "A run of the changed reducer", [
      `Conditions: ${escapeText(conditions)}${given}.${describeEnd(trace)}`,
    ]),
    ...(address === undefined ? [] : [writePlayComment(address)]),
    ...(exercise === undefined ? [] : [writeBlock("sh", exercise.commands.join("\n"))]),
  ];
}

/**
 * Markdown: one counterexample, if the claim is violated anywhere.
 *
 * @param save - adds a trace file to the page, and returns its path
 */
export function writeFailure(
  { claim, predicate, counterexample }: Explained,
  all: readonly Explored[],
  show: ShowRun,
  save: (text: string) => string,
): readonly string[] {
  const failures = listFailures(all, claim.name);
  const shown = failures.find(({ explored }) => explored === counterexample?.explored) ?? failures[0];
  if (shown === undefined) return [];
  const { explored, finding } = shown;
  const command = explored.writeCommand(claim.name);
  const commands = command === null ? [] : [writeBlock("sh", command)];
  const scenario = explored.name === "calm" ? "Without faults" : `In the scenario *${escapeText(explored.name)}*`;
  const premises = finding.claimed ? "**within its premises**" : "outside its premises";
  const where = `**Where it breaks.** ${scenario}, ${explored.isChanged === true ? "with a changed reducer" : premises},`;
  if (counterexample === undefined) return [`${where} it is violated.`, ...commands];
  const { trace, story, needs, address, mayBeLonger, saved, durable } = counterexample;
  const steps = counted(trace.steps.length, "step");
  const told = [writeReason(story ?? ""), escapeText(needs ?? "")];
  const tell = (opening: string): string => [opening, ...told].filter((part) => part !== "").join(" ");
  const about = [claim.reason ?? "", predicate.code, ...predicate.helpers].join("\n");
  const events = story === undefined ? tellTrace(trace, about) : [];
  if (trace.steps.length > mostSteps)
    return [tell(`${where} a counterexample has ${steps}: too many to draw.`), ...events, ...commands];
  const shortest = trace.repeatsFrom === undefined && mayBeLonger !== true ? "shortest " : "";
  const onDisk = durable === undefined ? [] : ["Only this survives a crash:", ...writeQuote(durable)];
  const more = [
    ...(address === undefined ? [] : [writePlayComment(address)]),
    ...(saved === undefined ? commands : writeSavedRun(saved, save(saved.text), command)),
  ];
  return [
    tell(`${where} a ${shortest}counterexample has ${steps}.`) + describeEnd(trace),
    ...show(trace, `A counterexample: ${explored.name}`, more, [...events, ...onDisk]),
  ];
}

function writeSavedRun({ writeCommand }: SavedRun, file: string, search: string | null): readonly string[] {
  return [
    `Play [this run](${file}) step by step${search === null ? "" : ", or search for it again"}:`,
    writeBlock("sh", [writeCommand(file), ...(search === null ? [] : [search])].join("\n")),
  ];
}

/** Markdown: what is known where the claim is undecided, with the first long run. */
export function writeOutlooks({ outlooks = [] }: Explained, show: ShowRun): readonly string[] {
  const ways = outlooks.flatMap(({ fault, run, bounds }) =>
    run ? [] : `*${fault}*${bounds ? ` (${escapeText(bounds)})` : ""}`,
  );
  const lines =
    ways.length === 0
      ? []
      : [`**Where it can recover.** It is undecided, but holds within bounds, under ${listed(ways)}.`];
  const loops = outlooks.filter(({ run }) => run !== undefined);
  const { fault, run } = loops[0] ?? {};
  if (run === undefined) return lines;
  const faults = listed(loops.map((one) => `*${one.fault}*`));
  return [
    ...lines,
    `**A suspected livelock.** A long run seems to violate it under ${faults}. This one is under *${fault}*. ${describeLongRun(run)}`,
    ...(run.trace.steps.length > mostSteps
      ? ["It is too long to draw. `interregnum matrix` with `--trace` prints it."]
      : show(run.trace, `A long run: ${fault}`, [])),
  ];
}

/** A comment with an address in the explorer. A site that contains the explorer turns it into a link. */
export function writePlayComment(address: string): string {
  return `<!-- play: ${encodeURI(address).replaceAll("--", "-%2D")} -->`;
}

function describeEnd({ steps, repeatsFrom }: Trace): string {
  if (repeatsFrom === undefined) return steps.length === 0 ? " The claim is false from the start." : "";
  if (repeatsFrom === steps.length) return " Then nothing happens any more.";
  return ` From step ${repeatsFrom + 1} on, the steps repeat forever.`;
}
