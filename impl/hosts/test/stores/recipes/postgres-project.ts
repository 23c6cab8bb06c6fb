import { onTestFinished } from "vitest";
import { askPostgres } from "../servers/kinds/postgres.ts";
import { missingPostgres } from "../servers/kinds.ts";
import { startPostgres } from "../servers/servers.ts";
import { Project } from "./project.ts";

export const isPassedOver: boolean = missingPostgres !== null && process.env["INTERREGNUM_RUNTIMES"] !== "all";

export interface PostgresProject {
  readonly project: Project;
  /** Sends a statement as the superuser, and returns its first value. */
  ask(statement: string): Promise<unknown>;
}

/** A reader's project whose `DATABASE_URL` names a new server. */
export async function openPostgresProject(user = "postgres"): Promise<PostgresProject> {
  const server = await startPostgres();
  onTestFinished(() => server.close());
  const project = new Project({ DATABASE_URL: `postgres://${user}:none@127.0.0.1:${server.port}/postgres` });
  return { project, ask: (statement) => askPostgres(server.port, statement) };
}
