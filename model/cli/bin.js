#!/usr/bin/env node
// `npx interregnum` runs this file, which starts the compiled command line. It exists
// before anything is compiled, because npm links only a file that exists. If the file is
// missing during the installation, npm does not link it later.
import { existsSync } from "node:fs";
import { fileURLToPath, pathToFileURL } from "node:url";

const root = new URL("../../", import.meta.url);

async function findProgram() {
  // Only a clone has this script. Its user may have edited a reducer, and must get no verdict on the old code.
  const script = new URL(".scripts/rebuild.js", root);
  if (existsSync(script)) return pathToFileURL((await import(script.href)).prepareCommand());
  const main = new URL("dist/cli/main.js", root);
  if (existsSync(main)) return main;
  throw new Error(
    `${fileURLToPath(main)} is missing.\n  Install the package again, from a file that npm pack has made.`,
  );
}

const program = await findProgram().catch((error) => {
  console.error(`interregnum: ${error.message}`);
  process.exitCode = 2;
});
if (program !== undefined) await import(program.href);
