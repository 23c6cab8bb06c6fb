/** Real servers for tests. Each uses a free port of this machine and its own data directory. */
import { type ChildProcess, execFile, execFileSync, spawn, spawnSync } from "node:child_process";
import { accessSync, chownSync, constants, existsSync, mkdtempSync, readdirSync, rmSync, writeFileSync } from "node:fs";
import { connect } from "node:net";
import { tmpdir } from "node:os";
import { delimiter, join } from "node:path";
import { promisify } from "node:util";
import { freePort } from "../../ports.ts";

/** A server that can be killed and restarted with the same data. */
export interface Server {
  readonly port: number;
  /** Kills it, as `kill -9` does. */
  kill(): Promise<void>;
  /** Stops its processes, as `kill -STOP` does: it accepts connections, and neither answers nor closes them. */
  pause(): { resume(): void };
  /** Starts it, and returns when it accepts connections. */
  start(): Promise<void>;
  /** Kills it, and removes its data. */
  close(): Promise<void>;
}

/** The path of a server's program; `null` if it is not installed. */
export function programOf(name: string): string | null {
  const folders = [...(process.env["PATH"] ?? "").split(delimiter), ...postgresFolders()];
  return folders.map((folder) => join(folder, name)).find(isExecutable) ?? null;
}

/** The user who runs PostgreSQL, which refuses to run as root. */
export const postgresOwner = (): Owner => (process.getuid?.() === 0 ? userOf("postgres", "nobody") : {});

/** PostgreSQL that trusts all users of this machine. It has a user `postgres` and a database of the same name. */
export async function startPostgres(): Promise<Server> {
  const program = programOf("postgres")!;
  const owner = postgresOwner();
  const directory = newDirectory("postgres", owner);
  const initdb = [
    join(program, "../initdb"),
    "-D",
    directory,
    "-U",
    "postgres",
    "-A",
    "trust",
    "-E",
    "UTF8",
    "--locale=C",
  ];
  execFileSync(initdb[0]!, initdb.slice(1), { ...owner, stdio: "ignore", cwd: directory });
  return postgresIn(directory, owner);
}

/** A replica of the PostgreSQL at a port. It can be promoted. */
export async function startPostgresReplica(of: number): Promise<Server> {
  const owner = postgresOwner();
  const directory = newDirectory("postgres", owner);
  const copy = ["-h", "127.0.0.1", "-p", `${of}`, "-U", "postgres", "-D", directory, "-R", "-c", "fast"];
  const program = programOf("pg_basebackup")!;
  // Do not block this process: the proxy in it forwards the data.
  await promisify(execFile)(program, copy, { ...owner, cwd: directory });
  return postgresIn(directory, owner);
}

function postgresIn(directory: string, owner: Owner): Promise<Server> {
  const run = (port: number): ChildProcess =>
    spawn(programOf("postgres")!, ["-D", directory, "-p", `${port}`, "-h", "127.0.0.1", "-k", directory], {
      ...owner,
      stdio: "ignore",
      cwd: directory,
    });
  return started(directory, run, servesPostgres);
}

/** Whether PostgreSQL is ready. It opens its port before that, and answers that it is starting up. */
function servesPostgres(port: number): Promise<boolean> {
  const program = programOf("pg_isready")!;
  return new Promise((resolve) => {
    execFile(program, ["-h", "127.0.0.1", "-p", `${port}`, "-U", "postgres"], (error) => resolve(error === null));
  });
}

/**
 * Redis, or Valkey, that writes each change to its disk before it answers.
 *
 * @param of - the port of its primary, if it is a replica
 */
export async function startRedis(of?: number): Promise<Server> {
  return redisWith(() =>
    of === undefined ? [] : ["--replicaof", `127.0.0.1 ${of}`, "--repl-diskless-sync-delay", "0"],
  );
}

