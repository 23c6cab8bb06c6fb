import { once } from "node:events";
import { connect, createServer, type Socket } from "node:net";

/** To a server, a client behind this proxy looks like a process that is paused, and later continues. */
export interface PausingProxy {
  readonly port: number;
  /**
   * Lets this many requests pass, and pauses at the next one. Then nothing passes in either direction, not even the end
   * of a connection.
   *
   * @returns a promise that is fulfilled when the pause begins
   */
  pauseAfter(requests: number): Promise<void>;
  /** Ends the pause, or cancels one that has not begun. */
  resume(): void;
  /** Ends a connection instead of passing on the server's next answer. */
  loseAnswer(): void;
  close(): Promise<void>;
}

/** Forwards connections to a port of this machine. */
export async function startPausingProxy(target: number): Promise<PausingProxy> {
  const sockets = new Set<Socket>();
  let requestsLeft = Number.POSITIVE_INFINITY;
  let losesAnswer = false;
  let notePause = (): void => {};
  /** What waits for the end of the pause; `null` if there is none. */
  let waiting: (() => unknown)[] | null = null;
  const pass = (deed: () => unknown): unknown => (waiting === null ? deed() : waiting.push(deed));

  const server = createServer({ noDelay: true }, (near) => {
    const far = connect({ port: target, host: "127.0.0.1", noDelay: true });
    near.on("data", () => {
      requestsLeft -= 1;
      if (requestsLeft !== -1) return;
      waiting = [];
      notePause();
    });
    far.on("data", () => {
      if (losesAnswer) near.destroy();
      losesAnswer = false;
    });
    for (const [from, to] of [
      [near, far],
      [far, near],
    ] as const) {
      sockets.add(from);
      from.on("data", (data) => pass(() => to.write(data)));
      from.on("error", () => {}).on("close", () => pass(() => to.end()));
    }
  });
  await once(server.listen(0, "127.0.0.1"), "listening");
  return {
    port: (server.address() as { readonly port: number }).port,
    pauseAfter(requests) {
      requestsLeft = requests;
      return new Promise((resolve) => {
        notePause = resolve;
      });
    },
    resume() {
      const deeds = waiting ?? [];
      waiting = null;
      requestsLeft = Number.POSITIVE_INFINITY;
      for (const deed of deeds) deed();
    },
    loseAnswer() {
      losesAnswer = true;
    },
    async close() {
      for (const socket of sockets) socket.destroy();
      await new Promise((resolve) => server.close(resolve));
    },
  };
}
