/** MySQL and MariaDB. Both have the user `root` without a password, and the database `test`. */
import { execFile, spawn } from "node:child_process";
import { writeFileSync } from "node:fs";
import { connect } from "node:net";
import { userInfo } from "node:os";
import { delimiter, join } from "node:path";
import { promisify } from "node:util";
import { requireServer } from "./installed.ts";
import { newDirectory, type Server, started } from "./servers.ts";

const run = promisify(execFile);

/** Settings that both know. Small buffers make them start sooner. */
function listSettings(directory: string): readonly string[] {
  const small = ["--innodb-buffer-pool-size=16M", "--performance-schema=OFF", "--skip-log-bin"];
  // A server that starts deletes the temporary tables that it finds, so servers must not share that folder.
  const folders = [`--datadir=${join(directory, "data")}`, `--tmpdir=${directory}`];
  return ["--no-defaults", `--user=${userInfo().username}`, ...folders, ...small];
}

/** Further settings for the running server, which may depend on its port. */
type More = (port: number) => readonly string[];

export function startMysql(): Promise<Server> {
  return mysqlWith(() => []);
}

export function startMariadb(): Promise<Server> {
  return mariadbWith(() => []);
}

export async function mysqlWith(more: More): Promise<Server> {
  const [program, directory] = [requireServer("mysqld"), newDirectory("mysql")];
  const settings = [...listSettings(directory), "--innodb-redo-log-capacity=8M", "--innodb-doublewrite=OFF"];
  // Without flushes, the first tables are created several times as fast.
  await run(program, [...settings, "--initialize-insecure", "--innodb-flush-method=nosync"]);
  return serve(program, directory, (port) => [...settings, "--mysqlx=OFF", ...more(port)]);
}

export async function mariadbWith(more: More): Promise<Server> {
  const [program, directory] = [requireServer("mariadbd"), newDirectory("mariadb")];
  const settings = [...listSettings(directory), "--innodb-log-file-size=8M"];
  const setUp = ["--auth-root-authentication-method=normal", "--skip-test-db", "--skip-name-resolve"];
  await run(requireServer("mariadb-install-db"), [...settings, ...setUp]);
  return serve(program, directory, (port) => [...settings, ...more(port)]);
}

function serve(program: string, directory: string, settings: More): Promise<Server> {
  const first = join(directory, "first.sql");
  // Without names of machines, the server asks no DNS. Then a connection over TCP is not from `localhost`.
  const user = ["create user if not exists root@'%';", "grant all on *.* to root@'%' with grant option;"];
  // Each node of a cluster runs these statements itself.
  writeFileSync(first, ["set sql_log_bin = 0;", "create database if not exists test;", ...user, ""].join("\n"));
  const own = [`--socket=${join(directory, "socket")}`, `--init-file=${first}`, "--skip-name-resolve"];
  // Galera looks for its script there.
  const env = { ...process.env, PATH: `${import.meta.dirname}${delimiter}${process.env["PATH"]}` };
  return started(
    directory,
    (port) =>
      spawn(program, [...settings(port), ...own, "--bind-address=127.0.0.1", `--port=${port}`], {
        stdio: "ignore",
        env,
      }),
    greets,
  );
}

/** Whether the server sends its greeting. It accepts connections some time before that. */
function greets(port: number): Promise<boolean> {
  return new Promise((resolve) => {
    const socket = connect(port, "127.0.0.1");
    socket.once("data", () => {
      resolve(true);
      socket.destroy();
    });
    socket.on("error", () => {}).once("close", () => resolve(false));
  });
}
