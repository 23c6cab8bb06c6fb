// One vote per term, and heartbeats without answers. It has no known flaw.

import { everythingBut, type Model, oneLeaderPerEpoch, setTimer } from "../../../../spec/index.ts";
import {
  campaign,
  catchUp,
  countVote,
  durable,
  type Election,
  follow,
  init,
  leadership,
  sendHeartbeat,
  vote,
} from "./ballot-box.ts";

const model: Model<Election> = {
  protocol: {
    name: "votes",
    init,
    durable,
    leadership,
    timers: () => ({ election: [2, 3], heartbeat: 1 }),
    step(cluster, voter, event) {
      if (event.type === "start") return [voter, setTimer("election")];
      if (event.type === "timeout") {
        if (voter.role === "leader") return sendHeartbeat(cluster, voter);
        return event.timer === "election" ? campaign(cluster, voter) : [voter];
      }
      if (event.type !== "receive" || event.message.term < voter.term) return [voter];
      const current = catchUp(voter, event.message.term);
      if (event.message.type === "Request") return vote(current, event.from);
      if (event.message.type === "Grant") return countVote(cluster, current, event.from);
      return [follow(current), setTimer("election")];
    },
  },
  claims: [oneLeaderPerEpoch(everythingBut("amnesia", "lost write"))],
};
export default model;
