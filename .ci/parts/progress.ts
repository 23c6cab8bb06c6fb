/** Remembers which parts have passed for which tree, so that a full run can be continued. */
import { execFileSync } from "node:child_process";
import { existsSync, mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { resultsFolder } from "./execute.ts";

/** The hash of the last commit's files, and whether the files on the disk are just those. */
export function readTree(root: string): { readonly hash: string; readonly isClean: boolean } {
  const git = (...args: readonly string[]): string => execFileSync("git", args, { cwd: root, encoding: "utf8" }).trim();
  const changes = git("status", "--porcelain", "--untracked-files=normal");
  return { hash: git("rev-parse", "HEAD^{tree}"), isClean: changes === "" };
}

function readCleanTree(root: string): string | null {
  const { hash, isClean } = readTree(root);
  return isClean ? hash : null;
}

/** The results of the parts in one clone, for the tree that it has now. Each part has a file with one line. */
export class Progress {
  readonly #root: string;
  readonly #tree: string | null;

  constructor(root: string) {
    this.#root = root;
    this.#tree = readCleanTree(root);
  }

  hasPassed(name: string): boolean {
    return this.#tree !== null && this.#read(name) === `passed ${this.#tree}`;
  }

  /** Whether its last run has failed or was interrupted, for whichever tree. */
  hasFailed(name: string): boolean {
    return this.#read(name) === "failed";
  }

  /** The parts that have not passed, the failed ones first. */
  listOpen<Part extends { readonly name: string }>(parts: readonly Part[]): readonly Part[] {
    const open = parts.filter(({ name }) => !this.hasPassed(name));
    return open.toSorted((a, b) => Number(this.hasFailed(b.name)) - Number(this.hasFailed(a.name)));
  }

  /** Runs a part. Its pass counts for the tree only if that was unchanged both before and after it. */
  run(name: string, work: () => boolean): boolean {
    const wasUnchanged = this.#isUnchanged();
    this.#write(name, "failed");
    if (!work()) return false;
    this.#write(name, wasUnchanged && this.#isUnchanged() ? `passed ${this.#tree}` : "passed with changes");
    return true;
  }

  #isUnchanged(): boolean {
    return this.#tree !== null && readCleanTree(this.#root) === this.#tree;
  }

  #locate(name: string): string {
    return join(this.#root, resultsFolder, `${name.replaceAll("/", "-")}.txt`);
  }

  #read(name: string): string | null {
    return existsSync(this.#locate(name)) ? readFileSync(this.#locate(name), "utf8").trim() : null;
  }

  #write(name: string, result: string): void {
    mkdirSync(join(this.#root, resultsFolder), { recursive: true });
    writeFileSync(this.#locate(name), `${result}\n`);
  }
}
