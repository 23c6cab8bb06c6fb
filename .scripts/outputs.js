// Whether the files in dist are still those that the last build wrote. The sources cannot tell: the build of an earlier
// release, a restored cache or `tsc` may have written to dist, and left the stamp of the sources as it was.
//
// Each scope below has two stamps. The first is a hash of the names and contents of its files. The second is a hash of
// the sizes and times with which they last matched the first. The files are read only if those differ, as in a copy of
// the clone.
import { createHash } from "node:crypto";
import { readdirSync, readFileSync, statSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { hashSources, locateCommand, rooms, root, stamp } from "./sources.js";

const dist = join(root, "dist");

const listInDist = (folders) => folders.flatMap((folder) => listFiles(join(dist, folder)));

/** Each command waits for its check, so that leaves out the two thirds of the files that only a package needs. */
const scopes = {
  command: (hash) =>
    [...listFiles(locateCommand(hash)), ...listInDist([...rooms, "page"])].filter(
      (file) => !file.endsWith(".d.ts") && !file.endsWith(".map"),
    ),
  package: () => listInDist([...rooms, "cjs", "cli", "page"]),
};

function listFiles(folder, files = []) {
  for (const entry of readdirSync(folder, { withFileTypes: true })) {
    const file = `${folder}/${entry.name}`;
    if (entry.isDirectory()) listFiles(file, files);
    else files.push(file);
  }
  return files;
}

function locateStamps(scope) {
  return { contents: join(dist, `${scope}-contents.sha1`), times: join(dist, `${scope}-times.sha1`) };
}

function hashContents(files) {
  const hash = createHash("sha1");
  for (const file of files.toSorted()) hash.update(`\0${file.slice(dist.length)}\0`).update(readFileSync(file));
  return hash.digest("hex");
}

/** A program can set the time of modification back, but not `ctime`. */
function hashTimes(files, contentHash) {
  const numbers = new Float64Array(3 * files.length);
  for (const [i, file] of files.entries()) {
    const { size, mtimeMs, ctimeMs } = statSync(file);
    numbers.set([size, mtimeMs, ctimeMs], 3 * i);
  }
  return createHash("sha1").update(contentHash).update(files.join("\0")).update(numbers).digest("hex");
}

/** Ends a build: records that dist, as it is now, was built from the sources with this hash. */
export function stampBuild(sourcesHash) {
  for (const [scope, list] of Object.entries(scopes)) {
    const files = list(sourcesHash);
    const stamps = locateStamps(scope);
    const contentHash = hashContents(files);
    writeFileSync(stamps.contents, contentHash);
    writeFileSync(stamps.times, hashTimes(files, contentHash));
  }
  writeFileSync(stamp, sourcesHash);
}

function isUnchanged(scope, sourcesHash) {
  const files = scopes[scope](sourcesHash);
  const stamps = locateStamps(scope);
  const contentHash = readFileSync(stamps.contents, "utf8");
  // The times are read first, so that they cannot vouch for a file that is written meanwhile.
  const timeHash = hashTimes(files, contentHash);
  if (timeHash === readFileSync(stamps.times, "utf8")) return true;
  if (hashContents(files) !== contentHash) return false;
  try {
    writeFileSync(stamps.times, timeHash);
  } catch {
    // A clone that cannot be written to still works, and reads its files each time.
  }
  return true;
}

/**
 * The program of the command line, if dist is a complete and unchanged build of the sources as they are now.
 *
 * @param checked - the names of the scopes that must be unchanged
 */
export function findCurrentBuild(checked = Object.keys(scopes)) {
  const hash = hashSources();
  try {
    const isCurrent = readFileSync(stamp, "utf8") === hash && checked.every((scope) => isUnchanged(scope, hash));
    return isCurrent ? join(locateCommand(hash), "main.js") : undefined;
  } catch (error) {
    if (error.code === "ENOENT") return undefined;
    throw error;
  }
}
