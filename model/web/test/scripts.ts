/** Runs the built scripts with exhibits as the page does. */
import { readFileSync } from "node:fs";
import { runInThisContext } from "node:vm";
import { type Addition, algorithms } from "../play/game.ts";
import type { Recorded } from "../play/tour.ts";

/** What the tests read of an exhibit in a script. */
export interface BuiltExhibit {
  readonly path: string;
  readonly claim: string;
  readonly story: readonly string[];
  readonly lines: readonly { readonly kind: string }[];
  readonly recorded: Recorded;
}

const scope: { interregnumAdditions?: (Addition & { readonly exhibits: readonly BuiltExhibit[] })[] } = {};
const added = new Set<string>();

/** Adds the algorithms of a file in `dist/page`, and returns its exhibits. */
export function loadBuilt(file: string): readonly BuiltExhibit[] {
  const script = readFileSync(new URL(`../../../dist/page/${file}`, import.meta.url), "utf8");
  runInThisContext(`(self) => {${script}}`)(scope);
  const addition = scope.interregnumAdditions!.pop()!;
  for (const [name, algorithm] of Object.entries(addition(algorithms))) {
    algorithms[name] = algorithm;
    added.add(name);
  }
  return addition.exhibits;
}

/** Removes all algorithms that were added. */
export function unloadBuilt(): void {
  for (const name of added) delete algorithms[name];
  added.clear();
}
