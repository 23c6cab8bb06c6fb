/** The certificates of a process, and their renewal. */
import { createSecureContext } from "node:tls";
import { HostError } from "../portable/error.ts";
import { type Address, isLoopback } from "./addresses.ts";

/**
 * The certificate and key of a process, and the authority that it trusts, all in PEM.
 *
 * @remarks
 * If a certificate has extended key usages, they must include `serverAuth` and `clientAuth`. Every certificate of the
 * authority admits its process, even before the others list it.
 */
export interface Credentials {
  /**
   * It must name the process N: by `process-N` as its common name, or by a subject alternative name that is N,
   * `process-N`, or the host of its address if no other process has that host. Wildcards do not count.
   */
  readonly cert: string | Buffer;
  readonly key: string | Buffer;
  /** The authority that signed the certificates of all processes, and no others. */
  readonly ca: string | Buffer;
}

/**
 * Requires credentials, unless only this machine can reach the addresses.
 *
 * @throws HostError `insecure` if an address can be reached from other machines without credentials
 */
export function checkSecurity(addresses: readonly Address[], credentials: unknown, insecure: boolean): void {
  const distant = addresses.find((address) => !isLoopback(address));
  if (distant === undefined || credentials !== undefined || insecure) return;
  throw new HostError(
    "insecure",
    `${distant.host}:${distant.port} can be reached from other machines, and there are no credentials\nGive credentials, or say insecure: true where you trust everybody who can reach it.`,
  );
}

/** The credentials that are in use. A function is asked again for each connection. */
export class Renewal {
  readonly #read: () => Credentials;
  #current: Credentials;
  #text: string;

  /** @throws HostError `certificate` if TLS cannot use the credentials */
  constructor(given: Credentials | (() => Credentials)) {
    this.#read = typeof given === "function" ? given : () => given;
    try {
      this.#current = checkUsable(this.#read());
    } catch (error) {
      throw describeUnusable(error, "Give cert, key and ca in PEM format, and the key that belongs to cert.");
    }
    this.#text = joinParts(this.#current);
  }

  /**
   * The latest credentials that TLS can use: the same object as long as they have not changed. During a renewal, a file
   * may be missing, or the key may be newer than the certificate.
   */
  read(report: (error: HostError) => void = () => {}): Credentials {
    try {
      const next = this.#read();
      const text = joinParts(next);
      if (text !== this.#text) [this.#current, this.#text] = [checkUsable(next), text];
    } catch (error) {
      report(describeUnusable(error, "The earlier ones stay in use."));
    }
    return this.#current;
  }
}

function joinParts({ cert, key, ca }: Credentials): string {
  return [cert, key, ca].join("\n");
}

function checkUsable(credentials: Credentials): Credentials {
  if ("then" in credentials) throw new TypeError("they are a promise; read the files with readFileSync");
  const copy = { ...credentials };
  createSecureContext(copy);
  return copy;
}

function describeUnusable(cause: unknown, remedy: string): HostError {
  const why = cause instanceof Error ? cause.message : String(cause);
  return new HostError("certificate", `the credentials cannot be used: ${why}\n${remedy}`, { cause });
}
