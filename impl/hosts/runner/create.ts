import type { Vocabulary } from "../../../spec/vocabulary.ts";
import type { NamedRequest, NamedRunnerOptions } from "./named.ts";
import { type RunnerOptions, readSettings } from "./options.ts";
import { RunningProcess } from "./process.ts";

/** One running process. Its functions need no `this`, so you can pass them on as listeners. */
export interface Runner<V extends Vocabulary = Vocabulary> {
  /** Takes a text that `send` got in another process. It ignores texts for other processes, and never throws. */
  receive(text: string): void;
  /**
   * Gives the reducer a request.
   *
   * @throws HostError `closed` if the runner has stopped
   */
  request(request: V["Request"]): void;
  /**
   * Stops at once, like a crash. The promise resolves when the storage is no longer in use: await it before you create
   * the next runner with that storage. From now on, errors go to `onWarning`.
   */
  stop(): Promise<void>;
}

/** One running process whose id is a text. */
export interface NamedRunner<V extends Vocabulary = Vocabulary> extends Runner<V> {
  /** Gives the reducer a request, which may name processes by their texts. */
  request(request: V["Request"] | NamedRequest<V["Request"]>): void;
}

/**
 * Runs one process of a protocol, on your network and your storage.
 *
 * @remarks
 * The runner handles one event at a time, writes before it sends, and drops messages from before a restart. It returns
 * at once, and starts when the storage has loaded. Messages and requests wait until then.
 *
 * The runner refuses a process with another list, other parameters, or a tick that is unsafe beside its own, and warns.
 * Before it starts, it may wait a few ticks for the others: to compare lists, or to learn whether all have restarted.
 *
 * @throws {@link HostError} with the code `option` if an option is wrong, and a RangeError if the algorithm cannot work
 * with the cluster
 *
 * @example
 * ```ts
 * import { createRunner } from "interregnum/hosts/runner";
 * import { raft } from "interregnum/raft";
 *
 * // Your network and your disk:
 * declare function send(to: number, text: string): void;
 * declare function onText(listener: (text: string) => void): void;
 * declare function load(): Promise<string | null>;
 * declare function save(text: string): Promise<void>;
 *
 * const runner = createRunner({
 *   protocol: raft,
 *   cluster: { self: 1, processes: [1, 2, 3] },
 *   send,
 *   storage: { load, save },
 *   onLeader: ({ leader, epoch }) => console.log({ leader, epoch }),
 * });
 * onText(runner.receive);
 * ```
 */
export function createRunner<V extends Vocabulary>(options: RunnerOptions<V>): Runner<V>;
/**
 * The same, if the ids are texts such as `"web-0"`.
 *
 * @typeParam _Id - selects this signature if you write the type arguments, as in `createRunner<Raft, string>`
 */
export function createRunner<V extends Vocabulary, _Id extends string>(options: NamedRunnerOptions<V>): NamedRunner<V>;
export function createRunner(options: RunnerOptions | NamedRunnerOptions): Runner {
  const running = new RunningProcess(readSettings(options as RunnerOptions));
  return {
    receive: (text) => running.receive(text),
    request: (request) => running.request(request),
    stop: () => running.close(),
  };
}
