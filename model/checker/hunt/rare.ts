/**
 * Remembers a run to each kind of step, so that later runs can continue from the rare kinds.
 *
 * @remarks
 * Many bugs need two unlikely things in a row: a process accepts an older ballot, and a later election asks just that
 * process. A run that begins after the first has a far better chance of the second.
 *
 * The kind of a step is its type, the fields that it changes, and whether their numbers rise or fall. It also
 * includes what can still happen: the kinds of faults so far, and the number of processes with a due timer.
 */
import type { Dice } from "./dice.ts";
import type { Run } from "./run.ts";

/** A state may have keys without end, such as the IDs of requests. */
const mostKinds = 2_000;

/** Later steps are not looked at: to take a long run again costs more than it gains. */
const mostMoves = 100;

/** The depth to which two states are compared. */
const mostDepth = 4;

/** A resume counts as this part of a use. Otherwise the rarest kind would get all runs. */
const usesOfAResume = 0.2;

interface Kind {
  /** How often it has occurred, and a run has begun with it. */
  uses: number;
  /** A run that has had it, and its number of moves up to there. */
  run: Pick<Run, "beginning" | "moves">;
  length: number;
}

export class RareSteps {
  readonly #kinds = new Map<number, Kind>();

  /** To be called after each new move of a run. */
  note(run: Run, dice: Dice): void {
    const { moves, beginning, watch } = run;
    const { type, position } = moves[moves.length - 1]!;
    const { replaced } = watch;
    if (replaced === null || moves.length > mostMoves || run.error !== null) return;
    watch.replaced = null;
    if (position < 0) return;
    const change = hashChange(replaced.state, watch.views[position]!.state, mostDepth);
    const hash = mix(mix(hashText(type), change), hashCircumstances(run));
    const kind = this.#kinds.get(hash);
    if (kind === undefined) {
      if (this.#kinds.size < mostKinds)
        this.#kinds.set(hash, { uses: 1, run: { beginning, moves }, length: moves.length });
      return;
    }
    kind.uses++;
    // The first run to a kind may be a dead end, so others replace it.
    if (moves.length > kind.length && dice.chance(0.5)) return;
    kind.run = { beginning, moves };
    kind.length = moves.length;
  }

  /** The beginning and the moves of a run to a kind, which is the more likely the rarer it is; `null` if there is none. */
  draw(dice: Dice): Pick<Run, "beginning" | "moves"> | null {
    let total = 0;
    let chosen: Kind | undefined;
    for (const kind of this.#kinds.values()) {
      const weight = 1 / (kind.uses * kind.uses);
      total += weight;
      if (dice.fraction() * total < weight) chosen = kind;
    }
    if (chosen === undefined) return null;
    chosen.uses += usesOfAResume;
    return { beginning: chosen.run.beginning, moves: chosen.run.moves.slice(0, chosen.length) };
  }
}

function hashCircumstances({ used, isCut, nodes }: Run): number {
  const { crashes, restarts, amnesia, losses, duplicates, requests, partitions } = used;
  let hash = Number(isCut);
  for (const count of [crashes, restarts + amnesia, losses, duplicates, requests, partitions])
    hash = 2 * hash + Math.min(1, count);
  for (const { timers } of nodes) if (timers.includes(0)) hash += 128;
  return hash;
}

function mix(hash: number, part: number): number {
  return (Math.imul(hash, 0x01000193) + part + 1) & 0x3fffffff;
}

function hashText(text: string): number {
  let hash = 0;
  for (let i = 0; i < text.length; i++) hash = mix(hash, text.charCodeAt(i));
  return hash;
}

/** 0 if nothing has changed. */
function hashChange(before: unknown, after: unknown, depth: number): number {
  if (before === after) return 0;
  if (typeof before === "number" && typeof after === "number") return before < after ? 1 : 2;
  if (typeof after === "boolean") return after ? 3 : 4;
  if (after === null || after === undefined) return 5;
  if (typeof before !== "object" || typeof after !== "object" || before === null) return 6;
  if (Array.isArray(before) && Array.isArray(after)) return hashChange(before.length, after.length, 0);
  if (depth === 0) return 7;
  let hash = 0;
  for (const key in after) {
    const change = hashChange(
      (before as Record<string, unknown>)[key],
      (after as Record<string, unknown>)[key],
      depth - 1,
    );
    // A sum does not depend on the order of the keys.
    if (change !== 0) hash = (hash + mix(mix(hashText(key), change), change)) & 0x3fffffff;
  }
  return hash;
}
