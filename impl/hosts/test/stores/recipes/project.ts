/** The project of a reader of the manual: a new folder with the built package, in which the commands of a page run. */
import { type ChildProcess, spawn } from "node:child_process";
import { once } from "node:events";
import { mkdirSync, mkdtempSync, rmSync, symlinkSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, onTestFinished } from "vitest";
import { until } from "../election.ts";
import { clientsFolder } from "../servers/kind.ts";

/** A command that runs in a terminal of its own. */
export interface Program {
  readonly child: ChildProcess;
  /** Its exit status and its signal. */
  readonly ended: Promise<unknown>;
  printed: string;
}

/** It is removed at the end of the test. */
export class Project {
  readonly folder: string = mkdtempSync(join(tmpdir(), "reader-"));
  readonly #env: NodeJS.ProcessEnv;

  constructor(env: NodeJS.ProcessEnv = {}) {
    this.#env = { PATH: process.env["PATH"], ...env };
    onTestFinished(() => rmSync(this.folder, { recursive: true, force: true, maxRetries: 5 }));
    const packages = join(this.folder, "node_modules");
    mkdirSync(packages);
    symlinkSync(join(clientsFolder, "../../../.."), join(packages, "interregnum"));
    for (const name of ["pg", "ioredis", "redlock"]) {
      symlinkSync(join(clientsFolder, "node_modules", name), join(packages, name));
    }
  }

  save(file: string, text: string): void {
    writeFileSync(join(this.folder, file), text);
  }

  /** Starts one command, which gets the signals that are sent to `child`. */
  start(command: string): Program {
    return this.#spawn(`exec env ${command}`);
  }

  /** Runs commands to their end, and returns what they have printed. */
  async run(commands: string, status = 0): Promise<string> {
    const program = this.#spawn(commands);
    expect(await program.ended, program.printed).toEqual([status, null]);
    return program.printed;
  }

  #spawn(script: string): Program {
    const child = spawn("sh", ["-ec", script], { cwd: this.folder, env: this.#env });
    const program = { child, ended: once(child, "close"), printed: "" };
    for (const stream of [child.stdout, child.stderr]) stream.on("data", (text) => (program.printed += text));
    onTestFinished(() => void child.kill("SIGKILL"));
    return program;
  }
}

/** Whether a text has the lines that a page shows, in their order. Epochs, times and other numbers may differ. */
export function hasOutput(printed: string, shown: string): boolean {
  const listLines = (text: string): string[] => text.trim().replaceAll(/\d+/g, "0").split("\n");
  const missing = listLines(shown);
  for (const line of listLines(printed)) if (line === missing[0]) missing.shift();
  return missing.length === 0;
}

async function waitFor(
  programs: readonly Program[],
  what: string,
  test: (printed: string) => boolean,
): Promise<Program> {
  const find = (): Program | undefined => programs.find(({ printed }) => test(printed));
  await until(() => `one prints "${what}": ${programs.map(({ printed }) => printed).join("\n")}`, find);
  return find()!;
}

/** Returns the program that has printed exactly this text. */
export function waitForText(programs: readonly Program[], text: string): Promise<Program> {
  return waitFor(programs, text, (printed) => printed.includes(text));
}

/** Returns the program that has printed what a page shows. */
export function waitForOutput(programs: readonly Program[], shown: string): Promise<Program> {
  return waitFor(programs, shown, (printed) => hasOutput(printed, shown));
}

/** The program must end by itself. */
export async function stop(program: Program, signal: NodeJS.Signals = "SIGTERM"): Promise<void> {
  program.child.kill(signal);
  expect(await program.ended, program.printed).toEqual([0, null]);
}
