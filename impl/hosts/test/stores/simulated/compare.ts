/** The failover of the hosts' Raft and of etcd's, in simulated time. */
import { execFileSync, spawnSync } from "node:child_process";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { type Setting, simulateFailovers } from "../../failovers.ts";

/** One way in milliseconds, the processes, and how many of them stop. */
const settings: readonly Setting[] = [0.5, 40, 80, 150].flatMap((latencyMs) => [
  { latencyMs, size: 3, down: 1 },
  { latencyMs, size: 5, down: 1 },
  { latencyMs, size: 5, down: 2 },
]);

/** Prints a table. etcd's raft needs Debian's packages golang-go and golang-etcd-server-dev. */
export function compareRafts(runs: number, directory: string): void {
  const program = join(directory, "etcd-raft");
  const env = { ...process.env, GO111MODULE: "off", GOPATH: process.env["ETCD_GOPATH"] ?? "/usr/share/gocode" };
  const source = fileURLToPath(new URL("./etcd-raft.go", import.meta.url));
  const isBuilt = spawnSync("go", ["build", "-o", program, source], { env, stdio: "inherit" }).status === 0;
  const summarize = (times: readonly number[]): string => {
    const sorted = times.toSorted((a, b) => a - b);
    return [0.5, 0.99].map((share) => Math.round(sorted[Math.floor(share * sorted.length)]!)).join(" / ");
  };
  console.log(`\nMilliseconds from a silent crash to the next leader: median / 99th percentile of ${runs} runs\n`);
  console.log("| one way | up | interregnum | etcd's raft |\n|--:|---|--:|--:|");
  for (const setting of settings) {
    const { latencyMs, size, down } = setting;
    const given = [runs, latencyMs, size, down].map(String);
    const theirs = isBuilt
      ? summarize(JSON.parse(execFileSync(program, given, { encoding: "utf8" })))
      : "not installed";
    console.log(
      `| ${latencyMs} | ${size - down} of ${size} | ${summarize(simulateFailovers(setting, runs))} | ${theirs} |`,
    );
  }
}
