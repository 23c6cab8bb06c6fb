import type { ProcessId } from "../../../spec/vocabulary.ts";
import { Announcer } from "../announcer.ts";
import { type Kind, readOptions } from "../known-options.ts";
import { latest, Observer } from "../observer.ts";
import { describeCaller, errorsOf, HostError, skipRepeats } from "../portable/error.ts";
import { Names, numberOf } from "../portable/names.ts";
import type { Channel } from "../portable/transport.ts";
import type { WarningOptions } from "../warnings.ts";
import { TcpAddressBook } from "./address-book.ts";
import { addressOf } from "./addresses.ts";
import { type Credentials, checkSecurity, Renewal } from "./credentials.ts";
import { Observation } from "./observation.ts";
import { dial, wrapSocket } from "./sockets.ts";

/** The options of an observer of an election between processes. */
export interface ObserverOptions extends WarningOptions {
  /** The processes of the election with their addresses, as in their own options. */
  readonly processes: Readonly<Record<ProcessId | string, string>>;
  /** The name of the cluster: "interregnum" by default. */
  readonly cluster?: string;
  /**
   * The certificate of this program. It can have any name, but must be signed by the same authority
   * as those of the processes. A function is called for each new connection.
   */
  readonly credentials?: Credentials | (() => Credentials);
  /** Allows addresses beyond this machine without credentials. `false` by default. */
  readonly insecure?: boolean;
  /** Gets errors of listeners, and refusals by the processes. By default they are printed. */
  readonly onError?: (error: unknown) => void;
}

const kinds: Readonly<Record<keyof ObserverOptions, Kind>> = {
  processes: "object",
  cluster: "string",
  credentials: "object",
  insecure: "boolean",
  onError: "function",
  onWarning: "function",
};

/** How long to wait for the first report, in milliseconds. */
const patienceMs = 1_000;

/**
 * Follows an election between processes without taking part.
 *
 * @remarks
 * It asks each process for the leader, and uses the report with the latest epoch.
 *
 * @returns once a process has reported a leader, and after a second at the latest
 * @throws HostError `option`, `address` or `insecure`
 * @example
 * ```ts
 * import { type Credentials, createObserver } from "interregnum/hosts/node";
 * declare const credentials: Credentials;
 *
 * const processes = { a: "10.0.0.1:7000", b: "10.0.0.2:7000", c: "10.0.0.3:7000" };
 * const observer = await createObserver({ processes, credentials });
 * console.log(observer.leaderName);
 * await observer.close();
 * ```
 */
export async function createObserver(options: ObserverOptions): Promise<Observer<AbortSignal>> {
  const fail = (what: string): HostError => new HostError("option", `createObserver: ${what}`);
  const given = readOptions(options, kinds, describeCaller("createObserver"));
  const { processes, cluster = "interregnum", credentials, insecure = false } = given;
  const all = Object.entries(processes ?? {});
  if (all.length === 0) throw fail("processes names nobody\nGive the address of each process by its name.");
  const addresses = all.map(([name, address]) => addressOf(address, `process ${name}`));
  checkSecurity(addresses, credentials, insecure);
  const renewal = credentials === undefined ? null : new Renewal(credentials);

  const names = new Names(all.map(([name]) => name));
  const { report } = errorsOf(given, names);
  const nobody: ProcessId = 0;
  const announcer = new Announcer<AbortSignal>(nobody, () => new AbortController(), report);
  const observer = new Observer(announcer, () => {
    for (const observation of observations) observation.close();
  });
  const look = (): void => {
    for (const { leaderName: name } of observations) if (name !== null && names.mayAdd(name)) names.add(name);
    const known = latest(observations.flatMap(({ said }) => said ?? [])) ?? { leader: null };
    observer.tell({ ...known, name: known.leader === null ? null : names.of(known.leader) });
  };
  const reportOnce = skipRepeats(report);
  const byName = new Map(all.map(([name], index) => [name, addresses[index]!]));
  const surroundings = { addresses: new TcpAddressBook(byName, false), report: reportOnce, refuse: () => {} };
  const refusals = new Set<string>();
  const observations = all.map(([name]) => {
    const connect = (): Channel =>
      wrapSocket(dial(name, renewal?.read(reportOnce) ?? null, surroundings), surroundings);
    return new Observation({ id: numberOf(name), name, cluster, connect }, look, (why) => {
      if (refusals.has(why)) return;
      refusals.add(why);
      report(new HostError("refused", `process ${name} refuses this observer: ${why}\nIt tries again.`));
    });
  });
  let timeout: NodeJS.Timeout | undefined;
  const late = new Promise((resolve) => {
    timeout = setTimeout(resolve, patienceMs);
  });
  await Promise.race([observer.whenLed(), late]);
  clearTimeout(timeout);
  return observer;
}
