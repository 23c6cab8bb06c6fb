import { spawn } from "node:child_process";
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { freePort } from "../../ports.ts";
import { requireServer } from "./installed.ts";
import { newDirectory, type Server, started } from "./servers.ts";

/** twemproxy before the servers of Redis at these ports. It sends a script to the shard of its first key. */
export async function startTwemproxy(shards: readonly number[]): Promise<Server> {
  const [directory, statistics] = [newDirectory("twemproxy"), await freePort()];
  return started(directory, (port) => {
    const file = join(directory, "proxy.yml");
    const servers = shards.map((shard, index) => `    - 127.0.0.1:${shard}:1 shard${index}\n`).join("");
    const settings = `  listen: 127.0.0.1:${port}\n  redis: true\n  hash: murmur\n  distribution: modula\n`;
    writeFileSync(file, `pool:\n${settings}  servers:\n${servers}`);
    return spawn(requireServer("nutcracker"), ["-c", file, "-a", "127.0.0.1", "-s", `${statistics}`], {
      stdio: "ignore",
    });
  });
}
