import { expect, test } from "vitest";
import { bothWays, InputError } from "../../checker/index.ts";
import { linksAsTyped, linksFrom, linksInWords } from "./links.ts";

test("a hyphen means both directions and a colon only one, both in options and in reports", () => {
  const links = [...bothWays([[1, 2]]), [3, 2]] as const;
  expect(linksFrom("1-2,3:2")).toEqual(links);
  expect(linksFrom(" 2-1 , 3 : 2")).toEqual([[2, 1], [1, 2], links[2]]);
  expect(linksAsTyped(links)).toBe("1-2,3:2");
  expect(linksInWords(links)).toBe("links 1–2, 3→2 only");
  expect(linksInWords([])).toBe("no links");
});

test.each([
  ["1-", "not a link between two processes"],
  ["1-1", "not a link between two processes"],
  ["a-b", "not a link between two processes"],
  ["1-2,,2-3", "not a link between two processes"],
  ["1-2,2:1", "the link from 2 to 1 twice"],
])("%s is refused", (text, why) => {
  expect(() => linksFrom(text)).toThrow(InputError);
  expect(() => linksFrom(text)).toThrow(why);
});
