import { expect, test } from "vitest";
import type { Link } from "../../../spec/scenario.ts";
import { listIsolated, mayIsolateAll } from "./cuts.ts";
import { calmScenario } from "./scenario.ts";

/** Reads links such as "1>2 3>1". */
function parseLinks(text: string): readonly Link[] {
  return [...text.matchAll(/(\d)>(\d)/g)].map(([, from, to]): Link => [Number(from), Number(to)]);
}

const star = { links: parseLinks("1>2 2>1 1>3 3>1") };

test.each([
  ["one link has failed", "up up up", "1>2 2>1", {}, []],
  ["one is deaf", "up up up", "2>1 3>1", {}, [1]],
  ["one is mute", "up up up", "1>2 1>3", {}, [1]],
  ["the failed link leads to a crashed process", "up down up", "1>2", {}, [2]],
  ["the working links lead to a crashed process", "up up down", "1>2", {}, [1, 2, 3]],
  ["they lead to one that has not started", "up up waiting", "1>2", {}, [1, 2, 3]],
  ["two reach three of four", "up up up up", "4>1", {}, []],
  ["two reach exactly half", "up up up down", "1>2", {}, [1, 2, 4]],
  ["the only link has failed in one direction", "up up", "2>1", {}, [1, 2]],
  ["no link has failed, even without a majority", "up down down", "", {}, []],
  ["another link was always missing", "up up up", "1>2", star, [2]],
  ["one does not hear the store", "up up up", "1>2", { store: 1 }, [2]],
  ["the store is deaf", "up up up", "2>1 3>1", { store: 1 }, [1, 2, 3]],
])("Who is isolated if %s", (_, statuses, failed, network, isolated) => {
  const processes = statuses.split(" ").map((status, index) => ({ process: index + 1, status }));
  expect(listIsolated(processes, parseLinks(failed), network)).toEqual(isolated);
});

test.each([
  [{}, false],
  [{ nodes: 2 }, true],
  [{ nodes: 2, failingLinks: false }, false],
  [star, true],
  [{ crashes: 1 }, true],
])("A failing link may isolate all with %j: %s", (changes, expected) => {
  expect(mayIsolateAll({ ...calmScenario, partitions: 1, failingLinks: true, ...changes }, undefined)).toBe(expected);
});
