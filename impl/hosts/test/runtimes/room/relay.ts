/** The relay of the manual, in a process of its own. */
import { spawn } from "node:child_process";
import { once } from "node:events";
import { createRequire } from "node:module";
import { onTestFinished } from "vitest";
import { patched } from "../../../../../model/museum/patch.ts";
import type { Store } from "../../../store/index.ts";
import { readBlocks } from "../../recipe.ts";

export const page = "reference/hosts/transports.md";

const files = readBlocks(page, "js", "A room of browsers");
export const programs: Readonly<Record<"peer" | "adapter" | "relay", string>> = {
  peer: files[0]!,
  adapter: files[1]!,
  relay: files[2]!,
};

/** The adapter of the manual, in Node. */
export function connect(port: number): Store {
  const adapter = programs.adapter.replace("export ", "");
  const WebSocket = createRequire(import.meta.url)("ws");
  const overRelay = new Function("WebSocket", `${adapter}\nreturn overRelay;`)(WebSocket);
  const store: Store = overRelay(`ws://127.0.0.1:${port}`);
  onTestFinished(() => store.close?.());
  return store;
}

/**
 * Starts the relay on 127.0.0.1, and waits until it is ready. Returns a function that kills it.
 *
 * @param start - the first start need not wait for earlier leaders
 */
export async function startRelay(port: number, start: "first" | "again" = "first"): Promise<() => Promise<void>> {
  const changes: [string, string][] = [["port: 8080", `host: "127.0.0.1", port: ${port}`]];
  if (start === "first") changes.push(["await sleep(longestLeaseMs);", ""]);
  const endWithParent = 'process.stdin.on("end", () => process.exit()).resume();';
  const program = `${endWithParent}\n${patched(programs.relay, changes, page)}`;
  const relay = spawn(process.execPath, ["--input-type=module", "--eval", program], { cwd: import.meta.dirname });
  const ended = once(relay, "close");
  const kill = async (): Promise<void> => {
    relay.kill("SIGKILL");
    await ended;
  };
  onTestFinished(kill);
  let errors = "";
  relay.stderr.on("data", (data) => (errors += String(data)));
  await Promise.race([once(relay.stdout, "data"), ended]);
  if (relay.exitCode !== null) throw new Error(`The relay has ended: ${errors}`);
  return kill;
}
