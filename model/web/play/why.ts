/** Tells what has happened in a run: its faults, and who took or lost the lead. Each sentence is read from the steps. */
import type { Action, Snapshot, Trace } from "../../checker/index.ts";
import { groupInWords, type Names, namesIn } from "../../output/text/names.ts";
import { capitalize, counted, listed } from "../../output/text/words.ts";
import { kindOf } from "./moves.ts";
import { leadersIn } from "./ordinary.ts";
import { epochWordOf, tellAction } from "./words.ts";

/** A step that the story tells. */
interface Event {
  readonly step: number;
  readonly text: string;
  /** Whether it is a fault, a repair or a request. Otherwise only the lead changes. */
  readonly isCause: boolean;
}

/** Of the changes of the lead, only so many are named. */
const mostChanges = 4;

/** The story of the first `count` steps; all by default. */
export function tellRun(trace: Trace, count: number = trace.steps.length): string {
  const names = namesIn(trace);
  const first = leadersIn(trace.initial);
  const all = listEvents(trace, names).filter(({ step }) => step <= count);
  const skipped = all.filter(({ isCause }) => !isCause).slice(0, -mostChanges);
  const events = all.filter((event) => !skipped.includes(event));
  const sentences = events.flatMap((event) => {
    const same = events.filter(({ text, isCause }) => isCause && text === event.text);
    if (same.length < 2) return [`In step ${event.step}, ${event.text}.`];
    return same[0] === event ? [`In steps ${listed(same.map(({ step }) => String(step)))}, ${event.text}.`] : [];
  });
  const opening = `${capitalize(groupInWords(first, names))} ${first.length === 1 ? "leads" : "lead"} from the start.`;
  const omission = `This leaves out ${counted(skipped.length, "earlier change")} of the lead.`;
  return [...(first.length === 0 ? [] : [opening]), ...sentences, ...(skipped.length === 0 ? [] : [omission])].join(
    " ",
  );
}

function listEvents({ initial, steps }: Trace, names: Names): readonly Event[] {
  return steps.flatMap(({ step, action, after }, i) => {
    const isCause = isFault(action) || kindOf(action) === "repair" || action.type === "request";
    const change = describeChange(steps[i - 1]?.after ?? initial, after);
    return isCause || change !== "" ? [{ step, isCause, text: tellAction(action, names) + change }] : [];
  });
}

/** What a step does to the lead of its process, as the end of a sentence. A crash needs no such words. */
function describeChange(before: Snapshot, after: Snapshot): string {
  const [was, is] = [leadersIn(before), leadersIn(after)];
  const winner = after.processes.find(({ process }) => is.includes(process) && !was.includes(process));
  if (winner !== undefined) {
    const { epoch } = winner.leadership;
    return `, and takes the lead${epoch === undefined ? "" : ` in ${epochWordOf(winner)} ${epoch}`}`;
  }
  const hasLeft = after.processes.some(
    ({ process, status }) => status === "up" && was.includes(process) && !is.includes(process),
  );
  return hasLeft ? ", and steps down" : "";
}

/** Whether an action uses up a fault. */
export function isFault(action: Action): boolean {
  return kindOf(action) === "fault";
}

/** What happens in the steps that repeat, from the one after `from` on. */
export function tellLoop(trace: Trace, from: number): string {
  const steps = trace.steps.slice(from);
  const count = (type: Action["type"]): number => steps.filter(({ action }) => action.type === type).length;
  const terms = listEvents(trace, namesIn(trace)).filter(
    ({ step, text }) => step > from && text.includes("takes the lead"),
  );
  const parts = [
    [count("timeout"), "timeout"],
    [count("deliver"), "delivered message"],
    [count("tick"), "tick"],
    [terms.length, "new leader"],
  ] as const;
  const content = listed(parts.filter(([amount]) => amount > 0).map(([amount, noun]) => counted(amount, noun)));
  const range = steps.length === 1 ? `Step ${from + 1}` : `Steps ${from + 1} to ${trace.steps.length}`;
  const numbers = [...new Set(steps.map(({ after }) => leadersIn(after).length))].sort();
  const leaders = numbers.join() === "0" ? "Nobody leads" : `The number of leaders is ${numbers.join(" or ")}`;
  return `${range} can repeat forever${content === "" ? "" : `, with ${content} each time`}. ${leaders} all the while.`;
}
