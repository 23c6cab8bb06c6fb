// One vote per term, with a lease. A process that has voted or answered a heartbeat refuses to vote for three ticks, and
// so does one that has just started. A leader steps down unless a majority has answered its last heartbeat. It has no
// known flaw.

import type { Cluster, Model, ProcessId, Step } from "../../../../spec/index.ts";
import { atMostOneLeads, everythingBut, isQuorum, send, setTimer } from "../../../../spec/index.ts";
import {
  addSupport,
  campaign,
  catchUp,
  countVote,
  durable,
  type Election,
  follow,
  init,
  leadership,
  sendHeartbeat,
  type Voter,
  vote,
} from "./ballot-box.ts";

/** The same step, after which the process refuses to vote for a while. */
function bind([voter, ...effects]: Step<Election>): Step<Election> {
  return [{ ...voter, isBound: true }, ...effects, setTimer("bond")];
}

function expire(cluster: Cluster<Election>, voter: Voter, timer: string): Step<Election> {
  if (timer === "bond") return [{ ...voter, isBound: false }];
  if (timer === "election") return campaign(cluster, voter);
  if (voter.role !== "leader") return [voter];
  return isQuorum(cluster.processes, voter.support)
    ? sendHeartbeat(cluster, voter)
    : [follow(voter), setTimer("election")];
}

function receive(
  cluster: Cluster<Election>,
  voter: Voter,
  from: ProcessId,
  { type, term }: Election["Message"],
): Step<Election> {
  if (term < voter.term) return type === "Heartbeat" ? [voter, send(from, { type: "Ack", term: voter.term })] : [voter];
  if (type === "Request" && (voter.isBound || voter.role === "leader")) return [voter];
  const current = catchUp(voter, term);
  if (type === "Request") return current.hasVoted ? [current] : bind(vote(current, from));
  if (type === "Grant") return countVote(cluster, current, from);
  if (type === "Heartbeat") return bind([follow(current), send(from, { type: "Ack", term }), setTimer("election")]);
  return [current.role === "leader" ? addSupport(cluster, current, from) : current];
}

const model: Model<Election> = {
  protocol: {
    name: "lease",
    init,
    durable,
    leadership,
    timers: () => ({ election: [4, 5], heartbeat: 1, bond: 3 }),
    step(cluster, voter, event) {
      if (event.type === "start") return bind([voter, setTimer("election")]);
      if (event.type === "timeout") return expire(cluster, voter, event.timer);
      return event.type === "receive" ? receive(cluster, voter, event.from, event.message) : [voter];
    },
  },
  claims: [atMostOneLeads(everythingBut("asynchrony", "pause", "fast clock", "amnesia", "lost write"))],
};
export default model;
