/** The runtime that the scheduler needs. Its inspector is loaded late, since other runtimes fail at the import. */
import { createRequire } from "node:module";
import { InputError } from "../../checker/util/errors.ts";
import { mainGlobal } from "./machine.ts";
import { findOwnFile } from "./places.ts";

/** @throws InputError `scheduler-runtime` unless this is Node, with its inspector */
export function loadInspector(): typeof import("node:inspector") {
  const { process } = mainGlobal;
  const other = ["bun", "deno"].find((name) => name in process.versions);
  const lacks =
    typeof Reflect.get(process, "_tickCallback") !== "function"
      ? "process._tickCallback"
      : process.features.inspector
        ? null
        : "inspector";
  if (other === undefined && lacks === null) return createRequire(findOwnFile())("node:inspector");
  const what = other === undefined ? `this runtime has no ${lacks}` : `the scheduler does not run in ${other}`;
  throw new InputError("scheduler-runtime", `no verdict: ${what}\nRun the check in Node.`);
}
