/** Converts logs into a run that can be played, for the command `explore`. */
import { type Action, calmScenario, type Scenario } from "../../checker/index.ts";
import type { Journals } from "./logs.ts";
import type { Merged } from "./merge-logs.ts";

/** The steps of real processes, and a scenario in which they are possible. */
export interface LoggedRun {
  readonly scenario: Scenario;
  readonly parameters: unknown;
  /** Each action, with the state of the process after it. */
  readonly steps: readonly { readonly action: Action; readonly state?: unknown }[];
}

/**
 * Makes a run from logs.
 *
 * @remarks
 * Logs do not show ticks, or when a message was lost. So timers can expire at any moment, and a lost
 * message stays in flight.
 */
export function asRun({ items }: Merged, journals: Journals): LoggedRun {
  const { processes, parameters } = [...journals.values()][0]![0]!.boot;
  const steps = items.map((item) =>
    item.kind === "taken"
      ? { action: item.action, state: item.state }
      : { action: { type: "crash", process: item.process } as const },
  );
  const times = (type: Action["type"]): number => steps.filter(({ action }) => action.type === type).length;
  return {
    scenario: {
      ...calmScenario,
      nodes: processes.length,
      network: "unordered",
      timing: "asynchronous",
      start: "staggered",
      crashes: times("crash"),
      restarts: times("restart"),
      amnesia: times("amnesia"),
      requests: times("request"),
    },
    parameters,
    steps,
  };
}
