/** What processes say about wrong certificates, and their renewal. */
import { once } from "node:events";
import { mkdtempSync } from "node:fs";
import { connect } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterEach, describe, expect, test } from "vitest";
import { until } from "../../../model/cli/cluster/leader-watch.ts";
import { type CertificateOptions, createTestAuthority } from "../test/certificates.ts";
import { freePorts } from "../test/ports.ts";
import { type Credentials, createElector, createObserver, type Elector, type HostError } from "./index.ts";

const directory = mkdtempSync(join(tmpdir(), "interregnum-certificates-"));
const authorities = { ours: await createTestAuthority("ours"), other: await createTestAuthority("other") };
const patienceMs = 60_000;

/** Credentials as cert-manager issues them: the subject is empty, and the name is an alternative name. */
async function issue(
  alternative: string,
  { by = "ours", ...options }: CertificateOptions & { readonly by?: keyof typeof authorities } = {},
): Promise<Credentials> {
  return { ...(await authorities[by].issue({ alternative, ...options })), ca: authorities.ours.cert };
}

const open: { close(): unknown }[] = [];
afterEach(() => Promise.all(open.splice(0).map((each) => each.close())));

/** Two processes. Process 1 connects to process 2, which is at `localhost`. */
async function startPair(...all: readonly (Credentials | (() => Credentials))[]) {
  const ports = await freePorts(2);
  const processes = { 1: `127.0.0.1:${ports[0]}`, 2: `localhost:${ports[1]}` };
  const said: string[][] = [[], []];
  const electors: Elector[] = [];
  for (const [i, credentials] of all.entries()) {
    const onError = (error: unknown): unknown =>
      (error as HostError).code === "certificate" && said[i]!.push((error as HostError).message);
    const dataDir = mkdtempSync(join(directory, "disk-"));
    electors.push(await createElector({ id: i + 1, processes, dataDir, credentials, onError, tickMs: 40 }));
    open.push(electors[i]!);
  }
  const hasLeader = (): boolean => electors.some(({ reign }) => reign !== null);
  return { electors, said, processes, ports, hasLeader };
}

