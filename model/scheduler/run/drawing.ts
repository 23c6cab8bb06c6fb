/** Prints and draws the trace of a run with the lanes and arrows of the explorer's traces. Lane 0 is the shared object. */
import type { Action, ProcessSnapshot, Snapshot, Trace } from "../../checker/semantics/trace-types.ts";
import { counted, listed, printable } from "../../output/text/words.ts";
import { causalTraceOf, type NarratedStep } from "../../output/trace/causes.ts";
import { changesLeaders, lanesFor, type Page, stepLines } from "../../output/trace/lines.ts";
import { diagramOf } from "../../output/trace/svg/diagram.ts";
import { shortenText, type TraceEntry } from "./trace.ts";
import { belongsTo } from "./uninvolved.ts";

/** The entries of one step. */
interface Episode {
  readonly entries: [TraceEntry, ...TraceEntry[]];
  /** The step that sent what arrives. */
  readonly cause: Episode | undefined;
  /** The first step of the chain of calls, replies and messages to which it belongs. */
  readonly root: Episode | undefined;
}

/** Of more steps than this, only those near a deviation, a change of the leader, or the end are shown. */
const mostShown = 60;

const page: Page = { width: 120, paint: (_, text) => text };

const isEvent = ({ type }: TraceEntry): boolean => type === "deviation" || type === "leadership";

function groupEntries(trace: readonly TraceEntry[]): readonly Episode[] {
  const episodes: Episode[] = [];
  for (const entry of trace.filter(({ type }) => type !== "violation")) {
    const last = episodes.at(-1)?.entries;
    // An immediate or an action has no line of its own.
    const continues = entry.type !== "step" && entry.process === last?.[0].process && entry.timeMs === last[0].timeMs;
    if (entry.step === last?.at(-1)?.step || (continues && entry.type !== "deviation")) last!.push(entry);
    else {
      const { sent } = entry;
      const isSender = ({ entries }: Episode): boolean =>
        entries.some(({ step }) => step === sent!.step) ||
        (entries[0].step < sent!.step && entries[0].process === sent!.process);
      const cause = sent === undefined ? undefined : episodes.findLast(isSender);
      episodes.push({ entries: [entry], cause, root: cause?.root ?? cause });
    }
  }
  return episodes;
}

/** Leaves out each chain that repeats an earlier one, with no deviation and no change of the leader in between. */
function selectEpisodes(episodes: readonly Episode[]): readonly Episode[] {
  const chains = new Map<Episode, TraceEntry[]>();
  for (const episode of episodes) {
    const root = episode.root ?? episode;
    if (!chains.has(root)) chains.set(root, []);
    chains.get(root)!.push(...episode.entries);
  }
  const [seen, repeated] = [new Set<string>(), new Set<Episode>()];
  for (const episode of episodes) {
    if (episode.entries.some(isEvent)) seen.clear();
    const chain = chains.get(episode);
    if (chain === undefined || chain.some(isEvent)) continue;
    const key = chain.map(({ process, text }) => `${process} ${text.replace(/\d{5,}/g, "")}`).join();
    if (seen.has(key)) repeated.add(episode);
    seen.add(key);
  }
  const kept = episodes.filter((episode) => episode === episodes.at(-1) || !repeated.has(episode.root ?? episode));
  const isNearEvent = (i: number): boolean =>
    kept.slice(Math.max(0, i - 6), i + 4).some(({ entries }) => entries.some(isEvent));
  return kept.length <= mostShown ? kept : kept.filter((_, i) => i >= kept.length - 15 || isNearEvent(i));
}

function chooseAction({ process, type, text, name }: TraceEntry, from: number | undefined, id: number): Action {
  if (from !== undefined) return { type: "deliver", process, from, message: { type: name, id } };
  if (type === "deviation" && /^(crash|restart)\b/.test(text)) return { type: "crash", process };
  if (type === "deviation" && /^(pause|sleep)\b/.test(text)) return { type: "missedTick", process };
  if (type === "step" && (text === "starts" || text === "continues")) return { type: "start", process };
  return name === "timer" ? { type: "timeout", process, timer: name } : { type: "request", process, request: text };
}

function narrate([first, ...rest]: Episode["entries"]): NonNullable<NarratedStep["narration"]> {
  const nameOf = ({ process }: TraceEntry): string => (process === 0 ? "shared" : `process ${process}`);
  const labels = { step: "", send: "", note: "note", deviation: "fault", leadership: "", violation: "" };
  const isHeading = first.type === "step" || first.type === "deviation";
  const heading = first.type === "deviation" ? `deviation: ${first.text}` : isHeading ? first.text : "goes on";
  return {
    action: `${first.timeMs} ms, ${nameOf(first)}: ${shortenText(heading)}`,
    why: isHeading && first.place !== "" ? `set at ${printable(first.place)}` : "",
    facts: (isHeading ? rest : [first, ...rest]).map((entry) => [
      labels[entry.type],
      `${entry.process === first.process ? "" : `${nameOf(entry)} `}${shortenText(entry.text)}${entry.place === "" ? "" : `  (${printable(entry.place)})`}`,
    ]),
  };
}

