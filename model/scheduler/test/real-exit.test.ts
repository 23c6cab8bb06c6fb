// @module-tag long
/** Checked code cannot end the test. Vitest replaces `process.exit`, so these programs run in plain Node. */
import { execFileSync } from "node:child_process";
import { expect, test } from "vitest";

const entry = new URL("../../../dist/model/testing/index.js", import.meta.url).href;

test.each([
  ["exit(0)", "a leader returns"],
  ["exit(1)", "a leader returns"],
  ["exit()", "a leader returns"],
  ["process.reallyExit(0)", "a leader returns"],
  ["process.abort()", "a leader returns"],
  ["(restore(), exit(0))", "a leader returns"],
  ["(restore(), process.reallyExit(0))", "a leader returns"],
  ["(restore(), Promise.reject(new Error()))", "no error is left uncaught"],
  ["(restore(), process.on('SIGTERM', () => exit(0)).emit('SIGTERM'))", "a leader returns"],
  ["countEvents() === 1 || exit(1)", "passes"],
  ["mock.method(process, 'emit').mock.restore()", "passes"],
  ["kill(pid, 0)", "scheduler-escape"],
  ["void 0", "passes"],
])("The test outlives a leader that runs %s, and finds: %s", (call, result) => {
  const program = `
    import { mock } from "node:test";
    const { exit, kill, pid, emit, reallyExit } = process;
    const restore = () => Object.assign(process, { emit, reallyExit });
    function countEvents() {
      const before = process.emit;
      let count = 0;
      process.emit = (...args) => (count++, before.apply(process, args));
      process.emit("own");
      process.emit = before;
      return count;
    }
    process.on("exit", (status) => console.log("ends with " + status));
    const { exploreElection } = await import(${JSON.stringify(entry)});
    function start(_, self) {
      if (self.id === 1) setTimeout(() => ${call}, 100);
      return { leads: () => self.id === 1 };
    }
    await exploreElection({ leaseMs: 100, processes: 2, walks: 0, faults: [], process: start })
      .then(({ counterexample }) => counterexample?.claim ?? "passes", (error) => error.code)
      .then((text) => console.log(text));
  `;
  const output = execFileSync(process.execPath, ["--input-type=module", "-e", program], { encoding: "utf8" });
  expect(output).toBe(`${result}\nends with 0\n`);
});
