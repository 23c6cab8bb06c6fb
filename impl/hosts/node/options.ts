import type { MessageTest } from "../../../spec/messages.ts";
import type { Model } from "../../../spec/model.ts";
import type { ProcessId, Vocabulary } from "../../../spec/vocabulary.ts";
import { mostWaitMs } from "../clock.ts";
import type { Kind } from "../known-options.ts";
import { findGraceMistake } from "../lifecycle-runner.ts";
import { restTicks } from "../runner.ts";
import { type Address, addressOf } from "./addresses.ts";
import { type Credentials, checkSecurity } from "./credentials.ts";
import { HostError } from "./error.ts";
import type { Names } from "./names.ts";

/** The options of one process of an election. */
export interface ElectorOptions<V extends Vocabulary> {
  /** The number of this process. */
  readonly id: ProcessId;
  /**
   * The addresses of all processes, this one included, such as `127.0.0.1:7001`. They must be the
   * same in all processes.
   */
  readonly processes: Readonly<Record<ProcessId, string>>;
  /** The algorithm: a model of this package, or your own. */
  readonly algorithm: Pick<Model<V>, "protocol" | "parameters" | "configurations" | "epochs" | "requests">;
  /**
   * Tests whether a value is a message of the algorithm. Each algorithm exports such a test, except
   * `raft-log`, whose log needs a host that applies it.
   */
  readonly isMessage: MessageTest<V>;
  /** The directory for the votes of this process. No other process with the same number may use it. */
  readonly dataDir: string;
  /**
   * The length of a tick in milliseconds: more than 0, 250 by default. It must be several times as
   * long as a message and a write take. If the algorithm relies on time, processes with different
   * ticks refuse each other.
   */
  readonly tickMs?: number;
  /**
   * How long the work in `lead` may take to stop after its signal has aborted, in milliseconds:
   * 5,000 by default. `resign` and `close` keep the lead for this long.
   */
  readonly graceMs?: number;
  /** The parameters; those of the algorithm by default. */
  readonly parameters?: V["Parameters"];
  /**
   * The lowest epoch: a whole number of at least 0. By default, a process without a file in
   * `dataDir` starts with an epoch from the clock, so that epochs grow even if all files are lost.
   */
  readonly firstEpoch?: number;
  /** The name of the cluster, "interregnum" by default. Processes of other clusters are refused. */
  readonly cluster?: string;
  /** The address to listen on, if it is not the address of this process. */
  readonly listen?: string;
  /** Certificates. With these, every connection uses TLS, and both ends authenticate. */
  readonly credentials?: Credentials;
  /**
   * Allows addresses of other machines without credentials, `false` by default. Anyone who reaches
   * the port can then depose the leader.
   */
  readonly insecure?: boolean;
  /**
   * The directory for logs that `interregnum validate` reads, one file for each start. By default
   * nothing is logged.
   */
  readonly logDir?: string;
  /**
   * The most bytes that the logs of this process take: at least 100,000, and 100 million by default.
   * The oldest files are deleted.
   */
  readonly logBytesMost?: number;
  /** Gets a line of text when the leader or a connection changes, and for the first refusal of each kind. */
  readonly log?: (message: string) => void;
  /**
   * The most messages that wait for one process: a whole number of at least 1, 256 by default. If
   * there are more, the oldest is lost.
   */
  readonly queueMost?: number;
  /**
   * Gets each error. By default, errors of `lead` and of logs, `no-leader`, `work-stuck` and refusals
   * by other processes are printed.
   * If a listener throws, or if the election cannot continue, for example because the disk is
   * full, the default is to throw the error, which ends the program.
   */
  readonly onError?: (error: unknown) => void;
}

/** The types of the options. `id` is a number or a name. */
export const kinds: Readonly<Record<keyof ElectorOptions<Vocabulary>, Kind>> = {
  id: "unknown",
  processes: "object",
  algorithm: "object",
  isMessage: "function",
  dataDir: "string",
  tickMs: "number",
  graceMs: "number",
  parameters: "unknown",
  firstEpoch: "number",
  cluster: "string",
  listen: "string",
  credentials: "object",
  insecure: "boolean",
  logDir: "string",
  logBytesMost: "number",
  log: "function",
  queueMost: "number",
  onError: "function",
};

