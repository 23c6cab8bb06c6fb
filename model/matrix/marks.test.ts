import { expect, test } from "vitest";
import { formatMark, isBlank, isFailure, isOpen, isWord, type Mark, meanings, parseMark } from "./marks.ts";

const words = Object.keys(meanings).filter(isWord);
const select = (has: (mark: Pick<Mark, "word">) => boolean): string => words.filter((word) => has({ word })).join(", ");

test("Every answer is read back from its text, in the columns that can have it", () => {
  for (const word of words)
    for (const isPromised of [true, false])
      for (const isWithinBounds of [true, false]) {
        const mark = { word, isPromised, isWithinBounds };
        for (const column of meanings[word].columns) expect(parseMark(formatMark(mark), column)).toEqual(mark);
      }
});

test.each(["recovers", "(one", "one ≤ ≤", "constructor", ""])("“%s” is no answer on leaders", (text) => {
  expect(parseMark(text, "leaders")).toBeUndefined();
});

test("The failures are the words that have a seriousness", () => {
  expect(select(isFailure)).toBe("violated, two, stuck, refused, loops, may loop");
  expect(select(({ word }) => meanings[word].seriousness !== undefined)).toBe(select(isFailure));
});

test("An outlook is open but not blank, and a question that was not tested is blank but not open", () => {
  expect(select(isOpen)).toBe("may loop, can recover, one or fenced, fenced or two, undecided");
  expect(select(isBlank)).toBe("one or fenced, fenced or two, undecided, not tested");
});
