/** The release and today's package, side by side in a temporary directory. */
import { existsSync, mkdirSync, mkdtempSync, rmSync, symlinkSync } from "node:fs";
import { createRequire } from "node:module";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { pathToFileURL } from "node:url";
import { buildRelease, release, root } from "./release.ts";

export type Version = typeof release | "today";

export const scratch: string = mkdtempSync(join(tmpdir(), "interregnum-releases-"));
process.on("exit", () => rmSync(scratch, { recursive: true, force: true }));

buildRelease(findPackage(release));

mkdirSync(join(scratch, "projects"));
symlinkSync(join(root, "node_modules"), join(scratch, "node_modules"), "junction");
symlinkSync(join(root, "impl/hosts/test/stores/node_modules"), join(scratch, "projects/node_modules"), "junction");

export function findPackage(version: Version): string {
  return version === "today" ? root : join(scratch, version);
}

/** The directory of a project in which `interregnum` is this version. It also finds the other packages of this clone. */
export function createProject(version: Version): string {
  const project = join(scratch, "projects", version);
  if (existsSync(project)) return project;
  mkdirSync(join(project, "node_modules"), { recursive: true });
  symlinkSync(findPackage(version), join(project, "node_modules/interregnum"), "junction");
  return project;
}

/** Imports an entry of a version, such as `hosts/node`. */
export function importEntry<Exports>(version: Version, entry: string): Promise<Exports> {
  const { resolve } = createRequire(join(findPackage(version), "package.json"));
  return import(pathToFileURL(resolve(`interregnum/${entry}`)).href);
}

/** Waits until a condition holds. The limit is long, since the machine may be busy. */
export async function waitUntil(what: string, holds: () => boolean): Promise<void> {
  for (const end = Date.now() + 60_000; !holds(); await sleep(2)) {
    if (Date.now() > end) throw new Error(`waited in vain until ${what}`);
  }
}
