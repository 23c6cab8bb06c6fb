/**
 * Serves the requests of a store over copies of a client that has connections to several servers, or over that client.
 * Each part of the store has its own route, since its server can fail alone. The parts share the copies.
 */
import { HostError } from "../../portable/error.ts";
import { mostParts } from "../batches.ts";
import { type Copier, Copies } from "./copies.ts";
import { Route } from "./route.ts";

export class SpareClient<Client> {
  /** Has one warning, from the first time that the user's client served because a copy could not connect. */
  readonly warnings: Error[] = [];
  readonly #copier: Copier<Client>;
  readonly #copies: Copies<Client>;
  readonly #routes = new Map<string, Route<Client>>();

  constructor(original: Client, copier: Copier<Client>) {
    this.#copier = copier;
    this.#copies = new Copies(original, copier);
  }

  /** The route of a part. Ask for it each time: `close` ends all routes. */
  findRoute(part: string = ""): Route<Client> {
    const known = this.#routes.get(part);
    if (known !== undefined) return known;
    if (this.#routes.size >= mostParts) this.#forget(this.#routes.keys().next().value!);
    const route = new Route({
      copies: this.#copies,
      probe: (client) => this.#copier.probe(client, part),
      warn: (error) => this.#warn(error),
    });
    this.#routes.set(part, route);
    return route;
  }

  close(): void {
    for (const part of this.#routes.keys()) this.#forget(part);
    this.#copies.close();
  }

  #forget(part: string): void {
    this.#routes.get(part)!.close();
    this.#routes.delete(part);
  }

  #warn(error: unknown): void {
    const [cause] = this.#copier.describe(error).message.split("\n");
    this.warnings[0] ??= new HostError(
      "store",
      `a copy of the client cannot connect, so elections use the client itself, and a busy client can cost the lead: ${cause}\nCheck that the server runs, and accepts more connections with the same login.`,
    );
  }
}
