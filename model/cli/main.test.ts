import { expect, test } from "vitest";
import { interregnum, withFile } from "./test/fixtures/program.ts";

test("a violated claim ends with status 1, the report on standard output, without colours in a pipe", async () => {
  const { status, out, err } = await interregnum(["check", "model/cli/test/fixtures/hasty.ts"]);
  expect({ status, err }).toEqual({ status: 1, err: "" });
  expect(out).toContain("Counterexample to “at most one leads”, 3 steps (shortest)");
  expect(out).not.toContain("\u001b");
});

test("bad input ends with status 2 and a message on standard error", async () => {
  const { status, out, err } = await interregnum(["check", "raftt", "--json"]);
  expect({ status, out }).toEqual({ status: 2, out: "" });
  expect(err).toContain("Did you mean raft?");
});

test.each(["breadth", "depth", "walk", "diagrams"])(
  "the first Ctrl-C prints the results so far, and ends the program with status 3: %s",
  { tags: "long" },
  async (strategy) => {
    // The protocol reports when the exploration is well under way. Before that, a Ctrl-C simply ends the program.
    const source = `export default {
    name: "talkative",
    init: () => 0,
    step: (_cluster, state, event) => state === 60 && console.log("under way") || [event.type === "timeout" ? state + 1 : state, { type: "setTimer", timer: "next" }],
    durable: () => null, leadership: () => ({ leader: null }), timers: () => ({ next: 1 }),
  };`;
    await withFile("talkative.mjs", source, async (file) => {
      const args = ["check", file, "--timing", "asynchronous", "--json", "--strategy", strategy];
      const { status, out } = await interregnum(args, (child) => {
        child.stderr?.once("data", () => child.kill("SIGINT"));
      });
      expect(status).toBe(3);
      expect(JSON.parse(out)).toMatchObject({ algorithm: "talkative", strategy, stopped: "interrupted" });
    });
  },
);

test("after a Ctrl-C the exploration is kept, and resuming it gives the same result as an unbroken run", {
  tags: "long",
}, async () => {
  const source = `export default {
    protocol: {
      name: "talkative",
      init: () => 0,
      step: (_cluster, state, event) => state === 30 && console.log("under way") || [event.type === "timeout" ? state + 1 : state, { type: "setTimer", timer: "next" }],
      durable: () => null, leadership: () => ({ leader: null }), timers: () => ({ next: 1 }),
    },
    claims: [],
    bounds: { count: (state) => state },
  };`;
  await withFile("talkative.mjs", source, async (file) => {
    const kept = `${file}.kept`;
    const args = ["check", file, "--timing", "asynchronous", "--bound", "count=60", "--json"];
    const first = await interregnum([...args, "--checkpoint", kept], (child) => {
      child.stderr?.once("data", () => child.kill("SIGINT"));
    });
    expect(first.status).toBe(3);
    expect(first.err).toContain(`--resume ${kept}`);
    const { status, out } = await interregnum([...args, "--resume", kept]);
    const unbroken = await interregnum([...args, "--strategy", "breadth"]);
    expect({ status, result: { ...JSON.parse(out), seconds: 0 } }).toEqual({
      status: unbroken.status,
      result: { ...JSON.parse(unbroken.out), seconds: 0 },
    });
    expect(JSON.parse(out)).toMatchObject({ states: 61 ** 3, stopped: null });
    expect(JSON.parse(first.out).states).toBeLessThan(61 ** 3);
  });
});

test("at its memory limit the program ends with the results so far: status 3, and the rest undecided", {
  tags: "long",
}, async () => {
  const args = [
    "check",
    "model/cli/test/fixtures/endless.ts",
    "--timing",
    "asynchronous",
    "--strategy",
    "breadth",
    "--memory",
    "128m",
    "--json",
  ];
  const { status, out, err } = await interregnum(args);
  expect({ status, err }).toEqual({ status: 3, err: "" });
  const { stopped, states, exhaustive, verdicts } = JSON.parse(out);
  expect({ stopped, exhaustive, verdict: verdicts[0].verdict }).toEqual({
    stopped: "memory",
    exhaustive: false,
    verdict: "undecided",
  });
  expect(states).toBeGreaterThan(0);
});

