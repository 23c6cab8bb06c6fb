import { expect, test } from "vitest";
import { withExplorer } from "./explorer.ts";

const start = '<html data-base="../">';

test("A comment with an address becomes a link to the explorer", () => {
  const page = withExplorer(`${start}<!-- play: raft/amnesia/3 -->`);
  expect(page).toContain('<a href="../explore/index.html#raft/amnesia/3">');
});

test("A comment with an algorithm becomes a running cluster", () => {
  const page = withExplorer(`${start}<!-- watch: chang-roberts/5 -->`);
  expect(page).toContain('<iframe src="../explore/index.html#embedded/chang-roberts/5"');
  expect(page).toContain('<a href="../explore/index.html#watch/chang-roberts/5">');
});

test("Each part that is not for the site is left out, and the text between two of them stays", () => {
  const part = "<!-- not on the site -->\n<p>Start it.</p>\n<!-- end of not on the site -->";
  expect(withExplorer(`${part}<p>Watch.</p>${part}`)).toBe("<p>Watch.</p>");
});
