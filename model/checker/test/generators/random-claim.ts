/** Random claims about random protocols: all kinds of claims, about everything that a claim can read. */
import fc from "fast-check";
import { always, type Claim, everyStep, monotone, never, type StateClaim, sometimes } from "../../../../spec/claim.ts";
import type { History } from "../../../../spec/history.ts";
import type { ProcessId, Vocabulary } from "../../../../spec/vocabulary.ts";
import { type Faults, leads, type View, type World } from "../../../../spec/world.ts";

const faults = ["crashes", "restarts", "amnesia", "losses", "duplicates", "partitions", "requests"] as const;
const kinds = ["always", "never", "sometimes", "everyStep", "monotone"] as const;
const subjects = ["leaders", "mode", "inbox", "status", "fault", "partitioned", "history"] as const;

/** A random claim as plain data. */
export interface ClaimTable {
  readonly kind: (typeof kinds)[number];
  readonly subject: (typeof subjects)[number];
  /** The number in the claim: an integer from 0 to 3. */
  readonly amount: number;
  readonly fault: keyof Faults;
  readonly history: "rises" | "modes" | "last";
  readonly witnessed: boolean;
}

/** The subject of a claim, with its number. */
export const arbitrarySubject: fc.Arbitrary<Omit<ClaimTable, "kind" | "witnessed">> = fc.record({
  subject: fc.constantFrom(...subjects),
  amount: fc.nat({ max: 3 }),
  fault: fc.constantFrom(...faults),
  history: fc.constantFrom("rises", "modes", "last"),
});

const arbitraryClaim: fc.Arbitrary<ClaimTable> = fc.record({
  kind: fc.constantFrom(...kinds),
  subject: fc.constantFrom(...subjects),
  amount: fc.nat({ max: 3 }),
  fault: fc.constantFrom(...faults),
  history: fc.constantFrom("rises", "modes", "last"),
  witnessed: fc.boolean(),
});

/** Some random claims with different names. */
export const arbitraryClaims: fc.Arbitrary<readonly ClaimTable[]> = fc.uniqueArray(arbitraryClaim, {
  selector: nameOf,
  maxLength: 8,
  size: "max",
});

/** The value of a history variable. */
export type Memory = number | ProcessId | null | readonly number[];

/** History variables with finitely many values, so that there are finitely many states. */
export const histories: Readonly<Record<ClaimTable["history"], History<RandomVocabulary, Memory>>> = {
  rises: {
    name: "rises",
    words: "how often a process began to lead, up to twice",
    initial: 0,
    next: (rises, before, after) => (leads(after) && !leads(before) ? Math.min(2, Number(rises) + 1) : rises),
  },
  modes: {
    name: "modes",
    words: "the modes in which processes ran",
    initial: [],
    next: (modes, _before, after) =>
      after.status === "up" && Array.isArray(modes)
        ? [...new Set<number>([...modes, after.state.mode])].sort((a, b) => a - b)
        : modes,
  },
  last: {
    name: "last",
    words: "who stopped or came back last",
    initial: null,
    next: (last, before, after) => (before.status === after.status ? last : after.process),
  },
};

/** The claim that `table` describes. */
export function claimOf(table: ClaimTable): Claim<RandomVocabulary> {
  const name = nameOf(table);
  const witness: StateClaim<RandomVocabulary> = sometimes<RandomVocabulary>(`witness of ${name}`, ({ processes }) =>
    processes.some(leads),
  );
  const about = {
    ...(table.subject === "history" ? { history: histories[table.history] } : {}),
    ...(table.witnessed ? { witness } : {}),
  };
  const says = (world: World<RandomVocabulary, Memory>): boolean => saysOfWorld(table, world);
  if (table.kind === "always") return always<RandomVocabulary, Memory>(name, (world) => !says(world), about);
  if (table.kind === "never") return never<RandomVocabulary, Memory>(name, says, about);
  if (table.kind === "sometimes") return sometimes<RandomVocabulary, Memory>(name, says, about);
  if (table.kind === "monotone") return monotone<RandomVocabulary>(name, (view) => measure(table, view));
  return everyStep<RandomVocabulary, Memory>(
    name,
    (before, after, world) => saysOfStep(table, before, after, world),
    about,
  );
}

function nameOf({ kind, subject, amount, fault, history, witnessed }: ClaimTable): string {
  return [kind, subject, amount, fault, history, witnessed ? "witnessed" : "alone"].join(" ");
}

/** Whether the statement behind a claim is true. */
export function saysOfWorld(
  { subject, amount, fault, history }: Omit<ClaimTable, "kind" | "witnessed">,
  world: World<RandomVocabulary, Memory>,
): boolean {
  const { processes } = world;
  const count = (holds: (view: View<RandomVocabulary>) => boolean): number => processes.filter(holds).length;
  if (subject === "leaders") return count(leads) > amount;
  if (subject === "mode") return count(({ state }) => state?.mode === amount) > 1;
  if (subject === "inbox") return processes.reduce((sum, { inbox }) => sum + inbox.length, 0) > amount;
  if (subject === "status") return count(({ status }) => status === (amount > 1 ? "waiting" : "down")) > amount % 2;
  if (subject === "fault") return (world.faults[fault] ?? 0) > amount;
  if (subject === "partitioned") return world.partitioned && count(leads) > amount;
  return history === "modes" ? Array.isArray(world.history) && world.history.length > amount : world.history === amount;
}

function saysOfStep(
  { subject, amount, fault, history }: ClaimTable,
  before: View<RandomVocabulary>,
  after: View<RandomVocabulary>,
  world: World<RandomVocabulary, Memory>,
): boolean {
  if (subject === "leaders") return !leads(before) || leads(after) || before.process === amount;
  if (subject === "mode") return Math.abs((after.state?.mode ?? 0) - (before.state?.mode ?? 0)) <= amount;
  if (subject === "inbox") return after.inbox.length <= before.inbox.length + amount - 1;
  if (subject === "status") return before.status === after.status || after.state?.mode !== amount;
  if (subject === "fault") return (world.faults[fault] ?? 0) <= amount;
  if (subject === "partitioned") return !world.partitioned || after.state?.mode !== amount;
  return history === "modes"
    ? Array.isArray(world.history) && world.history.length <= amount
    : world.history !== amount;
}

/** The value that a claim about steps compares; `null` if there is none, and then the claim cannot fail. */
function measure(
  { subject, amount }: ClaimTable,
  { state, leadership, process }: View<RandomVocabulary>,
): number | null {
  if (subject === "leaders") return leadership.epoch ?? null;
  if (subject === "status") return leadership.leader;
  if (state === undefined || process === amount) return null;
  return subject === "mode" ? -state.mode : state.mode + (state.heard ?? 0);
}

/** The vocabulary of every random protocol. */
export interface RandomVocabulary extends Vocabulary {
  readonly State: { readonly mode: number; readonly heard: ProcessId | null };
  readonly Message: "a" | { readonly b: number } | null;
  readonly Timer: "first" | "second";
  readonly Request: "please" | "now";
  readonly Durable: { readonly mode: number } | { readonly heard: ProcessId | null } | null;
  /** The mode in which a process boots without a disk. */
  readonly Parameters: number;
}
