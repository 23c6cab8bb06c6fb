/** The parts of the comparison with the last release, on commands whose work is known. */
import { tmpdir } from "node:os";
import { describe, expect, test } from "vitest";
import { findCommands } from "./commands.ts";
import { compare } from "./compare.ts";
import { type Measurement, measure } from "./measure.ts";

describe("A measurement", { tags: ["long"] }, () => {
  const spin = (seconds: number): string =>
    `"${process.execPath}" -e "while (process.cpuUsage().user < ${seconds}e6) for (let i = 0; i < 1e6; i++);"`;

  test("counts the work of all child processes, and keeps the exit status", () => {
    const { seconds, status } = measure(`${spin(0.2)}; ${spin(0.2)}; exit 3`, tmpdir(), 10);
    expect(status).toBe(3);
    expect(seconds).toBeGreaterThan(0.39);
  });

  test("does not count waiting", () => {
    expect(measure("sleep 1", tmpdir(), 10).seconds).toBeLessThan(0.5);
  });

  test("of a crash does not count as fast", () => {
    const crash = (): Measurement => measure(`"${process.execPath}" -e "throw 1"`, tmpdir(), 10);
    expect(() => compare({ today: crash, released: crash, factorMax: 3 })).toThrow("status 1");
    const violation = (): Measurement => measure("echo violated; exit 1", tmpdir(), 10);
    expect(compare({ today: violation, released: violation, factorMax: 3 }).isSlower).toBe(false);
  });

  test("stops at its limit", () => {
    expect(measure(spin(10), tmpdir(), 0.5).status).toBe("stopped");
    expect(measure("sh -c 'kill -9 $$'", tmpdir(), 10).status).toBe(137);
  });
});

describe("A command", () => {
  /** A command that takes these times, one in each run. */
  function taking(times: readonly number[], status: Measurement["status"] = 0): (secondsMax?: number) => Measurement {
    const left = [...times];
    return (secondsMax = 100) => {
      const seconds = left.shift() ?? expect.unreachable("it ran too often");
      const limit = Math.ceil(secondsMax);
      return {
        seconds: Math.min(seconds, limit),
        status: seconds > limit ? "stopped" : status,
        hasOutput: true,
        stderr: "",
      };
    };
  }

  test.each([
    ["is slower if it exceeds the factor twice", [7, 7], [2, 2], 3, true],
    ["is not slower after one slow run", [7, 3], [2, 2], 3, false],
    ["is not slower after one fast run of the release", [7, 7], [2, 7], 3, false],
    ["is not slower within the factor", [5], [2], 3, false],
    ["is not compared below the floor", [1.9], [], 3, false],
    ["may have a higher factor", [7], [1], 10, false],
    ["is slower beyond its higher factor", [11, 11], [1, 1], 10, true],
  ])("%s", (_title, today, released, factorMax, isSlower) => {
    expect(compare({ today: taking(today), released: taking(released), factorMax }).isSlower).toBe(isSlower);
  });

  test("does not pass by ending with an error, or by not ending", () => {
    expect(() => compare({ today: taking([1], 2), released: taking([]), factorMax: 3 })).toThrow("status 2");
    expect(() => compare({ today: taking([4]), released: taking([2], 2), factorMax: 3 })).toThrow("status 2");
    expect(() => compare({ today: taking([200]), released: taking([]), factorMax: 3 })).toThrow("stopped");
  });
});

describe("The commands of a page", () => {
  test("come from blocks and tables, with the file that the page shows", () => {
    const text = "```ts\nexport default 1;\n```\nnpx interregnum docs ./own.ts  # why\n| `npx interregnum --all` | 9 |";
    expect(findCommands("page", text)).toEqual([
      { page: "page", args: "docs ./own.ts", file: { name: "./own.ts", code: "export default 1;\n" } },
      { page: "page", args: "--all" },
    ]);
  });

  test("do not include one whose file comes from new", () => {
    const text =
      "```ts\nexport default 1;\n```\nnpx interregnum new own.ts --from raft\nnpx interregnum check ./own.ts";
    expect(findCommands("page", text)).toEqual([]);
  });

  test.each([
    "explore",
    "worker URL",
    "walks raft --queue URL",
    "check ./missing.ts",
    "check ./dist/election.js",
    "check model/foreign/examples/etcd/model.ts",
    "costs [ALGORITHM]",
  ])("do not include: %s", (args) => expect(findCommands("page", `npx interregnum ${args}`)).toEqual([]));
});
