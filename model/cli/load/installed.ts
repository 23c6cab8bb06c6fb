import { existsSync } from "node:fs";
import { dirname, join } from "node:path";

/** Whether a package lies in a `node_modules` in or above a folder. Unlike `require`, a compiler ignores `NODE_PATH`. */
export function isInstalled(name: string, folder: string): boolean {
  if (existsSync(join(folder, "node_modules", name))) return true;
  return dirname(folder) !== folder && isInstalled(name, dirname(folder));
}
