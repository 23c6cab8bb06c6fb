/**
 * Runs the command `check` for a test. Only the command can follow terms, since that needs the source of a model. In a
 * process of its own, it also leaves the test runner free to end a test that takes too long.
 */
import { fork } from "node:child_process";
import { once } from "node:events";
import { createRequire } from "node:module";
import { dirname, join, resolve } from "node:path";
import { text } from "node:stream/consumers";
import { fileURLToPath } from "node:url";
import type { Decision } from "../checker/decide/index.ts";
import { InputError } from "../checker/util/errors.ts";
import type { Faults, ModelOptions } from "./options.ts";

/** What a test asks of the command. */
export interface FileQuestion extends ModelOptions {
  readonly nodes?: number;
  readonly faults?: Faults;
  readonly maxStates?: number;
  readonly signal?: AbortSignal;
}

/** The result of `check --json`. A call for all promises also has the names of the implied ones. */
export type FileDecision = Decision & { readonly implied?: readonly string[] };

/**
 * @param location - a `file:` URL, or a path
 * @throws InputError with the message of the command, if that ends with status 2
 * @throws the `AbortError` of Node, if the signal is set
 */
export async function checkFile(location: URL | string, question: FileQuestion): Promise<FileDecision> {
  const file = String(location).startsWith("file:") ? fileURLToPath(String(location)) : resolve(String(location));
  // With a channel, the command ends as soon as this process does.
  const child = fork(findCommand(file), ["check", file, "--json", ...writeOptions(question)], {
    execArgv: [],
    stdio: ["ignore", "pipe", "pipe", "ipc"],
    env: { ...process.env, NO_COLOR: "1" },
    killSignal: "SIGKILL",
    ...(question.signal && { signal: question.signal }),
  });
  const [output, errors, [status, signal]] = await Promise.all([
    text(child.stdout!),
    text(child.stderr!),
    once(child, "close"),
  ]);
  if ([0, 1, 3].includes(status) && output !== "") return JSON.parse(output) as FileDecision;
  // What the model has printed comes before the error.
  const [, cause, code, rest] = /^interregnum: (.*) \[([\w-]+)\]$([\s\S]*)/m.exec(errors) ?? [];
  if (code !== undefined) throw new InputError(code, `${cause}${rest!.trimEnd()}`);
  throw new InputError(
    "testing-command",
    `the check of ${file} has ended with ${signal ?? `status ${status}`}\n${errors}`,
  );
}

/** The program of the package that the file or the test's project has installed. */
function findCommand(file: string): string {
  for (const place of [file, resolve("package.json")]) {
    try {
      return join(dirname(createRequire(place).resolve("interregnum/package.json")), "model/cli/bin.js");
    } catch {
      // The next place may have it.
    }
  }
  throw new InputError(
    "testing-command",
    `the package interregnum is installed neither for ${file} nor in the current directory\nInstall it under that name.`,
  );
}

function writeOptions({ nodes, faults = {}, bounds = {}, parameters, claims, maxStates }: FileQuestion): string[] {
  const { failingLinks, links, ...rest } = faults;
  if (parameters !== undefined && (typeof parameters !== "object" || parameters === null || Array.isArray(parameters)))
    throw new InputError(
      "testing-option",
      "with a file, parameters must be an object\nGive the ones that are to change.",
    );
  const writePairs = (option: string, values: object): readonly string[] =>
    Object.entries(values).map(([name, value]) => `--${option}=${name}=${JSON.stringify(value)}`);
  const fields = { ...rest, nodes, maxStates, links: links?.map((link) => link.join(":")) };
  return [
    ...Object.entries(fields)
      .filter(([, value]) => value !== undefined)
      .map(([name, value]) => `--${name.replaceAll(/[A-Z]/g, (letter) => `-${letter.toLowerCase()}`)}=${value}`),
    ...(failingLinks === true ? ["--crisis=failing-link"] : []),
    ...writePairs("bound", bounds),
    ...writePairs("set", parameters ?? {}),
    ...(claims === undefined ? ["--claimed"] : claims.map((name) => `--claim=${name}`)),
  ];
}
