/** Sends a request with the package `@google-cloud/storage`, and ends it when its answer is no longer needed. */
import { randomUUID } from "node:crypto";
import { subscribe, unsubscribe } from "node:diagnostics_channel";
import type { ClientRequest } from "node:http";
import { onAbort, untilAborted } from "../../own-connection.ts";

/** The parts of a `File` that send its requests. Version 7 has `interceptors`, and version 9 a `storageTransport`. */
export interface Sender {
  readonly interceptors?: { request(options: { readonly headers?: object }): object }[];
  storageTransport?: { makeRequest(options: object, done?: unknown): unknown };
}

/** Node announces each request of `node:http` and `node:https` here. */
const startedRequests = "http.client.request.start";
/** The header by which a request is found among them. */
const idHeader = "x-interregnum-request";

/**
 * Sends one request. The client would repeat it for minutes, but an election asks again by itself.
 *
 * @param file - a new object, which is changed
 */
export function sendOnce<File extends Sender, Answer>(
  file: File,
  signal: AbortSignal,
  send: (file: File) => Promise<Answer>,
): Promise<Answer> {
  const { storageTransport: transport } = file;
  if (transport === undefined) return untilAborted(sendWithoutSignal(file, signal, send), signal);
  file.storageTransport = {
    makeRequest: (options, done) =>
      transport.makeRequest({ ...options, signal, retryConfig: { retry: 0, noResponseRetries: 0 } }, done),
  };
  return untilAborted(send(file), signal);
}

/** Version 7 takes no signal, and does not give its request to the caller. */
async function sendWithoutSignal<File extends Sender, Answer>(
  file: File,
  signal: AbortSignal,
  send: (file: File) => Promise<Answer>,
): Promise<Answer> {
  const id = randomUUID();
  file.interceptors?.push({
    request: (options) => ({ ...options, headers: { ...options.headers, [idHeader]: id }, maxRetries: 0 }),
  });
  const watch = (message: unknown): void => {
    const { request } = message as { readonly request: ClientRequest };
    if (String(request.getHeader(idHeader)) === id) onAbort(signal, () => request.destroy());
  };
  subscribe(startedRequests, watch);
  try {
    return await send(file);
  } finally {
    unsubscribe(startedRequests, watch);
  }
}
