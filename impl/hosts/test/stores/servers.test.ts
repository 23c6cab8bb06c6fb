// @module-tag long
/** The servers for tests, benchmarks and soak tests. */
import { spawn } from "node:child_process";
import { once } from "node:events";
import { connect } from "node:net";
import { expect, test } from "vitest";
import { storeKinds } from "./servers/kinds.ts";

const redis = storeKinds.find(({ name }) => name === "Redis with ioredis")!;
const isPassedOver = redis.missing !== null && process.env["INTERREGNUM_RUNTIMES"] !== "all";

test.skipIf(isPassedOver)("A server ends if the program that started it is terminated", async () => {
  const file = new URL("./servers/servers.ts", import.meta.url).href;
  const script = `const { startRedis } = await import(${JSON.stringify(file)});
    console.log((await startRedis()).port);
    setInterval(() => {}, 1_000);`;
  const program = spawn(process.execPath, ["--import", "tsx", "--input-type=module", "--eval", script], {
    stdio: ["ignore", "pipe", "inherit"],
  });
  const [printed] = (await once(program.stdout, "data")) as [Buffer];
  const port = Number(printed);
  const accepts = (): Promise<boolean> =>
    new Promise((resolve) => {
      const socket = connect(port, "127.0.0.1", () => resolve(true));
      socket.on("error", () => resolve(false)).on("connect", () => socket.destroy());
    });
  expect(await accepts()).toBe(true);
  program.kill("SIGTERM");
  expect(await once(program, "exit")).toEqual([143, null]);
  // It is killed, and ends shortly afterwards.
  for (let wait = 0; wait < 1_000 && (await accepts()); wait++) await new Promise((resolve) => setTimeout(resolve, 10));
  expect(await accepts()).toBe(false);
});
