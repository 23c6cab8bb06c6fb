// @module-tag long
/** A managed database whose old primary refuses writes for a moment, until its address has moved. */
import { describe, test } from "vitest";
import type { Store } from "../../store/index.ts";
import { Election, later, until } from "./election.ts";
import type { StoreKind } from "./servers/kind.ts";
import { askMysql, mysqlKinds } from "./servers/kinds/mysql.ts";
import { postgresKinds } from "./servers/kinds/postgres.ts";
import { postgresJsKinds } from "./servers/kinds/postgres-js.ts";
import { askRedis, redisKinds } from "./servers/kinds/redis.ts";
import { startProxy } from "./servers/proxy.ts";
import { type Server, startPostgresReplica, startRedis } from "./servers/servers.ts";
import { isPassedOver } from "./servers/tools.ts";

/** Starts a server that refuses writes, as a demoted primary does. */
type StartDemoted = (primary: number, kind: StoreKind) => Promise<Server>;

const startRedisReplica: StartDemoted = async (primary) => {
  const server = await startRedis(primary);
  await until("it has the record", async () => /master_link_status:up/.test(await askRedis(server.port, "info")));
  return server;
};

const startReadOnlyMysql: StartDemoted = async (_primary, kind) => {
  const server = await kind.serve!();
  await askMysql(server.port, "set global read_only = 1");
  return server;
};

const groups: readonly (readonly [readonly StoreKind[], StartDemoted])[] = [
  [redisKinds, startRedisReplica],
  [[...postgresKinds, ...postgresJsKinds], startPostgresReplica],
  [mysqlKinds, startReadOnlyMysql],
];

async function switchOver(election: Election, kind: StoreKind, startDemoted: StartDemoted): Promise<void> {
  const primary = await kind.serve!();
  election.defer(primary.close);
  const address = await startProxy(primary.port);
  election.defer(address.close);
  const { store, close } = await kind.open(address.port, "");
  election.defer(close);
  let renewals = 0;
  const write: Store["write"] = (...request) => store.write(...request).finally(() => renewals++);
  const member = await election.join({ ...store, write });
  await election.findLeader();
  const demoted = await startDemoted(primary.port, kind);
  election.defer(demoted.close);
  // Two renewals fall into the fault. The third is the last that can keep the lead.
  const fault = async (): Promise<void> => {
    const before = renewals;
    await until("the lease is renewed", () => renewals > before);
    await later(0.75 * election.tickMs);
    address.redirect(demoted.port);
    await later(1.5 * election.tickMs);
    address.move(primary.port);
    await later(3 * election.tickMs);
  };
  await election.outlast([member], fault, true);
}

describe.each(groups.flatMap(([kinds, start]) => kinds.map((kind) => [kind.name, kind, start] as const)))(
  "%s",
  (_name, kind, startDemoted) => {
    test.skipIf(isPassedOver(kind))("keeps its leader in a switchover of 1.5 ticks", () =>
      Election.run((election) => switchOver(election, kind, startDemoted), 1_500),
    );
  },
);
