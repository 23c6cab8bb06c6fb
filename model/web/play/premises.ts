/** Says what may go wrong in a game. */
import { hazards, type Scenario } from "../../checker/index.ts";
import { hasFailingLinks } from "../../checker/semantics/cuts.ts";
import { nameHazards } from "../../checker/semantics/scenario.ts";
import { failingLink } from "../../output/text/failing-links.ts";
import { counted } from "../../output/text/words.ts";
import type { Game } from "./game.ts";

/** The faults of a game, with a sentence for each. */
export function describeFaults({ setting, scenario }: Game): string {
  const all = listSentences(scenario);
  return setting.faults.flatMap((name) => all[name] ?? []).join(" ");
}

/** The names of the faults in a scenario. Among its hazards, a failing link is a partition and a missing link. */
export function nameFaults(scenario: Scenario): readonly string[] {
  if (!hasFailingLinks(scenario)) return nameHazards(hazards(scenario));
  return [...nameHazards(hazards({ ...scenario, partitions: 0 })), failingLink];
}

function listSentences({
  missedTicks,
  extraTicks,
  lateTicks = 0,
  crashing,
}: Scenario): Readonly<Record<string, string>> {
  return {
    calm: "Nothing goes wrong.",
    "leader-crash": `One process${crashing === undefined ? "" : " other than the store"} may crash and stay down.`,
    "store-crash": "The store may crash and stay down.",
    "crash-and-return": "One process may crash and restart.",
    amnesia: "One process may crash and restart with an empty disk.",
    "lost-message": "One message may get lost.",
    "duplicated-message": "One message may arrive twice.",
    "reordered-messages": "Messages may overtake each other.",
    "slow-network": "Messages may take any time, get lost or arrive again, and timers may fire at any moment.",
    partition: "The cluster may be cut in two for a while.",
    "torn-step": "One process may crash while it sends messages, and then restart.",
    "lost-write": "One process may crash and restart without its last write to disk.",
    "paused-process": `Processes may pause for ${counted(missedTicks, "tick")} in total, without noticing.`,
    "fast-clock": `Clocks may run ahead by ${counted(extraTicks, "tick")} in total.`,
    "missing-link": "Processes 2 and 3 never reach each other.",
    "late-messages": `Messages may arrive up to ${counted(lateTicks, "tick")} late.`,
    "crash-and-partition": "One process may crash and restart, and the cluster may be cut in two for a while.",
    "failing-link":
      "A link may fail in one or both directions, or a process may no longer receive or send. That need not heal.",
  };
}

/** When messages arrive. */
export function describeTiming({ timing, lateTicks = 0 }: Scenario): string {
  if (timing === "asynchronous") return "They take any time. You choose which one arrives next.";
  return `They arrive before the next tick${lateTicks > 0 ? ", unless they are late" : ""}. You choose the order.`;
}
