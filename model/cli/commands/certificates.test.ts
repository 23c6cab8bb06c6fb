import { X509Certificate } from "node:crypto";
import { mkdtempSync, readdirSync, readFileSync, statSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, test } from "vitest";
import { createElector, createObserver, type Elector } from "../../../impl/hosts/node/index.ts";
import { freePorts } from "../cluster/cluster.ts";
import { until } from "../cluster/leader-watch.ts";
import { recorded } from "../fixtures/recorder.ts";

const scratch = (): string => mkdtempSync(join(tmpdir(), "interregnum-certificates-"));

test("processes with these certificates elect a leader over TLS, including a process that is added later", async () => {
  const directory = scratch();
  for (const names of [["web-0"], ["web-1"]]) {
    const { status, out, err } = await recorded(["certificates", directory, ...names]);
    expect({ status, err }).toEqual({ status: 0, err: "" });
    expect(out).toContain(`process-${names[0]}.pem`);
  }
  const read = (file: string): string => readFileSync(join(directory, file), "utf8");
  const authority = new X509Certificate(read("authority.pem"));
  const first = new X509Certificate(read("process-web-0.pem"));
  expect([first.subject, first.checkIssued(authority), first.verify(authority.publicKey), first.ca]).toEqual([
    "CN=process-web-0",
    true,
    true,
    false,
  ]);
  if (process.platform !== "win32") expect(statSync(join(directory, "process-web-0.key")).mode & 0o077).toBe(0);

  const [one, two] = await freePorts(2);
  const processes = { "web-0": `127.0.0.1:${one}`, "web-1": `127.0.0.1:${two}` };
  const electors: Elector[] = [];
  for (const id of ["web-0", "web-1"]) {
    const credentials = { cert: read(`process-${id}.pem`), key: read(`process-${id}.key`), ca: read("authority.pem") };
    electors.push(await createElector({ id, processes, dataDir: scratch(), credentials, tickMs: 30 }));
  }
  try {
    expect(await until(() => electors.some(({ reign }) => reign !== null), 20_000)).toBe(true);
    const credentials = { cert: read("process-web-1.pem"), key: read("process-web-1.key"), ca: read("authority.pem") };
    const observer = await createObserver({ processes, credentials });
    expect(await observer.whenLed()).not.toBeNull();
    await observer.close();
  } finally {
    await Promise.all(electors.map((elector) => elector.close()));
  }
});

test("overwrites nothing, and refuses names that a certificate cannot contain", async () => {
  const directory = scratch();
  await recorded(["certificates", directory, "1"]);
  const before = readdirSync(directory).map((file) => readFileSync(join(directory, file), "utf8"));
  for (const [args, words] of [
    [[directory, "2", "1"], /already contains a certificate for process 1/],
    [[directory, "../1"], /cannot be the name/],
    [[directory, "a".repeat(57)], /at most 56/],
    [[directory], /the directory or the processes are missing/],
  ] as const) {
    const { status, err } = await recorded(["certificates", ...args]);
    expect(status).toBe(2);
    expect(err).toMatch(words);
  }
  expect(readdirSync(directory).map((file) => readFileSync(join(directory, file), "utf8"))).toEqual(before);
});
