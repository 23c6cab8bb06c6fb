/**
 * What a process reads and writes in each tick, apart from its seat and its report, as a pure reducer.
 *
 * Every process reads the assignment. The oldest live member is the *coordinator*: it also reads all seats and reports,
 * and writes the next assignment. The others only watch its seat. That choice saves requests, and safety does not
 * depend on it: if two processes coordinate at once, the store refuses the second write.
 *
 * The order matters. Seats are read after the assignment, so a member that is not on its seat has left it for good.
 */
import { assign } from "./assign.ts";
import type { Place } from "./seat.ts";
import type { Share } from "./share.ts";
import { type Assignment, type Member, mostSeats, type Report, type SeenSeat } from "./vocabulary.ts";

/** The assignment that a round has read, its version, and the lowest epoch that the next one may have. */
export interface Basis {
  readonly assignment: Assignment;
  readonly version: string | null;
  readonly firstEpoch: number;
  /** The name of its record, which decides between equal shares. */
  readonly name: string;
}

export type Round =
  | { readonly phase: "idle" | "reading" | "writing" }
  | { readonly phase: "watching" | "surveying"; readonly basis: Basis }
  | { readonly phase: "gathering"; readonly basis: Basis; readonly members: readonly Member[] };

/** Each request gets one answer, or `end` if it fails. Seats and reports that could not be read are left out. */
export type RoundEvent =
  | { readonly type: "tick" }
  | { readonly type: "end"; readonly hasFailed: boolean }
  | { readonly type: "assignment"; readonly basis: Basis }
  | { readonly type: "seats"; readonly seats: readonly SeenSeat[] }
  | { readonly type: "reports"; readonly reports: readonly Report[] };

export type RoundRequest =
  | { readonly type: "read" }
  | { readonly type: "watch"; readonly seat: number }
  | {
      /** Read this many seats, and further ones until a record is missing. */
      readonly type: "survey";
      readonly seats: number;
    }
  | { readonly type: "gather"; readonly members: readonly Member[] }
  | {
      /** Its answer is `end`. */
      readonly type: "write";
      readonly assignment: Assignment;
      readonly over: string | null;
    };

export type RoundEffect =
  | RoundRequest
  | { readonly type: "follow"; readonly assignment: Assignment }
  | {
      /** Take the first of these seats that can be had; free all of them, if they have not changed. */
      readonly type: "take" | "evict";
      readonly places: readonly Place[];
    };

export type RoundStep = readonly [round: Round, ...effects: readonly RoundEffect[]];

export const noRound: Round = { phase: "idle" };

export function stepRound(share: Share, round: Round, event: RoundEvent): RoundStep {
  switch (event.type) {
    case "tick":
      return round.phase === "idle" ? [{ phase: "reading" }, { type: "read" }] : [round];
    case "assignment":
      return [...begin(share, event.basis), { type: "follow", assignment: event.basis.assignment }];
    case "seats":
      if (round.phase === "watching") return watch(share, round.basis, event.seats);
      return round.phase === "surveying" ? decide(share, round.basis, event.seats) : [round];
    case "reports":
      return round.phase === "gathering" ? coordinate(round.basis, round.members, event.reports) : [round];
    case "end":
      return [noRound];
  }
}

function begin(share: Share, basis: Basis): RoundStep {
  const { members } = basis.assignment;
  const isYounger = members.findIndex(({ lease }) => lease === share.member?.lease) > 0;
  // A new process looks for the dead on all seats.
  return isYounger && !share.isNew
    ? [
        { phase: "watching", basis },
        { type: "watch", seat: members[0]!.seat },
      ]
    : survey(share, basis);
}

/** Others may have died with the coordinator. So all seats are watched as soon as its renewal is overdue. */
function watch(share: Share, basis: Basis, seats: readonly SeenSeat[]): RoundStep {
  return seemsAlive(basis.assignment.members[0]!, seats) ? [noRound] : survey(share, basis);
}

function survey({ member }: Share, basis: Basis): RoundStep {
  const last = Math.max(member?.seat ?? -1, ...basis.assignment.members.map(({ seat }) => seat));
  return [
    { phase: "surveying", basis },
    { type: "survey", seats: last + 1 },
  ];
}

function decide(share: Share, basis: Basis, seats: readonly SeenSeat[]): RoundStep {
  const members = listMembers(basis.assignment.members, seats);
  const expired = seats.filter((seat) => seat.age === "expired" && !isFree(seat));
  const evict: RoundEffect = { type: "evict", places: expired.map(toPlace) };
  if (share.member === null) {
    if (share.stage !== "open") return [noRound];
    const places = listPlaces(seats);
    return [noRound, { type: "take", places }, ...(places.length === 0 ? [evict] : [])];
  }
  const { lease } = share.member;
  const coordinator = members.find((member) => member.lease === lease || seemsAlive(member, seats));
  if (coordinator?.lease === lease) return [{ phase: "gathering", basis, members }, evict, { type: "gather", members }];
  // The coordinator does not look beyond a record that was deleted. A process behind it writes that record again.
  return [noRound, { type: "evict", places: evict.places.filter(({ over }) => over === null) }];
}

function coordinate(basis: Basis, members: readonly Member[], reports: readonly Report[]): RoundStep {
  const assignment = assign(basis.assignment, members, reports, basis.firstEpoch, basis.name);
  if (assignment === basis.assignment) return [noRound];
  return [{ phase: "writing" }, { type: "write", assignment, over: basis.version }];
}

/** A member stays until its seat is seen with another content. A missing record or answer says nothing. */
function listMembers(before: readonly Member[], seats: readonly SeenSeat[]): readonly Member[] {
  const leases = new Map(seats.filter(({ version }) => version !== null).map(({ seat, lease }) => [seat, lease]));
  const staying = before.filter(({ seat, lease }) => !leases.has(seat) || leases.get(seat) === lease);
  const taken = new Set(staying.map(({ seat }) => seat));
  return [
    ...staying,
    ...seats.flatMap(({ seat, lease }) => (lease === null || taken.has(seat) ? [] : { seat, lease })),
  ];
}

/** The process's own seat comes first, since its lease and its keys are still there. Free seats follow, and then new ones. */
function listPlaces(seats: readonly SeenSeat[]): readonly Place[] {
  const own = seats.filter(({ isOwn }) => isOwn).map((seen) => ({ ...toPlace(seen), lease: seen.lease! }));
  const known = [...own, ...seats.filter(isFree).map(toPlace)];
  const next = (seats.at(-1)?.seat ?? -1) + 1;
  return [...known, ...Array.from({ length: mostSeats - next }, (_, at) => ({ seat: next + at, over: null }))];
}

function seemsAlive(member: Member, seats: readonly SeenSeat[]): boolean {
  const seen = seats.find(({ seat }) => seat === member.seat);
  return seen === undefined || (seen.lease === member.lease && seen.age === "fresh");
}

function isFree({ lease, version }: SeenSeat): boolean {
  return lease === null && version !== null;
}

function toPlace({ seat, version }: SeenSeat): Place {
  return { seat, over: version };
}
