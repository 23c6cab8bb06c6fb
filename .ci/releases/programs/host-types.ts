// A program written against 0.5.0, which derives types from the options of the hosts and reads them. It is only
// compiled, by `.ci/test/released-types.test.ts`. Do not change it: mend the package.
import type { Cluster, Vocabulary } from "interregnum";
import { createMemoryCluster, type MemoryCluster, type MemoryOptions } from "interregnum/hosts/memory";
import type { CommonOptions, createElector, ElectorOptions, NamedElectorOptions } from "interregnum/hosts/node";
import type { createElector as createPortable, PortableOptions } from "interregnum/hosts/portable";
import type { Raft } from "interregnum/raft";

declare const cluster: Cluster<Raft>;
declare const value: unknown;

export const testNamed = (options: NamedElectorOptions<Raft>): boolean => options.isMessage(cluster, value);
export const testNumbered = (options: ElectorOptions<Raft>): boolean => options.isMessage(cluster, value);
export const testPortable = (options: PortableOptions<Raft>): boolean => options.isMessage(cluster, value);
export const testCommon = (options: CommonOptions<Raft>): boolean => options.isMessage(cluster, value);

declare const ofNode: Parameters<typeof createElector<Raft>>[0];
declare const ofPortable: Parameters<typeof createPortable<Raft>>[0];
export const numbered: ElectorOptions<Raft> = ofNode;
export const portable: PortableOptions<Raft> = ofPortable;

type OfMemory = Parameters<typeof createMemoryCluster<Raft>>[0];
export interface Labelled extends OfMemory {
  readonly label: string;
}
declare const ofMemory: OfMemory;
export const memory: MemoryOptions<Raft> = ofMemory;

declare function createLogged<V extends Vocabulary>(options: MemoryOptions<V>): MemoryCluster;
export const replaced: typeof createMemoryCluster = createLogged;
export const seeded: typeof createMemoryCluster = (options) => createMemoryCluster({ ...options, seed: 1 });
export const logged: typeof createMemoryCluster = (options) => createLogged(options);
