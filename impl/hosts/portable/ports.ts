/** A transport between workers, frames or threads. */
import { HostError } from "./error.ts";
import { overMessages } from "./over-messages.ts";
import type { Transport } from "./transport.ts";

/** What the transport needs of a `MessagePort`. */
export interface Port {
  /** Sends a text to the other end. */
  postMessage(message: string): void;
  /** Calls the listener with each event that has a message as its `data`. */
  addEventListener(type: "message", listener: (event: object) => void): void;
  /** Ends these calls. */
  removeEventListener(type: "message", listener: (event: object) => void): void;
  /** Begins to deliver messages. */
  start?(): void;
}

/**
 * A transport over one `MessagePort` for each other process. The ports stay open when the elector is closed, so the
 * next elector of this process can use them.
 *
 * @param ports - by the name of the process at the other end. `createElector` throws if one is missing.
 */
export function overPorts(ports: Readonly<Record<string, Port>>): Transport {
  const transport = overMessages({
    send: (to, text) => (Object.hasOwn(ports, to) ? ports[to]!.postMessage(text) : undefined),
    listen(receive) {
      const all = Object.values(ports);
      const listener = (event: object): void => {
        if ("data" in event && typeof event.data === "string") receive(event.data);
      };
      for (const port of all) {
        port.addEventListener("message", listener);
        port.start?.();
      }
      return () => {
        for (const port of all) port.removeEventListener("message", listener);
      };
    },
  });
  return {
    ...transport,
    // A port has one owner.
    mayHaveTwin: false,
    listen(host) {
      const missing = host.others.filter((name) => typeof ports?.[name]?.postMessage !== "function");
      if (missing.length === 0) return transport.listen(host);
      const remedy = "Give one end of a MessageChannel for each other process, by its name.";
      throw new HostError("option", `overPorts: process ${host.name} has no port for ${missing.join(", ")}\n${remedy}`);
    },
  };
}