/** A sentinel that alone watches the primary `main` at a port. */
export async function startSentinel(primary: number): Promise<Server> {
  const directory = newDirectory("sentinel");
  const file = join(directory, "sentinel.conf");
  return started(directory, (port) => {
    writeFileSync(
      file,
      `port ${port}\nbind 127.0.0.1\ndir ${directory}\nsentinel monitor main 127.0.0.1 ${primary} 1\n`,
    );
    return spawn(programOf("redis-server") ?? programOf("valkey-server")!, [file, "--sentinel"], { stdio: "ignore" });
  });
}

/** A node of a Redis Cluster. The nodes use a second port for each other. */
export async function startRedisNode(): Promise<Server & { readonly busPort: number }> {
  const busPort = await freePort();
  return { ...(await redisWith(() => ["--cluster-enabled", "yes", "--cluster-port", `${busPort}`])), busPort };
}

/** Redis with more settings, which may depend on its port. */
export async function redisWith(settings: (port: number) => readonly string[]): Promise<Server> {
  const directory = newDirectory("redis");
  const program = programOf("redis-server") ?? programOf("valkey-server")!;
  const durable = ["--appendonly", "yes", "--appendfsync", "always"];
  return started(directory, (port) => {
    const place = ["--port", `${port}`, "--bind", "127.0.0.1", "--dir", directory];
    return spawn(program, [...place, ...durable, ...settings(port)], { stdio: "ignore" });
  });
}

/** An etcd with one member. */
export async function startEtcd(flags: readonly string[] = []): Promise<Server> {
  const directory = newDirectory("etcd");
  const peer = `http://127.0.0.1:${await freePort()}`;
  return started(directory, (port) => {
    const client = `http://127.0.0.1:${port}`;
    const urls = ["--listen-client-urls", client, "--advertise-client-urls", client, "--listen-peer-urls", peer];
    const member = ["--initial-advertise-peer-urls", peer, "--initial-cluster", `default=${peer}`];
    return spawn(programOf("etcd")!, ["--data-dir", directory, ...urls, ...member, ...flags], { stdio: "ignore" });
  });
}

/** The jar of Debian's package. It refers to the other jars that it needs. */
const zooKeeperJar = "/usr/share/java/zookeeper.jar";

/** Whether ZooKeeper and Java are installed. */
export function hasZooKeeper(): boolean {
  return programOf("java") !== null && existsSync(zooKeeperJar);
}

/**
 * A server of ZooKeeper, which is alone by default.
 *
 * @param member - its number in an ensemble, and the settings that list the members
 */
export async function startZooKeeper(member?: { readonly id: number; readonly settings: object }): Promise<Server> {
  const directory = newDirectory("zookeeper");
  const settings = { dataDir: directory, clientPortAddress: "127.0.0.1", tickTime: 2000, "admin.enableServer": false };
  if (member !== undefined) writeFileSync(join(directory, "myid"), `${member.id}`);
  // Many servers run for a short time, so this one gets little memory and skips the optimising compiler.
  const java = ["-Xmx128m", "-XX:TieredStopAtLevel=1", "-cp", zooKeeperJar];
  return started(
    directory,
    (port) => {
      const file = join(directory, "zoo.cfg");
      const all = { ...settings, ...member?.settings, clientPort: port };
      const lines = Object.entries(all).map(([name, value]) => `${name}=${value}`);
      writeFileSync(file, lines.join("\n"));
      const main = "org.apache.zookeeper.server.quorum.QuorumPeerMain";
      return spawn(programOf("java")!, [...java, main, file], { stdio: "ignore" });
    },
    // It accepts connections some time before it is ready.
    async (port) => (await describeZooKeeper(port)).includes("Mode: "),
  );
}

