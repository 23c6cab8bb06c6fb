/**
 * Ports for the servers of tests.
 *
 * A port that the system has chosen is not safe once it is closed: any outgoing connection may get it next. Linux takes
 * those ports from 32768 on, and macOS and Windows from 49152 on, so ours lie below. Each process has its own blocks of
 * ports, and gives no port twice. So a test can stop a server, and start it again on the same port.
 */
import { createServer, type Server } from "node:net";

/** `fetch` refuses some lower ports. The programs of the manual and of the releases use the higher ones. */
const range = { from: 11_000, to: 20_000 } as const;
const blockSize = 50;

/** Listens on a port without keeping the process alive; `null` if the port is in use or reserved. */
function tryToListen(port: number): Promise<Server | null> {
  return new Promise((resolve, reject) => {
    const server = createServer((socket) => socket.destroy());
    server.once("error", (error: NodeJS.ErrnoException) => {
      if (error.code === "EADDRINUSE" || error.code === "EACCES") resolve(null);
      else reject(error);
    });
    server.listen(port, "127.0.0.1", () => resolve(server.unref()));
  });
}

async function* listPorts(): AsyncGenerator<number, void> {
  for (let first = range.from; first < range.to; first += blockSize) {
    // The process that listens on the first port owns the block until it ends.
    if ((await tryToListen(first)) === null) continue;
    for (let port = first + 1; port < first + blockSize; port++) {
      const probe = await tryToListen(port);
      if (probe === null) continue;
      await new Promise((resolve) => probe.close(resolve));
      yield port;
    }
  }
}

const ports = listPorts();

/** A port of 127.0.0.1 that is not in use, and that no other test gets while this process runs. */
export async function freePort(): Promise<number> {
  const next = await ports.next();
  if (next.done !== true) return next.value;
  throw new Error(`No port from ${range.from} to ${range.to} is left. Run fewer tests at once, with --maxWorkers.`);
}

/** Several ports, as {@link freePort} gives them. */
export function freePorts(count: number): Promise<readonly number[]> {
  return Promise.all(Array.from({ length: count }, freePort));
}
