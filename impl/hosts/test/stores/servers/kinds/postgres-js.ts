import { type PostgresJsClient, postgresJs } from "../../../../store/index.ts";
import { findMissing } from "../installed.ts";
import { client, type OpenStore, type StoreKind } from "../kind.ts";
import { askPostgres, postgresKinds } from "./postgres.ts";

type Create = (options: object) => PostgresJsClient;

/** @param name - `postgres`, or `postgres-3` for the version before it was rewritten */
export async function openPostgresJs(
  name: string,
  port: number,
  options: object = {},
): Promise<OpenStore & { readonly sql: PostgresJsClient }> {
  const { default: create } = await client<{ default: Create }>(name);
  const sql = create({ host: "127.0.0.1", port, user: "postgres", database: "postgres", pass: "none", ...options });
  const end = (): Promise<void> => sql.end({ timeout: 0 });
  return { sql, store: postgresJs(create, sql), close: end, end };
}

/** The server and its faults are the same as with `pg`. */
function describeKind(version: number, name: string): StoreKind {
  return {
    ...postgresKinds[0]!,
    name: `PostgreSQL with postgres.js ${version}`,
    missing: findMissing(name, "postgres"),
    open: (port, _directory, host = "127.0.0.1") => openPostgresJs(name, port, { host }),
    openRefused: async (port, _directory, pass) => ({
      ...(await openPostgresJs(name, port, { user: "late", pass })),
      repair: () => askPostgres(port, "create role late login superuser"),
    }),
  };
}

export const postgresJsKinds: readonly StoreKind[] = [describeKind(4, "postgres"), describeKind(3, "postgres-3")];
