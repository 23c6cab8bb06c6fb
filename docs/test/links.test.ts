/** Every link of the manual works on a git host and in the package. `.ci/links.js` checks the same on the site. */
import { posix } from "node:path";
import MarkdownIt from "markdown-it";
import { expect, test } from "vitest";
import { contents, files } from "../../.ci/test/sources.ts";

const markdown = new MarkdownIt({ html: true });
const pages = new Map(
  files
    .filter((file) => /^(README|CHANGELOG|\.github\/.*|docs\/.*)\.md$/.test(file))
    .map((file) => [file, markdown.render(contents.get(file)!)]),
);

/** The places of a page on GitHub: its anchors, and each heading in small letters, with hyphens and no other signs. */
function listPlaces(html: string): ReadonlySet<string> {
  const places = new Set([...html.matchAll(/<\w+ (?:id|name)="([^"]+)"/g)].map(([, id]) => id!));
  for (const [, heading] of html.matchAll(/<h\d>(.*?)<\/h\d>/gs)) {
    const text = heading!.replaceAll(/<[^>]*>|&\w+;/g, "").toLowerCase();
    const slug = text.replaceAll(/[^\p{L}\p{N} _-]/gu, "").replaceAll(" ", "-");
    let place = slug;
    for (let number = 1; places.has(place); number++) place = `${slug}-${number}`;
    places.add(place);
  }
  return places;
}

const places = new Map([...pages].map(([file, html]) => [file, listPlaces(html)]));
const links = [...pages].flatMap(([file, html]) =>
  [...html.matchAll(/<(?:a|img) [^>]*?(?:href|src)="([^"]*)"/g)].map(([, link]) => ({ file, link: link! })),
);

/** On a git host, the places of a source file are its lines. */
function hasPlace(file: string, place: string): boolean {
  const [, line] = /^L([1-9]\d*)$/.exec(place) ?? [];
  return places.get(file)?.has(place) ?? Number(line) < contents.get(file)!.split("\n").length;
}

test("Each link leads to a committed file, and to a place that is in it", () => {
  expect(links.length).toBeGreaterThan(1000);
  const dead = links.filter(({ file, link }) => {
    if (/^https?:\/\//.test(link)) return false;
    const [path = "", place] = link.split("#").map(decodeURIComponent);
    const target = path === "" ? file : posix.join(posix.dirname(file), path);
    return !contents.has(target) || (place !== undefined && !hasPlace(target, place));
  });
  expect(dead.map(({ file, link }) => `${file}: ${link}`)).toEqual([]);
});

test("The package has the pages and pictures that the README leads to", () => {
  const { files: packed } = JSON.parse(contents.get("package.json")!);
  expect(packed).toEqual(expect.arrayContaining(["docs/**/*.{md,png,svg}", "CHANGELOG.md"]));
  const local = links.filter(({ file, link }) => file === "README.md" && !/^(https?:|#)/.test(link));
  expect(local.filter(({ link }) => !/^(docs\/.*\.(md|png|svg)|CHANGELOG\.md|LICENSE)(#|$)/.test(link))).toEqual([]);
});

test("The package has each file to whose lines a page links", () => {
  expect(JSON.parse(contents.get("package.json")!).files).toContain("impl/algorithms/*/*.ts");
  const lines = links.filter(({ link }) => /^\..*#L\d+$/.test(link));
  expect(lines.length).toBeGreaterThan(100);
  expect(lines.filter(({ link }) => !/\/impl\/algorithms\/[\w-]+\/[\w-]+\.ts#/.test(link))).toEqual([]);
});

test("No generated page of invariants needs a style sheet or a tooltip", () => {
  const styled = [...pages].filter(
    ([file, html]) => file.startsWith("docs/invariants/") && /<(span|div)| title="/.test(html),
  );
  expect(styled.map(([file]) => file)).toEqual([]);
});
