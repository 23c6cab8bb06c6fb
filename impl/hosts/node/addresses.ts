import { HostError } from "../portable/error.ts";

/** The address on which a process listens. */
export interface Address {
  readonly host: string;
  readonly port: number;
}

/**
 * Reads an address, such as `127.0.0.1:7001` or `[::1]:7001`.
 *
 * @param whose - for the error, such as `process 1`
 * @throws HostError `address`
 */
export function addressOf(text: string, whose: string): Address {
  const address = parseAddress(text);
  if (address === null) {
    // The login or the query of a URL may be a secret.
    const shown = /[@?]/.test(text) ? "a URL" : `“${text}”`;
    const remedy = "Write host:port, such as 127.0.0.1:7001 or [::1]:7001.";
    throw new HostError("address", `the address of ${whose} is ${shown}\n${remedy}`);
  }
  return address;
}

/** The address in a text; `null` if there is none. */
export function parseAddress(text: string): Address | null {
  const [, six, four, digits] = /^(?:\[([^\]]+)\]|([^:[\]]+)):(\d{1,5})$/.exec(text) ?? [];
  const host = six ?? four;
  const port = Number(digits);
  return host === undefined || port < 1 || port > 65_535 ? null : { host, port };
}

/** Whether an address can only be reached from this machine. */
export function isLoopback({ host }: Address): boolean {
  return host === "localhost" || host === "::1" || /^127(\.\d{1,3}){3}$/.test(host);
}
