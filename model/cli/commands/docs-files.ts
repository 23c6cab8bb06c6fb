/** Where `interregnum docs` writes. It replaces only what it wrote itself. */
import { existsSync, mkdirSync, readFileSync, rmSync, statSync, writeFileSync } from "node:fs";
import { basename, dirname, join, resolve } from "node:path";
import { InputError } from "../../checker/index.ts";

/** The first line of a page, by which the command knows its own. */
export const origin = "<!-- Written by `interregnum docs`. The next run replaces this file. -->";

/** The place of a page. */
export interface Target {
  readonly folder: string;
  /** The name of the page without `.md`, and of the folder with its pictures. */
  readonly name: string;
  /** The path of the page, for messages. */
  readonly shown: string;
}

/** The place of the page for an algorithm or a file. */
export function findTarget(argument: string, out: string, directory: string): Target {
  const bare = basename(argument).replace(/\.[cm]?[jt]sx?$/, "");
  // These need no escaping in a link.
  const name = bare.replaceAll(/[^\w-]+/g, "-").replaceAll(/^-|-$/g, "") || "protocol";
  return { folder: resolve(directory, out), name, shown: join(out, `${name}.md`) };
}

/** The place of the page of an interrupted run. */
export function findTargetOfPart({ folder, name, shown }: Target): Target {
  const part = `${name}-unfinished`;
  return { folder, name: part, shown: join(dirname(shown), `${part}.md`) };
}

/**
 * Checks, before anything is explored, that the page can be written.
 *
 * @throws InputError if its folder cannot be made, or if somebody else's file has its name
 */
export function checkTarget(target: Target): void {
  attempt(target, () => mkdirSync(target.folder, { recursive: true }));
  readEarlier(target);
}

/**
 * Writes a page with its pictures and trace files, and removes those that only its last version had.
 *
 * @param files - by their paths from the folder of the page
 * @throws InputError if a file cannot be written, or is somebody else's
 */
export function savePage(target: Target, files: ReadonlyMap<string, string>): void {
  const { folder, name } = target;
  const links = readEarlier(target).matchAll(
    new RegExp(`^(?:!|Play )\\[.*\\]\\((${name}/[\\w-]+\\.(?:svg|json))\\)`, "gm"),
  );
  const earlier = new Set([...links].map(([, file]) => file!));
  attempt(target, () => {
    for (const file of files.keys()) {
      const path = join(folder, file);
      if (!file.endsWith(".md") && !earlier.has(file) && existsSync(path) && !isOfRun(path)) throw refuse(path);
    }
    for (const [file, text] of files) {
      mkdirSync(dirname(join(folder, file)), { recursive: true });
      writeFileSync(join(folder, file), text);
    }
    for (const file of earlier) if (!files.has(file)) rmSync(join(folder, file), { force: true });
  });
}

/** The page as the last run wrote it; empty if there is none. */
function readEarlier(target: Target): string {
  const path = join(target.folder, `${target.name}.md`);
  if (!existsSync(path)) return "";
  const text = attempt(target, () => (statSync(path).isFile() ? readFileSync(path, "utf8") : ""));
  if (!text.startsWith(origin)) throw refuse(target.shown);
  return text;
}

/** Whether a file is one of our diagrams or trace files. */
function isOfRun(path: string): boolean {
  const beginning = /^<svg [^>]*class="trace"|^\{\s*"format": "interregnum-trace"/;
  return statSync(path).isFile() && beginning.test(readFileSync(path, "utf8"));
}

function refuse(path: string): InputError {
  return new InputError(
    "docs-exists",
    `docs: ${path} exists, and this command did not write it\nMove it away, or choose another folder with --out.`,
  );
}

function attempt<T>({ shown }: Target, work: () => T): T {
  try {
    return work();
  } catch (error) {
    if (error instanceof InputError) throw error;
    throw new InputError(
      "docs-unwritten",
      `docs: ${shown} cannot be written: ${(error as Error).message}\nChoose a folder that you may write to with --out.`,
    );
  }
}
