import type { RaftProduction } from "../../../spec/algorithms/raft-production/vocabulary.ts";
import type { ProcessId, Vocabulary } from "../../../spec/vocabulary.ts";
import { chooseGrace } from "../grace.ts";
import { readOptions } from "../known-options.ts";
import type { ReignWithEpoch } from "../participant.ts";
import { Elector } from "../portable/elector.ts";
import { describeCaller, errorsOf } from "../portable/error.ts";
import { checkOption, checkOptions, type GivenOptions } from "../portable/options.ts";
import type { DefaultParameters } from "../portable/parameters.ts";
import { createFileStorage } from "./file-storage.ts";
import { waitForUnlock } from "./lock.ts";
import { LogFile } from "./log-file.ts";
import { checkTcpOptions, type ElectorOptions, kinds } from "./options.ts";
import { Tcp } from "./tcp.ts";

/** The options if processes have names, such as `web-0`. */
export interface NamedElectorOptions<V extends Vocabulary> extends Omit<ElectorOptions<V>, "id" | "processes"> {
  /** The name of this process, or a whole number from 1. */
  readonly id: ProcessId | string;
  /**
   * The addresses of all processes, this one included, such as `127.0.0.1:7001`. You can change them in a rolling
   * restart, unless you pass an `algorithm`.
   */
  readonly processes: Readonly<Record<ProcessId | string, string>>;
}

/**
 * The options without an algorithm. The default is Raft with pre-votes, the check of the quorum,
 * and transfer of the lead.
 */
export interface DefaultElectorOptions
  extends Omit<NamedElectorOptions<RaftProduction>, "algorithm" | "isMessage" | "parameters"> {
  /**
   * The parameters that differ from the defaults, such as `{ leaderLease: true }`. During a rollout, processes may differ
   * in `priority`, `learners` and `witnesses`. If they differ in another parameter, they refuse each other.
   */
  readonly parameters?: DefaultParameters;
  readonly algorithm?: undefined;
  readonly isMessage?: undefined;
}

/**
 * Takes part in an election with other processes over TCP.
 *
 * @returns once this process listens and has read its disk; it boots right after that
 * @throws HostError if an option is invalid, if the address or the directory is in use, or if the
 * disk is damaged
 * @example
 * ```ts
 * import { setTimeout as sleep } from "node:timers/promises";
 * import { type Credentials, createElector } from "interregnum/hosts/node";
 * declare const credentials: Credentials;
 * declare function runJobs(epoch: number): Promise<void>;
 *
 * const processes = { a: "10.0.0.1:7000", b: "10.0.0.2:7000", c: "10.0.0.3:7000" };
 * const dataDir = "/var/lib/election";
 * const elector = await createElector({ id: "a", processes, dataDir, credentials });
 * process.once("SIGTERM", () => elector.close());
 * await elector.lead(async ({ epoch, signal }) => {
 *   while (!signal.aborted) {
 *     await runJobs(epoch);
 *     await sleep(100); // The election needs its turn in the event loop.
 *   }
 * });
 * ```
 */
export function createElector(options: DefaultElectorOptions): Promise<Elector<ReignWithEpoch<AbortSignal>>>;
export function createElector<V extends Vocabulary>(options: NamedElectorOptions<V>): Promise<Elector>;
export async function createElector(unread: DefaultElectorOptions | NamedElectorOptions<Vocabulary>): Promise<Elector> {
  const given = readOptions(unread, kinds, describeCaller("createElector"));
  const { processes, dataDir, logDir, logBytesMost } = given;
  checkOption(processes !== undefined, "processes is missing\nGive the address of each process by its number.");
  const checked = checkOptions(given as GivenOptions, Object.keys(processes));
  checkOption(dataDir !== undefined && dataDir !== "", "dataDir is missing\nName a directory.");
  checkOption((logBytesMost ?? 1e5) >= 1e5, `logBytesMost is ${logBytesMost}\nGive at least 100000 bytes.`);
  const tcp = checkTcpOptions(given, checked);
  const elector = new Elector(checked, {
    transport: new Tcp(tcp),
    addresses: tcp.addresses,
    storage: createFileStorage(checked.id, dataDir),
    mayLoadAgain: true,
    createLog: (report) => (logDir === undefined ? null : new LogFile(logDir, checked.id, report, logBytesMost)),
  });
  const { warn } = errorsOf(checked.options, checked.names);
  await waitForUnlock(dataDir, checked.id, checked.names.of(checked.id), chooseGrace(given.graceMs).handoverMs, warn);
  await elector.begin();
  return elector;
}
