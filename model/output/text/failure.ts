/**
 * The error of a check that has failed. Its message has all that a reader needs, and its `cause` is for programs. That is
 * a getter, since Node would print a plain field in hundreds of lines.
 */
export function createFailure(lines: readonly string[], cause: unknown): Error {
  return Object.defineProperty(new Error(lines.join("\n")), "cause", { get: () => cause });
}
