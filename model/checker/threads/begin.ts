import { Worker, type WorkerOptions } from "node:worker_threads";

/**
 * Starts a thread of Node that runs a file of this package.
 *
 * @param name - the name of the file, without its ending
 * @param beside - the URL of a module in the same folder. If it is a TypeScript source, as in
 *   tests, the thread compiles sources when it imports them
 */
export function beginThread(name: string, beside: string, options: Omit<WorkerOptions, "argv">): Worker {
  if (!beside.endsWith(".ts")) return new Worker(new URL(`./${name}.js`, beside), options);
  const source = new URL(`./${name}.ts`, beside).href;
  return new Worker(new URL("./worker-of-sources.js", import.meta.url), { ...options, argv: [source] });
}
