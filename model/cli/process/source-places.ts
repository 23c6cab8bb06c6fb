/** In a clone, an error of an edited reducer names a place in the bundle. The user needs the place in the source. */
import { existsSync, readFileSync } from "node:fs";
import { SourceMap } from "node:module";
import { posix } from "node:path";

/** Replaces such places in a text. Node's own option for source maps would read them all at each start. */
export function withSourcePlaces(text: string): string {
  return text.replaceAll(/\S+\/dist\/commands\/\w+\/([\w-]+\.js):(\d+):(\d+)/g, (place, file, line, column) => {
    const map = new URL(`${file}.map`, import.meta.url);
    if (!existsSync(map)) return place;
    const found = new SourceMap(JSON.parse(readFileSync(map, "utf8"))).findEntry(line - 1, column - 1);
    if (!("originalSource" in found)) return place;
    return `${posix.join("dist/cli", found.originalSource)}:${found.originalLine + 1}:${found.originalColumn + 1}`;
  });
}
