/** A cluster of real processes on this machine, with methods that cause faults. */
import { type ChildProcess, spawn } from "node:child_process";
import { rmSync } from "node:fs";
import { createServer } from "node:net";
import { basename, join } from "node:path";
import { fileURLToPath } from "node:url";
import type { Counters } from "../../../impl/hosts/node/index.ts";
import type { ProcessId } from "../../../spec/vocabulary.ts";
import { InputError } from "../../checker/util/errors.ts";
import type { Order, Report, Setup } from "./messages.ts";

/** The options of a cluster. */
export interface ClusterOptions {
  readonly algorithm: string;
  /** The absolute path of a user's protocol. */
  readonly file?: string | undefined;
  /** The number of processes: at least 1. */
  readonly nodes: number;
  readonly tickMs: number;
  /** The directory for disks and logs. */
  readonly directory: string;
  /** Whether the processes write logs; `true` by default. */
  readonly hasLogs?: boolean;
}

/** The known state of a process. */
export interface Member {
  readonly id: ProcessId;
  readonly status: "up" | "down" | "paused";
  /** The epoch in which it leads; `null` if the algorithm has no epochs, undefined if it does not lead. */
  readonly leads?: number | null;
  readonly follows?: ProcessId;
}

/** An event in the cluster. */
export interface Happening {
  readonly at: number;
  readonly process: ProcessId;
  readonly report: Report | { readonly type: "down" };
}

// In the bundle of the command line, all programs lie in one folder.
const [, extension] = /\/cluster\/cluster\.([jt]s)$/.exec(import.meta.url) ?? [];
const program = fileURLToPath(
  new URL(extension === undefined ? "./child.js" : `../child.${extension}`, import.meta.url),
);
const loader = program.endsWith(".ts") ? ["--import", "tsx"] : [];

/** How long a process may take to start. Fifty of them may share one processor. */
const startSeconds = 120;

export class Cluster {
  readonly ids: readonly ProcessId[];
  readonly #options: ClusterOptions;
  readonly #addresses: Readonly<Record<ProcessId, string>>;
  readonly #children = new Map<ProcessId, ChildProcess>();
  readonly #members = new Map<ProcessId, Member>();
  readonly #counters = new Map<ProcessId, number>();
  readonly #listeners = new Set<(happening: Happening) => void>();
  #sides: readonly (readonly ProcessId[])[] = [];
  /** The number of messages that processes sent before their restarts, as far as they reported it. */
  #sentBefore = 0;

  private constructor(options: ClusterOptions, addresses: Readonly<Record<ProcessId, string>>) {
    this.#options = options;
    this.#addresses = addresses;
    this.ids = Object.keys(addresses).map(Number);
  }

  /**
   * Starts all processes. Resolves when each of them listens.
   *
   * @throws InputError `process-failed` if one cannot start
   */
  static async start(options: ClusterOptions): Promise<Cluster> {
    const ports = await freePorts(options.nodes);
    const cluster = new Cluster(options, Object.fromEntries(ports.map((port, i) => [i + 1, `127.0.0.1:${port}`])));
    for (const id of cluster.ids) cluster.#members.set(id, { id, status: "down" });
    await Promise.all(cluster.ids.map((id) => cluster.restart(id))).catch(async (error: unknown) => {
      await cluster.close();
      throw error;
    });
    return cluster;
  }

