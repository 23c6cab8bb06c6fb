import { mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { describe, expect, test } from "vitest";
import { exhibits } from "../../museum/index.ts";
import { recorded } from "../test/fixtures/recorder.ts";

test("without a name it lists every exhibit with its systems and its title, and ends with the command that opens one", async () => {
  const { status, out } = await recorded(["museum"]);
  expect(status).toBe(0);
  const text = out.replaceAll(/\s+/g, " ");
  expect(text).toContain(" forgetful-leader Hazelcast, NATS, Redpanda: A leader clears its vote ");
  for (const { name, title, seen } of exhibits) {
    expect(text).toContain(` ${name} ${seen[0]!.system}`);
    expect(text).toContain(`: ${title} `);
  }
  expect(out.split("\n").length).toBeLessThan(2.5 * exhibits.length);
  expect(out.split("\n").at(-1)).toBe(`  npx interregnum museum ${exhibits[0]!.name}`);
});

test("with a name it shows the story, the changed lines, both verdicts and the trace", async () => {
  const { status, out } = await recorded(["museum", "lower-id-passed-on"]);
  expect(status).toBe(0);
  expect(out).toContain("Chang and Roberts, CACM 22(5), 1979");
  expect(out).toContain("  -       .with([racing, id(P.number.lt(cluster.self))], () => [state])\n");
  expect(out).toContain("  +       .with([racing, id(P.number.lt(cluster.self))], ([, { message }]) =>");
  expect(out).toContain("3 processes, unordered network, timely timers, started together");
  expect(out).toMatch(/✓ corrected {3}holds; \d+ states explored/);
  expect(out).toMatch(/✗ as shipped {2}violated in 3 steps \(shortest\)/);
  expect(out).toMatch(/\n {3}3 {2}\S+ {2}.*process 1 receives id \{id 1\} from 2 {2,}leads: 1\n/);
  expect(out).not.toContain("Changed first");
  expect(out).toMatch(/^lower-id-passed-on .*\n.*The claim “.*”:\n.*corrected.*\n.*as shipped.*\n\n/);
  expect(out).toMatch(/\nlower-id-passed-on .*\n.*The claim “.*”:\n.*corrected.*\n.*as shipped.*\nNext, .*\n.*$/);
});

test("changes that prepare the reducer for the bug are shown apart from the bug", { tags: "long" }, async () => {
  const { out } = await recorded(["museum", "forgetful-leader"]);
  const [, taught, bug] = out.split(/^(?:Changed first, without the bug|The bug): impl\/algorithms\/raft\/raft\.ts$/m);
  expect(taught).toContain("+ function giveUp(");
  expect(bug).toContain("votedFor: null");
  expect(bug).not.toContain("+ /** A leader that hears from too few");
});

describe("as JSON", () => {
  test("the list has every exhibit with its claim and the steps, all in the same form", { tags: "long" }, async () => {
    const { exhibits: all } = JSON.parse((await recorded(["museum", "--json"])).out);
    expect(all).toHaveLength(exhibits.length);
    for (const one of all) expect(one).toMatchObject({ verdict: "violated", steps: expect.any(Number) });
    expect(all[0]).toMatchObject({ name: exhibits[0]!.name, claim: { name: exhibits[0]!.claim } });
  });

  test("one exhibit has its changed lines and its trace", async () => {
    const { out } = await recorded(["museum", "lower-id-passed-on", "--json"]);
    const one = JSON.parse(out);
    expect(one).toMatchObject({ name: "lower-id-passed-on", mended: { verdict: "holds" } });
    expect(one.asShipped.trace.steps).toHaveLength(one.asShipped.steps);
    expect(one.changed.map(({ kind }: { kind: string }) => kind)).toEqual(
      expect.arrayContaining(["kept", "removed", "added"]),
    );
  });
});

test("an exhibit can be drawn as a diagram, on standard output or in a file", async () => {
  const drawn = await recorded(["museum", "lower-id-passed-on", "--trace", "svg"]);
  expect(drawn.status).toBe(0);
  expect(drawn.out).toMatch(/^<svg[\s\S]*<title>lower-id-passed-on: “the highest is elected” is violated in 3 steps</);
  expect(drawn.out.trimEnd()).toMatch(/<\/svg>$/);
  const directory = mkdtempSync(join(tmpdir(), "interregnum-museum-"));
  const beside = await recorded(["museum", "lower-id-passed-on", "--trace", "svg", "--trace-out", "a.svg"], {
    directory,
  });
  expect(beside.out).toContain("What catches it");
  expect(readFileSync(join(directory, "a.svg"), "utf8").trimEnd()).toBe(drawn.out.trimEnd());
  rmSync(directory, { recursive: true });
  const { status, err } = await recorded(["museum", "--trace", "svg"]);
  expect([status, err]).toEqual([2, expect.stringContaining("--trace needs the name of an exhibit")]);
});

test("an unknown exhibit is bad input, and the message names the nearest one", async () => {
  const { status, err } = await recorded(["museum", "stale-votes"]);
  expect(status).toBe(2);
  expect(err).toContain("Did you mean stale-vote?");
});

test("an interruption ends the command with status 3", async () => {
  const { status } = await recorded(["museum", "--json"], { interruptible: (work) => work({ aborted: true }) });
  expect(status).toBe(3);
});
