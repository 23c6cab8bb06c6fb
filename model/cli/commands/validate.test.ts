/** What an operator reads about the logs of real processes. */
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { createElector } from "../../../impl/hosts/node/index.ts";
import { freePorts } from "../../../impl/hosts/test/ports.ts";
import { registry } from "../../catalogue/registry.ts";
import { recorded } from "../test/fixtures/recorder.ts";

test("The leaders have their names, and a later one with a lower epoch is pointed out", async () => {
  const directory = mkdtempSync(join(tmpdir(), "interregnum-validate-"));
  onTestFinished(() => rmSync(directory, { recursive: true }));
  const [port] = await freePorts(1);
  async function leadAlone(id: string, firstEpoch: number): Promise<string> {
    const places = { processes: { [id]: `127.0.0.1:${port}` }, dataDir: join(directory, id), logDir: directory };
    const elector = await createElector({ id, firstEpoch, tickMs: 20, ...places });
    await elector.whenLeader();
    await elector.close();
    return (await recorded(["validate", directory], { algorithms: registry, width: 300 })).out;
  }
  expect(await leadAlone("web-0", 50)).toContain("led  web-0 (epoch 51)\n  who  web-0 is process 170316840493222");
  expect(await leadAlone("web-1", 10)).toContain("low  web-1 (epoch 11) began after web-0 (epoch 51)");
});