describe("with credentials", () => {
  test.each([
    ["DNS:1", "DNS:process-2"],
    ["IP:127.0.0.1", "DNS:localhost"],
  ])("the alternative names %s and %s are enough", { tags: ["long", "gate"] }, async (one, two) => {
    const { hasLeader, said } = await startPair(await issue(one), await issue(two));
    expect([await until(hasLeader, patienceMs), said]).toEqual([true, [[], []]]);
  });

  test.each([
    ["DNS:3", true],
    ["DNS:observer", false],
  ])(
    "a process that is not listed, with the alternative name %s, can join: %s",
    { tags: ["long", "gate"] },
    async (alternative, canJoin) => {
      const { processes, electors, said, hasLeader } = await startPair(await issue("DNS:1"), await issue("DNS:2"));
      await until(hasLeader, patienceMs);
      const [port] = await freePorts(1);
      const third = await createElector({
        id: 3,
        processes: { ...processes, 3: `127.0.0.1:${port}` },
        dataDir: mkdtempSync(join(directory, "disk-")),
        credentials: await issue(alternative),
        onError() {},
        tickMs: 40,
      });
      open.push(third);
      const hasJoined = (): boolean => third.isReady && electors[0]!.connected.includes(3);
      await until(() => hasJoined() || said[0]!.length > 0, patienceMs);
      const refusals = canJoin ? [] : [expect.stringContaining("process 3 does not name it")];
      expect([hasJoined(), said[0]]).toEqual([canJoin, refusals]);
    },
  );

  const faults = [
    ["has expired", { days: -1 }],
    ["is not signed by the authority in ca", { by: "other" }],
    ["lacks", { usages: ["codeSigning"] }],
  ] as const;

  test.each(faults.flatMap(([what, how]) => [0, 1].map((bad) => [what, bad, how] as const)))(
    "both ends say once that a certificate %s, in place %d",
    async (what, bad, how) => {
      const both = await Promise.all([0, 1].map((i) => issue(`DNS:${i + 1}`, i === bad ? how : {})));
      const { said, electors } = await startPair(...both);
      await until(() => said[1 - bad]!.length > 1 && (electors[1]!.counters.refused.stranger ?? 0) >= 3, patienceMs);
      // Each process calls the other one.
      const owners = [`a program that connects to process ${2 - bad}`, `process ${bad + 1}`];
      const expected = owners.map((whose) => expect.stringContaining(`the certificate of ${whose} ${what}`));
      expect(said[1 - bad]!.toSorted()).toEqual(expected);
      expect(said[bad]).toEqual([expect.stringContaining(`the certificate of this process, ${bad + 1}, ${what}`)]);
      expect(electors[0]!.connected).toEqual([]);
    },
  );

  test.each([
    ["a wildcard", "DNS:*.example.test", "O=test"],
    ["the name of the other process", "DNS:2", "O=test"],
    ["the common name of the other process", "DNS:1", "CN=process-2"],
  ])("%s does not name a process", async (_, alternative, subject) => {
    const { said, electors } = await startPair(await issue(alternative, { subject }), await issue("DNS:2"));
    await until(() => said[1]!.length > 0, patienceMs);
    const message = expect.stringMatching(
      /process 1 does not name it: .*\n.*alternative names process-1, 1, 127.0.0.1/,
    );
    expect([said, electors[1]!.connected]).toEqual([[[message], [message]], []]);
  });

  test("expired certificates are renewed without a restart, even if the key comes first", {
    tags: ["long", "gate"],
  }, async () => {
    const current = await Promise.all([1, 2].map((id) => issue(`DNS:${id}`, { days: -1 })));
    const renewed = await Promise.all([1, 2].map((id) => issue(`DNS:${id}`)));
    const { said, hasLeader } = await startPair(
      () => current[0]!,
      () => current[1]!,
    );
    current[1] = { ...current[1]!, key: renewed[1]!.key };
    const isSaid = (): boolean => said[1]!.some((text) => /cannot be used: .*\nThe earlier ones stay/.test(text));
    expect([await until(isSaid, patienceMs), hasLeader()]).toEqual([true, false]);
    current.splice(0, 2, ...renewed);
    expect(await until(hasLeader, patienceMs)).toBe(true);
  });

  test("a key that does not belong to the certificate is refused at once", async () => {
    const mixed = { ...(await issue("DNS:1")), key: (await issue("DNS:1")).key };
    await expect(startPair(mixed)).rejects.toMatchObject({
      code: "certificate",
      message: expect.stringMatching(/cannot be used/),
    });
  });

  test("an observer follows the election, and names a certificate that it refuses", {
    tags: ["long", "gate"],
  }, async () => {
    const { processes, hasLeader } = await startPair(await issue("DNS:1"), await issue("DNS:2"));
    await until(hasLeader, patienceMs);
    const said: string[] = [];
    const onError = (error: unknown): unknown => said.push((error as Error).message);
    const credentials = await issue("DNS:observer");
    const trusting = await createObserver({ processes, credentials: () => credentials });
    open.push(
      trusting,
      await createObserver({ processes, onError, credentials: { ...credentials, ca: authorities.other.cert } }),
    );
    expect(await until(() => trusting.leaderName !== null && said.length === 2, patienceMs)).toBe(true);
    expect(said.sort()[0]).toContain("the certificate of process 1 is not signed by the authority in ca");
  });

  test("close ends a connection that is in the handshake, and does not wait for its timeout", async () => {
    const { electors, ports } = await startPair(await issue("DNS:1"));
    const socket = connect(ports[0]!, "127.0.0.1").on("error", () => {});
    const closed = new Promise((resolve) => socket.resume().on("close", resolve));
    await once(socket, "connect");
    await until(() => electors[0]!.counters.writes > 0, patienceMs);
    await electors[0]!.close();
    // A handshake that has timed out would have been counted.
    expect(electors[0]!.counters.refused).toEqual({});
    await closed;
  });
});