/** The steps that matter, as a trace of the explorer, and a note on the others. */
interface Converted {
  readonly trace: Trace;
  /** One for each step of the trace. */
  readonly episodes: readonly Episode[];
  readonly notes: readonly string[];
}

function convertTrace(entries: readonly TraceEntry[], processes: number): Converted {
  const all = groupEntries(entries);
  const episodes = selectEpisodes(all);
  const first = entries.some(({ process, type }) => process === 0 && type !== "violation") ? 0 : 1;
  const lanes = new Map<number, ProcessSnapshot>();
  // Replacements have higher numbers.
  const last = entries.reduce((most, { process }) => Math.max(most, process), processes);
  for (let process = first; process <= last; process++) {
    const status = process === 0 ? "up" : "waiting";
    lanes.set(process, { process, status, leadership: { leader: null }, timers: {}, inbox: [] });
  }
  const change = (process: number, fields: Partial<ProcessSnapshot>): unknown =>
    lanes.set(process, { ...lanes.get(process)!, ...fields });
  const takeSnapshot = (): Snapshot => ({ processes: [...lanes.values()], cut: null, histories: {} });
  const actions = episodes.map(({ entries: [head], cause }, i) =>
    chooseAction(head, cause !== undefined && episodes.includes(cause) ? cause.entries[0].process : undefined, i),
  );
  const initial = takeSnapshot();
  const steps = episodes.map((episode, i): NarratedStep => {
    const [action, { process }] = [actions[i]!, episode.entries[0]];
    if (action.type === "start") change(process, { status: "up" });
    if (action.type === "crash") change(process, { status: "down", leadership: { leader: null } });
    if (action.type === "deliver") {
      change(process, { inbox: lanes.get(process)!.inbox.filter(({ message }) => message !== action.message) });
    }
    const effects = actions.flatMap((later, j) => {
      if (later.type !== "deliver" || episodes[j]!.cause !== episode) return [];
      change(later.process, { inbox: [...lanes.get(later.process)!.inbox, { from: process, message: later.message }] });
      return [{ type: "send", to: later.process, message: later.message }];
    });
    for (const { process: who, text } of episode.entries.filter(({ type }) => type === "leadership")) {
      const [leads, epoch] = /^leads(?: in epoch (.*))?$/.exec(text) ?? [];
      change(who, { leadership: { leader: leads ? who : null, ...(epoch && { epoch: Number(epoch) }) } });
    }
    return { step: i + 1, action, effects, after: takeSnapshot(), narration: narrate(episode.entries) };
  });
  const left = all.length - episodes.length;
  return {
    trace: { initial, parameters: null, names: { 0: "shared" }, steps },
    episodes,
    notes: left === 0 ? [] : [`${counted(left, "uneventful step")} left out; counterexample.trace has all.`],
  };
}

function describeEnd(entries: readonly TraceEntry[]): string {
  const { timeMs, text, place } = entries.at(-1)!;
  return printable(`${timeMs} ms: ${text}${place === "" ? "" : `  (${place})`}`);
}

function describeFolded(steps: number, uninvolved: readonly number[]): readonly string[] {
  if (steps === 0) return [];
  const who = `${uninvolved.length === 1 ? "process" : "processes"} ${listed(uninvolved)}`;
  return [
    `${counted(steps, "step")} of ${who} folded; the replay below shows all processes.`,
    `The run fails in the same way without ${who}.`,
  ];
}

/**
 * The lines of a trace that ends with a violation.
 *
 * @param uninvolved - the processes whose steps are only counted. The other steps keep their numbers
 */
export function printRun(
  entries: readonly TraceEntry[],
  processes: number,
  uninvolved: readonly number[],
): readonly string[] {
  const { trace, episodes, notes } = convertTrace(entries, processes);
  const story = causalTraceOf(trace);
  const lanes = lanesFor(story, page);
  const shown = story.episodes.filter((_, i) => !episodes[i]!.entries.every((entry) => belongsTo(uninvolved, entry)));
  const folded = describeFolded(episodes.length - shown.length, uninvolved);
  return [
    ...(lanes.names === ""
      ? []
      : [`      ${lanes.names}${story.processes[0] === 0 ? "  (0 is the shared object)" : ""}`]),
    ...shown.flatMap((step) => stepLines(step, { ...page, isLeaderless: !changesLeaders(step) }, lanes)),
    `   ✗  ${describeEnd(entries)}`,
    ...[...folded, ...notes].map((note) => `      ${note}`),
  ];
}

/** The same as an SVG file, with all processes. */
export function drawRun(entries: readonly TraceEntry[], processes: number, heading: string, about: string[]): string {
  const { trace, notes } = convertTrace(entries, processes);
  return diagramOf(trace, {
    heading,
    about: [...about, ...notes],
    end: { is: "violated", words: describeEnd(entries) },
  });
}
