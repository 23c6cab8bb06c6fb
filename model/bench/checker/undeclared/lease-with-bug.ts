// The election of `lease.ts`, in which a process votes at once after a restart. It may still be part of the majority
// behind a lease, so two processes can lead.

import { type Model, setTimer } from "../../../../spec/index.ts";
import type { Election } from "./ballot-box.ts";
import lease from "./lease.ts";

const model: Model<Election> = {
  protocol: {
    ...lease.protocol,
    name: "lease-with-bug",
    step: (cluster, voter, event) =>
      event.type === "start" ? [voter, setTimer("election")] : lease.protocol.step(cluster, voter, event),
  },
  claims: lease.claims,
};
export default model;
