/** Finds positions in source files in a stack. */

/** A position in a source file. Lines and columns start at 1. */
export interface Position {
  readonly line: number;
  readonly column: number;
}

/** The first position in `file` that a stack contains. */
export function positionIn(stack: string, file: string): Position | undefined {
  for (const frame of stack.split("\n")) {
    const at = frame.indexOf(file);
    // Code that was compiled without a source map is in a data URL. Its lines are not those of the source.
    if (at < 0 || frame.includes("data:")) continue;
    const found = /^(?:\?[^:]*)?:(\d+):(\d+)/.exec(frame.slice(at + file.length));
    if (found !== null) return { line: Number(found[1]), column: Number(found[2]) };
  }
  return undefined;
}
