import { expect, test } from "vitest";
import { decorateTables } from "./tables.ts";

const makeTable = (...cells: readonly string[]): string =>
  `<table><tr>${cells.map((_, i) => `<th>head ${i}</th>`).join("")}</tr><tr><td>${cells.join("</td><td>")}</td></tr></table>`;

test("Each line of a verdict has its own colour", () => {
  expect(decorateTables(makeTable("ring", "one<br>stuck"))).toContain(
    '<td class="verdict holds">one<br><span class="verdict refuted">stuck</span></td>',
  );
});

test("A table with a long text is stacked on a phone, with the heads as labels", () => {
  const html = decorateTables(makeTable("a word ".repeat(10), "b", "c"));
  expect(html).toContain('<table class="stacked">');
  expect(html).toContain('<td data-label="head 2">c</td>');
});

test("A text that fits beside one other column does not fit beside two", () => {
  const text = "takes by SELECT, then UPDATE";
  expect(decorateTables(makeTable(text, "b"))).not.toContain("stacked");
  expect(decorateTables(makeTable(text, "b", "c"))).toContain("stacked");
});
