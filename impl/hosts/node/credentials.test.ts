/** Mutual authentication. */
import { mkdtempSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterEach, describe, expect, test } from "vitest";
import { until } from "../../../model/cli/cluster/leader-watch.ts";
import { isRaftMessage } from "../../../spec/algorithms/raft/messages.ts";
import { raftModel } from "../../algorithms/raft/model.ts";
import { createTestAuthority, type TestAuthority } from "../test/certificates.ts";
import { freePorts } from "../test/ports.ts";
import { type Credentials, createElector, type Elector } from "./index.ts";

const directory = mkdtempSync(join(tmpdir(), "interregnum-credentials-"));
const good = await createTestAuthority("good");
const bad = await createTestAuthority("bad");

/** Credentials with this common name, signed by `by`. They trust the good authority. */
async function credentials(commonName: string, by: TestAuthority): Promise<Credentials> {
  return { ...(await by.issue({ subject: `CN=${commonName}` })), ca: good.cert };
}

const open: Elector[] = [];
afterEach(async () => {
  await Promise.all(open.splice(0).map((elector) => elector.close()));
});

/** An elector for each of the credentials; process 1 comes first. */
async function electors(all: readonly (Credentials | null)[]): Promise<readonly Elector[]> {
  const ports = await freePorts(all.length);
  const processes = Object.fromEntries(ports.map((port, i) => [i + 1, `127.0.0.1:${port}`]));
  const begun = all.map((own, i) => {
    const dataDir = mkdtempSync(join(directory, "disk-"));
    const base = { id: i + 1, processes, dataDir, algorithm: raftModel, isMessage: isRaftMessage, tickMs: 30 };
    return createElector({ ...base, onError: () => {}, ...(own === null ? {} : { credentials: own }) });
  });
  open.push(...(await Promise.all(begun)));
  return [...open];
}

describe("with credentials", () => {
  test("processes with certificates of the same authority elect a leader", async () => {
    const all = await electors(await Promise.all([1, 2, 3].map((id) => credentials(`process-${id}`, good))));
    expect(await until(() => all.some(({ reign }) => reign !== null), 20_000)).toBe(true);
  });

  test.each([
    ["one with the certificate of another process", () => credentials("process-7", good)],
    ["one with a certificate of another authority", () => credentials("process-2", bad)],
    ["one without credentials", () => null],
  ])("%s is sent away by those that have them", async (_, other) => {
    const [first, second] = await electors([await credentials("process-1", good), await other()]);
    const refused = (): number =>
      [first!, second!].reduce((sum, { counters }) => sum + Object.keys(counters.refused).length, 0);
    await until(() => refused() > 0 || first!.connected.length > 0, 1_500);
    expect([first!.connected, first!.counters.received, second!.counters.received]).toEqual([[], 0, 0]);
  });
});
