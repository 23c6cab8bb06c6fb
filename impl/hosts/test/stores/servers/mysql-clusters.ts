/** Clusters of two nodes that both accept writes. They listen only on the loopback address. */
import { randomUUID } from "node:crypto";
import { existsSync } from "node:fs";
import { freePorts } from "../../ports.ts";
import { askMysql } from "./kinds/mysql.ts";
import { mariadbWith, mysqlWith } from "./mysql.ts";
import type { Server } from "./servers.ts";
import { eventually } from "./tools.ts";

/** The library of Debian's package `galera-4`. */
const galeraLibrary = "/usr/lib/galera/libgalera_smm.so";

export const hasGalera: boolean = existsSync(galeraLibrary);

/** MariaDB with Galera. The second node gets its data through the script `wsrep_sst_copy`. */
export async function startGalera(): Promise<readonly Server[]> {
  const nodes: Server[] = [];
  const groupPorts = await freePorts(2);
  const transferPorts = await freePorts(2);
  for (const [at, port] of groupPorts.entries()) {
    const transfer = `127.0.0.1:${transferPorts[at]}`;
    const addresses = `gmcast.listen_addr=tcp://127.0.0.1:${port};ist.recv_addr=${transfer};ist.recv_bind=${transfer}`;
    const node = await mariadbWith(() => [
      "--binlog-format=row",
      "--wsrep-on=ON",
      `--wsrep-provider=${galeraLibrary}`,
      `--wsrep-provider-options=${addresses};gcache.size=16M`,
      `--wsrep-cluster-address=gcomm://${at === 0 ? "" : `127.0.0.1:${groupPorts[0]}`}`,
      `--wsrep-node-address=127.0.0.1:${port}`,
      `--wsrep-node-name=node-${at}`,
      "--wsrep-sst-method=copy",
    ]);
    nodes.push(node);
    await eventually(() => askMysql(node.port, "select count(*) from mysql.user"));
  }
  return nodes;
}

/** MySQL with Group Replication in multi-primary mode. The nodes talk to each other over the ports of their clients. */
export async function startGroup(): Promise<readonly Server[]> {
  const name = randomUUID();
  const start = (id: number): Promise<Server> =>
    mysqlWith((port) => [
      `--server-id=${id}`,
      "--log-bin=binlog",
      "--relay-log=relay",
      "--gtid-mode=ON",
      "--enforce-gtid-consistency=ON",
      "--performance-schema=ON",
      "--report-host=127.0.0.1",
      "--plugin-load-add=group_replication.so",
      `--group-replication-group-name=${name}`,
      "--group-replication-start-on-boot=OFF",
      "--group-replication-single-primary-mode=OFF",
      "--group-replication-communication-stack=MYSQL",
      `--group-replication-local-address=127.0.0.1:${port}`,
    ]);
  const nodes = await Promise.all([1, 2].map(start));
  for (const [at, { port }] of nodes.entries()) {
    await askMysql(port, "change replication source to source_user = 'root' for channel 'group_replication_recovery'");
    await askMysql(port, `set global group_replication_group_seeds = '127.0.0.1:${nodes[0]!.port}'`);
    await askMysql(port, `set global group_replication_bootstrap_group = ${at === 0}`);
    await askMysql(port, "start group_replication");
    await eventually(() => askMysql(port, "create database if not exists test"));
  }
  return nodes;
}
