/**
 * The code that searches compile: it stays within its arrays, and its text is recorded for reviewers. Other searches
 * do not check indices.
 */
import { describe, expect, onTestFinished, test } from "vitest";
import { bullyModel } from "../../../../impl/algorithms/bully/model.ts";
import { raftModel } from "../../../../impl/algorithms/raft/model.ts";
import type { Model } from "../../../../spec/model.ts";
import type { Vocabulary } from "../../../../spec/vocabulary.ts";
import { VisitedSet } from "../../explicit/visited/visited-set.ts";
import { calmScenario, type ExploreOptions, explore, type Scenario } from "../../index.ts";
import { Arena } from "../../util/webassembly/arena.ts";
import { compiled, setInspector } from "../../util/webassembly/index.ts";
import { growingMemory } from "../../util/webassembly/runtime.ts";
import { checkBounds } from "../support/checked-bounds.ts";

type Access = (place: number, i: number) => number;

describe("The check of bounds", () => {
  function compileAccess(statement: string) {
    checkBounds();
    const arena = new Arena();
    const [items, neighbour] = [arena.array(16), arena.array(16)];
    const arrays = { items: { kind: "int32", at: "place" } } as const;
    const run = compiled<Access>(`function f(place, i) { ${statement} }`, { memory: arena.memory, arrays });
    return { run, items, neighbour };
  }

  test.each(["return items[i];", "items[i] = 1;", "items[i] |= 1;"])("catches both ends in %s", (statement) => {
    const { run, items, neighbour } = compileAccess(statement);
    for (const i of [0, 15]) run(items.at, i);
    for (const i of [-1, 16])
      expect(() => run(items.at, i)).toThrow(`f: items[${i}] is out of bounds: the length is 16`);
    expect(neighbour.values[0]).toBe(0);
  });

  test("counts a number that is added, and refuses a negative rest", () => {
    const { run, items } = compileAccess("items[i + 2] = 7;");
    run(items.at, 13);
    expect(items.values[15]).toBe(7);
    for (const i of [-1, 14]) expect(() => run(items.at, i)).toThrow(`items[${i} + 2] is out of bounds`);
  });

  test("follows an array that grows, and catches an access to its old place", () => {
    const { run, items } = compileAccess("return items[i];");
    const old = items.at;
    run(old, 0);
    items.lengthen(100);
    items.values[99] = 5;
    expect(run(items.at, 99)).toBe(5);
    expect(() => run(old, 0)).toThrow("the length is 0");
  });

  test("ends an array outside an arena where the next one begins", () => {
    checkBounds();
    const arrays = { first: { kind: "uint16", at: 0 }, second: { kind: "uint8", at: 8 } } as const;
    const run = compiled<Access>("function f(place, i) { return first[i]; }", { memory: growingMemory(1), arrays });
    run(0, 3);
    expect(() => run(0, 4)).toThrow("first[4] is out of bounds: the length is 4");
  });
});

// The code that merges states is compiled once in a process. So this test needs modules of its own, as long tests
// have, and comes before other searches.
test("Searches stay within their arrays while tables grow and layouts change", { tags: "long" }, () => {
  const lengths = checkBounds();
  function search<V extends Vocabulary>(model: Model<V>, scenario: Partial<Scenario>, options?: ExploreOptions): void {
    const [checked, plain] = [true, false].map((generate) => {
      const all = { ...options, generate, toTheEnd: true, maxStates: 20_000 };
      const { states, transitions, depth } = explore(model, { ...calmScenario, ...scenario }, all);
      return { states, transitions, depth };
    });
    expect(checked).toEqual(plain);
  }
  search(raftModel, { partitions: 1, bounds: { term: 2 } });
  search(raftModel, { crashes: 1, restarts: 1, bounds: { term: 2 } }, { symmetry: true });
  search(raftModel, { nodes: 2, timing: "asynchronous", bounds: { term: 3 } });
  search(bullyModel, { nodes: 4, timing: "asynchronous", network: "set" });
  search(bullyModel, { nodes: 5, crashes: 1 });

  expect(lengths.has("repack: waiting"), "a layout has changed").toBe(true);

  // With its usual sizes, a visited set hashes its states again only in a very large search.
  const visited = new VisitedSet(2, () => {}, { divided: 20, buffered: 1 << 13, waiting: 1 << 19 });
  for (let i = 0; i < 100_000; i++) {
    visited.add(Int32Array.of(i, i >> 1));
    if (i % 10_000 !== 9_999) continue;
    visited.endLevel();
    visited.prepare();
  }
  expect(visited.size).toBe(100_000);

  const accessed = ["expand: sleepSets", "find: isKnown", "collect: waiting", "hash: words"];
  expect(accessed.filter((name) => !lengths.has(name))).toEqual([]);
  const grown = ["code", "starts0", "rows0", "records", "changes", "waiting"].map((name) => `expand: ${name}`);
  expect([...grown, "pass: looks"].filter((name) => lengths.get(name)!.size < 2)).toEqual([]);
});

test("The text that expands states is as recorded", async () => {
  const sources: string[] = [];
  setInspector((source) => {
    sources.push(source);
    return null;
  });
  onTestFinished(() => setInspector(null));
  explore(bullyModel, { ...calmScenario, crashes: 1 }, { generate: true });
  const text = sources.findLast((source) => source.startsWith("function expand("))!;
  await expect(`${text.replaceAll(/\s+$/gm, "")}\n`).toMatchFileSnapshot("expansion.txt");
});
