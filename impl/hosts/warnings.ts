/** Warnings: nothing has failed yet, so they never go to `onError`, where many programs end. */
import { type HostError, markPassing } from "./error.ts";

/** An embedded engine may have none. */
declare const console: { warn(message: string): void } | undefined;

/** The option of all hosts. */
export interface WarningOptions {
  /**
   * Gets each warning, such as a slow store, or something that the algorithm cannot do. The election goes on.
   * @defaultValue prints each text once
   */
  readonly onWarning?: (warning: HostError) => void;
}

/** The texts that were printed. A test may create thousands of clusters with the same options. */
const printed = new Set<string>();

const mostRemembered = 1_000;

/** Passes a warning to `onWarning`, or prints it. An error of that function is printed, too. */
export function warn(onWarning: unknown, warning: HostError): void {
  if (typeof onWarning !== "function") {
    print(warning.message);
    return;
  }
  const pass = async (): Promise<unknown> => onWarning(markPassing(warning));
  pass().catch((error: unknown) => print(`onWarning throws ${String(error)} for this warning: ${warning.message}`));
}

function print(text: string): void {
  if (typeof console === "undefined" || printed.has(text)) return;
  if (printed.size === mostRemembered) printed.clear();
  printed.add(text);
  console.warn(`interregnum: ${text}`);
}
