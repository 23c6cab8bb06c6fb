/** Finds lines of the checked code in stacks. */
import { dirname, join, relative } from "node:path";
import { fileURLToPath } from "node:url";

/** The path of this file. It must also work as CommonJS, and a source map would change the text of a stack. */
export function findOwnFile(): string {
  const { prepareStackTrace, stackTraceLimit } = Error;
  Object.assign(Error, {
    stackTraceLimit: 1,
    prepareStackTrace: (_: Error, [site]: NodeJS.CallSite[]) => site?.getFileName(),
  });
  const name: unknown = new Error().stack;
  Object.assign(Error, { prepareStackTrace, stackTraceLimit });
  return typeof name === "string" ? toPath(name) : join(process.cwd(), "unknown.js");
}

function toPath(location: string): string {
  return location.startsWith("file:") ? fileURLToPath(location) : location;
}

let ownFolder: string | undefined;

/** Captures the stack. `findPlace` reads it after the run, since reading may load source maps. */
export function captureStack(frames = 30): Error {
  const { stackTraceLimit } = Error;
  Error.stackTraceLimit = frames;
  const error = new Error();
  Error.stackTraceLimit = stackTraceLimit;
  return error;
}

/** The first line in the stack of an error that belongs neither to Node nor to the scheduler. */
export function findPlace(error: unknown): string {
  const stack = (error as Partial<Error> | null | undefined)?.stack;
  ownFolder ??= dirname(dirname(findOwnFile()));
  for (const line of typeof stack === "string" ? stack.split("\n") : []) {
    const [, location, row] = /^\s+at (?:.*? \()?(?:async )?((?:file:|\/|\w:\\).*):(\d+):\d+\)?$/.exec(line) ?? [];
    if (location === undefined || line.includes("(eval at ")) continue;
    const file = toPath(location);
    // Below this frame is only the scheduler's caller.
    if (/^runtime.control\./.test(relative(ownFolder, file))) break;
    if (!/^(runtime|run|search|boundary|fakes)[\\/][\w-]+\.[jt]s$/.test(relative(ownFolder, file))) {
      return `${relative(process.cwd(), file)}:${row}`;
    }
  }
  return "";
}
