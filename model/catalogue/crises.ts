import type { Crisis, Hazard } from "../../spec/crisis.ts";
import { bothWays, calmScenario, type Scenario } from "../checker/index.ts";

/** What each hazard changes in a scenario. Most faults that are counted have a budget of one. */
const changes: Readonly<Record<Hazard, Partial<Scenario>>> = {
  crash: { crashes: 1 },
  restart: { restarts: 1 },
  amnesia: { amnesia: 1 },
  loss: { losses: 1 },
  duplication: { duplicates: 1 },
  reordering: { network: "unordered" },
  asynchrony: { timing: "asynchronous" },
  partition: { partitions: 1 },
  "torn step": { tornSteps: 1 },
  "lost write": { lostWrites: 1 },
  // As long as Bully and Raft wait before they suspect a process.
  pause: { missedTicks: 3 },
  "fast clock": { extraTicks: 3 },
  // A heartbeat that is two ticks late arrives after the timeout of most failure detectors.
  delay: { lateTicks: 2 },
  // The two processes with the highest ranks do not reach each other. They are also neighbours in the ring.
  "missing link": {
    links: bothWays([
      [1, 2],
      [1, 3],
    ]),
  },
};

/**
 * The scenario in which a crisis is explored. It has three processes, and each fault happens once.
 *
 * @remarks
 * With asynchronous timing the network is `duplicating`. It loses, repeats and reorders messages without a
 * budget, and its process states include those of every other network.
 */
export function scenarioOf(crisis: Crisis): Scenario {
  if (crisis.hazards.includes("asynchrony")) {
    const others = crisis.hazards.filter((hazard) => !["loss", "duplication", "reordering"].includes(hazard));
    return { ...merged(others), network: "duplicating" };
  }
  return merged(crisis.hazards);
}

/**
 * The scenario that decides whether an algorithm recovers from a crisis.
 *
 * @remarks
 * An algorithm can only recover after the last fault. But the `duplicating` network delivers every message
 * again and again, forever. No algorithm recovers from that, and no real network does it. So the slow network
 * is replaced by one that neither loses nor repeats messages. Messages take any time and overtake each other,
 * and timers run out at any moment.
 */
export function recoveryScenarioOf(crisis: Crisis): Scenario {
  const scenario = scenarioOf(crisis);
  return scenario.network === "duplicating" ? { ...scenario, network: "unordered" } : scenario;
}

function merged(hazards: readonly Hazard[]): Scenario {
  return Object.assign({ ...calmScenario }, ...hazards.map((hazard) => changes[hazard]));
}
