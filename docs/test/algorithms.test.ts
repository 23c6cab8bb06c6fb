/** The pictures and breaking points of the pages on algorithms show what explorations found. */
import { readdirSync, readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { registry } from "../../model/catalogue/registry.ts";
import { recorded } from "../../model/cli/test/fixtures/recorder.ts";
import { readTrace } from "../../model/output/trace/read-file.ts";
import { electionPart, failurePart, type Part, rolesPart, type Shown } from "../generator/algorithms.ts";
import { writeBreakingPoints } from "../generator/breaking-points.ts";
import { withPart } from "../generator/parts.ts";
import { playable, successfulElection } from "../generator/pictures/elections.ts";
import { rolesOf } from "../generator/pictures/roles.ts";

const names = readdirSync(new URL("../algorithms", import.meta.url)).map((file) => file.replace(".md", ""));

test("Every algorithm has a page", () => {
  expect(names.toSorted()).toEqual(Object.keys(registry).toSorted());
});

test.each(names)("%s has the same name on its page as in the commands' output", (name) => {
  const title = registry[name]!.title.replace(/ \([^(]*\)$|, \d{4}$/, "");
  const page = readFileSync(new URL(`../algorithms/${name}.md`, import.meta.url), "utf8");
  expect(page).toContain(`title: ${title}\n---\n\n# ${title}\n`);
});

test.each(names)(
  "docs/algorithms/%s.md shows roles, an election, a failure and where it breaks",
  { tags: "long" },
  async (name) => {
    const file = `../algorithms/${name}.md`;
    let page = readFileSync(new URL(file, import.meta.url), "utf8");
    const title = /^title: (.*)$/m.exec(page)![1]!;
    const parts: readonly (readonly [Part, Shown])[] = [
      ["roles", rolesPart(name, title, rolesOf(name))],
      ["election", electionPart(name, successfulElection(name))],
      ["failure", await showFailure(name, page)],
      ["breaking-points", writeBreakingPoints(name)],
    ];
    for (const [part, { markdown, picture }] of parts) {
      page = withPart(page, part, markdown);
      if (picture !== undefined) await expect(picture).toMatchFileSnapshot(`../pictures/${name}-${part}.svg`);
    }
    await expect(page).toMatchFileSnapshot(file);
  },
);

/** The counterexample that the command below this part of the page prints. */
async function showFailure(name: string, page: string): Promise<Shown> {
  const command = /<!-- end of failure -->\n\n```sh\nnpx interregnum (.*)\n/.exec(page)![1]!;
  const { out, err } = await recorded([...command.split(" "), "--trace", "json"], { algorithms: registry });
  expect(err).not.toContain("interregnum:");
  const file = readTrace(out, command);
  return failurePart(name, file.claim, playable(file));
}
