/**
 * The pages on algorithms show what explorations found. `INTERREGNUM_PIN=1` writes their pictures and tables anew:
 *
 *     INTERREGNUM_PIN=1 npx vitest run --config .config/vitest.config.ts docs/test/algorithms.test.ts
 */
import { existsSync, readdirSync, readFileSync, writeFileSync } from "node:fs";
import { describe, expect, test } from "vitest";
import { registry } from "../../model/catalogue/registry.ts";
import { recorded } from "../../model/cli/fixtures/recorder.ts";
import { readTrace } from "../../model/output/trace/file.ts";
import { claimsPart, electionPart, failurePart, type Part, rolesPart, type Shown } from "../generator/algorithms.ts";
import { withPart } from "../generator/parts.ts";
import { playable, successfulElection } from "../generator/pictures/elections.ts";
import { rolesOf } from "../generator/pictures/roles.ts";

const names = readdirSync(new URL("../algorithms", import.meta.url)).map((file) => file.replace(".md", ""));

test("Every algorithm has a page", () => {
  expect(names.toSorted()).toEqual(Object.keys(registry).toSorted());
});

describe.each(names)("docs/algorithms/%s.md", (name) => {
  const file = new URL(`../algorithms/${name}.md`, import.meta.url);
  const read = (): string => readFileSync(file, "utf8");
  const title = /^title: (.*)$/m.exec(read())![1]!;
  const compare = (part: Part, shown: Shown): void => {
    const picture = new URL(`../pictures/${name}-${part}.svg`, import.meta.url);
    const page = withPart(read(), part, shown.markdown);
    if (process.env["INTERREGNUM_PIN"] !== undefined) {
      writeFileSync(file, page);
      if (shown.picture !== undefined) writeFileSync(picture, shown.picture);
    }
    expect(read()).toBe(page);
    expect(existsSync(picture) ? readFileSync(picture, "utf8") : undefined).toBe(shown.picture);
  };

  test("shows its roles", { tags: "long" }, () => compare("roles", rolesPart(name, title, rolesOf(name))));

  test("shows an election", { tags: "long" }, () => compare("election", electionPart(name, successfulElection(name))));

  test("shows the counterexample that the command below it prints", { tags: "long" }, async () => {
    const [, command] = /<!-- end of failure -->\n\n```sh\nnpx interregnum (.*)\n/.exec(read())!;
    const args = [...command!.split(" "), "--trace", "json"];
    const { out, err } = await recorded(args, { algorithms: registry });
    expect(err).not.toContain("interregnum:");
    const file = readTrace(out, command!);
    compare("failure", failurePart(name, file.claim, playable(file)));
  });

  test("says what is claimed", () => compare("claims", claimsPart(name)));
});
