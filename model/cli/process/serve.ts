/** Serves a few files to browsers on this machine. */
import { createServer, type IncomingMessage, type ServerResponse } from "node:http";
import type { AddressInfo } from "node:net";
import { InputError } from "../../checker/index.ts";

/** A file to serve: its type and its current content. */
export interface ServedFile {
  readonly type: string;
  content(): string | Buffer;
}

/** A running server. */
export interface Service {
  /** The URL, with a slash at the end. */
  readonly address: string;
  /**
   * Sends an event to every open page: see {@link eventsPath}.
   *
   * @param isLasting - whether pages that are opened later get it too, until the next event
   */
  tell(event: string, data: string, isLasting?: boolean): void;
  close(): void;
}

/** The path at which pages receive events, with an `EventSource`. */
export const eventsPath = "/events";

/** The loopback address: only this machine can connect. */
const host = "127.0.0.1";

/**
 * What a page may load: only its own files. Its worker is made from its own script, and its diagrams contain
 * styles.
 */
const policy = [
  "default-src 'none'",
  "script-src 'self'",
  "worker-src blob:",
  "style-src 'self' 'unsafe-inline'",
  "img-src data:",
  "connect-src 'self'",
  "base-uri 'none'",
  "form-action 'none'",
  "frame-ancestors 'none'",
].join("; ");

const headers = {
  "cache-control": "no-store",
  "content-security-policy": policy,
  // Pages from other sites may not load these files either, for example as scripts.
  "cross-origin-resource-policy": "same-origin",
  "referrer-policy": "no-referrer",
  "x-content-type-options": "nosniff",
};

/**
 * Serves files on the loopback interface, each by its path.
 *
 * @remarks
 * A request is refused if its `Host` is not a name of this machine. Otherwise a page from another site could point its
 * own name at this address and read the files (DNS rebinding).
 *
 * @param port - the port, or 0 for any free one
 * @throws InputError if the port cannot be used
 */
export async function serve(files: ReadonlyMap<string, ServedFile>, port: number): Promise<Service> {
  const listeners = new Set<ServerResponse>();
  let lasting = "";
  const server = createServer((request, response) => {
    const refusal = refusalOf(request, (server.address() as AddressInfo).port);
    const path = (request.url ?? "/").replace(/\?.*$/, "");
    const file = files.get(path);
    if (refusal !== null || (file === undefined && path !== eventsPath)) {
      const { status, why } = refusal ?? { status: 404, why: "There is no such file." };
      response.writeHead(status, { ...headers, "content-type": "text/plain; charset=utf-8" }).end(`${why}\n`);
    } else if (file === undefined) {
      response.writeHead(200, { ...headers, "content-type": "text/event-stream" }).write(`:\n\n${lasting}`);
      listeners.add(response);
      response.on("close", () => listeners.delete(response));
    } else {
      response.writeHead(200, { ...headers, "content-type": file.type });
      response.end(request.method === "HEAD" ? undefined : file.content());
    }
  });
  await new Promise<void>((resolve, reject) => {
    server.once("error", (error: NodeJS.ErrnoException) => reject(portProblem(error, port)));
    server.listen(port, host, resolve);
  });
  return {
    address: `http://${host}:${(server.address() as AddressInfo).port}/`,
    tell: (event, data, isLasting = false) => {
      const text = `event: ${event}\ndata: ${JSON.stringify(data)}\n\n`;
      lasting = isLasting ? text : "";
      for (const response of listeners) response.write(text);
    },
    close: () => {
      server.close();
      server.closeAllConnections();
    },
  };
}

/** Why a request is refused, or `null` if it is answered. */
function refusalOf(
  { headers: { host: name = "" }, method = "" }: IncomingMessage,
  port: number,
): { readonly status: number; readonly why: string } | null {
  if (![`${host}:${port}`, `localhost:${port}`].includes(name)) {
    return { status: 403, why: `This page is only served at http://${host}:${port}/` };
  }
  return ["GET", "HEAD"].includes(method) ? null : { status: 405, why: "Only GET and HEAD are answered." };
}

function portProblem(error: NodeJS.ErrnoException, port: number): Error {
  const why = { EADDRINUSE: "another program uses it", EACCES: "this user may not use it" }[error.code ?? ""];
  if (why === undefined) return error;
  return new InputError(
    "port",
    `explore: port ${port} cannot be used: ${why}\nGive another one with --port, or leave it out to get one that is free.`,
  );
}
