import { findMissing } from "../installed.ts";
import { askPostgres } from "../kinds/postgres.ts";
import { openPostgresJs } from "../kinds/postgres-js.ts";
import { startPostgres, startPostgresReplica } from "../servers.ts";
import type { Deployment, Topology } from "../topology.ts";

async function startWithStandby(): Promise<Deployment> {
  const primary = await startPostgres();
  const standby = await startPostgresReplica(primary.port);
  return {
    servers: [primary, standby],
    failOver: () => primary.kill().then(() => askPostgres(standby.port, "select pg_promote()")),
  };
}

function describeTopology(version: number, name: string): Topology {
  return {
    name: `Two hosts of PostgreSQL with postgres.js ${version}`,
    missing: findMissing(name, "postgres"),
    start: startWithStandby,
    async open(port) {
      const host = port.map(() => "127.0.0.1");
      const opened = await openPostgresJs(name, 0, { host, port, target_session_attrs: "primary" });
      return { ...opened, write: async () => opened.sql.unsafe("select txid_current()", []) };
    },
  };
}

export const postgresJsTopologies: readonly Topology[] = [
  describeTopology(4, "postgres"),
  describeTopology(3, "postgres-3"),
];
