// The election of `votes.ts`, in which a process raises its term only after a majority has answered its poll. It has no
// known flaw.

import { isQuorum, type Model, send } from "../../../../spec/index.ts";
import { addSupport, askOthers, campaign, catchUp, type Election } from "./ballot-box.ts";
import votes from "./votes.ts";

const model: Model<Election> = {
  protocol: {
    ...votes.protocol,
    name: "prevote",
    step(cluster, voter, event) {
      if (event.type === "timeout" && event.timer === "election" && voter.role !== "leader")
        return askOthers(cluster, { ...voter, role: "polling" }, "Poll");
      if (event.type !== "receive") return votes.protocol.step(cluster, voter, event);
      const { type, term } = event.message;
      if (type === "Stale") return [catchUp(voter, term)];
      if (type === "Poll") {
        if (term < voter.term) return [voter, send(event.from, { type: "Stale", term: voter.term })];
        return voter.role === "leader" ? [voter] : [voter, send(event.from, { type: "Willing", term })];
      }
      if (type !== "Willing") return votes.protocol.step(cluster, voter, event);
      if (voter.role !== "polling" || term !== voter.term) return [voter];
      const counted = addSupport(cluster, voter, event.from);
      return isQuorum(cluster.processes, counted.support) ? campaign(cluster, counted) : [counted];
    },
  },
  claims: votes.claims,
};
export default model;
