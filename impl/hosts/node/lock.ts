/**
 * Prevents two programs from using the files of the same process.
 *
 * The lock is a name on which only one program of a machine can listen. The system releases it when
 * the program ends, however it ends. So there are no stale lock files. Linux has such names for
 * sockets, and Windows for pipes. On other systems this lock does nothing. It also does not work
 * between containers with separate networks. In both cases the other processes of the election
 * refuse the second program.
 */
import { stat } from "node:fs/promises";
import { createServer } from "node:net";
import type { ProcessId } from "../../../spec/vocabulary.ts";
import { HostError } from "../portable/error.ts";

const places: Partial<Record<NodeJS.Platform, string>> = { linux: "\0", win32: "\\\\.\\pipe\\" };

/**
 * Locks the files of a process in an existing directory. Returns a function that unlocks them.
 *
 * @throws HostError `locked` if another program uses them
 */
export async function locked(directory: string, id: ProcessId): Promise<() => Promise<void>> {
  const place = places[process.platform];
  if (place === undefined) return async () => {};
  // Identify the directory itself, since it can have several paths.
  const { dev, ino } = await stat(directory, { bigint: true });
  const name = `${place}interregnum-${dev}-${ino}-${id}`;
  const holder = createServer((socket) => socket.destroy());
  const error = await new Promise<NodeJS.ErrnoException | null>((resolve) => {
    holder.once("error", resolve);
    // Workers of `node:cluster` would otherwise share the name.
    holder.listen({ path: name, exclusive: true }, () => resolve(null));
  });
  if (error === null) {
    holder.unref();
    return () => new Promise((resolve) => holder.close(() => resolve()));
  }
  // If a program may not listen at all, it runs without the lock.
  const isTaken = error.code === "EADDRINUSE" || (process.platform === "win32" && error.code === "EACCES");
  if (!isTaken) return async () => {};
  throw new HostError(
    "locked",
    `${directory} cannot be used: another program uses it for process ${id}\nGive each process a directory of its own, or stop the other program.`,
    { cause: error },
  );
}
