import { connect, createServer, type Socket } from "node:net";

/** A connection to a server that a test can interrupt. */
export interface TestProxy {
  readonly port: number;
  /** Closes every connection, like a server that restarts. New ones are accepted. */
  cut(): void;
  /** Drops all data of the current connections without closing them, like a broken network. New ones work. */
  silence(): void;
  /** Like `silence`, and the server does not learn that a client has closed its connection. */
  strand(): void;
  /** Closes every connection, and forwards new ones to another port. */
  redirect(port: number): void;
  /** Forwards new connections to another port, like a name that has moved. The current ones stay where they are. */
  move(port: number): void;
  /** Forwards this many more bytes from the server, and then closes their connection. */
  cutAfter(bytes: number): void;
  /** By how many milliseconds each answer is late. */
  roundTripMs: number;
  /** By how many milliseconds a new connection is late. */
  connectMs: number;
  /** While this is true, all data are dropped, also those of new connections. */
  isHanging: boolean;
  /** The number of open connections. */
  readonly connections: number;
  /** The number of connections that were ever opened. */
  readonly opened: number;
  /** How often a client has begun to send after an answer, or on a new connection. */
  readonly roundTrips: number;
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
  let [opened, roundTrips] = [0, 0];
  const server = createServer({ noDelay: true }, (near) => {
    const far = connect({ port, host: "127.0.0.1", noDelay: true });
    const [up, down] = [makeLine(), makeLine()];
    const connectedAt = performance.now() + proxy.connectMs;
    let isAnswered = true;
    const pair = [near, far] as const;
    pairs.add(pair);
    opened += 1;
    const end = (): void => {
      pairs.delete(pair);
      for (const socket of pair) socket.destroy();
    };
    near.on("data", (data) => {
      if (isAnswered) roundTrips += 1;
      isAnswered = false;
      if (!proxy.isHanging) up(connectedAt - performance.now(), () => far.write(data));
    });
    const answer = (data: Buffer): void => {
      isAnswered = true;
      if (data.length < left) {
        near.write(data);
        return;
      }
      near.end(data.subarray(0, left));
      left = Number.POSITIVE_INFINITY;
    };
    far.on("data", (data) => proxy.isHanging || down(proxy.roundTripMs, () => answer(data)));
    near.on("error", end).on("close", end);
    far.on("error", end).on("close", () => down(0, end));
  });
  await new Promise<void>((resolve) => server.listen(at.port, at.host, resolve));
  const cut = (): void => {
    for (const [near, far] of pairs) {
      near.destroy();
      far.destroy();
    }
  };
  const proxy: TestProxy = {
    roundTripMs: 0,
    connectMs: 0,
    isHanging: false,
    get connections() {
      return pairs.size;
    },
    get opened() {
      return opened;
    },
    get roundTrips() {
      return roundTrips;
    },
    cutAfter(bytes) {
      left = bytes;
    },
    move(to) {
      port = to;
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
    strand() {
      proxy.silence();
      for (const [near] of pairs) near.removeAllListeners("close");
    },
    async close() {
      const closed = new Promise((resolve) => server.close(resolve));
      cut();
      await closed;
    },
  };
  return proxy;
}

/** Returns a function that runs deeds after their delays in milliseconds, and keeps their order. */
function makeLine(): (ms: number, deed: () => unknown) => void {
  let last: Promise<unknown> = Promise.resolve();
  let waiting = 0;
  return (ms, deed) => {
    if (ms <= 0 && waiting === 0) return void deed();
    waiting += 1;
    last = Promise.all([last, new Promise((resolve) => setTimeout(resolve, Math.max(0, ms)))]).then(() => {
      waiting -= 1;
      deed();
    });
  };
}
