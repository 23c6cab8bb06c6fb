/** Sends requests with the package `@kubernetes/client-node`, and explains their errors. */
import type { HostError } from "../../../portable/error.ts";
import { codeOf, describeFailure } from "../../adapter.ts";
import { ticksOfRequests } from "../../store.ts";
import { forgetConnections, type Route, reuseConnections } from "./kubernetes-connections.ts";

/** The parts of a `RequestContext` that are used. `setSignal` exists from version 1.4. */
interface Context extends Route {
  setSignal?(signal: AbortSignal): void;
  getAgent?(): Agent | undefined;
}

interface Agent {
  addRequest(request: Request, options: unknown): void;
}

interface Request {
  destroy(error: unknown): void;
  once(event: "close", listener: () => void): unknown;
}

/** Sends a request. After a failure, connections may be silent and certificates outdated, so both are replaced. */
export async function sendRequest<Answer>(
  api: object,
  signal: AbortSignal | undefined,
  send: (options: object | undefined) => Promise<Answer>,
): Promise<Answer> {
  // If this connection is silent, others may be too. The repetition in the next tick must not get one of them.
  const tickMs = (signal && ticksOfRequests.get(signal)) ?? 1_000;
  const overdue = setTimeout(() => forgetConnections(api), tickMs / 2);
  try {
    return await send(describeCall(api, signal));
  } catch (error) {
    const code = codeOf(error);
    if (code !== "404" && code !== "409") forgetConnections(api);
    if (code !== "401") throw error;
    // The server has done nothing. The certificate of the connection may have expired, and the client have a new one.
    return await send(describeCall(api, signal));
  } finally {
    clearTimeout(overdue);
  }
}

/**
 * The options for a call that closes its connection when `signal` aborts. The server then ends the request.
 * The client has no timeout, so each request that is given up would otherwise keep a socket.
 */
function describeCall(api: object, signal: AbortSignal | undefined): object | undefined {
  if (signal === undefined) return undefined;
  const pass = <T>(value: T): { toPromise(): Promise<T> } => ({ toPromise: async () => value });
  const pre = (context: Context): unknown => {
    signal.throwIfAborted();
    reuseConnections(api, context);
    const agent = context.getAgent?.();
    if (context.setSignal !== undefined) context.setSignal(signal);
    else if (typeof agent?.addRequest === "function") context.setAgent?.(watchAgent(agent, signal));
    return pass(context);
  };
  // Version 1.0 takes the options for the whole configuration, and ignores their middleware.
  const configuration = Object(api).api?.configuration as object | undefined;
  return { ...configuration, middleware: [{ pre, post: pass }], middlewareMergeStrategy: "append" };
}

/** The same agent, which ends this one request when `signal` aborts. */
function watchAgent(agent: Agent, signal: AbortSignal): Agent {
  const addRequest = (request: Request, options: unknown): void => {
    const abort = (): void => request.destroy(signal.reason);
    signal.addEventListener("abort", abort);
    request.once("close", () => signal.removeEventListener("abort", abort));
    agent.addRequest(request, options);
  };
  return Object.create(agent, { addRequest: { value: addRequest } });
}

/** The fields of a `Status` object that are used. */
interface Status {
  readonly message?: string;
  readonly details?: { readonly kind?: string };
}

/** The `Status` in an error of the client, which has it as an object or as text. */
export function findStatus(error: unknown): Status {
  const { body } = Object(error);
  try {
    return Object(typeof body === "string" ? JSON.parse(body) : body);
  } catch {
    return {};
  }
}

/** The message of the client has all headers of the answer, and they differ each time. */
export function describeKubernetesError(error: unknown, namespace: string): HostError {
  const code = codeOf(error);
  if (!/^\d{3}$/.test(code)) return describeFailure("Kubernetes", error);
  const { message = "" } = findStatus(error);
  const remedies: Readonly<Record<string, string>> = {
    401: "Check the token or the certificate of the client.",
    403: /terminat/.test(message)
      ? "Give another namespace."
      : `Allow get, create and update for leases in the group coordination.k8s.io, in the namespace ${namespace}.`,
    404: `Create the namespace ${namespace}, or correct the option namespace.`,
    429: "The API server limits the rate. Raise tickMs.",
  };
  const remedy = remedies[code] ?? (code.startsWith("4") ? "Check the admission policies for leases." : undefined);
  return describeFailure("Kubernetes", Object.assign(new Error(`${code} ${message}`), { code }), remedy);
}
