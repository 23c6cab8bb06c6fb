// `npm run build` builds dist. Only one build runs at a time, and others wait for it. With `--if-changed`, a build
// that finds its work done after that wait does nothing.
import { once } from "node:events";
import { cpSync, mkdirSync, readdirSync, renameSync, rmSync, statSync } from "node:fs";
import { dirname, join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { Worker } from "node:worker_threads";
import { lock } from "proper-lockfile";
import { findCurrentBuild, stampBuild } from "./outputs.js";
import { hashSources, locateCommand, root, stamp } from "./sources.js";

const dist = join(root, "dist");
const waitMinutesMax = 5;
const attemptsMax = 3;
const earlierCommandsMax = 10;

/** Takes the lock until this process ends. The lock of a process that was killed expires after 10 seconds. */
async function takeLock() {
  mkdirSync(dist, { recursive: true });
  const deadline = performance.now() + waitMinutesMax * 60_000;
  for (let attempt = 0; performance.now() < deadline; attempt++) {
    try {
      return await lock(dist, { lockfilePath: join(dist, "build.lock"), update: 1000, onCompromised });
    } catch (error) {
      if (error.code !== "ELOCKED") throw error;
    }
    if (attempt === 0) console.error("interregnum: waiting for another build of this clone.");
    await sleep(200);
  }
  throw new Error(`Another build has run for ${waitMinutesMax} minutes. Stop it, and try again.`);
}

/** This process was suspended, and another build has taken the lock. Both may have written to dist. */
function onCompromised() {
  rmSync(stamp, { force: true });
  console.error("Another build has taken over from this one. Try again.");
  process.exit(1);
}

/** Compiles until no source has changed meanwhile, and returns the hash of the sources. */
async function compile() {
  for (let attempt = 0; attempt < attemptsMax; attempt++) {
    const hash = hashSources();
    // A new thread imports the compiled files anew, and leaves this thread free to renew the lock.
    const [status] = await once(new Worker(new URL("./compile.js", import.meta.url)), "exit");
    if (status !== 0) throw new Error(`The compiler ended with status ${status}.`);
    if (hashSources() === hash) return hash;
  }
  throw new Error(`The sources changed during each of ${attemptsMax} builds. Try again when nothing writes to them.`);
}

/** Copies the bundled command line to its folder. The latest other copies stay, since they may still be running. */
function copyCommand(target) {
  const folder = dirname(target);
  const unfinished = join(folder, "unfinished");
  rmSync(unfinished, { recursive: true, force: true });
  cpSync(join(dist, "cli"), unfinished, { recursive: true });
  const earlier = readdirSync(folder)
    .map((name) => join(folder, name))
    .filter((copy) => copy !== target && copy !== unfinished)
    .sort((a, b) => statSync(b).mtimeMs - statSync(a).mtimeMs);
  for (const copy of earlier.slice(earlierCommandsMax)) rmSync(copy, { recursive: true });
  // The same sources may have been built before, and that command may be running. So each file is replaced whole.
  mkdirSync(target, { recursive: true });
  for (const name of readdirSync(unfinished)) renameSync(join(unfinished, name), join(target, name));
  rmSync(unfinished, { recursive: true });
}

try {
  await takeLock();
  if (!process.argv.includes("--if-changed") || findCurrentBuild() === undefined) {
    const hash = await compile();
    copyCommand(locateCommand(hash));
    stampBuild(hash);
  }
} catch (error) {
  // esbuild has printed its errors. If the compiled code throws while the page imports it, only the stack has the place.
  const [, file] = /\/dist\/((?:spec|impl|model|proofs)\/[^:]+)\.js/.exec(error.stack) ?? [];
  if (error.errors === undefined) console.error(file === undefined ? error.message : `${file}.ts: ${error.message}`);
  process.exitCode = 1;
}
