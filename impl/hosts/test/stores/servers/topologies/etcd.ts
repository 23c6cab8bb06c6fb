import { etcd } from "../../../../store/index.ts";
import { freePorts } from "../../../ports.ts";
import { etcdKinds } from "../kinds/etcd.ts";
import { startEtcd } from "../servers.ts";
import type { Deployment, Topology, TopologyClient } from "../topology.ts";

async function startMembers(): Promise<Deployment> {
  const peers = (await freePorts(3)).map((port) => `http://127.0.0.1:${port}`);
  const cluster = peers.map((peer, index) => `member-${index}=${peer}`).join();
  const servers = await Promise.all(
    peers.map((peer, index) =>
      startEtcd([
        `--name=member-${index}`,
        `--listen-peer-urls=${peer}`,
        `--initial-advertise-peer-urls=${peer}`,
        `--initial-cluster=${cluster}`,
      ]),
    ),
  );
  return { servers, failOver: () => servers[0]!.kill() };
}

/** The user's client is a `fetch` that turns to the next member after an error. */
async function open(ports: readonly number[]): Promise<TopologyClient> {
  let turns = 0;
  const send: typeof fetch = (url, request) => {
    const address = Object.assign(new URL(String(url)), { port: ports[turns % ports.length] });
    return fetch(address, request).catch((error: unknown) => {
      turns += 1;
      throw error;
    });
  };
  return { store: etcd({ url: "http://127.0.0.1", fetch: send }), close: async () => {} };
}

export const etcdTopologies: readonly Topology[] = [
  { name: "Three members of etcd", missing: etcdKinds[0]!.missing, start: startMembers, open },
];
