/**
 * Reads real files within the step that asks for them, as libraries do for their Lua scripts. A read takes no simulated
 * time and is no step of its own, so a module may keep the text from one run to the next.
 */
import fs from "node:fs";
import type { Replacement } from "./machine.ts";

type Callback = (error: unknown, result?: unknown) => void;

function readAtOnce(name: "readFile" | "readdir"): readonly Replacement[] {
  const read = async (args: readonly unknown[]): Promise<unknown> => Reflect.apply(fs[`${name}Sync`], fs, args);
  function callBack(args: readonly unknown[]): void {
    const done = args.at(-1) as Callback;
    read(args.slice(0, -1)).then(
      (result) => process.nextTick(done, null, result),
      (error) => process.nextTick(done, error),
    );
  }
  return [
    [fs.promises, name, (_machine, ...args) => read(args)],
    [fs, name, (_machine, ...args) => callBack(args)],
  ];
}

export const fileReplacements: readonly Replacement[] = [...readAtOnce("readFile"), ...readAtOnce("readdir")];
