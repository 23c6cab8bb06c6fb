/**
 * Several machines on one network, simulated on one machine. Each is a network namespace of Linux with its
 * own address, and a link to one switch. Requires the program `ip` and the right to create namespaces.
 */
import { type ChildProcess, execFileSync, spawn } from "node:child_process";

const ip = (...args: readonly string[]): void => void execFileSync("ip", args, { stdio: ["ignore", "ignore", "pipe"] });

/** Why namespaces cannot be created here; `null` if they can. */
export const missingNamespaces: string | null = ((): string | null => {
  const name = `interregnum-${process.pid}`;
  try {
    ip("netns", "add", name);
    ip("-n", name, "link", "add", "one", "type", "veth", "peer", "name", "two");
    return null;
  } catch (error) {
    return `no network namespace can be made: ${(error as Error).message.trim().split("\n").at(-1)}`;
  } finally {
    spawn("ip", ["netns", "del", name], { stdio: "ignore" }).on("error", () => {});
  }
})();

let networks = 0;

export class TestNetwork {
  readonly #prefix = `ir${process.pid}n${++networks}`;
  readonly #size: number;

  /** @param size - how many machines: at most 250. They are numbered from 1. */
  constructor(size: number) {
    this.#size = size;
    const hub = this.#machine(0);
    ip("netns", "add", hub);
    ip("-n", hub, "link", "add", "hub", "type", "bridge");
    ip("-n", hub, "link", "set", "hub", "up");
    for (let machine = 1; machine <= size; machine++) {
      const name = this.#machine(machine);
      ip("netns", "add", name);
      ip("-n", name, "link", "add", "eth0", "type", "veth", "peer", "name", `port${machine}`, "netns", hub);
      ip("-n", hub, "link", "set", `port${machine}`, "master", "hub", "up");
      ip("-n", name, "address", "add", `${this.address(machine)}/24`, "dev", "eth0");
      for (const device of ["lo", "eth0"]) ip("-n", name, "link", "set", device, "up");
    }
  }

  address(machine: number): string {
    return `10.99.0.${machine}`;
  }

  /** Runs a program from the sources on a machine, with a value as its argument. */
  run(machine: number, program: string, value: unknown): ChildProcess {
    const node = [process.execPath, "--import", "tsx", program, JSON.stringify(value)];
    const stdio = ["ignore", "ignore", "inherit", "ipc"] as const;
    return spawn("ip", ["netns", "exec", this.#machine(machine), ...node], { stdio: [...stdio] });
  }

  /** Makes the link of a machine drop everything. Neither end is notified. */
  darken(machine: number): void {
    ip("-n", this.#machine(0), "link", "set", `port${machine}`, "nomaster");
  }

  /** Makes the link of a machine work again. */
  lighten(machine: number): void {
    ip("-n", this.#machine(0), "link", "set", `port${machine}`, "master", "hub");
  }

  close(): void {
    for (let machine = 0; machine <= this.#size; machine++) ip("netns", "del", this.#machine(machine));
  }

  #machine(number: number): string {
    return `${this.#prefix}m${number}`;
  }
}
