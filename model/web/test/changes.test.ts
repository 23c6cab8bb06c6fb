// @module-tag long
/** Opens each change of the pages of invariants as the page does, from the scripts that the build has written. */
import { afterAll, beforeAll, expect, test } from "vitest";
import { contents, files } from "../../../.ci/test/sources.ts";
import { isLiveness } from "../../../spec/claim.ts";
import { addressOf, open } from "../play/address.ts";
import { listViolatedIn, type Run } from "../play/run.ts";
import { openExhibit } from "../play/tour.ts";
import { loadBuilt, unloadBuilt } from "./scripts.ts";

const pages = files.filter((file) => /^docs\/invariants\/[^/]+\.md$/.test(file)).map((file) => contents.get(file)!);
const paths = pages.flatMap((page) => page.match(/(?<=^<!-- play: )change\/\S+/gm) ?? []);

beforeAll(() => void loadBuilt("changes/models.js"));
afterAll(unloadBuilt);

/** The steps at which a run violates its claim. */
const listViolations = (run: Run): readonly number[] =>
  [...run.places.keys()].filter((at) => listViolatedIn({ ...run, at }).length > 0);

test("Each change on a page has a link of its own", () => {
  const changes = pages.flatMap((page) => page.match(/^\*\*If the code were wrong\.\*\*/gm) ?? []);
  expect(changes.length).toBeGreaterThan(150);
  expect(new Set(paths).size).toBe(changes.length);
});

test.each(paths)("%s violates its claim, and the original code does not", (path) => {
  const [exhibit] = loadBuilt(`${path.replace("change/", "changes/")}.js`);
  const { claim, recorded, lines } = exhibit!;
  expect(lines.some(({ kind }) => kind === "removed")).toBe(true);
  const buggy = openExhibit(exhibit!, recorded, true);
  const fixed = openExhibit(exhibit!, recorded, false);
  const { run } = buggy;
  expect([exhibit!.path, buggy.problem, buggy.claim, run.at]).toEqual([path, null, claim, 0]);
  if (isLiveness(run.game.simulation.claims[0]!)) expect(run.loopFrom).toBeDefined();
  else expect(listViolations(run)).toContain(run.places.length - 1);
  expect([listViolations(fixed.run), fixed.run.loopFrom]).toEqual([[], undefined]);
  expect(fixed.tour!.ending.why).toMatch(/With the bug, [^.]{12,}.*\. With the fix, [^.]{8,}/);

  const copied = open(addressOf(run, claim));
  expect([copied.problem, copied.claim, copied.run.loopFrom]).toEqual([null, claim, run.loopFrom]);
});
