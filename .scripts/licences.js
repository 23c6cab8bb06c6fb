// The licences of the packages in a bundle. They must be shipped with it.
import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";

/** The name and licence of each package that esbuild read while it ran in `directory`. */
export function collectLicences(directory, metafile) {
  const folders = Object.keys(metafile.inputs).flatMap(
    (file) => /^.*node_modules\/(?:@[^/]+\/)?[^/]+/.exec(file)?.[0] ?? [],
  );
  const licences = [...new Set(folders)].sort().map((folder) => {
    const name = folder.replace(/^.*node_modules\//, "");
    const file = readdirSync(join(directory, folder)).find((entry) => /^licen[cs]e/i.test(entry));
    if (file === undefined) throw new Error(`${name} is bundled, but has no licence file to ship with it.`);
    return `${name}\n\n${readFileSync(join(directory, folder, file), "utf8")}`;
  });
  return licences.join("\n\n");
}
