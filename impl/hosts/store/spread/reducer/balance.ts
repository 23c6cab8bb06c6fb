/**
 * Makes the shares as even as the processes' lists of keys allow, and leaves the other keys where they are.
 *
 * A share gives a key to one that is at least two keys smaller. If the smaller one accepts none of its keys, the
 * shares between them each pass a key on. Every such step lowers the sum of the squares of the shares. So the steps
 * come to an end, and balancing the result again changes nothing.
 */
import type { Entry } from "./vocabulary.ts";

/** The seats that accept a key. Keys with the same seats share one array, and are handled as a group. */
type Takers = readonly number[];

interface Load {
  size: number;
  /** The keys by their takers. The last key of a group moves first. */
  readonly groups: Map<Takers, string[]>;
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
  const takers = new Map<string, Takers>();
  for (const { keys, seats } of kinds) {
    const extended = new Map<Takers | undefined, Takers>();
    for (const key of keys) {
      const before = takers.get(key);
      if (!extended.has(before)) extended.set(before, [...(before ?? []), ...seats]);
      takers.set(key, extended.get(before)!);
    }
  }
  return takers;
}

export function areEqual(a: readonly string[], b: readonly string[]): boolean {
  return a === b || (a.length === b.length && a.every((key, at) => key === b[at]));
}

/** The home of each key that has a taker. */
export function balance(entries: readonly Entry[], takers: ReadonlyMap<string, Takers>): Map<string, number> {
  const loads = deal(entries, takers);
  const open = new Map(loads);
  while (open.size > 0) shrinkLargest(open);
  const homes = new Map<string, number>();
  for (const [seat, { groups }] of loads) for (const key of [...groups.values()].flat()) homes.set(key, seat);
  return homes;
}

/** Keys keep their homes. The others go to the smallest share, those with the fewest takers first. */
function deal(entries: readonly Entry[], takers: ReadonlyMap<string, Takers>): ReadonlyMap<number, Load> {
  const loads = new Map<number, Load>();
  for (const group of new Set(takers.values())) {
    for (const seat of group) if (!loads.has(seat)) loads.set(seat, { size: 0, groups: new Map() });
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

/** Takes a key from the largest share. If that is impossible, closes this share and all that it could give to. */
function shrinkLargest(open: Map<number, Load>): void {
  const largest = [...open.values()].reduce((a, b) => (b.size > a.size ? b : a));
  const ways = findWays(largest, open);
  let receiver = findSmallest([...ways.keys()]);
  if (largest.size - receiver.size < 2) {
    for (const [seat, load] of open) if (ways.has(load)) open.delete(seat);
    return;
  }
  while (receiver !== largest) {
    const { giver, group } = ways.get(receiver)!;
    add(receiver, group, remove(giver, group));
    receiver = giver;
  }
}

type Ways = Map<Load, { readonly giver: Load; readonly group: Takers } | null>;

/** Searches breadth first for the shares that `first` can give to, each with the last step of the way. */
function findWays(first: Load, open: ReadonlyMap<number, Load>): Ways {
  const ways: Ways = new Map([[first, null]]);
  const tried = new Set<Takers>();
  for (const giver of ways.keys()) {
    for (const group of giver.groups.keys()) {
      if (ways.size === open.size) return ways;
      if (tried.has(group)) continue;
      tried.add(group);
      for (const seat of group) {
        const load = open.get(seat);
        if (load !== undefined && !ways.has(load)) ways.set(load, { giver, group });
      }
    }
  }
  return ways;
}

function findSmallest(loads: readonly Load[]): Load {
  return loads.reduce((a, b) => (b.size < a.size ? b : a));
}

function add(load: Load, group: Takers, key: string): void {
  if (!load.groups.has(group)) load.groups.set(group, []);
  load.groups.get(group)!.push(key);
  load.size += 1;
}

function remove(load: Load, group: Takers): string {
  const keys = load.groups.get(group)!;
  if (keys.length === 1) load.groups.delete(group);
  load.size -= 1;
  return keys.pop()!;
}
