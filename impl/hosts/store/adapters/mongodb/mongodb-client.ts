/** Clients of the package `mongodb` that are like the user's. */
import { type Connector, untilAborted } from "../../own-connection.ts";

/** The parts of a `MongoClient` that are used. It has no `topology` before its first use, and after `close`. */
export interface MongoClient {
  readonly topology?: unknown;
  readonly s?: { readonly url?: string; readonly options: object; readonly hasBeenClosed?: boolean };
  connect(): Promise<unknown>;
  close(): Promise<unknown>;
  db(name: string): { command(command: object, options?: object): Promise<object> };
}

/** Whether the program has closed a client. */
export function hasEnded(client: MongoClient | undefined): boolean {
  return client?.s?.hasBeenClosed === true && !client.topology;
}

/** Opens copies of a client. It keeps only its parsed options, which no constructor takes, so they are assigned. */
export function createConnector(original: MongoClient): Connector<MongoClient> {
  const own = { minPoolSize: 0, maxPoolSize: 100, encrypter: undefined, autoEncrypter: undefined };
  return {
    async open(signal) {
      const { url, options } = original.s!;
      const client = new (original.constructor as new (url: unknown) => MongoClient)(url);
      for (const name of Reflect.ownKeys(options)) Reflect.set(client.s!.options, name, Reflect.get(options, name));
      Object.assign(client.s!.options, own);
      const connecting = client.connect();
      try {
        await untilAborted(connecting, signal);
        return client;
      } catch (error) {
        // A client that is closed during its login may still complete it.
        for (const then of [Promise.resolve(), connecting]) then.then(() => client.close()).catch(() => {});
        throw error;
      }
    },
    end: (client) => client.close(),
  };
}
