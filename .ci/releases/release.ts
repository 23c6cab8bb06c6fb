/** The release with which CI compares today's code. */
import { execFileSync, spawnSync } from "node:child_process";
import { mkdirSync, rmSync } from "node:fs";
import { join } from "node:path";

export const release = "0.6.0";

const commit = "98df147d6d7dd7a38567dea56ab919e961a20e91";

export const root: string = join(import.meta.dirname, "../..");

/** Builds the release from the history of this clone, in a new directory, with its own dependencies and scripts. */
export function buildRelease(directory: string): void {
  if (spawnSync("git", ["cat-file", "-e", `${commit}^{commit}`], { cwd: root }).status !== 0) {
    throw new Error(
      `Version ${release} (commit ${commit}) is not in the git history of ${root}.\nUse a complete clone. A shallow one becomes complete with: git fetch --unshallow`,
    );
  }
  mkdirSync(directory);
  execFileSync("git", ["archive", "--output", join(directory, "sources.tar"), commit], { cwd: root });
  execFileSync("tar", ["-xf", "sources.tar"], { cwd: directory });
  execFileSync("npm", ["ci", "--no-audit", "--no-fund"], { cwd: directory, stdio: "pipe" });
  // With these scripts, its command would take the directory for a clone, and look for changed sources at each start.
  rmSync(join(directory, ".scripts"), { recursive: true });
}
