/** The shape of the manual. `.github/CONTRIBUTING.md` says what belongs where. */
import { expect, test } from "vitest";
import { contents, files } from "../../.ci/test/sources.ts";
import { plainName } from "../../model/output/text/words.ts";

const pages = files.filter((file) => /^(README|docs\/.*)\.md$/.test(file));

/** The course for students has no program of its own. Its test checks its shape. */
const guides = pages.filter((page) => page.startsWith("docs/guides/") && !page.endsWith("/learn-leader-election.md"));

const stepsOfProgram = ["The program", "Run it", "Try a fault"];
const stepsOfCheck = ["Write it", "Check it", "Read the run", "Correct it", "Check it again", "Put it into CI"];

test.each(guides)("%s has the parts of a guide", (page) => {
  const text = contents.get(page)!;
  const steps = page.endsWith("/check-a-protocol.md") ? stepsOfCheck : stepsOfProgram;
  expect(text.match(/(?<=^## ).*/gm)).toEqual([...steps, "Usual options", "Next"]);
  expect(contents.get("README.md")).toContain(`(${page})`);
});

test("Each warning links to a law. Any other shortcoming belongs among the known limits", () => {
  const headings = contents.get("docs/production/guarantees.md")!.match(/(?<=^### ).*/gm)!;
  const laws = headings.map((heading) => `guarantees.md#${plainName(heading)})`);
  const warnings = pages.flatMap((page) => contents.get(page)!.match(/^> (\*\*|\[!)(warning|caution).*/gim) ?? []);
  expect(warnings).not.toEqual([]);
  expect(warnings.filter((warning) => !laws.some((law) => warning.includes(law)))).toEqual([]);
});

test("Each example with a fence in PostgreSQL names the schema of its table", () => {
  const overPostgres = pages.filter((page) => !page.endsWith("/mysql.md"));
  const calls = overPostgres.flatMap((page) => contents.get(page)!.match(/await raiseFence\(.*/g) ?? []);
  expect(calls).not.toEqual([]);
  expect(calls.filter((call) => !call.includes('table: "public.interregnum_fences"'))).toEqual([]);
});
