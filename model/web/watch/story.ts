/** Says what happens in a running cluster. */
import type { ProcessId } from "../../../spec/vocabulary.ts";
import type { Snapshot } from "../../checker/index.ts";
import { groupInWords } from "../../output/text/names.ts";
import { capitalize, counted, listed } from "../../output/text/words.ts";
import { algorithms } from "../play/game.ts";
import { readLog, readLook } from "../play/looks.ts";
import { leadersIn } from "../play/ordinary.ts";
import { epochWordOf, type Headline, headlineOf } from "../play/words.ts";
import { findProcess, type Intervention, isCut, type Moment, type Rules } from "./cluster.ts";

/** An event that is worth a line. */
export interface Note {
  readonly tick: number;
  readonly kind: "leader" | "candidate" | "fault" | "repair" | "other";
  readonly text: string;
}

/** Whether a cluster has a leader that can work. */
export type Survival = "one leads" | "same leader" | "electing" | "no majority" | "no leader" | "two lead";

/** After so many ticks without a leader, the page no longer speaks of an election. No built-in algorithm needs more. */
const patienceTicks = 40;

/** A moment as the checker would show it. Paused processes are up. */
export function takeSnapshot({ processes, flights }: Moment): Snapshot {
  return {
    processes: processes.map(({ process, status, state, leadership, timers }) => {
      const inbox = flights.filter(({ to }) => to === process).map(({ from, message }) => ({ from, message }));
      return { process, status: status === "down" ? status : "up", state, leadership, timers, inbox };
    }),
    cut: null,
    histories: {},
  };
}

/** The number of processes that a leader needs; `null` if the algorithm needs no majority, or if this is not known. */
export function countMajority({ algorithm, clusters }: Rules): number | null {
  const { family = "" } = algorithms[algorithm]!;
  return ["raft", "paxos", "zookeeper"].includes(family) ? Math.floor(clusters.size / 2) + 1 : null;
}

/** The number of running processes that a process reaches, with itself. */
function countReached(moment: Moment, from: ProcessId): number {
  return moment.processes.filter(({ process, status }) => status === "up" && !isCut(moment, from, process)).length;
}

/** @returns `null` if the number of stopped processes is not the only thing that is wrong */
export function judgeSurvival(rules: Rules, moment: Moment, leaderlessTicks: number): Survival | null {
  const { processes, cut } = moment;
  if (cut.length > 0 || processes.some(({ status }) => status === "paused")) return null;
  if (processes.filter(({ status }) => status === "up").length < (countMajority(rules) ?? 0)) return "no majority";
  const leaders = leadersIn(takeSnapshot(moment)).length;
  if (leaders > 0) return leaders === 1 ? "one leads" : "two lead";
  const { store } = algorithms[rules.algorithm]!.model;
  const isStoreDown = store !== undefined && findProcess(moment, store).status === "down";
  return isStoreDown || leaderlessTicks >= patienceTicks || !canGoOn(moment) ? "no leader" : "electing";
}

function canGoOn({ processes, flights }: Moment): boolean {
  return flights.length > 0 || processes.some(({ timers }) => Object.keys(timers).length > 0);
}

/** Says who leads, and why nobody can. */
export function describeMoment(rules: Rules, moment: Moment, leaderlessTicks: number): Headline {
  const snapshot = takeSnapshot(moment);
  const usual = headlineOf(snapshot, rules.names, canGoOn(moment), algorithms[rules.algorithm]!.model.store);
  const [leader, second] = leadersIn(snapshot);
  const majority = countMajority(rules) ?? 0;
  const size = moment.processes.length;
  if (second !== undefined) return usual;
  if (leader !== undefined) {
    const title = `${capitalize(rules.names.whole(leader))} still believes that it leads.`;
    const reached = countReached(moment, leader);
    if (findProcess(moment, leader).status === "paused") {
      return { mood: "outdated", title, text: "It is paused. It does nothing, and notices nothing." };
    }
    if (reached >= majority) return usual;
    const text = `It reaches only ${reached} of ${size} processes, including itself. A majority is ${majority}.`;
    return { mood: "outdated", title, text };
  }
  const running = moment.processes.filter(({ status }) => status === "up");
  if (running.length === 0) return { ...usual, text: "No process is running." };
  if (running.every(({ process }) => countReached(moment, process) < majority)) {
    const why = running.length < majority ? `Only ${running.length} of ${size} can answer` : "Too many links are cut";
    return {
      mood: "two",
      title: "Nobody can be elected.",
      text: `${why}, and a leader needs a majority of ${majority}.`,
    };
  }
  if (leaderlessTicks < patienceTicks || !canGoOn(moment)) return usual;
  return { ...usual, text: `Nobody has led for ${counted(leaderlessTicks, "tick")}.` };
}

