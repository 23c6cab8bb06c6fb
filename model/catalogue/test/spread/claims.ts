/** Claims about the keys of `spread`. They read only what the work of a program can see. */
import type { Model } from "../../../../spec/model.ts";
import { createMachine, type Machine } from "./machine.ts";
import { type Process, type Reducers, type Setting, surround, type Whole } from "./surroundings.ts";

const listOwned = ({ work }: Process): string[] =>
  Object.keys(work).filter((key) => work[key] === "running" || work[key] === "returned");
const listAllOwned = ({ processes }: Whole): string[] => processes.flatMap(listOwned);
const isStopping = ({ processes }: Whole, key: string): boolean =>
  processes.some(({ work }) => work[key] === "stopping");

/** A key has no owner for a moment whenever it moves. So nothing moves while this stays true. */
function isBalanced(whole: Whole): boolean {
  const { processes } = whole;
  const owned = listAllOwned(whole);
  const couldGive = (giver: Process, taker: Process): boolean =>
    listOwned(giver).length > listOwned(taker).length + 1 && listOwned(giver).some((key) => taker.keys.includes(key));
  return processes.every(
    (taker) => taker.keys.every((key) => owned.includes(key)) && !processes.some((giver) => couldGive(giver, taker)),
  );
}

export function createSpreadModel(reducers: Reducers, setting: Setting): Model<Machine> {
  return createMachine("spread", {
    ...surround(reducers, setting),
    invariants: [
      [
        "one owner for each key and epoch, and the epochs of a key rise",
        ({ wrong }) => wrong !== "epoch",
        "a key that has had an owner is given out again",
        ({ assignment, starts }) =>
          assignment.entries.some(({ key, epoch }) => key in starts && epoch > starts[key]!.epoch),
      ],
      [
        "at most one process owns a key at a time",
        (whole) => new Set(listAllOwned(whole)).size === listAllOwned(whole).length,
        "a process owns a key that another one accepts",
        ({ processes }) =>
          processes.some((a) => processes.some((b) => a !== b && listOwned(a).some((key) => b.keys.includes(key)))),
      ],
      [
        "a move waits for the old work, until its limit is over or its lease has expired",
        (whole) => !listAllOwned(whole).some((key) => isStopping(whole, key)),
        "work still runs after its signal has aborted",
        (whole) => Object.keys(whole.starts).some((key) => isStopping(whole, key)),
      ],
      [
        "a process owns only keys that it accepts, and runs each once at a time",
        ({ wrong, processes }) =>
          wrong !== "place" && processes.every((own) => listOwned(own).every((key) => own.keys.includes(key))),
        "a process is given a key that it does not own yet",
        (whole) => whole.assignment.entries.some(({ key, epoch }) => epoch > (whole.starts[key]?.epoch ?? 0)),
      ],
    ],
    goals: [
      [
        "eventually balanced, and then still",
        isBalanced,
        "a key has no owner, or the shares are uneven",
        (whole) => !isBalanced(whole),
      ],
    ],
  });
}
