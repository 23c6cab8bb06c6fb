// `node .scripts/with.js FOLDER COMMAND...` runs a command with the tools that FOLDER's own
// package.json lists, and installs these first where they are missing or outdated.
// `npm ci` leaves them out: few need them, and some are large.
import { spawn, spawnSync } from "node:child_process";
import { existsSync, statSync } from "node:fs";
import { delimiter, resolve } from "node:path";
import { endWith } from "./end-with.js";

const [, , folder, ...command] = process.argv;
const changed = (file) => (existsSync(`${folder}/${file}`) ? statSync(`${folder}/${file}`).mtimeMs : 0);

// npm writes this file last.
if (changed("node_modules/.package-lock.json") < changed("package-lock.json")) {
  console.error(`Installing the tools that ${folder}/package.json lists.`);
  const { status } = spawnSync("npm ci", { stdio: "inherit", shell: true, cwd: folder });
  if (status !== 0) process.exit(status ?? 1);
}
const path = [resolve(folder, "node_modules/.bin"), process.env.PATH].join(delimiter);
const quoted = command.map((word) => (/^[\w./:=@-]+$/.test(word) ? word : JSON.stringify(word)));
const shell = process.platform === "win32" ? "" : "exec ";
const child = spawn(shell + quoted.join(" "), { stdio: "inherit", shell: true, env: { ...process.env, PATH: path } });
endWith(child);
