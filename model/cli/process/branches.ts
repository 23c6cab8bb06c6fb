/** Finds the branches of a reducer that were not taken, with the counters of V8. */
import { basename, join } from "node:path";
import { fileURLToPath } from "node:url";
import { packageRoot } from "../../package-root.ts";

/** Code that did not run. */
export interface Branch {
  readonly file: string;
  /** The nearest function around it that has a name; empty if there is none. */
  readonly within: string;
  /** The beginning of its text, as it was compiled. */
  readonly code: string;
}

/** Counts while it is open. V8 counts only in functions that are compiled after that, so open it early. */
export interface BranchCounter {
  /** The branches that `run` does not take in the reducers that it calls; `null` if they cannot be counted. */
  listUntaken(run: () => void): readonly Branch[] | null;
  close(): void;
}

/** What the inspector tells of a function. The first range is the function itself. */
interface Counted {
  readonly functionName: string;
  readonly isBlockCoverage: boolean;
  readonly ranges: readonly { readonly startOffset: number; readonly endOffset: number; readonly count: number }[];
}

export async function openBranchCounter(): Promise<BranchCounter> {
  if (!process.features.inspector) return { listUntaken: () => null, close: () => {} };
  const { ask, close } = (await import("./inspector.ts")).inThisThread();
  ask("Profiler.enable");
  ask("Profiler.startPreciseCoverage", { callCount: true, detailed: true });
  const take = () =>
    ask<{ result: { scriptId: string; url: string; functions: Counted[] }[] }>("Profiler.takePreciseCoverage").result;
  const listUntaken = (run: () => void): readonly Branch[] | null => {
    take();
    run();
    const scripts = take().filter(({ url }) => /^(file:|\/)/.test(url));
    ask("Debugger.enable");
    const found = scripts.map(({ scriptId, url, functions }) => {
      const { scriptSource } = ask<{ scriptSource: string }>("Debugger.getScriptSource", { scriptId });
      // tsx adds a query to the name of a file. In a CommonJS module it is a part of the path.
      const file = (url.startsWith("file:") ? fileURLToPath(url) : url).replace(/\?[^/]*$/, "");
      return listInScript(file, scriptSource, functions);
    });
    ask("Debugger.disable");
    return found.includes(null) ? null : found.flatMap((branches) => branches!);
  };
  return { listUntaken, close };
}

function listInScript(path: string, source: string, functions: readonly Counted[]): readonly Branch[] | null {
  // A bundle names each of its modules in a comment.
  const modules = isOfThisPackage(path) ? [...source.matchAll(/^\/\/ (\S+\.js)$/gm)] : [];
  const moduleAt = (offset: number): string =>
    (modules.findLast(({ index }) => index <= offset)?.[1] ?? path).replaceAll("\\", "/");
  const isReducer = ({ ranges }: Counted): boolean =>
    /\bimpl\/algorithms\/[^/]+\/(?!model\.)/.test(moduleAt(ranges[0]!.startOffset)) ||
    !(isOfThisPackage(path) || path.includes("node_modules"));
  const own = functions.filter(isReducer);
  const called = own.filter(({ ranges }) => ranges[0]!.count > 0);
  if (called.some(({ isBlockCoverage }) => !isBlockCoverage)) return null;
  return own
    .flatMap(({ ranges }) => ranges.filter(({ count }) => count === 0))
    .sort((a, b) => a.startOffset - b.startOffset)
    .flatMap(({ startOffset, endOffset }) => {
      const around = called.filter(
        ({ ranges: [all] }) => all!.startOffset <= startOffset && endOffset <= all!.endOffset,
      );
      const code = source.slice(startOffset, endOffset).replaceAll(/\s+/g, " ").trim();
      // A function that no called one contains is not the reducer's, or lies behind a branch that is named.
      if (around.length === 0 || !/\w/.test(code)) return [];
      const file = moduleAt(startOffset);
      const within = around.findLast(({ functionName }) => functionName !== "")?.functionName ?? "";
      return {
        file: /\bimpl\/algorithms\/.*(?=\.[jt]s$)/.exec(file)?.[0].concat(".ts") ?? basename(file),
        within,
        code: code.length > 100 ? `${code.slice(0, 99)}…` : code,
      };
    });
}

function isOfThisPackage(path: string): boolean {
  return ["dist", "spec", "impl", "proofs", "model"].some((folder) =>
    path.startsWith(join(packageRoot(), folder, "/")),
  );
}
