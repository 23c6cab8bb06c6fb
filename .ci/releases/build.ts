/** Builds the released commits from the history of this clone, as packages that a program can import. */
import { execFileSync, spawnSync } from "node:child_process";
import { cpSync, mkdirSync, readdirSync, readFileSync, rmSync, symlinkSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { transform } from "esbuild";
import { type Release, releases } from "./table.ts";

export const root: string = join(import.meta.dirname, "../..");

/**
 * Builds a release in a new directory. Its own build would install its tools and check its types, which takes
 * minutes. This one only removes the types, and uses today's copies of its dependencies.
 */
export async function buildRelease(release: Release, directory: string): Promise<void> {
  const commit = releases[release];
  if (spawnSync("git", ["cat-file", "-e", `${commit}^{commit}`], { cwd: root }).status !== 0) {
    throw new Error(
      `Version ${release} (commit ${commit}) is not in the git history of ${root}.\nUse a complete clone. A shallow one becomes complete with: git fetch --unshallow`,
    );
  }
  mkdirSync(directory, { recursive: true });
  const rooms = ["spec", "impl", "model", "proofs"];
  const archive = join(directory, "sources.tar");
  execFileSync("git", ["archive", "--output", archive, commit, "package.json", "README.md", "docs", ...rooms], {
    cwd: root,
  });
  execFileSync("tar", ["-xf", archive], { cwd: directory });
  symlinkSync(join(root, "node_modules"), join(directory, "node_modules"), "junction");
  const files = rooms.flatMap((room) =>
    readdirSync(join(directory, room), { recursive: true }).map((file) => join(room, String(file))),
  );
  const sources = files.filter((file) => file.endsWith(".ts") && !/\.(test|d)\.ts$/.test(file));
  for (const file of files.filter((each) => /\.jsonl?$/.test(each)))
    cpSync(join(directory, file), join(directory, "dist", file));
  await Promise.all(sources.map((file) => compileFile(directory, file)));
}

/** Bundles the command line of a built release with its own script, so that it starts as fast as it did for users. */
export function bundleRelease(release: Release, directory: string): void {
  const input = execFileSync("git", ["archive", releases[release], ".scripts"], { cwd: root });
  execFileSync("tar", ["-xf", "-"], { cwd: directory, input });
  execFileSync(process.execPath, [".scripts/bundle.js"], { cwd: directory, stdio: "pipe" });
  // With these scripts, the command would take the directory for a clone, and build it again.
  rmSync(join(directory, ".scripts"), { recursive: true });
}

async function compileFile(directory: string, file: string): Promise<void> {
  const { code } = await transform(readFileSync(join(directory, file), "utf8"), { loader: "ts", target: "node20" });
  const target = join(directory, "dist", file.replace(/\.ts$/, ".js"));
  mkdirSync(dirname(target), { recursive: true });
  // Declarations begin a line. The patches of the museum have indented imports in strings, which must stay.
  const imports = /((?:^(?:import|export|\}).* from |^import |import\()"\.[^"]*)\.ts"/gm;
  writeFileSync(target, code.replaceAll(imports, '$1.js"'));
}
