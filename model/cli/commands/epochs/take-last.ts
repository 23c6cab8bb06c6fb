/** Limits the search for a declaration by processor time, so that other programs do not change the advice. */
import { setImmediate } from "node:timers/promises";
import { createContext, runInContext } from "node:vm";
import { InputError } from "../../../checker/index.ts";
import { readProcessorTime } from "../../process/pace.ts";
import type { Proposal } from "./propose.ts";

/** The last resorts for a slow protocol, in milliseconds of processor time: for all tests, and for one part. */
const patience = { all: 4_000, part: 2_000 } as const;

/**
 * The tests use huge epochs, so a reducer that counts up to its epoch would never return. Node can end such a call only
 * by the real clock. If that ends a part which has not had its processor time, the search is repeated with the next of
 * these limits.
 */
const timeoutsMs: readonly number[] = [2_500, 5_000, 10_000, 20_000, 40_000];

interface Attempt {
  readonly last: Proposal | null;
  /** Whether it was ended before it had got its processor time. */
  readonly wasStarved: boolean;
}

/** The last proposal within the time; `null` after Ctrl-C. */
export async function takeLast(
  propose: () => Generator<Proposal, void>,
  signal: { readonly aborted: boolean },
): Promise<Proposal | null> {
  for (const timeoutMs of timeoutsMs) {
    const { last, wasStarved } = await attempt(propose(), timeoutMs, signal);
    if (!wasStarved) return signal.aborted ? null : last;
  }
  return null;
}

async function attempt(
  proposals: Generator<Proposal, void>,
  timeoutMs: number,
  signal: { readonly aborted: boolean },
): Promise<Attempt> {
  const end = readProcessorTime() + patience.all;
  const context = createContext({ proposals });
  let last: Proposal | null = null;
  while (!signal.aborted && readProcessorTime() < end) {
    const endOfPart = readProcessorTime() + patience.part;
    try {
      const next: IteratorResult<Proposal> = runInContext("proposals.next()", context, { timeout: timeoutMs });
      if (next.done === true || readProcessorTime() >= endOfPart) break;
      last = next.value;
    } catch (error) {
      // The user has not asked for these runs, so a protocol that fails in them must not change the exit status.
      if (error instanceof InputError) break;
      if ((error as NodeJS.ErrnoException).code !== "ERR_SCRIPT_EXECUTION_TIMEOUT") throw error;
      return { last, wasStarved: readProcessorTime() < endOfPart };
    }
    await setImmediate();
  }
  return { last, wasStarved: false };
}
