import { execFileSync } from "node:child_process";
import { once } from "node:events";
import { createServer } from "node:net";
import { expect, onTestFinished, test } from "vitest";
import { freePort, freePorts } from "./ports.ts";

test("Two processes get different ports, although nobody listens on them", { tags: ["long", "gate"] }, async () => {
  const own = await freePorts(60);
  const code = "console.log(JSON.stringify(await (await import(process.argv[1])).freePorts(60)))";
  const args = ["--import", "tsx", "--input-type=module", "--eval", code, new URL("ports.ts", import.meta.url).href];
  const others: number[] = JSON.parse(execFileSync(process.execPath, args, { encoding: "utf8" }));
  expect(new Set([...own, ...others]).size).toBe(120);
  expect(Math.max(...own, ...others)).toBeLessThan(32_768);
});

test("A port that another program uses is left out", async () => {
  let next = (await freePort()) + 1;
  // The next block may belong to another process.
  if (next % 50 === 0) next = (await freePort()) + 1;
  const server = createServer().listen(next, "127.0.0.1");
  onTestFinished(() => void server.close());
  await once(server, "listening");
  expect(await freePort()).toBeGreaterThan(next);
});
