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
import { connect, createServer } from "node:net";
import type { ProcessId } from "../../../spec/vocabulary.ts";
import { HostError } from "../portable/error.ts";

const places: Partial<Record<NodeJS.Platform, string>> = { linux: "\0", win32: "\\\\.\\pipe\\" };

/** How long a program waits for the one that it replaces, beyond the time for its work; and how often it looks. */
const spareMs = 10_000;
const lookMs = 50;

/**
 * Waits while another program has the lock, for a limited time. Tools such as `pm2 reload` start the new program
 * first, and stop the old one a moment later. A program releases its port before its lock.
 *
 * @param label - the name of the process in the warning
 * @param graceMs - how long the old program may wait for its work
 */
export async function waitForUnlock(
  directory: string,
  id: ProcessId,
  label: string,
  graceMs: number,
  warn: (warning: HostError) => void,
): Promise<void> {
  // Nobody has locked a missing directory. The storage reports any other problem.
  const name = await findName(directory, id).catch(() => null);
  if (name === null || !(await isHeld(name))) return;
  const mostWaitMs = graceMs + spareMs;
  const what = `another program uses ${directory} for process ${label}. This one waits up to ${mostWaitMs / 1_000} seconds for it to end`;
  const remedy = "That is normal during a reload. Otherwise stop the other program, or give each its own id.";
  warn(new HostError("locked", `${what}\n${remedy}`));
  const endMs = performance.now() + mostWaitMs;
  while (performance.now() < endMs && (await isHeld(name))) {
    await new Promise((resolve) => setTimeout(resolve, lookMs));
  }
}

/**
 * Locks the files of a process in an existing directory. Returns a function that unlocks them.
 *
 * @throws HostError `locked` if another program uses them
 */
export async function locked(directory: string, id: ProcessId): Promise<() => Promise<void>> {
  const name = await findName(directory, id);
  if (name === null) return async () => {};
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

/** The name of a lock; `null` if the system has no such names. */
async function findName(directory: string, id: ProcessId): Promise<string | null> {
  const place = places[process.platform];
  if (place === undefined) return null;
  // Identify the directory itself, since it can have several paths.
  const { dev, ino } = await stat(directory, { bigint: true });
  return `${place}interregnum-${dev}-${ino}-${id}`;
}

/** Looks without taking the lock, which could keep another program from starting. */
function isHeld(name: string): Promise<boolean> {
  return new Promise((resolve) => {
    const socket = connect({ path: name }, () => {
      socket.destroy();
      resolve(true);
    });
    socket.on("error", () => resolve(false));
  });
}
