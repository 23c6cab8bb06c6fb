/** Writes what the search needs into the site: its script in place of TypeDoc's index, and the text of all pages. */

import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { gzipSync } from "node:zlib";
import { build } from "esbuild";
import type { Section } from "./section.ts";

/**
 * Writes both.
 *
 * @param site - the folder of the site
 */
export async function writeSearch(site: string, sections: readonly Section[]): Promise<void> {
  const text = gzipSync(JSON.stringify(sections), { level: 9 }).toString("base64");
  writeFileSync(join(site, "assets/sections.js"), `window.interregnumSections="${text}";`);
  await build({
    entryPoints: [fileURLToPath(new URL("dialog.ts", import.meta.url))],
    outfile: join(site, "assets/search.js"),
    bundle: true,
    minify: true,
    format: "iife",
    target: "es2022",
  });
}
