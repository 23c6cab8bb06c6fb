import type { Protocol } from "../../../spec/protocol.ts";

/** If a protocol throws, it is broken, and `broke` gets the error. A wrong request is the error of its caller. */
export function guardProtocol(protocol: Protocol, broke: (error: unknown) => void): Protocol {
  const step: Protocol["step"] = (cluster, state, event) => {
    try {
      return protocol.step(cluster, state, event);
    } catch (error) {
      if (event.type === "request") throw error;
      broke(error);
      return [state];
    }
  };
  return {
    name: protocol.name,
    step,
    init: protocol.init.bind(protocol),
    durable: protocol.durable.bind(protocol),
    leadership: protocol.leadership.bind(protocol),
    timers: protocol.timers.bind(protocol),
    ...(protocol.hostRequirements && { hostRequirements: protocol.hostRequirements.bind(protocol) }),
  };
}
