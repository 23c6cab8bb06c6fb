import { expect, test } from "vitest";
import { contents, files } from "../../.ci/test/sources.ts";
import { registry } from "../../model/catalogue/registry.ts";
import { recorded } from "../../model/cli/test/fixtures/recorder.ts";

const page = contents.get("docs/production/troubleshooting.md")!;

test("Each message that the page tells readers to look for is in the source", () => {
  const sources = files
    .filter((file) => /^(impl\/hosts|model\/cli)\/.*\.ts$/.test(file) && !/\btest\b/.test(file))
    .map((file) => contents.get(file)!);
  const quotes = [...page.matchAll(/“(.*?)”/g)].map(([, quote]) => quote!);
  expect(quotes.length).toBeGreaterThan(10);
  expect(quotes.filter((quote) => !sources.some((source) => source.includes(quote)))).toEqual([]);
});

test("The undecided check prints what the page shows", { tags: "long" }, async () => {
  const [, command, shown] = /```sh\nnpx interregnum (.*?)\n```\n\n```text\n(.*?)\n```/s.exec(page)!;
  const { status, out } = await recorded(command!.split(" "), { algorithms: registry });
  expect(status).toBe(3);
  for (const line of shown!.split("\n")) expect(out).toContain(line);
});
