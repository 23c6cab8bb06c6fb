import { tmpdir } from "node:os";
import { join } from "node:path";
import { describe, expect, test } from "vitest";
import { registry } from "../../catalogue/registry.ts";
import { recorded } from "../test/fixtures/one-scenario.ts";
import { interregnum, withFile } from "../test/fixtures/program.ts";
import { modelOf } from "./worker-model.ts";

test("Ctrl-C ends all workers, with the results so far and status 3", { tags: "long" }, async () => {
  // The other thread reports when it starts to take part. Before that, there is one worker.
  const source = `
    import { isMainThread } from "node:worker_threads";
    let isTold = isMainThread;
    export const protocol = {
      name: "talkative", init: () => 0, durable: () => null, leadership: () => ({ leader: null }), timers: () => ({ next: 1 }),
      step(_cluster, state, event) {
        if (!isTold) process._rawDebug("under way");
        isTold = true;
        return [event.type === "timeout" ? state + 1 : state, { type: "setTimer", timer: "next" }];
      },
    };
    export const claims = [{ name: "true", kind: "always", holds: () => true }];
  `;
  await withFile("talkative.mjs", source, async (file) => {
    const args = ["check", file, "--timing", "asynchronous", "--workers", "2", "--json"];
    const { status, out } = await interregnum(args, (child) => {
      // On a busy machine, the warning about endless states may come first.
      child.stderr?.on("data", (text: Buffer) => text.includes("under way") && child.kill("SIGINT"));
    });
    expect(status).toBe(3);
    const { stopped, workers, verdicts } = JSON.parse(out);
    expect({ stopped, workers, verdict: verdicts[0].verdict }).toEqual({
      stopped: "interrupted",
      workers: 2,
      verdict: "undecided",
    });
  });
});

describe("the number of workers", () => {
  test("is one for a small model, and is not printed then", async () => {
    const { out } = await recorded(["check", "./hasty.ts", "--json"]);
    expect(JSON.parse(out)).toMatchObject({ workers: 1 });
    expect((await recorded(["check", "./hasty.ts"])).out).not.toContain("worker");
  });

  test.each([
    [["--strategy", "walk"], "--strategy walk"],
    [["--strategy", "depth"], "--strategy depth"],
    [["--reduction"], "--reduction"],
    [["--profile"], "--profile"],
    [["--disk", tmpdir()], "--disk"],
    [["--checkpoint", join(tmpdir(), "interregnum-workers.kept")], "a checkpoint"],
  ])("is one with %j, and a higher number is refused", async (options, words) => {
    const { status, err } = await recorded(["check", "raft", ...options, "--workers", "2"], { algorithms: registry });
    expect(status).toBe(2);
    expect(err).toContain(`--workers 2 does not work with ${words}`);
    expect(err).toContain(`Leave out --workers or ${words}`);
  });

  test.each([
    ["0", "is less than 1"],
    ["33", "--workers 33 is too many"],
    ["two", "is not a whole number"],
  ])("cannot be %s", async (typed, why) => {
    const { status, err } = await recorded(["check", "./hasty.ts", "--workers", typed]);
    expect(status).toBe(2);
    expect(err).toContain(why);
  });
});

test("a thread loads the same model as the command line", async () => {
  const directory = join(import.meta.dirname, "../test/fixtures");
  expect(await modelOf({ argument: "raft", directory })).toBe(registry["raft"]!.model);
  const { protocol, claims } = await modelOf({ argument: "./hasty.ts", directory });
  expect([protocol.name, claims.length]).toEqual(["hasty", 1]);
  const wrong = { argument: "./nowhere.ts", directory };
  await expect(modelOf(wrong)).rejects.toMatchObject({ code: "file-missing" });
});
