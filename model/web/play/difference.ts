/** Tells how the run with a bug first differs from that of the fixed code. */
import { toJson } from "../../../spec/values.ts";
import { canonical, type ProcessSnapshot, type Snapshot } from "../../checker/index.ts";
import { type Names, namesIn } from "../../output/text/names.ts";
import { headingOf, inWords } from "../../output/text/values.ts";
import { counted, listed } from "../../output/text/words.ts";
import { choicesAt, snapshotAt } from "./moves.ts";
import { type Run, traceIn } from "./run.ts";
import { tellAction } from "./words.ts";

/** The most fields of a state that are named. */
const mostNamed = 2;

/** @param step - the first step after which the states differ, or which the fixed code does not take */
export function tellDifference(buggy: Run, fixed: Run, step: number): string {
  const names = namesIn(traceIn(buggy));
  const action = buggy.places[step]?.from?.taken.action;
  const event = action === undefined ? "" : tellAction(action, names);
  if (fixed.places[step] === undefined) {
    return `With the bug, ${event} in step ${step}. With the fix, that cannot happen there.`;
  }
  const [wrong, right] = [buggy, fixed].map(({ game, places }) => snapshotAt(game.simulation, places[step]!));
  const tell = (own: Snapshot, other: Snapshot, process: number): string =>
    listed(listDeeds(own, other, process, names));
  // At the start, several processes can differ. The first one stands for all.
  const { process } = wrong!.processes.find((one) => tell(wrong!, right!, one.process) !== "") ?? wrong!.processes[0]!;
  const when = step === 0 ? "at the start" : `in step ${step}, when ${event}`;
  const withBug = `With the bug, ${names.whole(process)} ${tell(wrong!, right!, process)}.`;
  return `The two runs first differ ${when}. ${withBug} With the fix, it ${tell(right!, wrong!, process)}.`;
}

/** For a loop that the fixed code can take too: the first step for which it has further outcomes; `null` if there is none. */
export function tellWayOut(buggy: Run, fixed: Run): string | null {
  const countOutcomes = ({ game, places }: Run, step: number): number => {
    const { place, taken } = places[step]!.from!;
    const choice = choicesAt(game.simulation, place).find(
      ({ action }) => canonical(action) === canonical(taken.action),
    );
    return choice!.outcomes.length;
  };
  const steps = [...buggy.places.keys()].slice((buggy.loopFrom ?? 0) + 1);
  const step = steps.find((one) => countOutcomes(fixed, one) > countOutcomes(buggy, one));
  if (step === undefined) return null;
  const event = tellAction(buggy.places[step]!.from!.taken.action, namesIn(traceIn(buggy)));
  const withBug = `With the bug, its timers can then be set in ${counted(countOutcomes(buggy, step), "way")}.`;
  return `In step ${step}, ${event}. ${withBug} With the fix, there are ${countOutcomes(fixed, step)}, and chance decides.`;
}

/** What a process does in one state, and not in the other. */
function listDeeds(own: Snapshot, other: Snapshot, process: number, names: Names): readonly string[] {
  const [is, would] = [own, other].map(({ processes }) => processes.find((one) => one.process === process)!);
  const leads = ({ leadership }: ProcessSnapshot): boolean => leadership.leader === process;
  if (leads(is!) !== leads(would!)) return [leads(is!) ? "leads" : "does not lead"];
  const deeds = [...describeFields(is!, would!), ...describeMessages(own, other, process, names)];
  return deeds.length > 0 ? deeds : [...describeTimers(is!, would!), ...describeLeadership(is!, would!, names)];
}

function describeFields(is: ProcessSnapshot, would: ProcessSnapshot): readonly string[] {
  const fields = listDifferent(toJson(is.state), toJson(would.state), "state");
  // Another role explains the other fields.
  const role = fields.filter(([name]) => name === "role");
  const named = (role.length > 0 ? role : fields.slice(0, mostNamed)).map(([name, value]) => {
    return value === undefined || value === null ? `no ${name}` : `${name} set to ${inWords(value)}`;
  });
  return named.length === 0 ? [] : [`has ${listed(named)}`];
}

/** The innermost fields in which two values differ, with the values of the first. */
function listDifferent(own: unknown, other: unknown, name: string): readonly (readonly [string, unknown])[] {
  if (canonical(own ?? null) === canonical(other ?? null)) return [];
  if (!hasFields(own) || !hasFields(other)) return [[name, own]];
  const keys = [...new Set([...Object.keys(own), ...Object.keys(other)])].sort();
  return keys.flatMap((key) => listDifferent(own[key], other[key], key));
}

/** An object by the numbers of processes is one value. */
function hasFields(value: unknown): value is Readonly<Record<string, unknown>> {
  return typeof value === "object" && value !== null && Object.keys(value).some((key) => !/^\d+$/.test(key));
}

function describeMessages(own: Snapshot, other: Snapshot, sender: number, names: Names): readonly string[] {
  const listSent = (snapshot: Snapshot, write: (message: unknown) => string): readonly string[] =>
    snapshot.processes.flatMap(({ process, inbox }) =>
      inbox.filter(({ from }) => from === sender).map(({ message }) => `${write(message)} to ${names.short(process)}`),
    );
  // The fields of a message are shown only if its name does not tell it apart.
  for (const write of [headingOf, inWords]) {
    const sent = listSent(own, write);
    const instead = listSent(other, write);
    const [more] = subtract(sent, instead);
    const [missing] = subtract(instead, sent);
    if (more !== undefined) return [`sends ${more}`];
    if (missing !== undefined) return [`does not send ${missing}`];
  }
  return [];
}

/** The items of a list that remain when each of the others has removed one equal item. */
function subtract(items: readonly string[], others: readonly string[]): readonly string[] {
  const count = (list: readonly string[], item: string): number => list.filter((one) => one === item).length;
  return items.filter((item, i) => count(items.slice(0, i + 1), item) > count(others, item));
}

function describeTimers({ timers }: ProcessSnapshot, { timers: others }: ProcessSnapshot): readonly string[] {
  const different = Object.keys({ ...timers, ...others }).filter((name) => timers[name] !== others[name]);
  return different.sort().map((name) => {
    const ticks = timers[name];
    if (ticks === undefined) return `has no timer “${name}”`;
    return ticks === null ? `has set the timer “${name}”` : `has ${counted(ticks, "tick")} left on the timer “${name}”`;
  });
}

/** The same state can give another answer to who leads. */
function describeLeadership(is: ProcessSnapshot, would: ProcessSnapshot, names: Names): readonly string[] {
  const { leader, epoch } = is.leadership;
  if (leader !== would.leadership.leader)
    return [`names ${leader === null ? "nobody" : names.whole(leader)} as the leader`];
  return epoch === would.leadership.epoch ? [] : [`reports ${epoch === undefined ? "no epoch" : `epoch ${epoch}`}`];
}
