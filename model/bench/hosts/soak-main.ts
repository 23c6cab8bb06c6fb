/**
 * `npm run soak`: causes random faults in real processes, prints the results
 * and writes them to `dist/soak.json`. The processes first elect among themselves, and then
 * over each installed store, with a tenth of the faults and of the time for each.
 * `-- --crises 1000 --seconds 900 --nodes 5 --tick 20 --seed 1 --algorithm raft` are the
 * defaults. `--tick` and `--algorithm` are for the first part.
 */
import { spawn } from "node:child_process";
import { once } from "node:events";
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { parseArgs } from "node:util";
import { type Soaked, soaked } from "../../cli/cluster/soak.ts";
import { packageRoot } from "../../package-root.ts";

const { values } = parseArgs({
  options: {
    algorithm: { type: "string", default: "raft" },
    nodes: { type: "string", default: "5" },
    tick: { type: "string", default: "20" },
    crises: { type: "string", default: "1000" },
    seconds: { type: "string", default: "900" },
    seed: { type: "string", default: "1" },
  },
});
// npm passes a signal only to its shell, so this process must notice that its parent has ended.
const parent = process.ppid;
setInterval(() => process.ppid === parent || process.exit(143), 500).unref();
for (const signal of ["SIGINT", "SIGTERM"] as const) process.once(signal, () => process.exit(143));

const result = await soaked({
  algorithm: values.algorithm,
  nodes: Number(values.nodes),
  tickMs: Number(values.tick),
  crises: Number(values.crises),
  seconds: Number(values.seconds),
  seed: Number(values.seed),
  progress: (crises) => {
    if (crises % 50 === 0) console.error(`${crises} crises`);
  },
});
const stores = await soakedStores();
const report = `${JSON.stringify({ ...result, stores }, null, 2)}\n`;
process.stdout.write(report);
writeFileSync(join(packageRoot(), "dist", "soak.json"), report);
const isFine = stores !== null && [result, ...stores].every(({ complaints }) => complaints.length === 0);
process.exitCode = isFine ? 0 : 1;

/** The results of `npm run soak:stores`, which needs the clients of the stores; `null` if it did not finish. */
async function soakedStores(): Promise<readonly Pick<Soaked, "complaints">[] | null> {
  const tenth = (value: string): string => String(Math.ceil(Number(value) / 10));
  const args = ["--crises", tenth(values.crises), "--seconds", tenth(values.seconds), "--seed", values.seed];
  const child = spawn("npm", ["run", "--silent", "soak:stores", "--", ...args], {
    cwd: packageRoot(),
    stdio: ["ignore", "pipe", "inherit"],
    shell: process.platform === "win32",
  });
  // The child's servers must not keep running after this process.
  process.on("exit", () => child.kill());
  let printed = "";
  child.stdout.on("data", (part) => {
    printed += String(part);
  });
  await once(child, "close");
  return printed === "" ? null : JSON.parse(printed);
}
