import { expect, test } from "vitest";
import { atBothEnds, columns, hanging, padded, shortened, wrapped } from "./layout.ts";

test("colours have no width", () => {
  expect(columns("\u001b[31mred\u001b[39m")).toBe(3);
  expect(columns(padded("\u001b[31mred\u001b[39m", 5))).toBe(5);
});

test("lines break at spaces", () => {
  expect(wrapped("one two three", 8)).toEqual(["one two", "three"]);
});

test("a word that is wider than a line is broken at the end of the line", () => {
  expect(wrapped("a 123456789", 4)).toEqual(["a", "1234", "5678", "9"]);
});

test("further lines are indented to the start of the first", () => {
  expect(hanging("- ", "aaaa bbbb cccc dddd eeee ffff", 24)).toEqual(["- aaaa bbbb cccc dddd", "  eeee ffff"]);
});

test("if two texts do not fit on one line, the second is below the first, at the right edge", () => {
  expect(atBothEnds("left", "right", 12)).toEqual(["left   right"]);
  expect(atBothEnds("left", "right", 10)).toEqual(["left", "     right"]);
});

test("a text that is too long loses its middle, and fills the allowed width", () => {
  expect(shortened("0123456789", 10)).toBe("0123456789");
  const short = shortened("0123456789abcdefghij", 12);
  expect(short).toBe("012345 … hij");
  expect(columns(short)).toBe(12);
});

test("a head that leaves too little room is on a line of its own", () => {
  expect(hanging("  a head that is long  ", "and a text", 24)).toEqual(["  a head that is long", "    and a text"]);
});
