import { join, relative } from "node:path";
import { printable } from "../../output/text/words.ts";
import { packageRoot } from "../../package-root.ts";

/** The path of a page of the manual, which comes with the package, for a user in this directory. */
export function locatePage(page: string, directory: string): string {
  const file = join(packageRoot(), "docs", page);
  const near = relative(directory, file);
  return printable(near.length < file.length ? near : file);
}
