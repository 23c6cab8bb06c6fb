// @module-tag long
/** SQLite with `node:sqlite`, which exists in Deno and in Node since version 22. */

import { fileURLToPath } from "node:url";
import { build } from "esbuild";
import { expect, test } from "vitest";
import { runtimes } from "../runtimes/runtimes.ts";

const { missing, run } = runtimes.find(({ name }) => name === "Deno")!;
const isPassedOver = missing !== null && process.env["INTERREGNUM_RUNTIMES"] !== "all";

test.skipIf(isPassedOver)("node:sqlite, as Deno has it, keeps the record of an election in a file", async () => {
  const contents = `
    import { DatabaseSync } from "node:sqlite";
    import { sqlite } from "./impl/hosts/store/adapters/sqlite/sqlite.ts";
    const inMemory = new DatabaseSync(":memory:");
    const refusal = await Promise.resolve(inMemory).then(sqlite).catch((error) => error.code);
    const store = sqlite(new DatabaseSync(import.meta.dirname + "/data"));
    const record = { epoch: 1, holder: "a", leaseMs: 2100 };
    const before = await store.read("cron");
    const first = await store.write("cron", record, null);
    const second = await store.write("cron", { ...record, epoch: 2, holder: null }, first);
    const late = await store.write("cron", record, first);
    const { version, ...after } = await store.read("cron");
    globalThis.result = JSON.stringify([before, late, version === second, after, refusal]);`;
  const { outputFiles } = await build({
    stdin: { contents, resolveDir: fileURLToPath(new URL("../../../..", import.meta.url)), loader: "ts" },
    bundle: true,
    format: "esm",
    platform: "node",
    external: ["node:sqlite"],
    write: false,
    logLevel: "silent",
  });
  const printed = await run(outputFiles[0]!.text);
  expect(JSON.parse(printed)).toEqual([null, null, true, { epoch: 2, holder: null, leaseMs: 2100 }, "option"]);
});
