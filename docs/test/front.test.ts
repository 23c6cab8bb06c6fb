import { describe, expect, test } from "vitest";
import { frontProgram } from "../generator/typedoc/front.ts";
import { testSnippets } from "./run-snippets.ts";

/** What the program takes as given: here a cluster of one, whose first job ends it. */
const before = `import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { freePorts } from "/impl/hosts/test/ports.ts";
import { createAuthority, issueCertificate } from "/model/cli/cluster/x509.ts";
const authority = await createAuthority("authority", 1);
const credentials = { ...(await issueCertificate(authority, "process-a", 1)), ca: authority.cert };
const [id, dataDir] = ["a", mkdtempSync(join(tmpdir(), "front-"))];
const processes = { a: \`127.0.0.1:\${(await freePorts(1))[0]}\` };
const epochs = new Set<number | undefined>();
let calls = 0;
async function runJobs(epoch: number | undefined): Promise<void> {
  epochs.add(epoch);
  calls += 1;
  // A job that waits for nothing must not keep timers from running.
  if (calls === 1) setTimeout(() => void elector.close());
  if (calls === 100) void elector.close();
}
`;
const after = `await elector.close();
rmSync(dataDir, { recursive: true });
calls; // 1
[...epochs].map((epoch) => typeof epoch); // ["number"]
`;

describe("the program on the front page of the site", () => {
  test("has six lines", () => {
    expect(frontProgram.trim().split("\n")).toHaveLength(6);
  });

  testSnippets([{ where: "front page", code: before + frontProgram + after }], "front");
});
