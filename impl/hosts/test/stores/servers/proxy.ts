import { connect, createServer, type Socket } from "node:net";

/** A connection to a server that a test can interrupt. */
export interface TestProxy {
  readonly port: number;
  /** Closes every connection, like a server that restarts. New ones are accepted. */
  cut(): void;
  /** Drops all data of the current connections without closing them, like a broken network. New ones work. */
  silence(): void;
  /** Closes every connection, and forwards new ones to another port. */
  redirect(port: number): void;
  /** Forwards this many more bytes from the server, and then closes their connection. */
  cutAfter(bytes: number): void;
  close(): Promise<void>;
}

/** Forwards connections to a port of this machine. By default, it listens at a free port of this machine. */
export async function startProxy(
  target: number,
  at: { readonly host: string; readonly port: number } = { host: "127.0.0.1", port: 0 },
): Promise<TestProxy> {
  const pairs = new Set<readonly [Socket, Socket]>();
  let port = target;
  let left = Number.POSITIVE_INFINITY;
  const server = createServer((near) => {
    const far = connect(port, "127.0.0.1");
    const pair = [near, far] as const;
    pairs.add(pair);
    const end = (): void => {
      pairs.delete(pair);
      for (const socket of pair) socket.destroy();
    };
    near.on("data", (data) => far.write(data));
    far.on("data", (data) => {
      if (data.length < left) {
        near.write(data);
        return;
      }
      near.end(data.subarray(0, left));
      left = Number.POSITIVE_INFINITY;
    });
    for (const from of pair) {
      from.on("error", end);
      from.on("close", end);
    }
  });
  await new Promise<void>((resolve) => server.listen(at.port, at.host, resolve));
  const cut = (): void => {
    for (const [near, far] of pairs) {
      near.destroy();
      far.destroy();
    }
  };
  return {
    cutAfter(bytes) {
      left = bytes;
    },
    redirect(to) {
      port = to;
      cut();
    },
    port: (server.address() as { readonly port: number }).port,
    cut,
    silence() {
      for (const pair of pairs) for (const socket of pair) socket.removeAllListeners("data").on("data", () => {});
    },
    async close() {
      const closed = new Promise((resolve) => server.close(resolve));
      cut();
      await closed;
    },
  };
}
