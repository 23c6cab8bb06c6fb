import { readFileSync } from "node:fs";
import { dirname } from "node:path";
import { findTsconfig as findAbove } from "get-tsconfig";
import { InputError, said } from "../../checker/util/errors.ts";

/**
 * Whether a file is CommonJS, by the rule of tsx and TypeScript: its extension decides, or else `type` in the nearest
 * package.json. Its text does not count.
 *
 * @throws InputError `file-unreadable` if that package.json is not JSON
 */
export function isCommonJs(file: string): boolean {
  if (/\.[cm][jt]s$/.test(file)) return /\.c[jt]s$/.test(file);
  const manifest = findAbove(dirname(file), "package.json");
  if (manifest === undefined) return true;
  try {
    // `trimStart` also removes a byte-order mark.
    return JSON.parse(readFileSync(manifest, "utf8").trimStart()).type !== "module";
  } catch (error) {
    const why = said(error).replaceAll(/\s+/g, " ");
    throw new InputError("file-unreadable", `${manifest} cannot be read: ${why}\nCorrect it, and save it as UTF-8.`);
  }
}
