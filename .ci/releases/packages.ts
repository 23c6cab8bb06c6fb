/** The releases and today's package, side by side in a temporary directory. */
import { existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync, symlinkSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { pathToFileURL } from "node:url";
import { buildRelease, root } from "./build.ts";
import { comparedReleases, type Release } from "./table.ts";

export type Version = Release | "today";

export const scratch: string = mkdtempSync(join(tmpdir(), "interregnum-releases-"));
process.on("exit", () => rmSync(scratch, { recursive: true, force: true }));

for (const release of comparedReleases) await buildRelease(release, findPackage(release));

export function findPackage(version: Version): string {
  return version === "today" ? root : join(scratch, version);
}

/** The directory of a project in which `interregnum` is this version. */
export function createProject(version: Version): string {
  const project = join(scratch, `project-${version}`);
  if (existsSync(project)) return project;
  mkdirSync(join(project, "node_modules"), { recursive: true });
  symlinkSync(findPackage(version), join(project, "node_modules/interregnum"), "junction");
  for (const name of ["ts-pattern", "fast-check"]) {
    symlinkSync(join(root, "node_modules", name), join(project, "node_modules", name), "junction");
  }
  return project;
}

/** Imports an entry of a version, such as `hosts/node`. */
export function importEntry<Exports>(version: Version, entry: string): Promise<Exports> {
  const { exports } = JSON.parse(readFileSync(join(findPackage(version), "package.json"), "utf8"));
  return import(pathToFileURL(join(findPackage(version), exports[`./${entry}`].default)).href);
}

/** Waits until a condition holds. The limit is long, since the machine may be busy. */
export async function waitUntil(what: string, holds: () => boolean): Promise<void> {
  for (const end = Date.now() + 60_000; !holds(); await sleep(2)) {
    if (Date.now() > end) throw new Error(`waited in vain until ${what}`);
  }
}
