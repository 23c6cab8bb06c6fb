import { expect, test } from "vitest";
import { registry } from "../../catalogue/registry.ts";
import { recorded } from "../test/fixtures/recorder.ts";

const algorithms = registry;

test("shows the exact numbers beside the formulas of the literature, and says what is counted", async () => {
  const { out, err, status } = await recorded(["costs", "chang-roberts", "--nodes", "3..4"], { algorithms });
  expect({ err, status }).toEqual({ err: "", status: 0 });
  expect(out).toContain(
    [
      "chang-roberts: all begin together",
      "  counted: ids and announcements, in every arrangement of the ids on the ring",
      "                              n = 3          n = 4",
      "  messages, worst case        9              14",
      "    n(n+1)/2 + n              9              14",
      "  messages, best case         8              11",
      "    2n-1 + n                  8              11",
      "  mean of all arrangements    8.50           12.33",
      "    n·H(n) + n                8.50           12.33",
      "  ticks, worst case           0              0",
      "  ticks, best case            0              0",
      "  a leader is elected         always         always",
      "  states                      29             203",
      "  formulas: Chang and Roberts, 1979, and n for the announcement",
    ].join("\n"),
  );
});

test("as JSON has the same numbers, the values of the formulas, and the length of a worst-case schedule", async () => {
  const args = ["costs", "bully", "--nodes", "3", "--from", "crash-at-rest", "--json"];
  const { out, status } = await recorded(args, { algorithms });
  expect(status).toBe(0);
  const [found, ...others] = JSON.parse(out) as { sizes: unknown[] }[];
  expect(others).toEqual([]);
  expect(found).toMatchObject({
    algorithm: "bully",
    from: "crash at rest",
    counting: "Election, Answer and Coordinator",
  });
  expect(found!.sizes).toMatchObject([
    {
      nodes: 3,
      states: 31,
      arrives: "always",
      messages: { kind: "exact", most: 5, least: 5, steps: 14 },
      ticks: { kind: "exact", most: 4, least: 3 },
      literature: { most: { formula: "n²-n-1", value: 5 } },
    },
  ]);
});

test("shows a worst-case schedule step by step", async () => {
  const { out } = await recorded(["costs", "bully", "--nodes", "3", "--from", "crash", "--trace"], { algorithms });
  expect(out).toContain("  3 processes: 7 messages, a worst case");
  expect(out).toContain("crash");
});

test("estimates the mean for larger rings with its standard error; the same seed gives the same result", {
  tags: "long",
}, async () => {
  const args = ["costs", "chang-roberts", "--simulate", "--nodes", "8,20", "--runs", "40", "--seed", "3"];
  const [first, again] = [await recorded(args, { algorithms }), await recorded(args, { algorithms })];
  expect(first).toMatchObject({ err: "", status: 0 });
  expect(first.out).toBe(again.out);
  expect(first.out).toMatch(
    /n = 8 +n = 20\n {2}messages on average +\d+\.\d+ +\d+\.\d+\n {2}standard error +\d\.\d+ +\d\.\d+\n {4}n·H\(n\) \+ n +29\.74 +91\.95\n/,
  );
  const other = await recorded([...args.slice(0, -1), "4"], { algorithms });
  expect(other.out).not.toBe(first.out);
});

test("as JSON has the same means, with runs, seed and formula", async () => {
  const args = ["costs", "lelann", "--simulate", "--nodes", "6", "--runs", "2", "--json"];
  const { out, status } = await recorded(args, { algorithms });
  expect(status).toBe(0);
  const literature = { formula: "n²", value: 36, source: "Le Lann, 1977" };
  // Le Lann's algorithm always takes n² messages.
  const size = { nodes: 6, runs: 2, seed: 1, arrived: 2, messages: 36, standardError: 0, literature };
  expect(JSON.parse(out)).toMatchObject([{ algorithm: "lelann", sizes: [size] }]);
});

test("uses a reduction if there are too many states without it, and then shows no best case", async () => {
  const args = ["costs", "bully", "--from", "beginning", "--nodes", "4", "--max-states", "1000"];
  const { out, status } = await recorded(args, { algorithms });
  expect(status).toBe(0);
  expect(out).toMatch(/messages, worst case +25\n {2}messages, best case +undecided\n/);
  expect(out).toMatch(/a leader is elected +always\n {2}states +348 r\n/);
});

test("says what is not finished, tries no larger clusters, and ends with status 3", { tags: "long" }, async () => {
  const args = ["costs", "bully", "--from", "beginning", "--max-states", "300"];
  const { out, status } = await recorded(args, { algorithms });
  expect(status).toBe(3);
  expect(out).toMatch(/messages, worst case +10 +25 +\d+ or more +undecided\n/);
  expect(out).toMatch(/a leader is elected +always +always +undecided +undecided\n/);
  // Below the table, only the signs that occur in it are explained.
  expect(out).not.toContain("no worst case");
  expect(out).toMatch(/\n\n24 or more {2}not finished: [\s\S]*\nundecided {3}there are too many [^\n]*$/);
});

test("says if there is no worst case, and counts this as an answer", async () => {
  const raft = await recorded(["costs", "raft", "--nodes", "3", "--from", "beginning"], { algorithms });
  expect(raft.status).toBe(0);
  expect(raft.out).toMatch(/messages, worst case +none\n {2}messages, best case +8\n/);
  expect(raft.out).toMatch(/a leader is elected +almost surely\n/);
  expect(raft.out).toMatch(/\n\nnone {8}no worst case: /);
});

test("ends with status 3 after an interruption", async () => {
  const signal = { aborted: true };
  const { status } = await recorded(["costs"], { algorithms, interruptible: (work) => work(signal) });
  expect(status).toBe(3);
});

test.each([
  [["costs", "bulli"], "there is no algorithm “bulli”"],
  [["costs", "--nodes", "9"], "--nodes “9” is not a number of processes or a range"],
  [["costs", "--nodes", "5..3"], "--nodes “5..3” is not"],
  [["costs", "--runs", "1"], "--runs is “1”, which is less than 2"],
  [["costs", "--runs", "20"], "--runs works only with random runs"],
  [["costs", "--seed", "2"], "--seed works only with random runs"],
  [["costs", "bully", "--simulate"], "--simulate does not work for bully"],
  [["costs", "--simulate", "--nodes", "129"], "--nodes “129” is not a number of processes or a list"],
  [["costs", "--simulate", "--nodes", "3..6"], "--nodes “3..6” is not a number of processes or a list"],
  [["costs", "--simulate", "--trace"], "--trace does not work with --simulate"],
  [["costs", "--simulate", "--from", "crash"], "--from does not work with --simulate"],
  [["costs", "--from", "dawn"], "--from cannot be “dawn”"],
])("refuses %j", async (args, what) => {
  const { err, status } = await recorded(args, { algorithms });
  expect(status).toBe(2);
  expect(err).toContain(what);
});
