/** Tells a counterexample from its trace alone, from its first cause on. The numbers of its steps are the picture's. */
import type { Snapshot, Trace } from "../../../checker/index.ts";
import { type Names, namesIn } from "../../text/names.ts";
import { counted, listed } from "../../text/words.ts";
import { escapeText, writeList } from "../markdown.ts";
import { leads, listEvents } from "./events.ts";
import { prepareSentences, tellEpoch } from "./sentences.ts";

/** A long story keeps this many items at its beginning and at its end, and as many landmarks between them. */
const mostOfPart = 8;

/** An event, or the same one several times in a row. */
interface Item {
  readonly steps: readonly number[];
  readonly text: string;
  readonly isLandmark: boolean;
}

/**
 * Markdown: a list of the events, and who leads in the end. A trace without steps has no story.
 *
 * @param about - the code and the texts of the violated claim. The story prefers the fields that these name
 */
export function tellTrace(trace: Trace, about: string): readonly string[] {
  const events = listEvents(trace);
  if (events.length === 0) return [];
  const tell = prepareSentences(events, about);
  const items = joinRepeated(events.map((one) => ({ steps: [one.step], text: tell(one), isLandmark: one.isLandmark })));
  const lines = shorten(items).map(({ steps, text }) => `**${nameSteps(steps)}.** ${text}`);
  const states = [trace.initial, ...trace.steps.map(({ after }) => after)];
  const hasLeaders = states.some(({ processes }) => processes.some(leads));
  const isEndless = trace.repeatsFrom !== undefined && trace.repeatsFrom < trace.steps.length;
  return [writeList(lines), ...(hasLeaders && !isEndless ? [tellLeaders(states.at(-1)!, namesIn(trace))] : [])];
}

function joinRepeated(items: readonly Item[]): readonly Item[] {
  const groups = groupNeighbours(items, (a, b) => a.text === b.text);
  return groups.map((group) => {
    const first = group[0]!;
    if (group.length === 1) return first;
    const text = `${first.text} That happens ${group.length} times.`;
    return { ...first, steps: group.flatMap(({ steps }) => steps), text };
  });
}

/** Replaces the items in the middle of a long story by their number. */
function shorten(items: readonly Item[]): readonly Item[] {
  if (items.length <= 3 * mostOfPart) return items;
  const landmarks = items.slice(mostOfPart, -mostOfPart).filter(({ isLandmark }) => isLandmark);
  const kept = new Set([...items.slice(0, mostOfPart), ...landmarks.slice(0, mostOfPart), ...items.slice(-mostOfPart)]);
  return groupNeighbours(items, (a, b) => !kept.has(a) && !kept.has(b)).map((group) => {
    if (group.length === 1) return group[0]!;
    const steps = group.flatMap((item) => item.steps);
    return { steps, text: `The story leaves out ${counted(steps.length, "event")} here.`, isLandmark: false };
  });
}

function groupNeighbours(
  items: readonly Item[],
  belongTogether: (a: Item, b: Item) => boolean,
): readonly (readonly Item[])[] {
  const groups: Item[][] = [];
  for (const item of items) {
    const group = groups.at(-1);
    if (group !== undefined && belongTogether(group[0]!, item)) group.push(item);
    else groups.push([item]);
  }
  return groups;
}

function nameSteps(steps: readonly number[]): string {
  return steps.length === 1 ? `Step ${steps[0]}` : `Steps ${steps[0]} to ${steps.at(-1)}`;
}

function tellLeaders({ processes }: Snapshot, { whole }: Names): string {
  const leaders = processes.filter(leads).map((one) => `${escapeText(whole(one.process))} leads${tellEpoch(one)}`);
  return `In the end, ${leaders.length === 0 ? "no process leads" : listed(leaders)}.`;
}
