// @module-tag long
/**
 * Sweeps with a real Redis server. If there is none, the tests are skipped with the reason, or fail with
 * INTERREGNUM_RUNTIMES=all. They use the built program.
 */
import { execFileSync } from "node:child_process";
import { existsSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { afterAll, afterEach, beforeAll, describe, expect, test } from "vitest";
import { redisWith, type Server, startRedis } from "../../../../impl/hosts/test/stores/servers/servers.ts";
import { type Machine, machineWith, missing, until } from "./machines.ts";

const why = process.env["INTERREGNUM_RUNTIMES"] === "all" ? null : missing;

/** A process that hears nothing leads. If SLOW names a file, each step is slow and creates that file. */
const protocol = `import { writeFileSync } from "node:fs";
const { SLOW } = process.env;
const still = new Int32Array(new SharedArrayBuffer(4));
export const protocol = {
  name: "hasty", init: () => null, durable: () => null, timers: () => ({ patience: [1, 2] }),
  leadership: ({ self }, state) => ({ leader: state === "leads" ? self : null }),
  step(_cluster, state, event) {
    if (SLOW) writeFileSync(SLOW, ""), Atomics.wait(still, 0, 0, 20);
    return event.type === "start" ? [state, { type: "setTimer", timer: "patience" }] : ["leads"];
  },
};
export const claims = [{
  name: "one leads", kind: "always", words: "One leads.", formula: "one", under: [],
  holds: ({ processes }) => processes.filter(({ state }) => state === "leads").length < 2,
}];
`;
/** The arguments of a sweep with this many runs. */
const sweepOf = (seeds: number): readonly string[] => {
  return ["walks", "./protocol.mjs", "--seeds", `${seeds}`, "--walks", "5", "--steps", "50", "--json"];
};
const sweep = sweepOf(2);

describe.skipIf(why !== null)(why === null ? "Through a queue" : `passed over, since ${why}`, () => {
  let server: Server;
  let url = "";
  const machines: Machine[] = [];
  const machine = (text = protocol, hasPackages = true): Machine => {
    const one = machineWith(text, hasPackages);
    machines.push(one);
    return one;
  };

  beforeAll(async () => {
    server = await redisWith(() => ["--requirepass", "se/cret"]);
    url = `redis://:${encodeURIComponent("se/cret")}@127.0.0.1:${server.port}`;
  });
  afterEach(() => {
    for (const one of machines.splice(0)) one.close();
  });
  afterAll(() => server.close());

  test("three workers, one of which is killed, have exactly the output of one machine", async () => {
    const alone = machine().run(sweepOf(6));
    const doomed = machine();
    const flag = join(doomed.directory, "begun");
    const killed = doomed.run(["worker", url, "--runs", "2"], { SLOW: flag });
    const asking = machine().run([...sweepOf(6), "--queue", url]);
    await until(() => existsSync(flag), "the first worker has a run");
    const others = [1, 2].map(() => machine().run(["worker", url, "--runs", "1"]));
    killed.child.kill("SIGKILL");
    expect(await asking.ended).toBe(await alone.ended);
    expect(asking.text.out).toBe(alone.text.out);
    expect(JSON.parse(alone.text.out).seeds).toHaveLength(6);
    expect(killed.text.err).not.toContain("done");
    expect(others.map(({ text }) => text.err.split(" done in ").length - 1).reduce((a, b) => a + b)).toBe(6);
  });

  test("Ctrl-C leaves a sweep to the workers, and the same command joins it again", async () => {
    const own = machine(`${protocol}// joined`);
    const first = own.run([...sweep, "--queue", url]);
    await until(() => first.text.err.includes("No worker takes runs yet"), "the sweep has begun");
    first.child.kill("SIGINT");
    expect(await first.ended).toBe(3);
    expect(first.text.err).toContain("0 of 2 runs. To see the results, run the same command again.");
    const worker = own.run(["worker", url, "--idle", "3"]);
    expect(await worker.ended).toBe(0);
    expect(worker.text.err.split(" done in ")).toHaveLength(3);
    const again = own.run([...sweep, "--queue", url]);
    expect(await again.ended).toBe(1);
    expect(JSON.parse(again.text.out).seeds).toHaveLength(2);
  });

  test("Ctrl-C on a worker returns its unfinished runs at once", async () => {
    const own = machine(`${protocol}// given back`);
    const flag = join(own.directory, "begun");
    const leaving = own.run(["worker", url, "--runs", "1"], { SLOW: flag });
    own.run([...sweep, "--queue", url]);
    await until(() => existsSync(flag), "the worker has a run");
    leaving.child.kill("SIGINT");
    expect(await leaving.ended).toBe(0);
    // It finishes before runs of a dead worker would be given to another one.
    const next = own.run(["worker", url, "--idle", "3"]);
    expect(await next.ended).toBe(0);
    expect(next.text.err.split(" done in ")).toHaveLength(3);
  });

  test("both sides wait while the server is away, and then continue", async () => {
    const own = machine(`${protocol}// patient`);
    const asking = own.run([...sweepOf(5), "--queue", url]);
    const worker = own.run(["worker", url, "--runs", "1"]);
    await until(() => worker.text.err.includes(" done in "), "a run is done");
    await server.kill();
    await until(() => [asking, worker].every(({ text }) => text.err.includes("does not answer. Waiting")), "both tell");
    await server.start();
    expect(await asking.ended).toBe(1);
    expect(JSON.parse(asking.text.out).seeds).toHaveLength(5);
  });

  test("a worker refuses a protocol file that differs from that of the sweep, and both sides report it", async () => {
    const other = machine(`${protocol}// another`);
    const worker = other.run(["worker", url]);
    const asking = machine(`${protocol}// of the sweep`).run([...sweep, "--queue", url]);
    const words = "the worker has a different protocol.mjs";
    await until(() => asking.text.err.includes(words), "the command tells");
    expect(worker.text.err).toContain(`Cannot take some runs: ${words}`);
    // Refusing one sweep does not keep it from taking another one.
    expect(await other.run([...sweep, "--queue", url]).ended).toBe(1);
    machine(`${protocol}// of the sweep`).run(["worker", url]);
    expect(await asking.ended).toBe(1);
  });

  test("the command reports the violations of a run, with the same exit status", { tags: "gate" }, async () => {
    const own = machine(protocol.replace('["leads"]', "undefined"));
    // With several runs, any of them may be the first to report one.
    const oneRun = sweepOf(1);
    const alone = own.run(oneRun);
    own.run(["worker", url]);
    const asking = own.run([...oneRun, "--queue", url]);
    expect([await asking.ended, await alone.ended]).toEqual([2, 2]);
    expect(asking.text.err).toContain(alone.text.err.trimEnd());
  });

  test.skipIf(process.platform !== "linux")("a password in the URL is not in the list of processes", async () => {
    const { child, text } = machine().run(["worker", url]);
    await until(() => text.err.includes("Waiting for runs"), "the worker is there");
    const listed = readFileSync(`/proc/${child.pid}/cmdline`, "utf8");
    expect(listed).toContain(`worker redis://***@127.0.0.1:${server.port}`);
    expect(listed + text.err).not.toContain("cret");
  });

  test("over TLS, with a certificate that the machine trusts", async () => {
    const own = machine();
    const [key, certificate] = ["key.pem", "certificate.pem"].map((name) => join(own.directory, name));
    const made = ["req", "-x509", "-newkey", "rsa:2048", "-nodes", "-days", "1", "-subj", "/CN=localhost"];
    const names = ["-addext", "subjectAltName=DNS:localhost,IP:127.0.0.1"];
    execFileSync("openssl", [...made, ...names, "-keyout", key!, "-out", certificate!], { stdio: "ignore" });
    const files = ["--tls-cert-file", certificate!, "--tls-key-file", key!, "--tls-auth-clients", "no"];
    const secure = await redisWith((port) => ["--port", "0", "--tls-port", `${port}`, ...files]);
    try {
      const there = `rediss://localhost:${secure.port}`;
      const trusting = { NODE_EXTRA_CA_CERTS: certificate! };
      own.run(["worker", there], trusting);
      const asking = own.run([...sweep, "--queue", there], trusting);
      expect(await asking.ended).toBe(1);
      const wary = own.run(["worker", there]);
      expect(await wary.ended).toBe(2);
      expect(wary.text.err).toMatch(/cannot be used: .*certificate/);
    } finally {
      await secure.close();
    }
  });

  test("a missing server, a wrong password and missing packages are reported", async () => {
    const own = machine();
    const ended = async (command: ReturnType<Machine["run"]>): Promise<string> =>
      `${await command.ended} ${command.text.err}`;
    const lost = await startRedis();
    await lost.close();
    expect(await ended(own.run(["worker", `redis://127.0.0.1:${lost.port}`]))).toMatch(/^2 .*ECONNREFUSED/);
    expect(await ended(own.run(["worker", url.replace("cret", "crab")]))).toMatch(/^2 .*WRONGPASS/);
    expect(await ended(machine(protocol, false).run(["worker", url]))).toContain("npm install bullmq");
  });
});
