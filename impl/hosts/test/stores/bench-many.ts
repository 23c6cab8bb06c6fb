/** The part of `npm run bench -- stores` with many elections in each of three processes. */
import { type ChildProcess, spawn } from "node:child_process";
import { once } from "node:events";
import { fileURLToPath } from "node:url";
import { later } from "./election.ts";
import type { ManySetup, Tally } from "./processes/many-member.ts";
import { startProxy } from "./servers/proxy.ts";

const program = fileURLToPath(new URL("./processes/many-member.ts", import.meta.url));
const [size, roundTripMs] = [3, 30];

/** The headings of the cells that `measureMany` returns. */
export const manyHeadings = [
  "with one leader",
  "leads lost",
  "errors",
  "connections",
  "round trips a tick",
  "processor",
];

/** Returns the results for some seconds after the start. The last three are the highest of a process. */
export async function measureMany(setup: ManySetup, seconds: number): Promise<readonly string[]> {
  const proxies = await Promise.all(Array.from({ length: size }, () => startProxy(setup.port)));
  const children = proxies.map((proxy) => {
    proxy.roundTripMs = roundTripMs;
    const argument = JSON.stringify({ ...setup, port: proxy.port });
    return spawn(process.execPath, ["--import", "tsx", program, argument], { stdio: ["ignore", 2, 2, "ipc"] });
  });
  const hear = async (child: ChildProcess): Promise<Tally> => (await once(child, "message"))[0] as Tally;
  const tally = (): Promise<(Tally & { readonly roundTrips: number })[]> =>
    Promise.all(
      children.map(async (child, index) => {
        child.send("tally");
        return { ...(await hear(child)), roundTrips: proxies[index]!.roundTrips };
      }),
    );
  try {
    await Promise.all(children.map(hear));
    await later(15 * setup.tickMs);
    const [before, begunMs] = [await tally(), performance.now()];
    await later(seconds * 1_000);
    const [after, ms] = [await tally(), performance.now() - begunMs];
    const grow = (name: "lost" | "errors" | "roundTrips" | "processorMs"): number[] =>
      after.map((each, index) => each[name] - before[index]![name]);
    const led = after.flatMap((each) => each.led);
    return [
      String(led.filter((election) => led.indexOf(election) === led.lastIndexOf(election)).length),
      ...[grow("lost"), grow("errors")].map((counts) => String(counts.reduce((sum, count) => sum + count))),
      String(Math.max(...proxies.map(({ connections }) => connections))),
      ((Math.max(...grow("roundTrips")) * setup.tickMs) / ms).toFixed(1),
      `${Math.round((100 * Math.max(...grow("processorMs"))) / ms)}%`,
    ];
  } finally {
    for (const child of children) child.kill("SIGKILL");
    await Promise.all(proxies.map((proxy) => proxy.close()));
  }
}
