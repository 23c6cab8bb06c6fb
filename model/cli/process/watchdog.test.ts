// @module-tag long
import { describe, expect, test } from "vitest";
import { interregnum, withFile } from "../test/fixtures/program.ts";

/** A protocol whose processes count forever. `step` and `claim` are inserted into its functions of these names. */
const counting = ({ step = "", claim = "" }): string => `
import { isMainThread } from "node:worker_threads";
const busy = (milliseconds) => { for (const end = performance.now() + milliseconds; performance.now() < end; ); };
export const protocol = {
  name: "counting", init: () => 0, durable: () => null, leadership: () => ({ leader: null }), timers: () => ({ next: 1 }),
  step(_cluster, count, event) {
    ${step}
    return [event.type === "timeout" ? count + 1 : count, { type: "setTimer", timer: "next" }];
  },
};
export const claims = [{ name: "it ends", kind: "always", holds({ processes }) {
  ${claim}
  return processes.length === 3;
} }];
export const bounds = { count: (count) => count };
`;
const hang = 'console.log("hangs"); for (;;);';

/** Explores such a protocol. If `isInterrupted`, sends a Ctrl-C once it hangs. */
async function checked(parts: { step?: string; claim?: string }, options: string, isInterrupted = false) {
  let ended = { status: null as number | null, out: "", err: "" };
  await withFile("counting.mjs", counting(parts), async (file) => {
    ended = await interregnum(["check", file, "--timing", "asynchronous", ...options.split(" ")], (child) => {
      // On a busy machine, a note on the growing count may come first.
      if (isInterrupted) child.stderr?.on("data", (text) => String(text).includes("hangs") && child.kill("SIGINT"));
    });
  });
  return ended;
}

describe("a function that never returns ends the program with status 2, and the message names", () => {
  test("a step, with its process, state and event", async () => {
    const { status, out, err } = await checked({ step: `if (count === 9) { ${hang} }` }, "--max-call 1");
    expect({ status, out }).toEqual({ status: 2, out: "" });
    expect(err).toContain(
      "counting: step did not return within 1 second [call-endless]\n    process  1\n    state    9\n",
    );
    expect(err).toContain('    event    {"type":"timeout","timer":"next"}\n');
    expect(err).toMatch(/ at .*counting\.mjs:7:\d+\n/);
    // All states in which the sum of the counts is at most 8, and some in which it is 9.
    const [, states] = /At least (\d+) states had been found/.exec(err) ?? [];
    expect(Number(states)).toBeGreaterThan(100);
    expect(err).not.toContain("debugger");
  });

  test("a claim, with the state that it was checked in", async () => {
    const claim = `if (processes[1].state === 9) { ${hang} }`;
    const { status, out, err } = await checked({ claim }, "--max-call 1");
    expect({ status, out }).toEqual({ status: 2, out: "" });
    expect(err).toContain('the claim "it ends" did not return within 1 second [call-endless]');
    expect(err).toContain("    process 1  up, 0\n    process 2  up, 9\n    process 3  up, 0\n");
  });

  test("a step in another thread", async () => {
    const { status, out, err } = await checked(
      { step: `if (!isMainThread) { for (;;); }` },
      "--max-call 1 --workers 2",
    );
    expect({ status, out }).toEqual({ status: 2, out: "" });
    expect(err).toContain("counting: step did not return within 1 second [call-endless]\n    process  ");
  });
});

test("a slow step that returns is allowed", async () => {
  const { status, out, err } = await checked(
    { step: "if (count === 2) globalThis.hasBeen ??= busy(1800) ?? true;" },
    "--max-call 4 --nodes 3 --bound count=2 --json",
  );
  expect({ status, err }).toEqual({ status: 0, err: "" });
  expect(JSON.parse(out)).toMatchObject({ states: 27 });
});

describe("Ctrl-C ends the program at once", () => {
  test.each([
    ["a step that never returns", { step: `if (count === 9) { ${hang} }` }, "counting: step"],
    ["a claim that never does", { claim: `if (processes[1].state === 9) { ${hang} }` }, 'the claim "it ends"'],
  ])("in %s: status 3", async (_what, parts, words) => {
    const { status, out, err } = await checked(parts, "--max-call 1000", true);
    expect({ status, out }).toEqual({ status: 3, out: "" });
    expect(err).toContain(`${words} had not returned when it was interrupted [interrupted]`);
  });

  test("also if the step runs in another thread", async () => {
    const step = 'if (!isMainThread) { process._rawDebug("hangs"); for (;;); }';
    const { status, err } = await checked({ step }, "--max-call 1000 --workers 2", true);
    expect(status).toBe(3);
    expect(err).toContain("counting: step had not returned when it was interrupted");
  });
});

test("a step that never returns is noticed after a slow step in an earlier search", async () => {
  // The first search finds the length of the fault, and evaluates none of the user's claims.
  const step = `globalThis.hasBeen ??= busy(1500) ?? true; if (globalThis.isChecking && count === 9) { ${hang} }`;
  const claim = "if (processes[0].state > 5) globalThis.isChecking = true;";
  await withFile("counting.mjs", counting({ step, claim }), async (file) => {
    const { status, err } = await interregnum(["check", file, "--crisis", "fast-clock", "--max-call", "3"]);
    expect([status, err]).toEqual([2, expect.stringContaining("step did not return within 3 seconds")]);
  });
});

test("the matrix also ends if a step of the protocol never returns", async () => {
  await withFile("counting.mjs", counting({ step: hang }), async (file) => {
    const { status, err } = await interregnum(["matrix", file, "--max-call", "1"]);
    expect([status, err]).toEqual([2, expect.stringContaining("step did not return within 1 second [call-endless]")]);
  });
});
