// @module-tag long
/** The examples in Python and Go. They run with INTERREGNUM_RUNTIMES=all, as in `.ci/run --full servers`. */
import { execFileSync } from "node:child_process";
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, test } from "vitest";
import { cancelTimer, oneLeaderPerEpoch, setTimer } from "../../../spec/index.ts";
import type { Model } from "../../../spec/model.ts";
import type { Decision } from "../../checker/index.ts";
import { exploreNaively } from "../../checker/test/naive/explore.ts";
import { makeDirectory, open, root, run } from "./harness.ts";

function check(directory: string, line: string): Decision & { readonly status: number | null } {
  const { status, stdout, stderr } = run(directory, `${line} --json`);
  expect(stderr).toBe("");
  return { ...(JSON.parse(stdout) as Decision), status };
}

describe.skipIf(process.env["INTERREGNUM_RUNTIMES"] !== "all")("The example", () => {
  test("of the guide has its counterexample, and its correction holds", { tags: "gate" }, () => {
    const page = readFileSync(join(root, "docs/reference/checker/other-languages.md"), "utf8");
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

  test("of the guide with ticks reports each restart of a timer, and a slip in it is noticed", () => {
    const page = readFileSync(join(root, "docs/reference/checker/other-languages.md"), "utf8");
    const step = [...page.matchAll(/```python\n(.*?)```/gs)][1]![1]!;
    const program = `${step}\n${readFileSync(join(root, "model/foreign/test/ticks.py"), "utf8")}`;
    const directory = makeDirectory();
    writeFileSync(join(directory, "election.ts"), /```ts\n(.*?)```/s.exec(page)![1]!);
    writeFileSync(join(directory, "election.py"), program);
    const right = check(directory, "check ./election.ts --nodes 2 --bound term=2 --crisis crash-and-return");
    expect([right.status, right.deadEnd, right.unused]).toEqual([0, undefined, undefined]);
    const protocol = open(["python3", "election.py"], { directory });
    const cluster = { self: 1, processes: [1, 2], parameters: null };
    const [started] = protocol.step(cluster, protocol.init(cluster), { type: "start" });
    const [candidate] = protocol.step(cluster, started, { type: "timeout", timer: "election" });
    const effectsOf = (...message: unknown[]): unknown =>
      protocol.step(cluster, candidate, { type: "receive", from: 2, message }).slice(1);
    expect(effectsOf("beat", 1)).toEqual([setTimer("election")]);
    expect(effectsOf("beat", 0)).toEqual([]);
    expect(effectsOf("grant", 1)).toEqual([cancelTimer("election"), setTimer("heartbeat")]);
    const slip = program.replace(/node.elapsed == 0 or .*:/, 'event["type"] == "start":');
    writeFileSync(join(directory, "election.py"), slip);
    const row = run(directory, `${/npx interregnum (matrix .*)/.exec(page)![1]} --crisis calm --notes`);
    expect(row.stdout.replaceAll("\n", " ")).toContain("Deadlocks were found under: calm.");
  });

  test("for etcd loses a committed entry if its adapter skips a sync", () => {
    const directory = join(root, "model/foreign/examples/etcd");
    execFileSync(join(directory, "build"));
    const page = readFileSync(join(root, "docs/reference/checker/replicated-logs.md"), "utf8");
    const line = /npx interregnum (check .*skipsSync.*)/.exec(page)![1]!;
    const [, claim, steps] = /✗ (.*): violated in (\d+) steps/.exec(page)!;
    expect(check(directory, line)).toMatchObject({
      status: 1,
      verdicts: [{ claim, verdict: "violated", steps: Number(steps) }, {}],
    });
    expect(run(directory, line.replace(/ --claim .*/, "")).stderr).toContain("panicked: tocommit");
  });

  test("for etcd keeps the claims about logs under a crash and return, and has two leaders under amnesia", () => {
    const directory = join(root, "model/foreign/examples/etcd");
    execFileSync(join(directory, "build"));
    const line = "check ./model.ts --bound term=2 --crisis";
    const kept = check(directory, `${line} crash-and-return`);
    expect([kept.status, kept.stopped, kept.deadEnd, kept.unused]).toEqual([0, null, undefined, undefined]);
    expect(
      kept.verdicts.filter(({ verdict, notTested }) => verdict === "holds within bounds" && !notTested),
    ).toHaveLength(12);
    const lost = check(directory, `${line} amnesia --claim one-leader-per-epoch`);
    expect(lost).toMatchObject({ status: 1, verdicts: [{ verdict: "violated" }, {}] });
    // The naive checker confirms the counts, in a scenario that is small enough for it.
    const model: Model = {
      protocol: open(["./adapter"], { directory }),
      parameters: { preVote: false },
      bounds: { term: (dump) => (dump as { disk: { term: number } }).disk.term },
      claims: [oneLeaderPerEpoch()],
    };
    const calm = check(directory, "check ./model.ts --crisis calm --bound term=1 --claim one-leader-per-epoch");
    const { states, transitions } = calm;
    expect(exploreNaively(model, calm.scenario)).toMatchObject({ states, transitions });
  });
});
