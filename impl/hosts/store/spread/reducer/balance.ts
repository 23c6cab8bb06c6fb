/**
 * Makes the shares as even as the processes' lists of keys allow, and leaves the other keys where they are.
 *
 * The weight of a share is its number of keys, plus a fraction that depends on its seat and on the name of the spread.
 * So spreads with different names give their odd keys to different processes.
 *
 * A share gives a key to one that is lighter by more than 1. If the lighter one accepts none of its keys, the shares
 * between them each pass a key on. Every such step lowers the sum of the squares of the weights. So the steps come to
 * an end, and balancing the result again changes nothing.
 */
import { checksum } from "../../../checksum.ts";
import { type Entry, mostSeats } from "./vocabulary.ts";

/** The seats that accept a key. Keys with the same seats share one array. */
export type Takers = readonly number[];

interface Load {
  readonly seat: number;
  /** From 0 to below 1. It decides between shares of the same size. */
  readonly fraction: number;
  /** The last key that a receiver accepts moves first. */
  readonly keys: (readonly [string, Takers])[];
  /** For each seat, how many of these keys it accepts. So the search for a receiver does not go through the keys. */
  readonly offers: number[];
}

/** The takers of each key. */
export function listTakers(lists: readonly (readonly [seat: number, keys: readonly string[]])[]): Map<string, Takers> {
  // Processes mostly agree. Going through equal lists once saves a million steps for 10,000 keys in 100 processes.
  const kinds: { readonly keys: readonly string[]; readonly seats: number[] }[] = [];
  for (const [seat, keys] of lists) {
    const kind = kinds.find((each) => areEqual(each.keys, keys));
    if (kind === undefined) kinds.push({ keys, seats: [seat] });
    else kind.seats.push(seat);
  }
  const kindsOfKeys = new Map<string, number[]>();
  for (const [at, { keys }] of kinds.entries()) {
    for (const key of keys) {
      if (!kindsOfKeys.has(key)) kindsOfKeys.set(key, []);
      kindsOfKeys.get(key)!.push(at);
    }
  }
  const groups = new Map<string, Takers>();
  const takers = new Map<string, Takers>();
  for (const [key, numbers] of kindsOfKeys) {
    const name = String.fromCharCode(...numbers);
    if (!groups.has(name)) groups.set(name, ([] as number[]).concat(...numbers.map((at) => kinds[at]!.seats)));
    takers.set(key, groups.get(name)!);
  }
  return takers;
}

export function areEqual(a: readonly string[], b: readonly string[]): boolean {
  return a === b || (a.length === b.length && a.every((key, at) => key === b[at]));
}

/** The home of each key that has a taker. */
export function balance(
  entries: readonly Entry[],
  takers: ReadonlyMap<string, Takers>,
  name: string,
): Map<string, number> {
  const loads = deal(entries, takers, name);
  let open: readonly Load[] = [...loads.values()];
  while (open.length > 0) open = shrinkLargest(open);
  const homes = new Map<string, number>();
  for (const [seat, { keys }] of loads) for (const [key] of keys) homes.set(key, seat);
  return homes;
}

/** Keys keep their homes. The others go to the smallest share, those with the fewest takers first. */
function deal(entries: readonly Entry[], takers: ReadonlyMap<string, Takers>, name: string): ReadonlyMap<number, Load> {
  const loads = new Map<number, Load>();
  for (const group of new Set(takers.values())) {
    for (const seat of group) if (!loads.has(seat)) loads.set(seat, createLoad(seat, name));
  }
  const homeless: (readonly [string, Takers])[] = [];
  // A key that is not at work in its home is the cheapest to move.
  const isAtHome = ({ home, owner }: Entry): boolean => home === owner;
  for (const { key, home } of [...entries.filter(isAtHome), ...entries.filter((entry) => !isAtHome(entry))]) {
    const group = takers.get(key);
    if (group === undefined) continue;
    if (home !== null && group.includes(home)) add(loads.get(home)!, group, key);
    else homeless.push([key, group]);
  }
  for (const [key, group] of homeless.sort((a, b) => a[1].length - b[1].length)) {
    add(findSmallest(group.map((seat) => loads.get(seat)!)), group, key);
  }
  return loads;
}

/**
 * Takes a key from the largest share. If that is impossible, this share and all that it could give to are final.
 *
 * @returns the shares that may still change
 */
function shrinkLargest(open: readonly Load[]): readonly Load[] {
  const largest = open.reduce((a, b) => (weigh(b) > weigh(a) ? b : a));
  const givers = findGivers(largest, open);
  let receiver = findSmallest([...givers.keys()]);
  if (weigh(largest) - weigh(receiver) <= 1) return open.filter((load) => !givers.has(load));
  while (receiver !== largest) {
    const giver = givers.get(receiver)!;
    give(giver, receiver);
    receiver = giver;
  }
  return open;
}

/** Searches breadth first for the shares that `first` can give to, each with the share before it on the way. */
function findGivers(first: Load, open: readonly Load[]): ReadonlyMap<Load, Load> {
  const givers = new Map([[first, first]]);
  let unreached = open.filter((load) => load !== first);
  for (const giver of givers.keys()) {
    if (unreached.length === 0) break;
    for (const load of unreached) if (giver.offers[load.seat]! > 0) givers.set(load, giver);
    unreached = unreached.filter((load) => giver.offers[load.seat] === 0);
  }
  return givers;
}

function createLoad(seat: number, name: string): Load {
  // With 32 bits, all sums and differences of weights are exact.
  const fraction = Number.parseInt(checksum(`${seat} ${name}`).slice(0, 8), 16) / 2 ** 32;
  return { seat, fraction, keys: [], offers: Array(mostSeats).fill(0) };
}

function weigh({ keys, fraction }: Load): number {
  return keys.length + fraction;
}

function findSmallest(loads: readonly Load[]): Load {
  return loads.reduce((a, b) => (weigh(b) < weigh(a) ? b : a));
}

function give(giver: Load, receiver: Load): void {
  const at = giver.keys.findLastIndex(([, group]) => group.includes(receiver.seat));
  const [key, group] = giver.keys.splice(at, 1)[0]!;
  for (const seat of group) giver.offers[seat]! -= 1;
  add(receiver, group, key);
}

function add(load: Load, group: Takers, key: string): void {
  load.keys.push([key, group]);
  for (const seat of group) load.offers[seat]! += 1;
}
