/**
 * Claims that decide nothing, and record what they are shown.
 *
 * @remarks
 * Equal counts and verdicts do not show that a search is right: it can find every state, and hide one step from the
 * claims. If two searches show a probe the same values, they agree on every claim that reads what the probe reads.
 */
import fc from "fast-check";
import { always, type Claim, livenessKinds } from "../../../../spec/claim.ts";
import { fair } from "../../../../spec/fairness.ts";
import type { History } from "../../../../spec/history.ts";
import type { Model } from "../../../../spec/model.ts";
import type { Vocabulary } from "../../../../spec/vocabulary.ts";
import type { StepView, View, World } from "../../../../spec/world.ts";
import { canonical } from "../naive/state.ts";

export const stateKinds = ["always", "never", "sometimes"] as const;
export const stepKinds = ["everyStep", "monotone"] as const;
export const allKinds: readonly Claim["kind"][] = [...stateKinds, ...stepKinds, ...livenessKinds];

/** What a claim can read of processes. */
export type ViewPart = "leadership" | "state" | "inbox";

/** What a claim can read. A claim about steps reads a part of the acting process, or with `all` of every process. */
export type Part = ViewPart | `all ${ViewPart}` | "faults" | "history" | "step";

export const partsWithoutInbox: readonly Part[] = [
  "leadership",
  "state",
  "all leadership",
  "all state",
  "faults",
  "history",
];
export const allParts: readonly Part[] = [...partsWithoutInbox, "inbox", "all inbox"];

/** A probe as plain data. */
export interface Probe {
  readonly kind: Claim["kind"];
  /** It reads the first part always, and the second for one value in three: claims may begin to read more at any time. */
  readonly parts: readonly [Part, Part?];
  /** What its history variable follows, if it reads one. */
  readonly follows: "leadership" | "state";
}

/** One or two probes. More would hide faults, since a claim that reads much turns shortcuts off for all. */
export function arbitraryProbes(kinds: readonly Claim["kind"][], parts: readonly Part[]): fc.Arbitrary<Probe[]> {
  const part = fc.constantFrom(...parts);
  // There are more kinds of claims about states, but steps have more shortcuts.
  const steps = kinds.filter((kind) => kind === "everyStep" || kind === "monotone");
  const probe = fc.record<Probe>({
    kind: fc.constantFrom(...kinds, ...steps, ...steps),
    parts: fc.oneof(fc.tuple(part), fc.tuple(part, part)),
    follows: fc.constantFrom("leadership", "state"),
  });
  return fc.array(probe, { minLength: 1, maxLength: 2 });
}

/** A text for one part of some processes. With a reduction, it must be equal for all states that are merged. */
export type Describe<V extends Vocabulary> = (part: ViewPart, views: readonly View<V>[]) => string;

/** The whole part, with the names of the processes. */
export function describeFully<V extends Vocabulary>(part: ViewPart, views: readonly View<V>[]): string {
  const read = (view: View<V>): unknown => (part === "inbox" ? view.inbox.map(canonical).sort() : (view[part] ?? null));
  return canonical(views.map((view) => [view.process, view.status, read(view)]));
}

/** Options of {@link collectShown}. */
export interface ProbeOptions<V extends Vocabulary> {
  readonly describe?: Describe<V>;
  /** Whether each probe also reads an inbox and ignores it, so that no answer is stored and no step is skipped. */
  readonly defeatsShortcuts?: boolean;
}

/** Runs `search` on the model with the probes as its only claims. Returns all that they were shown, sorted. */
export function collectShown<V extends Vocabulary>(
  model: Model<V>,
  probes: readonly Probe[],
  search: (model: Model<V>) => unknown,
  { describe = describeFully, defeatsShortcuts = false }: ProbeOptions<V> = {},
): readonly string[] {
  const shown = new Set<string>();
  const histories = { leadership: buildHistory("leadership", describe), state: buildHistory("state", describe) };
  const claims = probes.map(({ kind, parts: [first, second], follows }, number): Claim<V> => {
    const record = (world: World<V>, step?: readonly View<V>[], taken?: StepView<V>): boolean => {
      if (defeatsShortcuts) void world.processes[0]!.inbox;
      const read = (part: Part): string => {
        if (part === "faults") return canonical([{ ...world.faults }, world.partitioned]);
        if (part === "history") return String(world.history);
        if (part === "step") return canonical([taken?.event ?? null, taken?.effects ?? null]);
        const own = part.replace("all ", "") as ViewPart;
        if (own !== part || step === undefined) return describe(own, world.processes);
        return step.map((view) => describe(own, [view])).join(" to ");
      };
      const value = read(first);
      shown.add(
        `${number}: ${value}${second !== undefined && hashText(value) % 3 === 0 ? ` and ${read(second)}` : ""}`,
      );
      return kind !== "never" && kind !== "sometimes";
    };
    const about = [first, second].includes("history") ? { history: histories[follows] } : {};
    const base = always<V, number>(`probe ${number}`, () => true, about);
    const { parts: _, ...named } = base;
    if (kind === "everyStep" || kind === "monotone") {
      return { ...named, kind, holds: (before, after, world, step) => record(world, [before, after], step) };
    }
    const holds = (world: World<V>): boolean => record(world);
    if (kind === "always" || kind === "never" || kind === "sometimes") return { ...named, kind, holds };
    return { ...named, kind, holds, fairness: fair, ...(kind === "leadsTo" && { calls: holds }) };
  });
  search({ ...model, claims });
  return [...shown].sort();
}

/** A history variable with three values. It depends on the order of the changes of one part. */
function buildHistory<V extends Vocabulary>(part: "leadership" | "state", describe: Describe<V>): History<V, number> {
  return {
    name: part,
    words: `a hash of the changes of the ${part}`,
    initial: 0,
    next: (hash, before, after) => {
      // Processes that start together do so in the order of their names, which symmetry would refuse.
      if (before.status === "waiting") return hash;
      const text = describe(part, [after]);
      return text === describe(part, [before]) ? hash : hashText(`${hash}${text}`) % 3;
    },
    rename: (hash) => hash,
    shift: (hash) => hash,
  };
}

function hashText(text: string): number {
  let hash = 2166136261;
  for (let i = 0; i < text.length; i++) hash = Math.imul(hash ^ text.charCodeAt(i), 16777619);
  return hash >>> 8;
}

/** The probes for the naive explorer. It shows states only to claims about states. */
export function asStateProbes(probes: readonly Probe[]): readonly Probe[] {
  const isLive = (kind: string): boolean => (livenessKinds as readonly string[]).includes(kind);
  return probes.map((probe) => (isLive(probe.kind) ? { ...probe, kind: "always" } : probe));
}
