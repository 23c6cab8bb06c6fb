/**
 * Computes the next assignment. A key moves in two changes: the first revokes it, and the second gives it to the next
 * owner once the old one has reported that its work has ended, or has lost its seat.
 */
import { areEqual, balance, listTakers, type Takers } from "./balance.ts";
import { type Assignment, type Entry, type Member, mostKeysTogether, type Report } from "./vocabulary.ts";

/** A report, prepared for looking up keys. */
interface Standing {
  readonly seen: number;
  readonly isNew: boolean;
  readonly keys: readonly string[];
  readonly held: ReadonlySet<string>;
  readonly refused: ReadonlySet<string>;
}

/** The members by their seats. The value is `null` if a member's report is not known. */
type Standings = ReadonlyMap<number, Standing | null>;

/**
 * The members and reports with which an assignment was found to need no change. To compute that again in each tick
 * would take a tenth of a processor with 10,000 keys.
 */
const settled = new WeakMap<Assignment, readonly (readonly string[])[]>();

/**
 * @param members - all members of `before` that may still hold their seats, and new ones
 * @returns `before` itself if nothing changes
 */
export function assign(
  before: Assignment,
  members: readonly Member[],
  reports: readonly Report[],
  firstEpoch: number,
  name: string,
): Assignment {
  const inputs = [
    [name],
    members.map(({ seat, lease }) => `${seat} ${lease}`),
    ...reports.flatMap(({ lease, seen, isNew, keys, held, refused }) => [
      [`${seen} ${isNew} ${lease}`],
      keys,
      held,
      refused,
    ]),
  ];
  const known = settled.get(before);
  if (known?.length === inputs.length && known.every((list, at) => areEqual(list, inputs[at]!))) return before;
  const after = computeNext(before, members, reports, firstEpoch, name);
  if (after === before) settled.set(before, inputs);
  return after;
}

function computeNext(
  before: Assignment,
  members: readonly Member[],
  reports: readonly Report[],
  firstEpoch: number,
  name: string,
): Assignment {
  const standings: Standings = new Map(members.map((member) => [member.seat, findStanding(member, reports)]));
  const leases = new Set(members.map(({ lease }) => lease));
  const staying = new Set(before.members.filter(({ lease }) => leases.has(lease)).map(({ seat }) => seat));
  const takers = listTakers([...standings].map(([seat, standing]) => [seat, standing?.keys ?? []]));
  const released = before.entries.map((entry) => (isInUse(entry, staying, standings) ? entry : disown(entry)));
  const all = addKeys(released, [...takers.keys()]);

  // One failed read must not move a whole share. So the keys of a member without a report stay where they are.
  const isFrozen = ({ home }: Entry): boolean => home !== null && standings.get(home) === null;
  const homes = balance(
    all.filter((entry) => !isFrozen(entry)),
    preferEstablished(all, takers, standings),
    name,
  );
  const epoch = Math.max(before.epoch + 1, firstEpoch, ...reports.map(({ seen }) => seen + 1));
  const entries = all
    .map((entry, at): Entry => {
      if (isFrozen(entry)) return entry;
      const placed = { ...entry, home: homes.get(entry.key) ?? null };
      return direct(placed, chooseOwner(placed, takers.get(entry.key) ?? [], standings, at), epoch);
    })
    .filter(({ home, owner }) => home !== null || owner !== null);

  const hasSameMembers = staying.size === members.length && staying.size === before.members.length;
  return hasSameMembers && areSame(entries, before.entries) ? before : { epoch, members, entries };
}

function findStanding(member: Member, reports: readonly Report[]): Standing | null {
  const report = reports.find(({ lease }) => lease === member.lease);
  return report === undefined ? null : { ...report, held: new Set(report.held), refused: new Set(report.refused) };
}

/** Whether the owner may work on the key, now or later. */
function isInUse({ key, owner, epoch }: Entry, staying: ReadonlySet<number>, standings: Standings): boolean {
  if (owner === null || !staying.has(owner)) return false;
  const standing = standings.get(owner) ?? null;
  return standing === null || standing.seen < epoch || standing.held.has(key);
}

function disown({ key, home }: Pick<Entry, "key" | "home">): Entry {
  return { key, home, owner: null, epoch: 0, isRevoked: false };
}

function addKeys(entries: readonly Entry[], keys: readonly string[]): readonly Entry[] {
  const known = new Set(entries.map(({ key }) => key));
  const added = keys.filter((key) => !known.has(key)).slice(0, mostKeysTogether - entries.length);
  return [...entries, ...added.map((key) => disown({ key, home: null }))].sort((a, b) => (a.key < b.key ? -1 : 1));
}

/** A new process keeps the keys that it has, but gets more only if no other process accepts them. */
function preferEstablished(
  entries: readonly Entry[],
  takers: ReadonlyMap<string, Takers>,
  standings: Standings,
): ReadonlyMap<string, Takers> {
  const isEstablished = (seat: number): boolean => !standings.get(seat)!.isNew;
  const narrowed = new Map([...new Set(takers.values())].map((all) => [all, all.filter(isEstablished)]));
  const preferred = new Map(takers);
  for (const { key, home } of entries) {
    const all = takers.get(key) ?? [];
    const established = narrowed.get(all) ?? [];
    if (established.length === 0) continue;
    const hasNewHome = home !== null && all.includes(home) && !isEstablished(home);
    preferred.set(key, hasNewHome ? [...established, home] : established);
  }
  return preferred;
}

/**
 * A key belongs at its home. While the home refuses it, another process stands in. The key still counts for its home,
 * so a key that fails everywhere never moves a healthy one.
 *
 * @param turn - spreads many such keys over the processes
 */
function chooseOwner(entry: Entry, takers: readonly number[], standings: Standings, turn: number): number | null {
  const { key, home, owner } = entry;
  const isWilling = (seat: number): boolean => !standings.get(seat)!.refused.has(key);
  if (home === null || isWilling(home)) return home;
  const willing = takers.filter(isWilling);
  if (owner !== null && (standings.get(owner) === null || willing.includes(owner))) return owner;
  // Homes are dealt in turn, too. The multiples of the golden ratio have no period that could match theirs.
  return willing[Math.floor(((turn * 0.618_033_988_75) % 1) * willing.length)] ?? null;
}

/** Takes the next step that brings a key to a seat. */
function direct(entry: Entry, seat: number | null, epoch: number): Entry {
  if (entry.owner !== null) return { ...entry, isRevoked: entry.owner !== seat };
  return seat === null ? entry : { ...entry, owner: seat, epoch };
}

function areSame(these: readonly Entry[], those: readonly Entry[]): boolean {
  const isSame = (a: Entry, b: Entry): boolean =>
    a.key === b.key && a.home === b.home && a.owner === b.owner && a.epoch === b.epoch && a.isRevoked === b.isRevoked;
  return these.length === those.length && these.every((entry, at) => isSame(entry, those[at]!));
}
