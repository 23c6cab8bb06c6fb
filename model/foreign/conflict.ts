/** The errors for two answers that cannot both be right. */
import { ProgramError } from "../checker/semantics/foreign.ts";
import { type Answer, listDifferences } from "./answer.ts";
import { type Question, shorten } from "./program.ts";

/** A question with its answer. */
export type Exchange = readonly [question: Question, answer: Answer];

/** The error for two answers to one question. */
export function describeImpurity([question, first]: Exchange, second: Answer): ProgramError {
  const lines = [
    "answered differently the second time",
    "Make a new process for each question. Use no clock, no random numbers and no threads. Sort what comes from a hash table.",
    `cluster   ${shorten(question.cluster)}`,
    ...["run", ...listRun(question)],
    ...["first answer", ...listAnswer(first, second), "second answer", ...listAnswer(second, first)],
  ];
  return new ProgramError("program-impure", lines.join("\n"));
}

/**
 * The error for two runs that have the same dump, and differ all the same.
 *
 * @param when - where they have that dump
 */
export function describeGap(dump: string, when: string, one: Exchange, other: Exchange): ProgramError {
  const list = (name: string, [question, answer]: Exchange, [, rival]: Exchange): readonly string[] => [
    `${name}, in ${shorten(question.cluster)}`,
    ...listRun(question),
    "answers",
    ...listAnswer(answer, rival),
  ];
  const restores = [one, other].some(([{ state }]) => state !== undefined) ? ", and restore it from there" : "";
  const lines = [
    `leaves something out of its dump: two runs have the same dump ${when}, and their answers differ`,
    `Add to the dump what the process remembers of these runs${restores}.`,
    `dump      ${shorten(dump)}`,
    ...list("one run", one, other),
    ...list("the other run", other, one),
  ];
  return new ProgramError("program-dump", lines.join("\n"));
}

function listRun({ state, durable, events }: Question): readonly string[] {
  const rows: [event: string, times: number][] = [];
  for (const event of events) {
    if (rows.at(-1)?.[0] === event) rows.at(-1)![1]++;
    else rows.push([event, 1]);
  }
  const from = state !== undefined ? `from the state ${state}` : `boot with ${durable ?? "an empty disk"}`;
  const lines = [from, ...rows.map(([event, times]) => (times === 1 ? event : `${event}, ${times} times`))];
  if (lines.length > 200) lines.splice(100, lines.length - 200, `… ${lines.length - 200} more`);
  return lines.map((line) => `  ${shorten(line)}`);
}

/** The parts of an answer that differ from another. */
function listAnswer(answer: Answer, rival: Answer): readonly string[] {
  if ("panic" in answer) return [`  a panic: ${shorten(answer.panic.split("\n")[0]!)}`];
  return listDifferences(answer, rival).map((name) => {
    if (name === "panic" || "panic" in rival) return "  no panic";
    // Of a long text, the place of the first difference.
    let same = 0;
    while (answer[name][same] === rival[name][same]) same++;
    return `  ${name} ${shorten(same < 200 ? answer[name] : `… ${answer[name].slice(same - 100)}`)}`;
  });
}
