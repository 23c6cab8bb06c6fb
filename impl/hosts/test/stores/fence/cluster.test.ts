// @module-tag long
/** The old leader and the new one use different nodes of a cluster, as they can behind a load balancer. */
import { connect } from "node:net";
import { afterAll, beforeAll, describe, expect, onTestFinished, test, vi } from "vitest";
import { type Fence, type Isolation, raiseFence } from "../../../store/index.ts";
import { askMysql } from "../servers/kinds/mysql.ts";
import { hasGalera, startGalera, startGroup } from "../servers/mysql-clusters.ts";
import type { Server } from "../servers/servers.ts";
import { eventually } from "../servers/tools.ts";
import { type Client, mysql2, type Settings } from "./pools.ts";
import { createLatch, findCode, isPassedOver, protect, servers, setUp } from "./set-up.ts";

const driver = mysql2("mysql2/promise");
const { ask } = driver;
const oneNode = { allowLateWritesOnOtherNodes: true };
const lacksGalera = !hasGalera && process.env["INTERREGNUM_RUNTIMES"] !== "all";

/** The codes of a transaction that is rolled back. A node that lags behind cannot see the later epoch yet. */
const refusals = ["fenced", "ER_LOCK_DEADLOCK", "ER_TRANSACTION_ROLLBACK_DURING_COMMIT", "ER_ERROR_DURING_COMMIT"];

