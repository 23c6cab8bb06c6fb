/** Gives the requests of elections their own sockets. A client of S3 has 50, and each download holds one. */
import { Agent } from "node:http";
import { Agent as SecureAgent } from "node:https";

/** The settings of a `NodeHttpHandler`. Later versions create the agent for plain HTTP when it is needed. */
interface Settings {
  readonly httpAgent?: unknown;
  readonly httpsAgent?: unknown;
  httpAgentProvider?(): Promise<unknown>;
}

interface Handler {
  readonly config?: Settings;
  readonly configProvider?: Promise<Settings>;
}

export class S3Sockets<Client extends object> {
  readonly #client: Client;
  /** The copy of each agent of the client. */
  readonly #agents = new Map<unknown, Agent>();

  constructor(client: Client) {
    this.#client = client;
  }

  /** The user's client, with its credentials and middleware, but other agents. An unknown handler is kept. */
  async open(): Promise<Client> {
    const { config } = this.#client as { readonly config?: { readonly requestHandler?: Handler } };
    const handler = config?.requestHandler;
    const settings = handler?.config ?? (await handler?.configProvider);
    if (settings?.httpsAgent === undefined) return this.#client;
    const httpAgent = this.#copy(settings.httpAgent ?? (await settings.httpAgentProvider?.()));
    const own = { ...settings, httpAgent, httpsAgent: this.#copy(settings.httpsAgent) };
    const requestHandler: unknown = Object.create(handler!, { config: { value: own, writable: true } });
    return Object.create(this.#client, { config: { value: { ...config, requestHandler } } });
  }

  /** Closes the idle sockets, and the others after their requests. The next request opens a new one. */
  close(): void {
    for (const agent of this.#agents.values()) {
      agent.maxFreeSockets = 0;
      for (const socket of Object.values(agent.freeSockets).flat()) socket?.destroy();
    }
    this.#agents.clear();
  }

  /** An agent of another class, such as one for a proxy, cannot be copied. */
  #copy(agent: unknown): unknown {
    const Class = [Agent, SecureAgent].find((each) => Object(agent).constructor === each);
    if (Class === undefined || Object.hasOwn(agent as object, "createConnection")) return agent;
    // Each election limits its own requests. A limit here would let renewals queue until their leases run out.
    const limits = { maxSockets: Number.POSITIVE_INFINITY, maxTotalSockets: Number.POSITIVE_INFINITY };
    if (!this.#agents.has(agent)) this.#agents.set(agent, new Class({ ...Object(agent).options, ...limits }));
    return this.#agents.get(agent);
  }
}
