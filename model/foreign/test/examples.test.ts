/** The examples in Python and Go. `npm run test:foreign` runs them. */
import { execFileSync } from "node:child_process";
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, test } from "vitest";
import { oneLeaderPerEpoch } from "../../../spec/index.ts";
import type { Model } from "../../../spec/model.ts";
import type { Decision } from "../../checker/index.ts";
import { exploreNaively } from "../../checker/test/naive/explore.ts";
import { makeDirectory, open, root, run } from "./harness.ts";

function check(directory: string, line: string): Decision & { readonly status: number | null } {
  const { status, stdout, stderr } = run(directory, `${line} --json`);
  expect(stderr).toBe("");
  return { ...(JSON.parse(stdout) as Decision), status };
}

describe.skipIf(process.env["INTERREGNUM_EXAMPLES"] === undefined)("The example", () => {
  test("of the guide has its counterexample, and its correction holds", () => {
    const page = readFileSync(join(root, "docs/check/other-languages.md"), "utf8");
    const block = (language: string): string => new RegExp(`\`\`\`${language}\n(.*?)\`\`\``, "s").exec(page)![1]!;
    const directory = makeDirectory();
    const line = block("sh").trim().replace("npx interregnum ", "");
    writeFileSync(join(directory, "election.ts"), block("ts"));
    writeFileSync(join(directory, "election.py"), block("python"));
    const steps = Number(/(\d+) steps/.exec(block("text"))![1]);
    expect(check(directory, line)).toMatchObject({ status: 1, verdicts: [{ verdict: "violated", steps }, {}] });
    const correction = /Write `("durable".*?)`/.exec(page)![1]!;
    writeFileSync(join(directory, "election.py"), block("python").replace(/"durable": \{.*?\}/, correction));
    expect(check(directory, line)).toMatchObject({ status: 0, stopped: null });
  });

  test("for etcd keeps one leader per term under a crash and return, and loses it under amnesia", () => {
    const directory = join(root, "model/foreign/examples/etcd");
    execFileSync(join(directory, "build"));
    const line = "check ./model.ts --bound term=2 --crisis";
    const kept = check(directory, `${line} crash-and-return`);
    expect(kept).toMatchObject({
      status: 0,
      stopped: null,
      verdicts: [{ verdict: "holds within bounds" }, { verdict: "holds" }],
    });
    const lost = check(directory, `${line} amnesia`);
    expect(lost).toMatchObject({ status: 1, verdicts: [{ verdict: "violated" }, {}] });
    // The naive checker confirms the counts, in a scenario that is small enough for it.
    const model: Model = {
      protocol: open(["./adapter"], { directory }),
      parameters: { preVote: false },
      bounds: { term: (dump) => (dump as { disk: { term: number } }).disk.term },
      claims: [oneLeaderPerEpoch()],
    };
    const calm = check(directory, "check ./model.ts --bound term=1");
    const { states, transitions } = calm;
    expect(exploreNaively(model, calm.scenario)).toMatchObject({ states, transitions });
  });
});
