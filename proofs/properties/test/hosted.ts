/** Gives any model the ids that hosts make, and logs of thousands of entries. */
import { choosingBy, configurationsOf } from "../../../model/checker/index.ts";
import type { Entry } from "../../../spec/algorithms/raft-log/vocabulary.ts";
import type { Model } from "../../../spec/model.ts";
import { generateIds, generateLength, kindsOfIds, replaceIds } from "../../../spec/proof/ids.ts";
import type { Configuration, ProcessId } from "../../../spec/vocabulary.ts";

/** The model with other ids. The four kinds of ids, of which one is 1 to n, take turns with the size of the cluster. */
export function withAnyIds(model: Model, seed: number): Model {
  const configurations = (size: number, parameters: unknown): readonly Configuration[] => {
    const kind = kindsOfIds[(size + seed) % kindsOfIds.length]!;
    const ids = generateIds(size, kind, choosingBy(seed, size));
    const usual = configurationsOf(model, size, parameters);
    return usual.map((one) => ({ ...one, processes: replaceIds(one.processes, ids) }));
  };
  return { ...model, configurations };
}

/** For each algorithm that knows only where logs end: such a position, as its parameter `log` takes it. */
export const logPositions: Readonly<Record<string, (length: number) => object>> = {
  raft: (index) => ({ term: 1, index }),
  "raft-production": (index) => ({ term: 1, index }),
  zookeeper: (counter) => ({ epoch: 1, counter }),
};

/** The algorithms that have logs, or know where they end. */
export const algorithmsWithLogs: readonly string[] = [...Object.keys(logPositions), "raft-log", "viewstamped"];

/** The model with ids of 15 digits, and with logs that begin with a thousand entries or more. */
export function withLongLogs(model: Model, seed: number): Model {
  const { name } = model.protocol;
  const length = generateLength(choosingBy(seed));
  const configurations = (size: number, parameters: unknown): readonly Configuration[] => {
    const choose = choosingBy(seed, size);
    const processes = generateIds(size, "names", choose);
    const makeLogs = (make: (length: number) => unknown): Record<ProcessId, unknown> =>
      Object.fromEntries(processes.map((process) => [process, make(length + choose(6))]));
    if (name === "viewstamped") return [{ processes, parameters }];
    const logs = name === "raft-log" ? { logs: makeLogs(writeEntries) } : { log: makeLogs(logPositions[name]!) };
    return [{ processes, parameters: { ...(parameters as object), ...logs } }];
  };
  if (name !== "viewstamped") return { ...model, configurations };
  const operations = Array.from({ length }, (_, index) => `${index}`);
  // The first primary has written these operations, and no backup has them yet.
  const initialStates = (configuration: Configuration): readonly (readonly unknown[])[] => {
    const [primary, ...backups] = configuration.processes.map((self) =>
      model.protocol.init({ ...configuration, self }),
    );
    return [[{ ...(primary as object), operations }, ...backups]];
  };
  return { ...model, configurations, initialStates };
}

export function writeEntries(length: number, term: number = 1): readonly Entry[] {
  return Array.from({ length }, (_, index) => ({ type: "command", term, command: `${index}` }));
}