describe.skipIf(isPassedOver || lacksGalera).each([
  ["Galera", "MariaDB", startGalera],
  ["Group Replication", "MySQL", startGroup],
] as const)("With %s", (_cluster, place, start) => {
  let nodes: readonly Server[] = [];
  beforeAll(async () => {
    nodes = await start();
    servers.set(place, nodes[0]!);
  });
  afterAll(() => Promise.all(nodes.map((node) => node.close())));

  /** `pool` leads to the first node, where `old` is raised, and `far` leads to the second. */
  async function lead() {
    const given = await setUp(place, driver);
    const { open, pool, name, read } = given;
    const far = await open({}, nodes[1]!.port);
    await ask(pool, `create table ${name}_events (id int primary key)`);
    const old = await raiseFence(pool, name, { epoch: 1 }, oneNode);
    await eventually(async () => expect(await readEpoch(far, name)).toBe(1));

    /** Writes so much on the second node that the first one applies later writes only after a while. */
    async function causeLag(): Promise<void> {
      const digits = `(${Array.from({ length: 10 }, (_, digit) => `select ${digit} as n`).join(" union ")})`;
      const tables = ["a", "b", "c", "d", "e"];
      const id = tables.map((table, at) => `${table}.n * ${10 ** at}`).join(" + ");
      await ask(far, `insert into ${name}_events select ${id} from ${tables.map((each) => `${digits} ${each}`)}`);
    }

    /** The totals of both nodes, once they have the epoch 2. */
    async function readTotals(): Promise<readonly number[]> {
      for (const each of [pool, far]) await eventually(async () => expect(await readEpoch(each, name)).toBe(2));
      return [await read(pool), await read(far)];
    }
    return { ...given, far, old, causeLag, readTotals };
  }

  async function readEpoch(pool: Client, name: string): Promise<unknown> {
    const rows = await ask(pool, `select epoch from interregnum_fences where name = '${name}' and connection_id = 0`);
    return rows[0]?.["epoch"];
  }

  /** A pool whose connections lead to the nodes in turn. */
  function spreadOverNodes(size: number): Settings {
    let opened = 0;
    return { size, more: { stream: () => connect(nodes[opened++ % nodes.length]!.port, "127.0.0.1") } };
  }

  test.each([false, true])(
    "an old leader commits nothing on a node that has not applied the later epoch yet (it has worked: %s)",
    async (hasWorked) => {
      const { far, name, old, write, causeLag, readTotals } = await lead();
      if (hasWorked) await old.transaction(() => {});
      await causeLag();
      await raiseFence(far, name, { epoch: 2 });
      expect(refusals).toContain(await findCode(old.transaction((client) => write(client, 100))));
      expect(await readTotals()).toEqual([0, 0]);
    },
  );

  test.each([false, true])(
    "a new leader on a node that lags reads all that the old leader has committed (it has worked: %s)",
    async (hasWorked) => {
      const { pool, far, name, read, add, causeLag } = await lead();
      const old = await raiseFence(far, name, { epoch: 2 });
      if (hasWorked) await old.transaction(() => {});
      await causeLag();
      await old.transaction(add);
      await raiseFence(pool, name, { epoch: 3 });
      expect(await read(pool)).toBe(1);
    },
  );

  test("no transaction waits for a long one of the same leader", async () => {
    const { open, name } = await lead();
    const pool = await open({ size: 70 });
    const fence = await raiseFence(pool, name, { epoch: 1 });
    const [begun, done] = [createLatch(), createLatch()];
    const long = fence.transaction(() => {
      begun.open();
      return done.opened;
    });
    await begun.opened;
    await Promise.all(Array.from({ length: 69 }, () => fence.transaction(() => {})));
    done.open();
    await long;
  });

  test("the transactions of one leader on both nodes do not abort each other", async () => {
    const { open, name } = await lead();
    const size = 48;
    const both = await open(spreadOverNodes(size));
    // A node that has not applied the whole raise yet would repeat it.
    for (const { port } of nodes) {
      const rows = () => askMysql(port, "select 1 from interregnum_fences where name = ?", name);
      await eventually(async () => expect(await rows()).toHaveLength(34));
    }
    async function work(): Promise<void> {
      for (let round = 0; round < 5; round++) {
        const fence = await raiseFence(both, name, { epoch: 1 });
        await fence.transaction(() => {});
      }
    }
    await Promise.all(Array.from({ length: size }, work));
  });

  test("a leader works on after somebody has deleted all rows but the fence's own", async () => {
    const { pool, name, old, read, add } = await lead();
    await ask(pool, `delete from interregnum_fences where name = '${name}' and connection_id > 0`);
    await old.transaction(add);
    expect(await read()).toBe(1);
  });

  test("a leader can have more transactions open than there are lanes", async () => {
    const { open, name } = await lead();
    const fence = await raiseFence(await open({ size: 40 }), name, { epoch: 1 });
    const latches = Array.from({ length: 40 }, createLatch);
    const allOpen = Promise.all(latches.map(({ opened }) => opened));
    const outcomes = latches.map((latch) => findCode(fence.transaction(() => Promise.all([latch.open(), allOpen]))));
    expect(new Set(await Promise.all(outcomes))).toEqual(new Set(["done"]));
  });

  /** Runs a transaction, and calls `meanwhile` while its registration has a lane and is not committed yet. */
  async function holdRegistration(pool: Client, fence: Fence<Client>, meanwhile: () => Promise<void>): Promise<void> {
    const lent = await Object(pool).getConnection();
    const query = lent.query.bind(lent);
    const held = vi.fn(meanwhile);
    lent.query = async (statement: string) => {
      if (statement.startsWith("commit and")) await held();
      return query(statement);
    };
    vi.spyOn(Object(pool), "getConnection").mockResolvedValueOnce(lent);
    await fence.transaction(() => {});
    expect(held).toHaveBeenCalledOnce();
  }

  test("a registration holds up neither its own fence nor another one, whichever lane it takes", async () => {
    const { pool, name } = await lead();
    // The server would scan a table that is as small as this one.
    const options = { table: `${name}_fences` };
    for (let epoch = 1; epoch <= 32; epoch++) {
      const other = await raiseFence(pool, "a", { epoch }, options);
      const fence = await raiseFence(pool, "b", { epoch }, options);
      // Three registrations in each round let the first one begin at each of the 32 lanes.
      await holdRegistration(pool, fence, async () => {
        await Promise.all([other, fence].map((each) => each.transaction(() => {})));
      });
    }
  });

  test("a registration finds the one lane that other processes have left free, and holds up no new fence", async () => {
    const { pool, name, old } = await lead();
    const rows = await ask(
      pool,
      `select concat(connection_id) as id from interregnum_fences where name = '${name}' order by connection_id`,
    );
    const others = await Object(pool).getConnection();
    onTestFinished(() => others.destroy());
    await ask(others, "begin");
    for (const { id } of rows.slice(2, -1)) {
      await ask(others, `select 1 from interregnum_fences where name = '${name}' and connection_id = ${id} for update`);
    }
    await holdRegistration(pool, old, async () => {
      await raiseFence(pool, `${name}!`, { epoch: 1 });
    });
  });

  test("raiseFence completes a raise that has not deleted the rows of the old leader", async () => {
    const { pool, name, old } = await lead();
    await old.transaction(() => {});
    const fixed = "(connection_id = 0 or connection_id > 9e18)";
    await ask(pool, `update interregnum_fences set epoch = 2 where name = '${name}' and ${fixed}`);
    await raiseFence(pool, name, { epoch: 2 });
    expect(await ask(pool, `select distinct epoch from interregnum_fences where name = '${name}'`)).toEqual([
      { epoch: 2 },
    ]);
  });

  test.each([false, true])("its open transaction is rolled back (the node lags: %s)", async (lags) => {
    const { far, name, old, stall, causeLag, readTotals } = await lead();
    const stalled = await stall(old);
    if (lags) await causeLag();
    await raiseFence(far, name, { epoch: 2 });
    if (!lags) expect(await readTotals()).toEqual([0, 0]);
    expect(refusals).toContain(await stalled.finish());
    expect(await readTotals()).toEqual([0, 0]);
  });

  test("so is one whose work sets a savepoint after its node has applied the raise", async () => {
    const { pool, far, name, old, write, readTotals } = await lead();
    const outcome = old.transaction(async (client) => {
      await write(client, 100);
      // After only the first step of a raise, the cluster would still certify this transaction.
      await ask(far, `update interregnum_fences set epoch = 2 where name = '${name}' and connection_id = 0`);
      await eventually(async () => expect(await readEpoch(pool, name)).toBe(2));
      await ask(client, "savepoint mine");
    });
    expect(await findCode(outcome)).toBe("fenced");
    expect(await readTotals()).toEqual([0, 0]);
  });

  test("so is a transaction of protect, after whichever of its statements the node applies the raise", async () => {
    let isRaised = true;
    let position = 0;
    while (isRaised) {
      const { pool, far, name, old, write, readTotals } = await lead();
      position += 1;
      isRaised = false;
      let statements = 0;
      const afterEach = async (): Promise<void> => {
        statements += 1;
        if (statements !== position) return;
        isRaised = true;
        await ask(far, `update interregnum_fences set epoch = 2 where name = '${name}' and connection_id = 0`);
        await eventually(async () => expect(await readEpoch(pool, name)).toBe(2));
      };
      const outcome = await findCode(protect(pool, old, (client) => write(client, 100), afterEach));
      if (!isRaised) break;
      expect([position, outcome]).not.toEqual([position, "done"]);
      expect(await readTotals()).toEqual([0, 0]);
    }
    expect(position).toBeGreaterThan(4);
  });

  test("a raise does not wait for the row of a protect that has begun after its first read", async () => {
    const { open, pool, name, old } = await lead();
    await old.transaction(() => {});
    const late = await Object(await open({ size: 1 })).getConnection();
    onTestFinished(() => late.destroy());
    const write = `insert into interregnum_fences values ('${name}', connection_id(), 1, 1) on duplicate key update transactions = 2`;
    const lent = await Object(pool).getConnection();
    onTestFinished(() => lent.destroy());
    const query = lent.query.bind(lent);
    const beginLate = vi.fn(async () => {
      for (const statement of [write, "begin", write]) await ask(late, statement);
    });
    lent.query = async (statement: string) => {
      const answer = await query(statement);
      if (statement.endsWith("transactions = transactions + 1")) await beginLate();
      return answer;
    };
    vi.spyOn(Object(pool), "getConnection").mockResolvedValue(lent);
    vi.spyOn(lent, "release").mockImplementation(() => {});
    await raiseFence(pool, name, { epoch: 2 });
    expect(beginLate).toHaveBeenCalledOnce();
    // A raise that waits ends the connection in its way.
    expect(await findCode(ask(late, "rollback"))).toBe("done");
  });

  test("protect needs the option for one node, and fence.transaction does not", async () => {
    const { pool, name, old, read, add } = await lead();
    const plain = await raiseFence(pool, name, { epoch: 1 });
    await expect(protect(pool, plain, () => expect.unreachable())).rejects.toMatchObject({
      code: "option",
      message: expect.stringMatching(/another node\n.*fence\.transaction.*allowLateWritesOnOtherNodes/),
    });
    await plain.transaction(add);
    await protect(pool, old, add);
    expect(await read()).toBe(2);
  });

  test.each(["truncate TOTAL", "call TOTAL()"])("%s is refused before it commits", async (statement) => {
    const { pool, name, old, read, add } = await lead();
    await ask(pool, `create procedure ${name}() commit`);
    const outcome = old.transaction((client) => add(client).then(() => ask(client, statement.replace("TOTAL", name))));
    expect([await findCode(outcome), await read()]).toEqual(["transaction", 0]);
  });

  test("protect writes no lane, and only a row without the number of a node", async () => {
    const { pool, name, old } = await lead();
    const where = `name = '${name}' and connection_id >> 32 > 0`;
    const readRows = () => ask(pool, `select * from interregnum_fences where ${where}`);
    const before = await readRows();
    await protect(pool, old, () => {});
    expect(await readRows()).toEqual(before);
  });

  test.each(
    [["protect"], ["transaction", "protect"], ["protect", "transaction", "protect"]].map((calls) => ({ calls })),
  )("after $calls on one connection, a node that lags refuses its fence.transaction", async ({ calls }) => {
    const { open, far, name, write, causeLag, readTotals } = await lead();
    const single = await open({ size: 1 });
    const old = await raiseFence(single, name, { epoch: 1 }, oneNode);
    for (const call of calls) await (call === "protect" ? protect(single, old, () => {}) : old.transaction(() => {}));
    await causeLag();
    await raiseFence(far, name, { epoch: 2 });
    expect(refusals).toContain(await findCode(old.transaction((client) => write(client, 100))));
    expect(await readTotals()).toEqual([0, 0]);
  });

  test("a new leader ends a paused protect on its own node", async () => {
    const { pool, name, old, write, readTotals } = await lead();
    await old.transaction(() => {});
    const outcome = protect(pool, old, async (client) => {
      await write(client, 100);
      await raiseFence(pool, name, { epoch: 2 });
    });
    await expect(outcome).rejects.toThrow();
    expect(await readTotals()).toEqual([0, 0]);
  });

  test("a new leader gets past a paused leader on its own node", async () => {
    const { pool, name, old, stall, readTotals } = await lead();
    const stalled = await stall(old);
    await raiseFence(pool, name, { epoch: 2 });
    expect([await stalled.finish(), await readTotals()]).toEqual(["fenced", [0, 0]]);
  });

  test("no addition is lost while busy leaders replace each other, and no other connection is ended", async () => {
    const { open, pool, far, name, read, add } = await lead();
    // The numbers of these connections are also those of the leaders' connections on the other node.
    const bystanders = await Promise.all(nodes.map(({ port }) => open({ size: 20 }, port)));
    const listIds = async (each: Client) => {
      const answers = await Promise.all(Array.from({ length: 20 }, () => ask(each, "select connection_id() as id")));
      return answers.map((rows) => rows[0]!["id"]).sort();
    };
    const before = await Promise.all(bystanders.map(listIds));
    let additions = 0;
    async function work(fence: Fence<Client>): Promise<void> {
      while ((await findCode(fence.transaction(add))) === "done") additions += 1;
    }
    let working = Promise.resolve();
    for (let epoch = 2; epoch < 22; epoch++) {
      const fence = await raiseFence(epoch % 2 === 0 ? far : pool, name, { epoch });
      await working;
      await fence.transaction(add);
      additions += 1;
      if (epoch < 21) working = work(fence);
    }
    expect(await read(pool)).toBe(additions);
    expect(await Promise.all(bystanders.map(listIds))).toEqual(before);
  });

  test("a new leader gets past an old one that keeps all its connections busy on the other node", async () => {
    const { far, name, old } = await lead();
    let commits = 0;
    async function loop(): Promise<void> {
      while ((await findCode(old.transaction(() => {}))) !== "fenced") commits += 1;
    }
    const loops = Promise.all([loop(), loop(), loop(), loop()]);
    await eventually(() => expect(commits).toBeGreaterThan(40));
    await raiseFence(far, name, { epoch: 2 });
    await loops;
  });

  test("raiseFence completes a raise that has written only the fence's own row", async () => {
    const { far, name } = await lead();
    await ask(far, `update interregnum_fences set epoch = 2 where name = '${name}' and connection_id = 0`);
    await raiseFence(far, name, { epoch: 2 });
    const epochs = await ask(
      far,
      `select epoch, count(*) as n from interregnum_fences where name = '${name}' group by 1`,
    );
    expect(epochs).toEqual([{ epoch: 2, n: 34 }]);
  });

  const levels: readonly Isolation[] = ["read committed", "repeatable read", "serializable"];
  test.each(levels)(
    "one leader runs several transactions at once on both nodes, at the level %s",
    async (isolation) => {
      const { far, name, old } = await lead();
      const fences = [old, old, await raiseFence(far, name, { epoch: 1 })];
      const latches = fences.map(createLatch);
      const insert = async (client: Client, at: number): Promise<void> => {
        await ask(client, `insert into ${name} values (${at + 2}, 0)`);
        latches[at]!.open();
        await Promise.all(latches.map(({ opened }) => opened));
      };
      const running = fences.map((fence, at) => findCode(fence.transaction((each) => insert(each, at), { isolation })));
      expect(await Promise.all(running)).toEqual(["done", "done", "done"]);
    },
  );

  // This comes last, since it changes the group.
  if (place === "MySQL")
    test("protect needs no option with a single primary that first applies the writes of the old one", async () => {
      const { open, pool, name, read, add } = await lead();
      await ask(pool, "select group_replication_switch_to_single_primary_mode(@@server_uuid)");
      const single = await open({ size: 1 });
      const fence = await raiseFence(single, name, { epoch: 1 });
      await protect(single, fence, add);
      await ask(single, "set group_replication_consistency = 'EVENTUAL'");
      expect([await findCode(protect(single, fence, add)), await read()]).toEqual(["option", 1]);
    });
});