/** The answer of ZooKeeper to `srvr`; empty if there is none. */
export function describeZooKeeper(port: number): Promise<string> {
  return new Promise((resolve) => {
    const socket = connect(port, "127.0.0.1", () => socket.write("srvr"));
    let answer = "";
    socket.on("data", (data) => {
      answer += String(data);
    });
    // A connection that came too early is never answered.
    socket.setTimeout(200, () => socket.destroy());
    socket.on("error", () => {});
    socket.once("close", () => resolve(answer));
  });
}

/** Kills the running servers if this process is terminated. */
const running: Set<() => void> = new Set();

function endWithThisProcess(kill: () => void): void {
  if (running.size === 0) {
    for (const [signal, status] of [
      ["SIGINT", 130],
      ["SIGTERM", 143],
    ] as const) {
      process.once(signal, () => {
        for (const each of running) each();
        process.exit(status);
      });
    }
  }
  running.add(kill);
}

/** @param isUp - whether the server at a port answers its clients */
export async function started(
  directory: string,
  run: (port: number) => ChildProcess,
  isUp: (port: number) => Promise<boolean> = accepts,
): Promise<Server> {
  const port = await freePort();
  let child: ChildProcess | null = null;
  const remove = (): void => rmSync(directory, { recursive: true, force: true, maxRetries: 10 });
  const end = (): void => {
    child?.kill("SIGKILL");
    remove();
  };
  endWithThisProcess(end);
  const server: Server = {
    port,
    async kill() {
      const killed = child;
      child = null;
      if (killed === null || killed.exitCode !== null || killed.signalCode !== null) return;
      const ended = new Promise((resolve) => killed.once("exit", resolve));
      killed.kill("SIGKILL");
      await ended;
    },
    pause() {
      const parent = child!.pid!;
      process.kill(parent, "SIGSTOP");
      // PostgreSQL has a process for each connection.
      const children = spawnSync("pgrep", ["-P", `${parent}`], { encoding: "utf8" }).stdout.match(/\d+/g) ?? [];
      // A child may end meanwhile, which `kill` only reports.
      if (children.length > 0) spawnSync("kill", ["-STOP", ...children]);
      return {
        resume() {
          if (children.length > 0) spawnSync("kill", ["-CONT", ...children]);
          process.kill(parent, "SIGCONT");
        },
      };
    },
    async start() {
      child = run(port);
      const limit = Date.now() + 300_000;
      while (!(await isUp(port))) {
        if (child.exitCode !== null || Date.now() > limit) throw new Error(`the server in ${directory} did not start`);
        await new Promise((resolve) => setTimeout(resolve, 50));
      }
    },
    async close() {
      await server.kill();
      running.delete(end);
      remove();
    },
  };
  await server.start();
  return server;
}

function accepts(port: number): Promise<boolean> {
  return new Promise((resolve) => {
    const socket = connect(port, "127.0.0.1");
    socket.once("connect", () => {
      socket.destroy();
      resolve(true);
    });
    socket.once("error", () => resolve(false));
  });
}

export interface Owner {
  readonly uid?: number;
  readonly gid?: number;
}

export function newDirectory(name: string, { uid, gid }: Owner = {}): string {
  const directory = mkdtempSync(join(tmpdir(), `${name}-`));
  if (uid !== undefined && gid !== undefined) chownSync(directory, uid, gid);
  return directory;
}

/** The first of these users that exists. PostgreSQL does not run as root. */
function userOf(...names: readonly string[]): Owner {
  for (const name of names) {
    try {
      const id = (flag: string): number =>
        Number(execFileSync("id", [flag, name], { encoding: "utf8", stdio: "pipe" }));
      return { uid: id("-u"), gid: id("-g") };
    } catch {
      // This user does not exist.
    }
  }
  return {};
}

function postgresFolders(): readonly string[] {
  const root = "/usr/lib/postgresql";
  try {
    return readdirSync(root).map((version) => join(root, version, "bin"));
  } catch {
    return [];
  }
}

function isExecutable(file: string): boolean {
  try {
    accessSync(file, constants.X_OK);
    return true;
  } catch {
    return false;
  }
}
