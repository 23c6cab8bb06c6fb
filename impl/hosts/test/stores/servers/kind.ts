/**
 * How a store joins the suite of rules, the soak test and the tests of releases: a file in `kinds/` exports its
 * `StoreKind`s, one for each client, and `kinds.ts` lists them.
 */
import { existsSync, mkdtempSync, rmSync } from "node:fs";
import { createRequire } from "node:module";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { fileURLToPath, pathToFileURL } from "node:url";
import type { Store } from "../../../store/index.ts";
import { programOf, type Server } from "./servers.ts";

/** The clients are packages of their own folder, because few people need them. */
export const clientsFolder: string = fileURLToPath(new URL("../../stores", import.meta.url));

/** A store as one process uses it, with its own client. */
export interface OpenStore {
  readonly store: Store;
  close(): Promise<unknown>;
  /** Ends the client, as a shutdown hook does. Absent if the client has no end. */
  end?(): Promise<unknown>;
  /** Lets the program keep all connections of its client busy. */
  occupy?(): Promise<Repair>;
}

/** Undoes a fault. */
export type Repair = () => Promise<unknown>;

/** A kind of store. Each optional function lets the suite try one more rule. Each test uses its own `election`. */
export interface StoreKind {
  readonly name: string;
  /** Why it cannot be tested here; `null` if it can. */
  readonly missing: string | null;
  /** Starts the server; absent if there is no server that can be killed. */
  readonly serve?: () => Promise<Server>;
  /** Connects to a port, on this machine if there is no `host`, or opens the file `data` in a directory of the test. */
  open(port: number, directory: string, host?: string): Promise<OpenStore>;
  /** The tick in tests, in milliseconds, if 100 is too short. */
  readonly tickMs?: number;
  /** Deletes the record of an election, as an operator would. */
  remove?(port: number, directory: string, election: string): Promise<unknown>;
  /** Adds other data to the record or next to it. Returns a function that tells whether they are still there. */
  addOtherData?(port: number, directory: string, election: string): Promise<() => Promise<boolean>>;
  /** Makes writes of the election wait in the server, as a lock does. No other test runs meanwhile. */
  block?(port: number, directory: string, election: string): Promise<Repair>;
  /** Makes a transaction hold the record of an election, whether that exists or not. */
  lock?(port: number, election: string): Promise<Repair>;
  /** The number of connections or waiting requests that the server has. No other test runs meanwhile. */
  countConnections?(port: number): Promise<number>;
  /** Opens a store whose login or permission is refused until the repair. No other test runs meanwhile. */
  openRefused?(port: number, directory: string, password: string): Promise<OpenStore & { readonly repair: Repair }>;
}

/** Why a store cannot be tested that needs one of these programs, and the clients; `null` if it can. */
export function missingProgram(...names: readonly string[]): string | null {
  return names.some((name) => programOf(name) !== null) ? missingClients() : `there is no ${names.join(", nor ")}`;
}

/** Why the clients cannot be imported; `null` if they can. */
export function missingClients(): string | null {
  return existsSync(join(clientsFolder, "node_modules/pg"))
    ? null
    : "npm ci --prefix impl/hosts/test/stores was not run";
}

/** Imports a package of the clients' folder. */
export async function client<T>(name: string): Promise<T> {
  const file = createRequire(join(clientsFolder, "package.json")).resolve(name);
  return (await import(pathToFileURL(file).href)) as T;
}

/** A client that reports errors as events. */
export interface Emitter {
  on(event: "error", listener: () => void): unknown;
}

/** A directory for a test, and a function that removes it. */
export function testDirectory(): { readonly path: string; remove(): void } {
  const path = mkdtempSync(join(tmpdir(), "stores-"));
  return { path, remove: () => rmSync(path, { recursive: true, force: true }) };
}
