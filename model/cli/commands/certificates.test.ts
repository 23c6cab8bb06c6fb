import { generateKeyPairSync, X509Certificate } from "node:crypto";
import { mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, statSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, onTestFinished, test, vi } from "vitest";
import { createElector, createObserver, type Elector } from "../../../impl/hosts/node/index.ts";
import { freePorts } from "../../../impl/hosts/test/ports.ts";
import { until } from "../cluster/leader-watch.ts";
import { recorded } from "../test/fixtures/recorder.ts";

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

/** Changes one bit in the content of a PEM file. A negative place counts from the end. */
function flipBit(file: string, place: number): void {
  const [first, ...lines] = readFileSync(file, "utf8").trim().split("\n");
  const last = lines.pop();
  const bytes = Buffer.from(lines.join(""), "base64");
  bytes[(bytes.length + place) % bytes.length]! ^= 1;
  writeFileSync(file, [first, ...bytes.toString("base64").match(/.{1,64}/g)!, last, ""].join("\n"));
}

const cutShort = (file: string): void => writeFileSync(file, readFileSync(file).subarray(0, 100));
const inflate = (file: string): void => writeFileSync(file, "\n".repeat(1_000_000), { flag: "a" });
const copyOf = (name: string) => (file: string) => writeFileSync(file, readFileSync(join(file, "..", name)));

function replaceByDirectory(file: string): void {
  rmSync(file);
  mkdirSync(file);
}

function replaceByEdwardsKey(file: string): void {
  writeFileSync(file, generateKeyPairSync("ed25519").privateKey.export({ type: "pkcs8", format: "pem" }));
}

function letYearsPass(): void {
  vi.setSystemTime(Date.now() + 3_651 * 24 * 60 * 60 * 1_000);
  onTestFinished(() => void vi.useRealTimers());
}

test.each<[name: string, cause: string, damage: (file: string) => void]>([
  ["authority.pem", "does not contain a certificate", cutShort],
  ["authority.pem", "is larger than the limit of 1 MB", inflate],
  ["authority.pem", "is not a regular file", replaceByDirectory],
  ["authority.pem", "is not the certificate of an authority", copyOf("process-1.pem")],
  ["authority.pem", "is damaged: its signature is wrong", (file) => flipBit(file, -1)],
  ["authority.pem", "expired on", letYearsPass],
  ["authority.key", "is missing", rmSync],
  ["authority.key", "does not contain a private key", cutShort],
  ["authority.key", "is larger than the limit of 1 MB", inflate],
  ["authority.key", "is neither an RSA key nor", replaceByEdwardsKey],
  ["authority.key", "is not the key of authority.pem", copyOf("process-1.key")],
  // This byte belongs to the secret number. The public key behind it stays the same.
  ["authority.key", "is not the key of authority.pem", (file) => flipBit(file, 50)],
])("writes nothing if %s %s", async (name, cause, damage) => {
  const directory = scratch();
  await recorded(["certificates", directory, "1"]);
  damage(join(directory, name));
  const before = readdirSync(directory);
  const { status, err } = await recorded(["certificates", directory, "2"]);
  expect(status).toBe(2);
  expect(err.replaceAll(/\s+/g, " ")).toContain(`${name} ${cause}`);
  expect(readdirSync(directory)).toEqual(before);
});