test("a reader that closes the pipe early causes no crash", async () => {
  const { status, err } = await interregnum(["claims", "--json"], (child) => void child.stdout?.destroy());
  expect({ status, err }).toEqual({ status: 0, err: "" });
});

test("an error in a file is shown at its place in the source, not in the compiled code", { tags: "long" }, async () => {
  await withFile("throws.mts", 'interface Long {\n  a: 1;\n}\n\nthrow new RangeError("no luck");', async (file) => {
    const { status, err } = await interregnum(["check", file]);
    expect(status).toBe(2);
    expect(err).toContain("throws.mts:5:7 throws when it is imported: RangeError: no luck");
    expect(err).toContain('  5 | throw new RangeError("no luck");\n            ^\n');
  });
});

test("a file that waits forever ends the program with status 2 and a message", { tags: "long" }, async () => {
  await withFile("endless.mts", "await new Promise(() => {});", async (file) => {
    const { status, err } = await interregnum(["check", file]);
    expect(status).toBe(2);
    expect(err).toContain("never ends");
  });
});

const quiet = `const protocol = {
  name: "quiet", init: () => 0, step: (_cluster, state) => [state],
  durable: () => null, leadership: () => ({ leader: null }), timers: () => ({}),
};
export default protocol;
`;

test.each([
  ["a throw in a timer", 'setTimeout(() => { throw new Error("late"); }, 0);', "Error: late [unexpected]"],
  ["a rejected promise", 'Promise.reject(new Error("late"));', "Error: late [unexpected]"],
  [
    "an error that has no words",
    "Promise.reject({ get message() { throw 1; }, toString() { throw 2; }, toJSON() { throw 3; } });",
    "[unexpected]",
  ],
  ["an end of the program", "protocol.step = () => process.exit(0);", "ended the program while it was explored"],
])(
  "%s in a file ends the program with status 2 and a message, without a stack trace",
  { tags: "long" },
  async (_what, text, words) => {
    await withFile("late.mjs", quiet + text, async (file) => {
      const { status, out, err } = await interregnum(["check", file]);
      expect({ status, out }).toEqual({ status: 2, out: "" });
      expect(err).toContain(words);
      expect(err).toContain("late.mjs");
      expect(err).not.toMatch(/^\s+at |node:internal/m);
    });
  },
);

test("what a file prints does not mix with the result", { tags: "long" }, async () => {
  await withFile("loud.mjs", `${quiet} console.log("hello"); console.table([1]);`, async (file) => {
    const { out, err } = await interregnum(["check", file, "--json"]);
    expect(JSON.parse(out)).toMatchObject({ algorithm: "quiet" });
    expect(err).toContain("hello");
  });
});

test("a first step that never returns can be ended with Ctrl-C", { tags: "long" }, async () => {
  const text = `${quiet} protocol.step = () => { console.log("begun"); for (;;); };`;
  await withFile("hang.mjs", text, async (file) => {
    const interrupt = (...options: string[]) =>
      interregnum(["check", file, ...options], (child) => child.stderr?.once("data", () => child.kill("SIGINT")));
    // The signal ended the program, so there is no exit status.
    expect((await interrupt("--crisis", "calm")).status).toBeNull();
    // A plain check may have begun to handle the signal.
    expect([null, 3]).toContain((await interrupt()).status);
  });
});

test("a timer that a file leaves running does not keep the program alive", { tags: "long" }, async () => {
  await withFile("open.mts", "setInterval(() => {}, 1000); export const a = 1;", async (file) => {
    const { status, err } = await interregnum(["check", file]);
    expect(status).toBe(2);
    expect(err).toContain("exports no protocol");
  });
});
