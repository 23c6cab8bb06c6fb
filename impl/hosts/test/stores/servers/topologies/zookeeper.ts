import { zookeeper } from "../../../../store/index.ts";
import { freePorts } from "../../../ports.ts";
import { until } from "../../election.ts";
import { zooKeeperKinds } from "../kinds/zookeeper.ts";
import { describeZooKeeper, startZooKeeper } from "../servers.ts";
import type { Deployment, Topology, TopologyClient } from "../topology.ts";

async function startEnsemble(): Promise<Deployment> {
  const ids = [1, 2, 3];
  const settings: Record<string, unknown> = { initLimit: 30, syncLimit: 10 };
  for (const id of ids) settings[`server.${id}`] = `127.0.0.1:${(await freePorts(2)).join(":")}`;
  const servers = await Promise.all(ids.map((id) => startZooKeeper({ id, settings })));
  const killUsed = async (): Promise<boolean> => {
    const answers = await Promise.all(servers.map(({ port }) => describeZooKeeper(port)));
    // The question itself is one connection.
    const used = servers[answers.findIndex((answer) => answer.includes("Connections: 2"))];
    await used?.kill();
    return used !== undefined;
  };
  return { servers, failOver: () => until("the server of the election is killed", killUsed) };
}

async function open(ports: readonly number[]): Promise<TopologyClient> {
  const addresses = ports.map((port) => `127.0.0.1:${port}`).join();
  return { store: zookeeper({ addresses }), close: async () => {} };
}

export const zooKeeperTopologies: readonly Topology[] = [
  { name: "An ensemble of ZooKeeper", missing: zooKeeperKinds[0]!.missing, start: startEnsemble, open },
];
