/** Commands that share a queue. Each runs as if on its own machine: in a directory with the files that it needs. */
import { type ChildProcess, spawn } from "node:child_process";
import { existsSync, mkdtempSync, rmSync, symlinkSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { programOf } from "../../../../impl/hosts/test/stores/servers/servers.ts";

const program = fileURLToPath(new URL("../../bin.js", import.meta.url));
const packages = fileURLToPath(new URL("./node_modules", import.meta.url));

/** Why queues cannot be tested here; `null` if they can. */
export const missing: string | null = !existsSync(join(packages, "bullmq"))
  ? "npm ci --prefix model/cli/test/queue was not run"
  : programOf("redis-server") === null && programOf("valkey-server") === null
    ? "there is no redis-server"
    : null;

/** A command that was started. */
export interface Started {
  readonly child: ChildProcess;
  /** What it has printed so far. */
  readonly text: { out: string; err: string };
  readonly ended: Promise<number | null>;
}

/** A directory with a protocol in it. */
export interface Machine {
  readonly directory: string;
  run(args: readonly string[], environment?: Readonly<Record<string, string>>): Started;
  close(): void;
}

/** A machine on which the packages of a queue are installed, if `hasPackages`. */
export function machineWith(protocol: string, hasPackages = true): Machine {
  const directory = mkdtempSync(join(tmpdir(), "interregnum-machine-"));
  writeFileSync(join(directory, "protocol.mjs"), protocol);
  if (hasPackages) symlinkSync(packages, join(directory, "node_modules"), "junction");
  const children = new Set<ChildProcess>();
  return {
    directory,
    run(args, environment = {}) {
      const child = spawn(process.execPath, [program, ...args], {
        cwd: directory,
        env: { ...process.env, ...environment },
        stdio: ["ignore", "pipe", "pipe"],
      });
      children.add(child);
      const text = { out: "", err: "" };
      child.stdout.setEncoding("utf8").on("data", (data: string) => (text.out += data));
      child.stderr.setEncoding("utf8").on("data", (data: string) => (text.err += data));
      const ended = new Promise<number | null>((resolve) => child.on("close", resolve));
      return { child, text, ended };
    },
    close() {
      for (const child of children) child.kill("SIGKILL");
      rmSync(directory, { recursive: true, force: true, maxRetries: 10 });
    },
  };
}

/** Waits until a condition is true. */
export async function until(isSo: () => boolean, what: string): Promise<void> {
  for (const end = Date.now() + 300_000; !isSo(); ) {
    if (Date.now() > end) throw new Error(`waited in vain until ${what}`);
    await new Promise((resolve) => setTimeout(resolve, 50));
  }
}
