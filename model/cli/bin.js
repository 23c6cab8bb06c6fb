#!/usr/bin/env node
// `npx interregnum` runs this file, which starts the compiled command line. It exists
// before anything is compiled, because npm links only a file that exists. If the file is
// missing during the installation, npm does not link it later.
import { existsSync } from "node:fs";
import { fileURLToPath } from "node:url";

const main = new URL("../../dist/cli/main.js", import.meta.url);
if (existsSync(main)) {
  await import(main.href);
} else {
  const directory = fileURLToPath(new URL("../..", import.meta.url));
  console.error(`interregnum: not built yet, as after \`npm ci --ignore-scripts\`. Build it: npm run build
(in ${directory}; where packages are missing, run npm ci first)`);
  process.exitCode = 2;
}
