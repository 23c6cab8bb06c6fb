// @module-tag long
/** Each link “Play this run” on the site has the steps of its run, so the explorer needs no search. */
import { expect, test } from "vitest";
import { contents, files } from "../../.ci/test/sources.ts";
import { open } from "../../model/web/play/address.ts";

// `model/web/test/changes.test.ts` plays the runs of changed reducers.
const pages = files
  .filter((file) => /^(README|docs\/.*)\.md$/.test(file))
  .map((file) => ({ file, addresses: contents.get(file)!.match(/(?<=^<!-- play: )(?!change\/)\S+/gm) ?? [] }))
  .filter(({ addresses }) => addresses.length > 0);

test("The guides and the pages of algorithms and invariants have such links", () => {
  const folders = pages.map(({ file }) => file.split("/")[1]);
  expect(folders).toEqual(expect.arrayContaining(["guides", "algorithms", "invariants"]));
});

test.each(pages)("Each link of $file plays its run from the start to the end", ({ file, addresses }) => {
  for (const address of addresses) {
    const { run, claim, problem } = open(decodeURIComponent(address));
    expect(problem, address).toBeNull();
    expect(run.at, address).toBe(0);
    // The steps follow the number of the initial state. A claim that is false from the start needs none.
    expect(address, "Run `npm run docs:pages`").toMatch(/\/\d+!/);

    // These pages also show elections that succeed, and deadlocks. `algorithms.test.ts` writes their links.
    if (file.startsWith("docs/algorithms/")) continue;
    const { simulation } = run.game;
    const signs = simulation.violatedAt(run.places.at(-1)!);
    const violated = simulation.claims.filter((_, number) => (signs & (1 << number)) !== 0).map(({ name }) => name);
    expect(violated, address).toContain(claim);
  }
});
