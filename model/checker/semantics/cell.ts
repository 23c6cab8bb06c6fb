import type { Inbox } from "./networks.ts";

/**
 * A cell: everything that belongs to one process, in numbers.
 *
 * @remarks
 * `local` is the number of the local state if the process is waiting or up, that
 * of its durable value if it is down, and -1 if it is gone. `timers` is in
 * ascending order of timers. `overwritten` is the number of the durable value
 * before the last write if that write can be lost (see `crashedWithLostWrite` in
 * `faults.ts`), and -1 otherwise.
 */
export interface Cell {
  readonly configuration: number;
  readonly status: Status;
  readonly local: number;
  readonly overwritten: number;
  readonly timers: readonly ArmedTimer[];
  readonly inbox: Inbox;
}

/** Whether a process has not started yet, is running, has crashed and may return, or has crashed and cannot return. */
export type Status = (typeof statuses)[number];

/** The statuses, in the order of their numbers. */
export const statuses = ["waiting", "up", "down", "gone"] as const;

/** An armed timer: its number, and its remainder (see `timings.ts`). */
export type ArmedTimer = readonly [timer: number, remainder: number];

/** A cell with another inbox. Its fields are named, since spreading an object is slow. */
export function withInbox({ configuration, status, local, overwritten, timers }: Cell, inbox: Inbox): Cell {
  return { configuration, status, local, overwritten, timers, inbox };
}

/** Each of some lists of armed timers with one more timer at its place, once for each remainder that it may have. */
export function withTimer(
  lists: readonly (readonly ArmedTimer[])[],
  timer: number,
  remainders: readonly number[],
): readonly (readonly ArmedTimer[])[] {
  const longer: ArmedTimer[][] = [];
  for (const timers of lists) {
    let at = 0;
    while (at < timers.length && timers[at]![0] < timer) at++;
    for (const remainder of remainders) longer.push(timers.toSpliced(at, 0, [timer, remainder]));
  }
  return longer;
}

/** All of a cell as a text: two cells have the same key if and only if they are equal. */
export function keyOf({ configuration, status, local, overwritten, timers, inbox }: Cell): string {
  return `${configuration}/${status}/${local}/${overwritten}/${timers.join(";")}/${inbox.join()}`;
}

/** The cell with a key: the inverse of {@link keyOf}. */
export function cellOf(key: string): Cell {
  const [configuration, status, local, overwritten, timers, inbox] = key.split("/");
  const numbers = (list: string): readonly number[] => (list === "" ? [] : list.split(",").map(Number));
  return {
    configuration: Number(configuration),
    status: status as Status,
    local: Number(local),
    overwritten: Number(overwritten),
    timers: timers === "" ? [] : timers!.split(";").map((timer) => numbers(timer) as ArmedTimer),
    inbox: numbers(inbox!),
  };
}
