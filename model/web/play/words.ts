/** Describes states in plain words. */

import type { Claim } from "../../../spec/claim.ts";
import { findTitle } from "../../../spec/titles.ts";
import type { Action, ProcessSnapshot, Snapshot, StepAction } from "../../checker/index.ts";
import { listCutLinks, listIsolated } from "../../checker/semantics/cuts.ts";
import { actionInWords } from "../../output/text/actions.ts";
import { shortenTitle } from "../../output/text/aliases.ts";
import { nameClaim } from "../../output/text/claims.ts";
import type { Names } from "../../output/text/names.ts";
import { headingOf } from "../../output/text/values.ts";
import { capitalize, listed } from "../../output/text/words.ts";
import { algorithms } from "./game.ts";
import { readLook } from "./looks.ts";
import { leadersIn, listUnaware } from "./ordinary.ts";

/** The default claim on the page. */
export const oneLeads = "at most one leads";

/** The claim that two leaders are no split brain. */
export const toldApart = "epochs tell leaders apart";

/**
 * The condition of a cluster: `calm` if one leads, `open` if none does, `outdated` if several lead in different epochs,
 * `two` if epochs do not distinguish the leaders.
 */
export type Mood = "calm" | "open" | "outdated" | "two";

/** The headline for a state. */
export interface Headline {
  readonly mood: Mood;
  readonly title: string;
  readonly text: string;
}

/**
 * Says who leads.
 *
 * @param canGoOn - whether a next step is possible
 * @param store - the process that stands for a store, and follows nobody
 */
export function headlineOf(snapshot: Snapshot, names: Names, canGoOn: boolean, store?: number): Headline {
  const leaders = leadersIn(snapshot);
  const of = (process: number): ProcessSnapshot => snapshot.processes.find((other) => other.process === process)!;
  const [first] = leaders;
  if (first === undefined) {
    const followed = snapshot.processes.map(({ leadership }) => leadership.leader);
    const gone = snapshot.processes.find(({ process, status }) => status === "down" && followed.includes(process));
    const isUnnoticed = gone !== undefined && snapshot.processes.every((one) => readLook(one).role !== "candidate");
    const isStoreDown = store !== undefined && of(store).status === "down";
    const needed = isStoreDown
      ? `Nobody can be elected until ${names.whole(store)} returns.`
      : "The next leader has not been elected yet.";
    const next = isUnnoticed
      ? `Others still follow ${names.whole(gone.process)}. They have not noticed that it has stopped.`
      : needed;
    const text = canGoOn ? next : "No further step is possible.";
    return { mood: "open", title: "Nobody leads.", text };
  }
  if (leaders.length === 1) {
    const others = snapshot.processes.filter(
      ({ process, status }) => process !== first && process !== store && status === "up",
    );
    const unaware = listUnaware(snapshot, store);
    const title = `${capitalize(names.whole(first))} leads.`;
    if (
      snapshot.failing !== undefined &&
      listIsolated(snapshot.processes, listCutLinks(snapshot), { store }).includes(first)
    ) {
      return {
        mood: "open",
        title,
        text: `But it cannot exchange messages with ${store === undefined ? "a majority" : "the store"}.`,
      };
    }
    if (others.length === 0) return { mood: "calm", title, text: "Nobody else is up." };
    if (unaware.length === 0) return { mood: "calm", title, text: "All others that are up follow it." };
    const who = listed(unaware.map(names.short));
    return { mood: "calm", title, text: `${who} ${unaware.length === 1 ? "does" : "do"} not follow it.` };
  }
  const epochs = leaders.map((process) => of(process).leadership.epoch);
  const title = `${leaders.length === 2 ? "Two" : leaders.length} lead at once: ${listed(leaders.map(names.short))}.`;
  if (!epochs.includes(undefined) && new Set(epochs).size === epochs.length) {
    const newest = leaders[epochs.indexOf(Math.max(...(epochs as number[])))]!;
    const word = epochWordOf(of(newest));
    return {
      mood: "outdated",
      title,
      text: `${capitalize(names.whole(newest))} has the later ${word}, ${of(newest).leadership.epoch}. So a fence can refuse the writes of an earlier leader here.`,
    };
  }
  return {
    mood: "two",
    title,
    text: "This is a split brain: no fencing token can tell the leaders apart, so their writes can conflict.",
  };
}

/** The algorithm's own word for the epoch: the name of the field with it in a state. */
export function epochWordOf({ state }: Pick<ProcessSnapshot, "state">): string {
  const fields = typeof state === "object" && state !== null ? Object.keys(state) : [];
  // ZooKeeper has rounds, but its leaders have epochs.
  if (fields.some((field) => /epoch/i.test(field))) return "epoch";
  return ["term", "view", "ballot", "generation", "round"].find((word) => fields.includes(word)) ?? "epoch";
}

/** The role of a process, in two or three words. */
export function roleOf(is: ProcessSnapshot, { short }: Names): string {
  const { status, state, leadership } = is;
  if (status === "down") return state === undefined ? "crashed" : "stopped";
  if (status === "waiting") return "not started";
  const { role, word, votedFor } = readLook(is);
  if (role === "leader") return "leads";
  if (role === "candidate") return word ?? role;
  if (word === "store" || word === "grantor") return word;
  if (votedFor !== null) return `voted for ${short(votedFor)}`;
  return leadership.leader === null ? "no leader" : `follows ${short(leadership.leader)}`;
}

/** The title of an algorithm without its source, such as `Raft`. */
export function shortTitleOf(name: string): string {
  return shortenTitle(algorithms[name]!.title);
}

/** The task for the player, which is to violate the claim. */
export function questionAbout(claim: Pick<Claim, "name" | "kind">): string {
  const { name, kind } = claim;
  if (name === oneLeads) return "Can you make two processes lead at once?";
  const isEvent = kind === "never" && findTitle(claim) === undefined;
  return isEvent ? `Can this happen: ${name}?` : `Can you violate “${nameClaim(claim)}”?`;
}

/** An action in a short sentence. Messages are shown only with their names. */
export function briefly(action: Action, names: Names): string {
  return capitalize(tellAction(action, names));
}

/** The same as a part of a sentence. */
export function tellAction(action: Action, names: Names): string {
  return actionInWords(withBriefMessage(action), names);
}

function withBriefMessage(action: Action): Action {
  if (action.type === "tornStep") return { ...action, step: withBriefMessage(action.step) as StepAction };
  const isNamed = "message" in action && typeof action.message === "object";
  return isNamed ? { ...action, message: headingOf(action.message) } : action;
}
