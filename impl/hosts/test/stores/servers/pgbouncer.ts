import { spawn } from "node:child_process";
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { requireServer } from "./installed.ts";
import { newDirectory, postgresOwner, type Server, started } from "./servers.ts";

/** PgBouncer before the PostgreSQL at a port. A client keeps a backend only for one transaction. */
export function startPgBouncer(target: number): Promise<Server> {
  const owner = postgresOwner();
  const directory = newDirectory("pgbouncer", owner);
  return started(directory, (port) => {
    const file = join(directory, "pgbouncer.ini");
    const settings = `listen_addr = 127.0.0.1\nlisten_port = ${port}\nunix_socket_dir =\nauth_type = any\npool_mode = transaction`;
    writeFileSync(file, `[databases]\n* = host=127.0.0.1 port=${target} user=postgres\n[pgbouncer]\n${settings}\n`);
    return spawn(requireServer("pgbouncer"), [file], { ...owner, stdio: "ignore" });
  });
}
