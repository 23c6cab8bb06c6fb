/**
 * The counterexamples that the pages draw. Their steps are stored, and replayed on today's reducers. So only a new or
 * outdated one needs a search.
 */
import { existsSync, readFileSync, writeFileSync } from "node:fs";
import { optionsOf } from "../../../model/catalogue/explore-entry.ts";
import type { Entry } from "../../../model/catalogue/index.ts";
import { explore, retake, type Schedule, scheduleOf, type Trace } from "../../../model/checker/index.ts";
import { type Claim, isLiveness } from "../../../spec/claim.ts";

interface Stored extends Pick<Trace, "repeatsFrom" | "epochsRise"> {
  readonly entry: string;
  readonly claim: string;
  readonly schedule: Schedule;
}

/** The stored counterexamples. */
export interface Counterexamples {
  /**
   * A counterexample with the pinned number of steps.
   *
   * @throws Error if none is stored and no search is allowed, or if the search finds another length
   */
  find(entry: Entry, claim: Claim, steps: number): Trace;
  /** Stores those that were asked for, and no others. */
  save(): void;
}

const file = new URL("counterexamples.jsonl", import.meta.url);

/** Reads the stored counterexamples. */
export function openCounterexamples({ maySearch }: { readonly maySearch: boolean }): Counterexamples {
  const lines = existsSync(file) ? readFileSync(file, "utf8").split("\n") : [];
  const stored = lines.filter((line) => line !== "").map((line) => JSON.parse(line) as Stored);
  const used: Stored[] = [];
  return {
    find(entry, claim, steps) {
      const known = stored.find((one) => one.entry === entry.id && one.claim === claim.name);
      const isValid = known?.schedule.steps.length === steps && replay(known, entry, claim) !== null;
      const found = isValid ? known : maySearch ? search(entry, claim) : undefined;
      const trace = found?.schedule.steps.length === steps ? replay(found, entry, claim) : null;
      if (found === undefined || trace === null) {
        const remedy = maySearch ? "record the catalogue first" : "run `npm run docs:pages`";
        throw new Error(`${entry.id}: there is no counterexample of ${steps} steps to “${claim.name}”; ${remedy}`);
      }
      used.push(found);
      return trace;
    },
    save: () => writeFileSync(file, used.map((one) => `${JSON.stringify(one)}\n`).join("")),
  };
}

function search(entry: Entry, { name }: Claim): Stored | undefined {
  const { verdicts } = explore(entry.model, entry.scenario, { ...optionsOf(entry), claims: [name] });
  const trace = verdicts.find(({ claim }) => claim === name)?.trace;
  if (trace === undefined) return undefined;
  const { repeatsFrom, epochsRise } = trace;
  const loop = { ...(repeatsFrom !== undefined && { repeatsFrom }), ...(epochsRise && { epochsRise }) };
  return { entry: entry.id, claim: name, ...loop, schedule: scheduleOf(trace) };
}

/** The trace of stored steps; `null` if they are impossible, or do not end by violating the claim. */
function replay({ schedule, entry: _, claim: name, ...loop }: Stored, entry: Entry, claim: Claim): Trace | null {
  const endless = { ...loop, claim: name, epochsRise: (loop.epochsRise ?? 0) > 0 };
  const { trace, decided, refused, doubt } = retake(entry.model, entry.scenario, schedule, {
    claims: [name],
    parameters: entry.parameters,
    ...(isLiveness(claim) && { endless }),
  });
  const isViolated = doubt === null || decided.some((one) => one.claim === name && one.step === schedule.steps.length);
  return refused === null && isViolated ? { ...trace, ...loop } : null;
}
