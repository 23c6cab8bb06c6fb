/**
 * `npm run bench -- spread` measures `spread` at the default tick: with real processes over PostgreSQL and Redis, and with
 * many processes in simulated time. Each cell is the worst of four tries; in two of them the coordinator is the victim.
 */
import { type ChildProcess, spawn } from "node:child_process";
import { once } from "node:events";
import { fileURLToPath } from "node:url";
import { Fleet, listKeys, tickMs } from "../../store/spread/test/fleet.ts";
import { later, until } from "./election.ts";
import type { SpreadSetup, SpreadTally } from "./processes/spread-member.ts";
import { storeKinds } from "./servers/kinds.ts";

const program = fileURLToPath(new URL("./processes/spread-member.ts", import.meta.url));
const restTicks = 30;

/** How many keys have started after an event, and when the last one has. */
interface Change {
  readonly moves: number;
  readonly ticks: number;
}

/** Processes, of which the oldest comes first. */
interface Subject {
  join(): Promise<Change>;
  end(at: number, how: "close" | "kill"): Promise<Change>;
  pass(ticks: number): Promise<void>;
  count(): Promise<{ readonly reads: number; readonly writes: number }>;
}

const row = (...cells: readonly string[]): void => console.log(`| ${cells.join(" | ")} |`);

async function measure(subject: Subject): Promise<readonly string[]> {
  const before = await subject.count();
  await subject.pass(restTicks);
  const after = await subject.count();
  const changes: Record<"join" | "close" | "kill", Change[]> = { join: [], close: [], kill: [] };
  for (const how of ["close", "kill"] as const) {
    for (const at of [0, 1, 0, 2]) {
      await subject.pass(Math.random());
      changes[how].push(await subject.end(at, how));
      const joined = await subject.join();
      if (how === "close") changes.join.push(joined);
    }
  }
  const worst = (all: readonly Change[], of: keyof Change): number => Math.max(...all.map((change) => change[of]));
  return [
    ...(["writes", "reads"] as const).map((verb) => ((after[verb] - before[verb]) / restTicks).toFixed(0)),
    ...Object.values(changes).map(
      (all) => `${worst(all, "moves")} in ${((worst(all, "ticks") * tickMs) / 1_000).toFixed(1)} s`,
    ),
  ];
}

async function measureReal(setup: SpreadSetup, size: number): Promise<readonly string[]> {
  const children: ChildProcess[] = [];
  const hear = async (child: ChildProcess): Promise<SpreadTally> => (await once(child, "message"))[0] as SpreadTally;
  const tally = (): Promise<SpreadTally[]> => {
    for (const child of children) child.send("tally");
    return Promise.all(children.map(hear));
  };
  const settle = async (begunMs: number): Promise<Change> => {
    await until("each key has one owner, and the shares are even", async () => {
      const shares = (await tally()).map(({ owned }) => owned);
      const isEven = shares.every(({ length }) => Math.abs(length - setup.keys / shares.length) < 1);
      return isEven && shares.flat().length === setup.keys && new Set(shares.flat()).size === setup.keys;
    });
    await later(4 * tickMs);
    const starts = (await tally()).flatMap(({ startsMs }) => startsMs.filter((ms) => ms >= begunMs));
    return { moves: starts.length, ticks: (Math.max(...starts) - begunMs) / tickMs };
  };
  const subject: Subject = {
    async join() {
      const child = spawn(process.execPath, ["--import", "tsx", program, JSON.stringify(setup)], {
        stdio: ["ignore", 2, 2, "ipc"],
      });
      children.push(child);
      return settle((await hear(child)).begunMs);
    },
    end(at, how) {
      const begunMs = Date.now();
      children.splice(at, 1)[0]!.kill(how === "kill" ? "SIGKILL" : "SIGTERM");
      return settle(begunMs);
    },
    pass: (ticks) => later(ticks * tickMs),
    count: async () =>
      (await tally()).reduce((a, b) => ({ reads: a.reads + b.reads, writes: a.writes + b.writes }), {
        reads: 0,
        writes: 0,
      }),
  };
  try {
    while (children.length < size) await subject.join();
    return await measure(subject);
  } finally {
    for (const child of children) child.kill("SIGKILL");
  }
}

async function measureSimulated(fleet: Fleet, keys: readonly string[], size: number): Promise<readonly string[]> {
  const settle = async (): Promise<Change> => {
    const change = await fleet.settle();
    // A process that replaces a dead one waits for its share.
    if (fleet.shares.includes(0)) await fleet.pass(15);
    const { shares } = fleet;
    const isEven = Math.max(...shares) - Math.min(...shares) < 2 && shares.reduce((a, b) => a + b) === keys.length;
    if (!isEven) throw new Error(`the shares are ${shares}`);
    return change;
  };
  await fleet.join(size, { keys });
  await settle();
  return measure({
    join: () => fleet.join(1, { keys }).then(settle),
    end(at, how) {
      void fleet[how](fleet.peers[at]!);
      return settle();
    },
    pass: (ticks) => fleet.pass(ticks),
    count: async () => ({ reads: fleet.shelf.reads, writes: fleet.shelf.writes }),
  });
}

console.log("Requests of all processes at rest; then the keys that move, and the time until the last one works\n");
row("store", "processes", "keys", "writes a tick", "reads a tick", "one joins", "one closes", "one is killed");
row("---", ...Array<string>(7).fill("--:"));
for (const kind of ["PostgreSQL with pg", "Redis with ioredis"]) {
  const server = await storeKinds.find(({ name }) => name === kind)!.serve!();
  try {
    for (const keys of [64, 1_000]) {
      row(
        kind.split(" ")[0]!,
        "4",
        keys.toLocaleString("en"),
        ...(await measureReal({ kind, port: server.port, keys }, 4)),
      );
    }
  } finally {
    await server.close();
  }
}
row("simulated", "100", "10,000", ...(await Fleet.run((fleet) => measureSimulated(fleet, listKeys(10_000), 100))));
