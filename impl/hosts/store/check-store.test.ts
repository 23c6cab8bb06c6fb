/** The check of adapters finds each mistake, and the adapters of the kit refuse what they cannot use. */
import { inspect } from "node:util";
import { expect, test } from "vitest";
import { describeFailure } from "./adapter.ts";
import { checkStore, etcd, postgres, redis, type Store, type StoredRecord, sqlite, zookeeper } from "./index.ts";

/** Checks a store in memory that has one mistake, or none. */
function check(mistake: string): Promise<readonly string[]> {
  const records = new Map<string, StoredRecord>();
  let writes = 0;
  const open = (): Store => {
    const cache = new Map<string, StoredRecord>();
    const keyOf = (name: string): string => (mistake === "one record" ? "" : name);
    return {
      async read(name) {
        if (mistake === "silence") await new Promise(() => {});
        const found = (mistake === "a cache" ? cache.get(name) : undefined) ?? records.get(keyOf(name)) ?? null;
        if (found !== null) cache.set(name, found);
        return found && mistake === "texts for numbers" ? { ...found, epoch: `${found.epoch}` as never } : found;
      },
      async write(name, record, over) {
        const before = records.get(keyOf(name));
        const isIgnored = mistake === "an upsert" ? before === undefined : mistake === "no insert" && over === null;
        if ((before?.version ?? null) !== over && !isIgnored) return null;
        if (mistake === "two steps") await null;
        const versions: Record<string, string> = {
          "a hash": JSON.stringify(record),
          "a counter": `${Number(before?.version ?? 0) + 1}`,
        };
        const version = versions[mistake] ?? `${writes++}`;
        records.set(keyOf(name), { ...record, version });
        return version;
      },
    };
  };
  return checkStore(open, { remove: (name) => records.delete(name), timeoutMs: mistake === "silence" ? 5 : 60_000 });
}

test("A correct store keeps all rules", async () => {
  expect(await check("none")).toHaveLength(7);
});

test.each([
  ["a hash", "a version came twice"],
  ["a counter", "they begin again"],
  ["two steps", "8 of 8 did"],
  ["a cache", "Use no cache"],
  ["one record", "the record of another election"],
  ["an upsert", "write created it"],
  ["no insert", "a write over null succeeded"],
  ["texts for numbers", "two numbers"],
  ["silence", "no end within 5 ms"],
])("A store with %s fails", async (mistake, message) => {
  await expect(check(mistake)).rejects.toThrow(message);
});

const pool = { query: () => Promise.reject() };

test.each<[() => unknown, string]>([
  [() => postgres((() => {}) as never), "postgres: the client has no query()"],
  [() => postgres(pool, { table: "" }), 'table is ""'],
  [() => postgres(pool, { timeoutMs: "soon" as never }), 'timeoutMs is "soon"'],
  [() => redis(Promise.resolve() as never), "must be awaited"],
  [() => sqlite(undefined as never), "has no exec(), prepare()"],
  [() => etcd({} as never), "url is missing"],
  [() => etcd({ url: "localhost:2379" }), "no address for HTTP"],
  [() => etcd({ url: "http://127.0.0.1:2379", password: "a" }), "no user"],
  [() => zookeeper({ addresses: "127.0.0.1:2181", path: "a/" }), 'path is "a/"'],
])("A wrong argument is refused at once: %#", (make, message) => {
  expect(make).toThrow(expect.objectContaining({ code: "option", message: expect.stringContaining(message) }));
});

test("An error is short, keeps its code in its cause, and shows no password", () => {
  const message = `redis://web:in-url@host refuses p(w).d\n${"x".repeat(3_000)}`;
  const thrown = Object.assign(new Error(message), { code: "E1", command: ["auth", "attached"] });
  const error = describeFailure("Redis", thrown, "Check it.", ["p(w).d"]);
  expect(error.message).toMatch(/^Redis fails: redis:\/\/\*\*\*@host refuses \*\*\* x{1,300}\nCheck it\.$/);
  expect(error.cause).toMatchObject({ code: "E1" });
  expect(inspect(error, { depth: 5 })).not.toMatch(/in-url|attached|p\(w\)/);
});
