/** The portable host and the store's elector in QuickJS, with only the globals that the manual names. */
import { fileURLToPath } from "node:url";
import { build } from "esbuild";
import { getQuickJS } from "quickjs-emscripten";
import { expect, onTestFinished, test } from "vitest";
import { readBlocks } from "../../recipe.ts";

const [list] = readBlocks("reference/hosts/transports.md", "text", "React Native and other runtimes");
const named: readonly string[] = list!.trim().split(/\s+/);

/** A script that puts the exports of a file of this folder into a variable with the file's name. */
async function bundle(name: string, define: Record<string, string> = {}): Promise<string> {
  const entryPoints = [fileURLToPath(new URL(`${name}.ts`, import.meta.url))];
  const { outputFiles } = await build({ entryPoints, globalName: name, define, bundle: true, write: false });
  return outputFiles[0]!.text;
}

/** Returns a function that evaluates code, and then runs all microtasks. */
async function startEngine(): Promise<(code: string) => unknown> {
  const context = (await getQuickJS()).newContext();
  onTestFinished(() => context.dispose());
  const evaluate = (code: string): unknown => {
    const value: unknown = context.unwrapResult(context.evalCode(code)).consume(context.dump);
    context.unwrapResult(context.runtime.executePendingJobs());
    return value;
  };
  evaluate(await bundle("globals"));
  evaluate(`globals.install(${JSON.stringify(named)})`);
  return evaluate;
}

test.for([
  ["electOverMessages", []],
  ["electOverStore", ["store"]],
])("%s: each reign's signal aborts before the next reign", { tags: ["long", "gate"] }, async ([name, errors]) => {
  const evaluate = await startEngine();
  expect(evaluate("[typeof DOMException, typeof AbortSignal, typeof crypto]")).toEqual(Array(3).fill("undefined"));
  evaluate(await bundle("program"));
  evaluate(`var notes; void program.${name}().catch(String).then((result) => (notes = result))`);
  let hasTimers = true;
  while (hasTimers) hasTimers = evaluate("globals.runTimer()") === true;

  expect(evaluate("notes")).toEqual({
    story: Array(4).fill(["work", "AbortError"]).flat(),
    epochs: expect.any(Array),
    losses: 4,
    cancelled: Array(2).fill("AbortError"),
    calls: Array(3).fill("AbortError"),
    probes: true,
    metrics: expect.stringContaining("# HELP"),
    errors,
  });
  const epochs = evaluate("notes.epochs") as readonly number[];
  expect(epochs).toEqual([...new Set(epochs)].sort((a, b) => a - b));
});

test("The code that those runs do not reach names no other global of Node", { tags: ["long", "gate"] }, async () => {
  const evaluate = await startEngine();
  const present = evaluate("Object.getOwnPropertyNames(globalThis)") as readonly string[];
  const missing = Object.getOwnPropertyNames(globalThis).filter(
    (name) => /^\w+$/.test(name) && !present.includes(name),
  );
  const script = await bundle("program", Object.fromEntries(missing.map((name) => [name, `MISSING.${name}`])));
  // `abort.ts` and `naming.ts` look whether these exist.
  expect(script.match(/(?<=MISSING\.)\w+/g)?.sort()).toEqual(["DOMException", "DOMException", "crypto"]);
});
