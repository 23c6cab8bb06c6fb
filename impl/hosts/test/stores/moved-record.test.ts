// @module-tag long
/** Carries out the step of the changelog that moves a record of 0.1.0 to the program's own schema or database. */
import { describe, expect, test } from "vitest";
import { postgres, redis, type Store } from "../../store/index.ts";
import { readBlocks } from "../recipe.ts";
import { Election } from "./election.ts";
import { missingProgram } from "./servers/kind.ts";
import { askPostgres, openPool, type Pool } from "./servers/kinds/postgres.ts";
import { askRedis, openIoRedis } from "./servers/kinds/redis.ts";
import { startPostgres, startRedis } from "./servers/servers.ts";

/** An election whose record is in the default place, and whose program chooses another place after it has connected. */
interface Move {
  readonly store: Store;
  /** Runs the commands of the changelog. */
  carryOut(): Promise<unknown>;
}

/** It is above the epochs that the clock gives, so a leader that misses the record has a lower one. */
const storedEpoch = 9_000_000_000;

function readStep(language: string): string {
  const blocks = readBlocks("../CHANGELOG.md", language).filter((block) => /interregnum(_elections|:cron)/.test(block));
  expect(blocks).toHaveLength(1);
  return blocks[0]!;
}

async function preparePostgres(election: Election): Promise<Move> {
  const { port, close } = await startPostgres();
  election.defer(close);
  // The table and the row are as 0.1.0 wrote them, after its leader was killed.
  await askPostgres(
    port,
    `create schema app;
    create table interregnum_elections
      (election text primary key, epoch bigint not null, holder text, lease_ms integer not null, version text not null);
    insert into interregnum_elections values ('cron', ${storedEpoch}, 'web-1', 600, 'v1')`,
  );
  const pool = await openPool(port, { onConnect: (each: Pool) => each.query({ text: "set search_path to app" }) });
  election.defer(() => pool.end());
  return { store: postgres(pool), carryOut: () => askPostgres(port, readStep("sql")) };
}

async function prepareRedis(election: Election): Promise<Move> {
  const { port, close } = await startRedis();
  election.defer(close);
  const record = { version: "v1", epoch: `${storedEpoch}`, holder: "web-1", leaseMs: "600" };
  await askRedis(port, "hset", "interregnum:cron", ...Object.entries(record).flat());
  const [program, operator] = [await openIoRedis({ port }), await openIoRedis({ port })];
  for (const each of [program, operator]) election.defer(() => each.disconnect());
  await program.call("select", "3");
  async function carryOut(): Promise<void> {
    for (const line of readStep("text").trim().split("\n")) await operator.call(...line.trim().split(" "));
  }
  return { store: redis(program), carryOut };
}

describe.for([
  { name: "PostgreSQL", missing: missingProgram("postgres"), prepare: preparePostgres },
  { name: "Redis", missing: missingProgram("redis-server", "valkey-server"), prepare: prepareRedis },
])("Over $name,", ({ missing, prepare }) => {
  const isPassedOver = missing !== null && process.env["INTERREGNUM_RUNTIMES"] !== "all";

  test.skipIf(isPassedOver)("epochs go on after the step, also if it is repeated later", () =>
    Election.run(async (election) => {
      const { store, carryOut } = await prepare(election);
      const epochs: number[] = [];
      for (const _ of ["at the upgrade", "again"]) {
        await carryOut();
        const { elector } = await election.join(store, { name: "cron" });
        epochs.push((await elector.whenLeader())!.epoch);
        await elector.close();
      }
      expect(epochs).toEqual([storedEpoch + 1, storedEpoch + 2]);
    }),
  );
});
