import type { RaftProduction } from "../../../spec/algorithms/raft-production/vocabulary.ts";
import type { ProcessId, Vocabulary } from "../../../spec/vocabulary.ts";
import { type Kind, readOptions } from "../known-options.ts";
import type { ReignWithEpoch } from "../participant.ts";
import { Elector } from "./elector.ts";
import { describeCaller } from "./error.ts";
import { type CommonOptions, checkOption, checkOptions, commonKinds, type GivenOptions } from "./options.ts";
import type { DefaultParameters } from "./parameters.ts";
import type { Storage } from "./storage.ts";
import { StoredLog } from "./stored-log.ts";
import type { Transport } from "./transport.ts";

/** The options of one process of an election over any transport. */
export interface PortableOptions<V extends Vocabulary> extends CommonOptions<V> {
  /** The name of this process, or a whole number from 1. */
  readonly id: ProcessId | string;
  /** The names or numbers of all processes, this one included. With an `algorithm`, all need the same list. */
  readonly processes: readonly (ProcessId | string)[];
  /** The network, such as `overPorts(ports)` or `overMessages({ send, listen })`. */
  readonly transport: Transport;
  /** The place for the votes of this process. */
  readonly storage: Storage;
}

/** The options without an algorithm. The default is Raft with pre-votes, check-quorum and leader transfer. */
export interface DefaultPortableOptions
  extends Omit<PortableOptions<RaftProduction>, "algorithm" | "isMessage" | "parameters"> {
  /**
   * The parameters that differ from the defaults, such as `{ leaderLease: true }`. During a rollout, processes may differ
   * in `priority`, `learners` and `witnesses`. If they differ in another parameter, they refuse each other.
   */
  readonly parameters?: DefaultParameters;
  readonly algorithm?: undefined;
  readonly isMessage?: undefined;
}

const kinds: Readonly<Record<keyof PortableOptions<Vocabulary>, Kind>> = {
  ...commonKinds,
  transport: "object",
  storage: "object",
};

/**
 * Takes part in an election with other processes over any transport.
 *
 * @returns once this process listens, and has read its storage or found another program with its id
 * @throws HostError if an option is invalid, or if the storage cannot be read or is damaged
 * @example
 * ```ts
 * import { createElector, overPorts } from "interregnum/hosts/portable";
 *
 * const disk = new Map<string, string>(); // in production, it must outlive the process
 * const join = (id: string, ports: Record<string, MessagePort>) =>
 *   createElector({
 *     id,
 *     processes: ["a", "b"],
 *     transport: overPorts(ports),
 *     storage: { load: () => disk.get(id) ?? null, save: (text) => void disk.set(id, text) },
 *   });
 *
 * const { port1, port2 } = new MessageChannel();
 * const both = await Promise.all([join("a", { b: port1 }), join("b", { a: port2 })]);
 * await Promise.race(both.map((elector) => elector.whenLeader()));
 * both.filter(({ reign }) => reign !== null).length; // 1
 * await Promise.all(both.map((elector) => elector.close()));
 * ```
 */
export function createElector(options: DefaultPortableOptions): Promise<Elector<ReignWithEpoch<AbortSignal>>>;
export function createElector<V extends Vocabulary>(options: PortableOptions<V>): Promise<Elector>;
export async function createElector(unread: DefaultPortableOptions | PortableOptions<Vocabulary>): Promise<Elector> {
  const given = readOptions(unread, kinds, describeCaller("createElector"));
  const { processes, transport, storage } = given;
  const isList = Array.isArray(processes) && processes.every((each) => ["string", "number"].includes(typeof each));
  checkOption(
    isList,
    'processes is no list of names\nGive the names or numbers of all processes, such as ["a", "b", "c"].',
  );
  checkOption(
    hasFunctions(transport, ["listen", "connect", "close"]),
    "transport lacks listen, connect or close\nGive overPorts(ports), overMessages({ send, listen }), or a Transport of your own.",
  );
  checkOption(
    hasFunctions(storage, ["load", "save"]),
    "storage lacks load or save\nGive an object with these functions, which keeps one text across restarts.",
  );
  const elector = new Elector(checkOptions(given as GivenOptions, processes.map(String)), {
    transport,
    storage,
    mayLoadAgain: storage.close === undefined,
    createLog: (report) => (storage.appendLog === undefined ? null : new StoredLog(storage, report)),
  });
  await elector.begin();
  return elector;
}

function hasFunctions<T extends object>(value: T | undefined, names: readonly (keyof T)[]): boolean {
  return names.every((name) => typeof value?.[name] === "function");
}
