import { mkdtempSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, test } from "vitest";
import type { InputFile } from "./read-bytes.ts";
import { readPieces, readText } from "./read-text.ts";

const input = (path: string): InputFile => ({ path, absolute: path, mostBytes: 2 ** 22, code: "test", remedy: "" });

const text = '{ "claim": "höchstens einer führt ✓" }\r\n';

test.each([
  ["UTF-8", Buffer.from(text)],
  ["UTF-8 with a mark", Buffer.from(`\uFEFF${text}`)],
  ["UTF-16, little end first, with a mark", Buffer.from(`\uFEFF${text}`, "utf16le")],
  ["UTF-16, big end first, with a mark", Buffer.from(`\uFEFF${text}`, "utf16le").swap16()],
])("a text in %s is read correctly", (_name, bytes) => {
  const file = join(mkdtempSync(join(tmpdir(), "interregnum-text-")), "file");
  writeFileSync(file, bytes);
  expect(readText(input(file))).toBe(text);
  expect([...readPieces(input(file))].join("")).toBe(text);
});

test("an empty file gives an empty text", () => {
  const file = join(mkdtempSync(join(tmpdir(), "interregnum-text-")), "file");
  writeFileSync(file, "");
  expect(readText(input(file))).toBe("");
});

test("a character that lies in two chunks is kept", () => {
  const file = join(mkdtempSync(join(tmpdir(), "interregnum-text-")), "file");
  const long = "✓".repeat(200_000);
  writeFileSync(file, long);
  const pieces = [...readPieces(input(file))];
  expect(pieces.length).toBeGreaterThan(2);
  expect(pieces.join("") === long).toBe(true);
});
