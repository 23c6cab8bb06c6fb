/**
 * Runs the program of a page as two leaders, in every order in which an old leader can come late.
 *
 * The program's `elector.lead` adds 1 to a total, and its line that ends with `// 1` reads that total. Its elector is
 * replaced, so that this module decides who works when. All other code of the page runs against the real server.
 */
import { AsyncLocalStorage } from "node:async_hooks";
import { pathToFileURL } from "node:url";
import ts from "typescript";
import { type Snippet, written } from "../../../../../docs/test/snippets.ts";
import { epochAt } from "../../../first-epoch.ts";
import { createStoreElector, type StoreElectorOptions } from "../../../store/index.ts";
import { clientsFolder } from "../servers/kind.ts";

/** What the runs of one program have shown. */
export interface Report {
  /** A sentence for each run in which the total is wrong, or the new leader has failed. */
  readonly faults: string[];
  /** In how many runs the old leader has failed. */
  refusals: number;
}

type Work = (reign: { readonly epoch: number; readonly signal: AbortSignal }) => Promise<unknown>;

/** The leader whose work runs now. */
const current = new AsyncLocalStorage<Leader>();

/** One run of the work, which is held back at one of its stops. */
class Leader {
  /** The error of the work, or `null` if its addition was confirmed. */
  readonly ended: Promise<unknown>;
  /** Whether the work has reached its stop. It is `false` if the work has fewer stops. */
  readonly isHeld: Promise<boolean>;
  release: () => void = () => {};
  #stopsLeft: number;
  #noteHeld: (isHeld: boolean) => void = () => {};

  constructor(work: Work, epoch: number, stop: number) {
    this.#stopsLeft = stop;
    this.isHeld = new Promise((resolve) => {
      this.#noteHeld = resolve;
    });
    const run = async (): Promise<null> => {
      await this.pass();
      await work({ epoch, signal: new AbortController().signal });
      return null;
    };
    this.ended = current.run(this, run).catch((error: unknown) => error);
    void this.ended.then(() => this.#noteHeld(false));
  }

  async pass(): Promise<void> {
    this.#stopsLeft -= 1;
    if (this.#stopsLeft !== -1) return;
    await new Promise<void>((resolve) => {
      this.release = resolve;
      this.#noteHeld(true);
    });
  }
}

/** What the changed program calls. */
interface Stage {
  createStoreElector(options: StoreElectorOptions): object;
  stop<Value>(value?: Value): Promise<Value | undefined>;
  finish(readTotal: () => Promise<number>): Promise<void>;
}

/** Above the epochs of the real elections that have used the same data. */
let lastEpoch = 2 * epochAt(Date.now());

export async function runAsTwoLeaders({ where, code }: Snippet, { endsAtFault = false } = {}): Promise<Report> {
  const report: Report = { faults: [], refusals: 0 };
  let work: Work;
  let elect = async (): Promise<number> => ++lastEpoch;
  const stage: Stage = {
    createStoreElector(options) {
      // This program compares the election's own key.
      if (where.includes("etcd")) elect = () => electForReal(options);
      const lead = (given: Work): void => {
        work = given;
      };
      return { lead, close: () => {} };
    },
    async stop(value) {
      await current.getStore()?.pass();
      return value;
    },
    async finish(readTotal) {
      for await (const run of runInAllOrders(work, elect, readTotal)) {
        if (run.fault !== null) report.faults.push(run.fault);
        if (run.isRefused) report.refusals += 1;
        if (endsAtFault && run.fault !== null) return;
      }
    },
  };
  Reflect.set(globalThis, "$stage", stage);
  const changed = addStops(code)
    .replace(/\bcreateStoreElector\(/, "$stage.$&")
    .replace(/^(.*); \/\/ 1$/m, (_line, total) => `await $stage.finish(async () => ${total});`)
    .replace("./prisma/", "../prisma/");
  const [file] = written([{ where, code: changed }], "generated/two-leaders", clientsFolder);
  await import(pathToFileURL(file!).href);
  return report;
}

/** The old leader waits at one stop until the new one has reached one of its own. Then the old one ends first. */
async function* runInAllOrders(
  work: Work,
  elect: () => Promise<number>,
  readTotal: () => Promise<number>,
): AsyncGenerator<{ readonly fault: string | null; readonly isRefused: boolean }> {
  for (let oldStop = 0, isOldHeld = true; isOldHeld; oldStop++) {
    for (let newStop = 0, isNewHeld = true; isNewHeld && isOldHeld; newStop++) {
      const before = await readTotal();
      const old = new Leader(work, await elect(), oldStop);
      isOldHeld = await old.isHeld;
      const next = new Leader(work, await elect(), newStop);
      isNewHeld = await next.isHeld;
      old.release();
      const isRefused = (await old.ended) !== null;
      next.release();
      const error = await next.ended;
      const confirmed = isRefused ? 1 : 2;
      const grown = (await readTotal()) - before;
      const place = `the old leader at stop ${oldStop}, the new one at stop ${newStop}`;
      const miscount = `${place}: ${confirmed} additions were confirmed, and the total has grown by ${grown}`;
      if (error !== null) yield { fault: `${place}: the new leader fails with ${error}`, isRefused };
      else yield { fault: grown === confirmed ? null : miscount, isRefused };
    }
  }
}

async function electForReal(options: StoreElectorOptions): Promise<number> {
  await using elector = await createStoreElector(options);
  return (await elector.whenLeader())!.epoch;
}

/** Adds a stop after each `await` in a function, and before each other statement of an async function that calls something. */
function addStops(code: string): string {
  const insertions: (readonly [at: number, text: string])[] = [];
  const has = (node: ts.Node, test: (part: ts.Node) => boolean): boolean =>
    test(node) || (ts.forEachChild(node, (child) => has(child, test)) ?? false);
  const visit = (node: ts.Node): void => {
    const owner = ts.findAncestor(node.parent, ts.isFunctionLike);
    const isAsync = owner !== undefined && (ts.getCombinedModifierFlags(owner) & ts.ModifierFlags.Async) !== 0;
    if (isAsync && ts.isAwaitExpression(node))
      insertions.push([node.getStart(), "await $stage.stop("], [node.end, ")"]);
    const isSynchronousCall =
      isAsync && ts.isBlock(node.parent) && has(node, ts.isCallExpression) && !has(node, ts.isAwaitExpression);
    if (isSynchronousCall) insertions.push([node.getStart(), "await $stage.stop(); "]);
    ts.forEachChild(node, visit);
  };
  visit(ts.createSourceFile("program.ts", code, ts.ScriptTarget.Latest, true));
  const fromTheEnd = insertions.sort(([a], [b]) => b - a);
  return fromTheEnd.reduce((text, [at, added]) => text.slice(0, at) + added + text.slice(at), code);
}
