/** Executes a script of faults on a cluster, repairs everything at the end, and checks whether a process leads. */
import { readdirSync } from "node:fs";
import { join } from "node:path";
import type { Model } from "../../../spec/model.ts";
import type { ProcessId } from "../../../spec/vocabulary.ts";
import type { Cluster } from "./cluster.ts";
import { settledLeader, until, type Watch } from "./leader-watch.ts";
import type { Deed, Who } from "./script.ts";
import { journalsOf, readLogs, type Validation, validated } from "./validate.ts";

/** The processes that `who` means at this moment. */
function meant(who: Who, { ids, leaders, members }: Cluster): readonly ProcessId[] {
  if (who === "all") return ids;
  if (typeof who === "number") return [who];
  const follower = members.find(({ status, leads }) => status === "up" && leads === undefined);
  return (who === "leader" ? leaders : follower === undefined ? [] : [follower]).slice(0, 1).map(({ id }) => id);
}

/** Executes one line of a script. Returns in words what was done. */
export async function perform(deed: Deed, cluster: Cluster, watch: Watch): Promise<string> {
  switch (deed.verb) {
    case "wait":
      await new Promise((resolve) => setTimeout(resolve, deed.ms));
      return `waited ${deed.ms} ms`;
    case "elect": {
      const isSo = await until(() => cluster.leaders.length > 0, deed.ms);
      return isSo ? "a process leads" : `no process led within ${deed.ms} ms`;
    }
    case "heal":
      cluster.heal();
      return "the partition heals";
    case "cut":
      await watch.disturb();
      cluster.cut(deed.sides);
      return `a partition cuts ${deed.sides.map((side) => side.join(" ")).join(" / ")}`;
    default: {
      const done: string[] = [];
      for (const id of meant(deed.who, cluster)) done.push(await performOn(deed.verb, id, cluster, watch));
      return done.length > 0 ? done.join(", ") : `there is no ${deed.who} to ${deed.verb}`;
    }
  }
}

async function performOn(
  verb: Exclude<Deed, { sides: unknown } | { ms: number } | { verb: "heal" }>["verb"],
  id: ProcessId,
  cluster: Cluster,
  watch: Watch,
): Promise<string> {
  const isLeading = cluster.members.some((member) => member.id === id && member.leads !== undefined);
  if (isLeading && verb !== "resume" && verb !== "restart") await watch.disturb();
  switch (verb) {
    case "kill":
      await cluster.kill(id);
      return `process ${id} is killed`;
    case "restart":
      await cluster.restart(id);
      return `process ${id} starts`;
    case "wipe":
      await cluster.wipe(id);
      return `process ${id} is killed, and its disk emptied`;
    case "pause":
      cluster.pause(id);
      return `process ${id} is suspended`;
    case "resume":
      cluster.resume(id);
      return `process ${id} continues`;
    case "resign":
      cluster.resign(id);
      return `process ${id} is asked to resign`;
  }
}

/** Repairs everything: no process is cut off, paused or down. Returns the leader, or `null` if none leads in time. */
export async function healed(cluster: Cluster, ms: number): Promise<ProcessId | null> {
  cluster.heal();
  for (const id of cluster.ids) cluster.resume(id);
  await Promise.all(cluster.ids.map((id) => cluster.restart(id)));
  await until(() => settledLeader(cluster) !== null, ms);
  return settledLeader(cluster);
}

/** Validates the logs of a cluster against the algorithm, after all processes have ended. */
export function validatedFleet(model: Model, cluster: Cluster): Validation {
  const names = readdirSync(cluster.logDirectory).filter((name) => name.endsWith(".ndjson"));
  const logs = names.map((name) => join(cluster.logDirectory, name)).map((path) => ({ path, absolute: path }));
  return validated(model, journalsOf(readLogs(logs, true)));
}
