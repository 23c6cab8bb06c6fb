/** What is no pass although no claim is violated, in `check`, in `matrix` and in `checkAllStates`. */
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, describe, expect, test } from "vitest";
import { raftModel } from "../../../impl/algorithms/raft/model.ts";
import { checkAllStates } from "../../testing/check-states.ts";
import { recorded } from "./fixtures/one-scenario.ts";
import { untracked, write } from "./small-models.ts";

const directory = mkdtempSync(join(tmpdir(), "interregnum-status-"));
afterAll(() => rmSync(directory, { recursive: true }));

let files = 0;

function save(source: string): string {
  const file = `./protocol-${files++}.mjs`;
  writeFileSync(join(directory, file), source);
  return file;
}

async function run(line: string): Promise<{ readonly status: number; readonly text: string }> {
  const { status, out, err } = await recorded(line.split(" "), { directory });
  return { status, text: `${err} ${out}`.replaceAll(/\s+/g, " ") };
}

const alone = "atMostOneLeads(everythingBut())";

describe("The status", { tags: ["long", "gate"] }, () => {
  test.each(["check", "check --smoke", "matrix --safe"])(
    "of %s is 3 if a bound is too low for the faults",
    async (command) => {
      // Process 1 hands the lead to process 2, and then sends it a message at every tick. It counts these without end.
      const beats = `step: ({ self }, state, { type }) => {
        if (self !== 1) return [{ ...state, leads: state.leads || type === "receive" }];
        if (type === "start") return [state, setTimer("beat")];
        return [{ ...state, leads: false, term: state.term + 1 }, send(2, {}), setTimer("beat")];
      },`;
      const asked = `${command} ${save(write(alone, beats) + untracked)} --crisis late-messages --late-ticks 4`;
      expect(await run(`${asked} --bound state.term=9 --bound inflight=3`)).toEqual({
        status: 3,
        text: expect.stringMatching(/Undecided \(exit status 3\).* is too low.* the faults.* --bound/),
      });
    },
  );

  test("is 3 if the bounds are too low for a second election", () => {
    const options = { faults: { crashes: 1, requests: 0 }, claims: ["one leader per epoch"] };
    expect(() => checkAllStates(raftModel, { ...options, bounds: { term: 1 } })).toThrow(
      /too low for a second election/,
    );
    expect(checkAllStates(raftModel, { ...options, bounds: { term: 2 } }).stopped).toBeNull();
  });

  test.each(["check", "matrix --crisis calm"])("of %s is 3 without a claim", async (command) => {
    expect((await run(`${command} ${save(write(""))}`)).status).toBe(3);
  });

  test("is 3 if no cell of an expected table was compared", async () => {
    // This row has no answer, so its table has only the broken promise.
    const options = "--safe --crisis crash-and-return --restarts 0 --expect partial.json";
    const allow = (most: number): string => save(write(`always("few", ({ faults }) => faults.crashes <= ${most})`));
    expect((await run(`matrix ${allow(0)} ${options} --update`)).status).toBe(0);
    const text = expect.stringContaining("nothing was compared");
    expect(await run(`matrix ${allow(1)} ${options}`)).toEqual({ status: 3, text });
  });

  test("of a matrix is 1 with a warning that blames no fault, if the run has none", async () => {
    const twoLeaders = write(alone, "init: () => ({ leads: true, term: 0 }),");
    expect(await run(`matrix ${save(twoLeaders)} --safe --crisis crash-and-partition`)).toEqual({
      status: 1,
      text: expect.stringContaining("✗ Without faults, the promise"),
    });
  });
});