/** The checked options. */
export interface Checked {
  readonly cluster: string;
  readonly ids: readonly ProcessId[];
  readonly names: Names;
  readonly tickMs: number;
  readonly queueMost: number;
  readonly listen: Address;
  readonly others: ReadonlyMap<ProcessId, Address>;
}

/**
 * Checks the options of a process.
 *
 * @throws HostError `option`, `address` or `insecure`
 */
export function checked<V extends Vocabulary>(options: ElectorOptions<V>, names: Names): Checked {
  const {
    id,
    processes,
    tickMs = 250,
    firstEpoch = 0,
    cluster = "interregnum",
    queueMost = 256,
    credentials,
    insecure = false,
  } = options;
  const check = (isFine: boolean, what: string): void => {
    if (!isFine) throw new HostError("option", `createElector: ${what}`);
  };
  check(id !== undefined, "id is missing\nGive the number of this process.");
  check(processes !== undefined, "processes is missing\nGive the address of each process by its number.");
  check(
    options.isMessage !== undefined,
    "isMessage is missing\nGive the test for messages that belongs to the algorithm.",
  );
  check(options.dataDir !== undefined && options.dataDir !== "", "dataDir is missing\nName a directory.");
  const ids = Object.keys(processes).map(Number);
  const wrong = Object.keys(processes).find((each) => !(Number.isInteger(Number(each)) && Number(each) >= 1));
  check(wrong === undefined, `a process is numbered ${wrong}\nNumber them by whole numbers from 1.`);
  const all = ids.map((each) => names.of(each)).join(", ") || "nobody";
  check(ids.includes(id), `id is ${names.of(id)}, and processes names ${all}\nName this process, too.`);
  const parameters = options.parameters ?? options.algorithm.parameters ?? (null as V["Parameters"]);
  const cell = { self: id, processes: ids, parameters };
  const mostMs = Math.floor(mostWaitMs / restTicks(options.algorithm.protocol, cell));
  check(tickMs > 0, `tickMs is ${tickMs}\nGive a number of milliseconds above 0.`);
  check(tickMs <= mostMs, `tickMs is ${tickMs}\nGive at most ${mostMs}: no timer of Node runs for more than 24 days.`);
  const graceMistake = findGraceMistake(options.graceMs);
  check(graceMistake === null, graceMistake ?? "");
  const { logBytesMost } = options;
  check((logBytesMost ?? 1e5) >= 1e5, `logBytesMost is ${logBytesMost}\nGive at least 100000 bytes.`);
  check(Number.isInteger(queueMost) && queueMost >= 1, `queueMost is ${queueMost}\nGive a whole number of at least 1.`);
  check(
    Number.isSafeInteger(firstEpoch) && firstEpoch >= 0,
    `firstEpoch is ${firstEpoch}\nGive a whole number of at least 0.`,
  );
  check(cluster !== "" && cluster.length <= 100, "cluster is empty, or longer than 100 characters");
  const addresses = new Map(ids.map((each) => [each, addressOf(processes[each]!, `process ${names.of(each)}`)]));
  const twice = ids.find((each, i) =>
    ids.some((other, j) => j < i && isSame(addresses.get(each)!, addresses.get(other)!)),
  );
  check(
    twice === undefined,
    `processes gives the address ${processes[twice ?? 0]} twice\nGive each process an address of its own.`,
  );
  const listen =
    options.listen === undefined ? addresses.get(id)! : addressOf(options.listen, `process ${names.of(id)}`);
  checkSecurity([listen, ...addresses.values()], credentials, insecure);
  addresses.delete(id);
  return { cluster, ids, names, tickMs, queueMost, listen, others: addresses };
}

function isSame(a: Address, b: Address): boolean {
  return a.host === b.host && a.port === b.port;
}
