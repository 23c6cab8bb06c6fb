/** Runs a command again when a file that it imported is saved. */
import { type ChildProcess, spawn } from "node:child_process";
import { type FSWatcher, watch } from "node:fs";
import { basename, dirname, relative } from "node:path";
import type { ExitStatus } from "./stage.ts";
import type { Terminal } from "./terminal.ts";

/** Set in a process that must report its imported files to its parent. */
const variable = "INTERREGNUM_TELLS_IMPORTS";

/** Reports an imported file to the parent process, if one watches. */
export function tellWatcher(file: string): void {
  if (process.env[variable] !== undefined) process.send?.(file);
}

/** The milliseconds to wait for more changes, because many editors save a file in several steps. */
const patience = 100;

/**
 * Runs this program with `args`, and again each time when an imported file is saved.
 *
 * @param main - the absolute path of a file that is always watched
 * @returns the status of the last run, after a Ctrl-C
 */
export function runOnChange(args: readonly string[], main: string, terminal: Terminal): Promise<ExitStatus> {
  const program = process.argv[1]!;
  const files = new Set<string>();
  const watchers = new Map<string, FSWatcher>();
  let child: ChildProcess | null = null;
  let status: ExitStatus = 0;
  let isEnding = false;
  let pause: NodeJS.Timeout | undefined;

  return new Promise((resolve) => {
    const tell = (text: string): void => terminal.err(terminal.paintError("dim", text));
    const end = (): void => {
      for (const watcher of watchers.values()) watcher.close();
      clearTimeout(pause);
      resolve(status);
    };
    const changed = (file: string): void => {
      clearTimeout(pause);
      pause = setTimeout(() => {
        tell(`\n${relative(terminal.directory, file)} was saved.\n`);
        child?.kill("SIGKILL");
        begin();
      }, patience);
    };
    // Watch directories and not files: an editor often saves a new file under the old name.
    const note = (file: string): void => {
      files.add(file);
      const directory = dirname(file);
      if (watchers.has(directory) || /[\\/]node_modules[\\/]/.test(file)) return;
      const watcher = watch(directory, (_event, name) => {
        const saved = [...files].find((known) => dirname(known) === directory && basename(known) === name);
        if (saved !== undefined) changed(saved);
      });
      watchers.set(directory, watcher);
    };
    const begin = (): void => {
      const begun = spawn(process.execPath, [...process.execArgv, program, ...args], {
        stdio: ["ignore", "inherit", "inherit", "ipc"],
        env: { ...process.env, [variable]: "1" },
      });
      child = begun;
      begun.on("message", (file) => note(String(file)));
      begun.on("exit", (code) => {
        if (child !== begun) return;
        child = null;
        status = (code ?? 3) as ExitStatus;
        if (isEnding) end();
        else tell("\nWaiting until a file is saved. Ctrl-C ends.");
      });
    };
    // The other process also receives the Ctrl-C, and prints its results so far.
    process.on("SIGINT", () => {
      isEnding = true;
      if (child === null) end();
    });
    note(main);
    begin();
  });
}
