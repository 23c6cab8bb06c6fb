/** Which calls of `check` ask for all promises, and which for a single scenario. */
import { limitOptions } from "./limits.ts";

/** The options that name neither a fault nor a search. */
const ofPromises: readonly string[] = [
  ...["nodes", "requests", "claim", "claimed", "fairness", "set", "bound", "end-at-violation"],
  ...Object.keys(limitOptions),
  ...["notes", "watch", "progress", "trace", "trace-out", "json", "junit", "github", "smoke"],
];

/** Whether a call asks for all promises. Any other call asks about one scenario, which has only the faults that it names. */
export function asksPromises(typed: readonly (readonly [name: string, value?: string])[]): boolean {
  return typed.every(([name]) => ofPromises.includes(name));
}
