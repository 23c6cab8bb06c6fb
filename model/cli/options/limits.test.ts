import { setTimeout } from "node:timers/promises";
import { describe, expect, test, vi } from "vitest";
import { memoryTaken } from "../process/memory.ts";
import { recorded, recordedAsJson } from "../test/fixtures/one-scenario.ts";
import { bytesOf } from "./limits.ts";

const endless = ["check", "./endless.ts", "--timing", "asynchronous"];

describe("a size", () => {
  test.each([
    ["8g", 8 * 2 ** 30],
    ["512m", 512 * 2 ** 20],
    ["512MiB", 512 * 2 ** 20],
    ["1.5GB", 1.5 * 2 ** 30],
    ["200000k", 200_000 * 2 ** 10],
    ["1t", 2 ** 40],
    ["100000000", 1e8],
  ])("%s is converted to bytes", (text, bytes) => {
    expect(bytesOf(text)).toBe(bytes);
  });

  test.each([
    ["8", "is less than the program itself needs"],
    ["lots", "is not a size"],
    ["-8g", "is not a size"],
    ["8x", "is not a size"],
    ["99999999t", "is too large"],
  ])("%s is refused", (text, why) => {
    expect(() => bytesOf(text)).toThrow(
      `check: --memory “${text}” ${why}\nGive a size of at least 64m, such as 8g or 512m.`,
    );
  });
});

test("the share of memory in use is measured against the given limit", () => {
  expect(memoryTaken(process.memoryUsage.rss() / 2)).toBeGreaterThan(1);
  expect(memoryTaken(2 ** 50)).toBeLessThan(0.9);
});

test("a container may have less memory than the machine, and this limit applies even if a higher one is given", async () => {
  const confined = vi.spyOn(process, "constrainedMemory").mockReturnValue(process.memoryUsage.rss() / 2);
  try {
    // Wait until the last measurement has expired.
    await setTimeout(50);
    expect(memoryTaken()).toBeGreaterThan(1);
    expect(memoryTaken(2 ** 50)).toBeGreaterThan(1);
  } finally {
    confined.mockRestore();
    await setTimeout(50);
  }
  expect(memoryTaken()).toBeLessThan(0.9);
});

test.each(["breadth", "depth", "walk", "diagrams"])(
  "the strategy %s ends at --memory with the results so far and status 3",
  { tags: "long" },
  async (strategy) => {
    // The test itself already uses more memory than this.
    expect(await recordedAsJson([...endless, "--strategy", strategy, "--memory", "64m"])).toMatchObject({
      status: 3,
      stopped: "memory",
      byClaim: { "counts are not negative": { verdict: "undecided" } },
    });
  },
);

test.each(["breadth", "depth", "walk", "diagrams"])(
  "the strategy %s ends at --max-cells with the results so far and status 3",
  { tags: "long" },
  async (strategy) => {
    const found = await recordedAsJson([...endless, "--strategy", strategy, "--max-cells", "40"]);
    expect(found).toMatchObject({ status: 3, stopped: "cells" });
  },
);

test("an invalid size is bad input", async () => {
  const { status, err } = await recorded([...endless, "--memory", "8"]);
  expect(status).toBe(2);
  expect(err).toContain("[option-memory]");
});

test("diagrams are recommended if there are too many states and the scenario suits them", {
  tags: "long",
}, async () => {
  const limited = ["check", "./endless.ts", "--max-states", "100"];
  expect((await recorded([...limited, "--timing", "asynchronous", "--strategy", "breadth"])).out).toMatch(
    /try\s--strategy diagrams/,
  );
  expect((await recorded([...limited, "--timing", "asynchronous", "--strategy", "depth"])).out).not.toContain(
    "diagrams",
  );
  expect((await recorded(limited)).out).not.toContain("diagrams");
});