  get members(): readonly Member[] {
    return this.ids.map((id) => this.#members.get(id)!);
  }

  /** The running processes that lead. A paused leader is not included. */
  get leaders(): readonly Member[] {
    return this.members.filter(({ status, leads }) => status === "up" && leads !== undefined);
  }

  get sides(): readonly (readonly ProcessId[])[] {
    return this.#sides;
  }

  get logDirectory(): string {
    return join(this.#options.directory, "logs");
  }

  on(listener: (happening: Happening) => void): () => void {
    this.#listeners.add(listener);
    return () => void this.#listeners.delete(listener);
  }

  /** Starts a process that is down. Resolves when it listens. */
  async restart(id: ProcessId): Promise<void> {
    if (this.#children.has(id)) return;
    const { algorithm, file, tickMs, directory, hasLogs = true } = this.#options;
    const logDir = hasLogs ? this.logDirectory : null;
    const dataDir = join(directory, "disks");
    const [processes, cutOff] = [this.#addresses, this.#beyond(id)];
    const setup: Setup = {
      algorithm,
      file,
      id,
      processes,
      cluster: basename(directory),
      tickMs,
      dataDir,
      logDir,
      cutOff,
    };
    const child = spawn(process.execPath, [...loader, program, JSON.stringify(setup)], {
      stdio: ["ignore", "ignore", "inherit", "ipc"],
    });
    this.#children.set(id, child);
    let patience: NodeJS.Timeout | undefined;
    await new Promise<void>((resolve, reject) => {
      const fail = (why: string): void => {
        const remedy = "See whether interregnum check finds a mistake in the protocol.";
        reject(new InputError("process-failed", `process ${id} of ${algorithm} cannot start: ${why}\n${remedy}`));
      };
      patience = setTimeout(() => fail(`it does not answer within ${startSeconds} seconds`), startSeconds * 1000);
      child.on("message", (report: Report) => {
        if (report.type === "up") resolve();
        if (report.type === "failed") fail(report.message);
        this.#hear(id, report);
      });
      child.on("error", reject);
      child.on("exit", () => {
        this.#ended(id, child);
        resolve();
      });
    }).finally(() => clearTimeout(patience));
  }

  /** Ends a process with `kill -9`. Resolves when it has ended. */
  async kill(id: ProcessId): Promise<void> {
    const child = this.#children.get(id);
    if (child === undefined) return;
    const gone = new Promise((resolve) => child.once("exit", resolve));
    child.kill("SIGKILL");
    await gone;
  }

  /** Kills the process if it is running, and empties its disk. */
  async wipe(id: ProcessId): Promise<void> {
    await this.kill(id);
    rmSync(join(this.#options.directory, "disks", `process-${id}.json`), { force: true });
  }

  /**
   * Pauses a process with SIGSTOP. The process does not notice it.
   *
   * @throws InputError `pause-unsupported` on Windows
   */
  pause(id: ProcessId): void {
    if (this.#members.get(id)!.status !== "up") return;
    if (process.platform === "win32") {
      throw new InputError(
        "pause-unsupported",
        `process ${id} cannot be paused: Windows has no signal SIGSTOP\nRun this command in WSL, or use “interregnum run” without pauses.`,
      );
    }
    this.#children.get(id)?.kill("SIGSTOP");
    this.#become(id, { status: "paused" });
  }

  resume(id: ProcessId): void {
    if (this.#members.get(id)!.status !== "paused") return;
    this.#children.get(id)?.kill("SIGCONT");
    this.#become(id, { status: "up" });
  }

  /** Stops all messages between the sides. */
  cut(sides: readonly (readonly ProcessId[])[]): void {
    this.#sides = sides;
    for (const id of this.ids) this.#tell(id, { type: "cutOff", processes: this.#beyond(id) });
  }

  heal(): void {
    this.cut([]);
  }

  resign(id: ProcessId): void {
    this.#tell(id, { type: "resign" });
  }

  /**
   * The number of messages that all processes sent so far, as far as they reported it. A paused process reports later,
   * and a killed one may have sent more than it reported.
   */
  async sent(): Promise<number> {
    const answers = this.members.filter(({ status }) => status === "up").map(({ id }) => this.counted(id));
    await Promise.all(answers);
    return this.#sentBefore + [...this.#counters.values()].reduce((sum, sent) => sum + sent, 0);
  }

  /** The counters of a process; `null` if it does not answer within a second. */
  counted(id: ProcessId): Promise<Counters | null> {
    return new Promise((resolve) => {
      const settle = (counters: Counters | null): void => {
        off();
        clearTimeout(patience);
        resolve(counters);
      };
      const off = this.on(({ process, report }) => {
        if (process === id && report.type === "counted") settle(report.counters);
        if (process === id && report.type === "down") settle(null);
      });
      const patience = setTimeout(() => settle(null), 1_000);
      this.#tell(id, { type: "count" });
    });
  }

  /** The operating system's number of a process, for measurements; undefined if the process is down. */
  pid(id: ProcessId): number | undefined {
    return this.#children.get(id)?.pid;
  }

  /** Ends all processes: regularly if possible, otherwise with a signal. */
  async close(): Promise<void> {
    await Promise.all(
      [...this.#children].map(async ([id, child]) => {
        this.resume(id);
        const gone = new Promise<void>((resolve) => child.once("exit", () => resolve()));
        this.#tell(id, { type: "close" });
        const force = setTimeout(() => child.kill("SIGKILL"), 3_000);
        await gone;
        clearTimeout(force);
      }),
    );
  }

  /** The processes on the other sides of a partition. */
  #beyond(id: ProcessId): readonly ProcessId[] {
    const own = this.#sides.find((side) => side.includes(id));
    return own === undefined ? [] : this.#sides.filter((side) => side !== own).flat();
  }

  #tell(id: ProcessId, order: Order): void {
    const child = this.#children.get(id);
    // A process may end while it receives an order. That is normal here, so errors are ignored.
    if (child?.connected === true) child.send(order, () => {});
  }

  #hear(id: ProcessId, report: Report): void {
    if (report.type === "up") this.#members.set(id, { id, status: "up" });
    if (report.type === "leader") this.#become(id, { leads: report.epoch ?? null }, ["follows"]);
    if (report.type === "follower") this.#become(id, { follows: report.leader }, ["leads"]);
    if (report.type === "lost") this.#become(id, {}, ["leads"]);
    if (report.type === "counted") this.#counters.set(id, report.counters.sent);
    this.#emit({ at: report.at, process: id, report });
  }

  #ended(id: ProcessId, child: ChildProcess): void {
    if (this.#children.get(id) !== child) return;
    this.#children.delete(id);
    this.#members.set(id, { id, status: "down" });
    this.#sentBefore += this.#counters.get(id) ?? 0;
    this.#counters.delete(id);
    this.#emit({ at: Date.now(), process: id, report: { type: "down" } });
  }

  #become(id: ProcessId, change: Partial<Member>, without: readonly ("leads" | "follows")[] = []): void {
    const kept = Object.entries(this.#members.get(id)!).filter(
      ([key]) => !(without as readonly string[]).includes(key),
    );
    this.#members.set(id, { ...(Object.fromEntries(kept) as unknown as Member), ...change });
  }

  #emit(happening: Happening): void {
    for (const listener of [...this.#listeners]) listener(happening);
  }
}

/** Finds free ports. All of them are opened at the same time, so that no two are equal. */
export async function freePorts(count: number): Promise<readonly number[]> {
  const listeners = Array.from({ length: count }, () => createServer());
  const ports = await Promise.all(
    listeners.map(
      (listener) =>
        new Promise<number>((resolve, reject) => {
          listener.once("error", reject);
          listener.listen(0, "127.0.0.1", () => resolve((listener.address() as { port: number }).port));
        }),
    ),
  );
  await Promise.all(listeners.map((listener) => new Promise((resolve) => listener.close(resolve))));
  return ports;
}
