/** The start of an elector, an observer or a `spread`, which its store may refuse. */
import { markFatal } from "../error.ts";
import type { Requests } from "./requests.ts";

interface Host {
  /** Sends the first request, and returns when the store has answered or failed. */
  begin(): Promise<void>;
  close(): Promise<void>;
  onError(error: unknown): void;
}

/**
 * Starts a host. A store that is down at first can refuse only later: the host then closes, with a fatal error.
 *
 * @throws the refusal of the store, after the host has closed
 */
export async function startHost(requests: Requests, host: Host): Promise<void> {
  let hasStarted = false;
  requests.onRefusal((refusal) => {
    if (!hasStarted) return;
    void host.close();
    host.onError(markFatal(refusal));
  });
  await host.begin();
  hasStarted = requests.refusal === null;
  if (hasStarted) return;
  await host.close();
  throw requests.refusal;
}