/**
 * What has changed, the latest first: who commits, follows, leads or stands for election.
 *
 * @param before - `null` for the first moment
 */
export function describeChanges({ names, wiring }: Rules, before: Moment | null, after: Moment): readonly Note[] {
  const earlier = before === null ? [] : takeSnapshot(before).processes;
  const now = takeSnapshot(after).processes;
  /** Processes about which the same is said share a line. */
  const lines = new Map<string, { readonly kind: Note["kind"]; readonly rank: number; readonly who: ProcessId[] }>();
  const committed = Math.max(0, ...earlier.map((was) => readLog(was)?.committed ?? 0));
  for (const [i, is] of now.entries()) {
    const say = (rank: number, kind: Note["kind"], one: string, several: string): void => {
      const key = `${one}\n${several}`;
      lines.set(key, { kind, rank, who: [...(lines.get(key)?.who ?? []), is.process] });
    };
    const was = earlier[i];
    const [role, oldRole] = [readLook(is).role, was && readLook(was).role];
    const { epoch, leader } = is.leadership;
    const index = readLog(is)?.committed ?? 0;
    if (index > committed) say(0, "repair", `commits up to entry ${index}`, `commit up to entry ${index}`);
    if (role === "down" || is.process === wiring.store) continue;
    if (role === "follower" && leader !== was?.leadership.leader) {
      say(1, "other", `follows ${names.short(leader!)}`, `follow ${names.short(leader!)}`);
    }
    if (role === oldRole && epoch === was?.leadership.epoch) continue;
    const when = epoch === undefined ? "" : ` in ${epochWordOf(is)} ${epoch}`;
    const isPreCandidate = role === "candidate" && /^pre-?candidate$/i.test(readLook(is).word ?? "");
    if (role === "leader") say(2, role, `leads${when}`, `lead${when}`);
    else if (isPreCandidate) say(3, role, "asks for pre-votes", "ask for pre-votes");
    else if (role === "candidate") say(3, role, `is a candidate${when}`, `are candidates${when}`);
    else if (oldRole === "leader") say(4, "other", "no longer leads", "no longer lead");
    else if (oldRole === "candidate" && role === "alone" && wiring.shape === "ring") {
      say(4, "other", "is no longer a candidate", "are no longer candidates");
    }
  }
  return [...lines]
    .sort(([, a], [, b]) => a.rank - b.rank)
    .map(([verbs, { kind, who }]) => {
      const subject = capitalize(
        groupInWords(
          who.toSorted((a, b) => a - b),
          names,
        ),
      );
      return { tick: after.tick, kind, text: `${subject} ${verbs.split("\n")[who.length === 1 ? 0 : 1]}` };
    });
}

const deeds = {
  crash: "is stopped",
  pause: "is paused",
  resume: "resumes",
  restart: "restarts",
  amnesia: "restarts with an empty disk",
  request: "gets a request",
} as const;

/** What the user has done. */
export function describeIntervention({ names }: Rules, { tick }: Moment, what: Intervention): Note {
  const isFault = ["crash", "pause", "amnesia", "cut"].includes(what.type);
  const kind = isFault ? "fault" : what.type === "request" ? "other" : "repair";
  if ("process" in what) return { tick, kind, text: `${capitalize(names.whole(what.process))} ${deeds[what.type]}` };
  const links = listed(what.links.map((link) => link.map(names.short).join("–")));
  const subject = what.links.length === 1 ? `The link ${links} is` : `The links ${links} are`;
  return { tick, kind, text: `${subject} ${what.type === "cut" ? "cut" : "repaired"}` };
}
