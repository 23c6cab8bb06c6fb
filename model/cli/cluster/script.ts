/** Scripts of faults: each line is an action on a cluster. */

import type { ProcessId } from "../../../spec/vocabulary.ts";
import { InputError } from "../../checker/index.ts";
import { insteadOf } from "../../output/text/words.ts";

/** The target of an action: a process, the leader, the lowest follower, or all processes. */
export type Who = ProcessId | (typeof groups)[number];

const groups = ["leader", "follower", "all"] as const;

/** An action on a cluster. */
export type Deed =
  | { readonly verb: "kill" | "pause" | "resume" | "restart" | "wipe" | "resign"; readonly who: Who }
  | { readonly verb: "cut"; readonly sides: readonly (readonly ProcessId[])[] }
  | { readonly verb: "heal" }
  | { readonly verb: "wait"; readonly ms: number }
  /** Waits until a process leads, but at most this long. */
  | { readonly verb: "elect"; readonly ms: number };

const verbs = ["kill", "pause", "resume", "restart", "wipe", "resign", "cut", "heal", "wait", "elect"] as const;

/** The lines that a script can contain, for help and messages. */
export const scriptHelp: readonly (readonly [line: string, what: string])[] = [
  ["kill WHO", "end a process with kill -9. WHO is a number, `leader`, `follower` (the lowest one) or `all`"],
  ["restart WHO", "start a process that is down, with its disk"],
  ["wipe WHO", "end a process with kill -9, and empty its disk"],
  ["pause WHO", "suspend a process with SIGSTOP"],
  ["resume WHO", "let a suspended process continue"],
  ["resign WHO", "make a process give up the lead"],
  ["cut 1 2 / 3 4 5", "drop all messages between these groups"],
  ["heal", "deliver all messages again"],
  ["wait 500", "wait for 500 milliseconds"],
  ["elect 5000", "wait until a process leads, for at most 5000 milliseconds"],
];

/**
 * Reads a script. Empty lines and text after a # are ignored.
 *
 * @throws InputError `script` with the wrong line
 */
export function scriptOf(text: string, path: string, ids: readonly ProcessId[]): readonly Deed[] {
  return text.split(/\r\n?|\n/).flatMap((line, index) => {
    const words = line
      .replace(/#.*/, "")
      .trim()
      .split(/\s+/)
      .filter((word) => word !== "");
    if (words.length === 0) return [];
    const fail = (why: string): InputError =>
      new InputError("script", `${path}, line ${index + 1}: ${why}\nThe line is: ${line.trim()}`);
    return [deedOf(words, ids, fail)];
  });
}

function deedOf(
  [name = "", ...rest]: readonly string[],
  ids: readonly ProcessId[],
  fail: (why: string) => InputError,
): Deed {
  const verb = verbs.find((known) => known === name);
  if (verb === undefined) throw fail(`there is no command “${name}”. ${insteadOf(name, verbs, "commands")}`);
  switch (verb) {
    case "heal":
      if (rest.length > 0) throw fail("heal takes no arguments");
      return { verb };
    case "wait":
    case "elect": {
      const ms = /^\d{1,7}$/.test(rest[0] ?? "") ? Number(rest[0]) : null;
      if (ms === null || rest.length > 1) throw fail(`${verb} needs a whole number of milliseconds, at most 9999999`);
      return { verb, ms };
    }
    case "cut":
      return { verb, sides: sidesOf(rest, ids, fail) };
    default: {
      const [who, ...more] = rest;
      if (who === undefined || more.length > 0) throw fail(`${verb} needs one process`);
      return { verb, who: groups.find((group) => group === who) ?? processOf(who, ids, fail) };
    }
  }
}

function sidesOf(
  words: readonly string[],
  ids: readonly ProcessId[],
  fail: (why: string) => InputError,
): readonly (readonly ProcessId[])[] {
  const sides = words
    .join(" ")
    .split("/")
    .map((side) =>
      side
        .trim()
        .split(/\s+/)
        .filter((word) => word !== "")
        .map((word) => processOf(word, ids, fail)),
    );
  const all = sides.flat();
  if (sides.length < 2 || sides.some((side) => side.length === 0))
    throw fail("cut needs at least two groups, with a / between them");
  if (new Set(all).size < all.length) throw fail("a process is in two groups");
  return sides;
}

function processOf(word: string, ids: readonly ProcessId[], fail: (why: string) => InputError): ProcessId {
  const id = ids.find((known) => String(known) === word);
  if (id === undefined) throw fail(`there is no process “${word}”: there are ${ids[0]} to ${ids.at(-1)}`);
  return id;
}
