/** The addresses in the options of a process, and those that it has learned from the others. */
import type { AddressBook } from "../portable/services.ts";
import { type Address, isLoopback, parseAddress } from "./addresses.ts";

export class TcpAddressBook implements AddressBook {
  readonly listed: ReadonlyMap<string, Address>;
  readonly #learned = new Map<string, Address>();
  readonly #allowsOtherMachines: boolean;

  /** @param allowsOtherMachines - whether the process has credentials, or the option `insecure` */
  constructor(listed: ReadonlyMap<string, Address>, allowsOtherMachines: boolean) {
    this.listed = listed;
    this.#allowsOtherMachines = allowsOtherMachines;
  }

  find(name: string): string | null {
    const address = this.listWith(name).get(name);
    if (address === undefined) return null;
    const { host, port } = address;
    return host.includes(":") ? `[${host}]:${port}` : `${host}:${port}`;
  }

  learn(name: string, text: string | null): boolean {
    const address = parseAddress(text ?? "");
    if (address === null || !(this.#allowsOtherMachines || isLoopback(address))) return false;
    this.#learned.set(name, address);
    return true;
  }

  /** The listed addresses, and that of this process. Other learned ones must not change which certificates are valid. */
  listWith(name: string): ReadonlyMap<string, Address> {
    const learned = this.#learned.get(name);
    return learned === undefined ? this.listed : new Map([[name, learned], ...this.listed]);
  }
}
