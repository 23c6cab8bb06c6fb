// Process 1 leads, and so does each process that is asked to. Only a request gives two leaders.
import { atMostOneLeads, everythingBut } from "interregnum";

const protocol = {
  name: "asked",
  init: () => 1,
  durable: () => null,
  leadership: (_cluster, leader) => ({ leader }),
  timers: () => ({}),
  step: ({ self }, leader, event) => [event.type === "request" ? self : leader],
};
export default { protocol, requests: () => ["lead"], claims: [atMostOneLeads(everythingBut())] };
