/** Reads what a protocol needs from a host, and explains what it lacks. */
import type { Capability, HostNeed, HostRequirements } from "../../spec/host-requirements.ts";
import { fillParameters } from "../../spec/parameters.ts";
import type { Protocol } from "../../spec/protocol.ts";
import type { Cluster } from "../../spec/vocabulary.ts";
import { isOurName, type StoredEpochs } from "../algorithms/requirements.ts";
import { HostError } from "./error.ts";

/** The requirements that a host keeps. */
export interface Requirements extends HostRequirements {
  /** Whether the protocol has declared none, so that these are the cautious default. */
  readonly isAssumed?: true;
}

const allNeeds: readonly HostNeed[] = [
  "answers in time",
  "equal ticks",
  "first process",
  "every message",
  "fit to lead",
  "no restarts",
  "highest epoch",
  "no later epoch",
  "one order",
];

const allCapabilities: readonly Capability[] = ["failover", "rising epochs", "restart of all"];

/**
 * What an algorithm needs and lacks in a cluster. A protocol that does not say is taken to rely on time and order.
 *
 * @throws HostError `option` if it declares something that no host knows
 */
export function findRequirements(
  { protocol, epochs }: { readonly protocol: Protocol; readonly epochs?: StoredEpochs | undefined },
  cluster: Cluster,
): Requirements {
  const { name } = protocol;
  const declared = protocol.hostRequirements?.(cluster);
  if (declared === undefined || (declared?.of ?? name) !== name) {
    const hasTimers = Object.keys(protocol.timers(cluster)).length > 0;
    const needs = ["answers in time", ...(hasTimers ? [] : (["every message"] as const)), "one order"] as const;
    return { needs, lacks: [], isAssumed: true };
  }
  checkWords(name, "needs", declared?.needs, allNeeds);
  checkWords(name, "lacks", declared.lacks, allCapabilities);
  const { needs, lacks } = declared;
  if (!needs.includes("highest epoch") || epochs?.durable !== undefined) return declared;
  // Without `epochs.durable`, a host cannot boot a process in a later epoch.
  const kept = needs.filter((need) => need !== "highest epoch");
  return { ...declared, needs: kept, lacks: [...new Set([...lacks, "rising epochs" as const])] };
}

/** A misspelt need would turn a guard off. */
function checkWords(protocol: string, field: string, given: unknown, known: readonly string[]): void {
  if (Array.isArray(given) && given.every((word) => known.includes(word))) return;
  throw new HostError(
    "option",
    `hostRequirements of ${protocol} returns ${field}: ${JSON.stringify(given)}\nGive a list, which may be empty, of: ${known.join(", ")}.`,
  );
}

/** Whether processes with different ticks could have two leaders. To an algorithm, a shorter tick is a fast clock. */
export function reliesOnTime({ needs }: HostRequirements): boolean {
  return needs.includes("answers in time") || needs.includes("equal ticks");
}

const limits: Readonly<Record<Capability, string>> = {
  failover: "elects no other leader after a process has stopped",
  "rising epochs": "has no rising epochs, so your data cannot refuse the writes of an earlier leader",
  "restart of all": "never elects again after half of the processes were down or recovering at once",
};

/** The warning at the start; `null` if the algorithm lacks nothing. */
export function describeLacks(
  protocol: Protocol,
  cluster: Cluster,
  { lacks, isAssumed }: Requirements,
): HostError | null {
  const { name } = protocol;
  if (isAssumed && isOurName(name)) {
    return new HostError(
      "option",
      `the protocol ${name} has no hostRequirements, so the host takes it for your own\nIf it wraps ours, copy that function. Otherwise give it another name.`,
    );
  }
  const what = lacks.map((lack) => limits[lack]).join(", and ");
  if (what === "") return null;
  const remedies = lacks.map((lack) => {
    const setting = findSetting(protocol, cluster, lack);
    return setting === undefined ? "Use Raft if you need that." : `For ${lack}, put ${setting} into parameters.`;
  });
  return new HostError("algorithm", `${name} ${what}\n${[...new Set(remedies)].join(" ")}`);
}

/** Tries each switch of the protocol's defaults the other way. Returns one that ends this lack, such as `skip: true`. */
function findSetting(protocol: Protocol, cluster: Cluster, lack: Capability): string | undefined {
  const defaults = Object(fillParameters(protocol, null));
  const given = Object(cluster.parameters);
  const hasLack = (parameters: unknown): boolean | undefined =>
    protocol.hostRequirements?.({ ...cluster, parameters }).lacks.includes(lack);
  const switches = Object.keys(defaults).filter((key) => typeof defaults[key] === "boolean");
  const cause = switches.find((key) => hasLack(given) && !hasLack({ ...given, [key]: !given[key] }));
  return cause === undefined ? undefined : `${cause}: ${!given[cause]}`;
}

/** Why an algorithm may be unable to elect however well all works, a line break, and the remedy; `null` if it is able. */
export function explainLack(name: string, { lacks, needs }: HostRequirements): string | null {
  if (lacks.includes("restart of all")) {
    return `${name} ${limits["restart of all"]}\nStop all processes, delete what they have stored, and start them.`;
  }
  if (!lacks.includes("failover")) return null;
  const remedy = needs.includes("no restarts") ? "Stop all processes, and then start all." : "Start all processes.";
  return `${name} ${limits.failover}\n${remedy}`;
}
