/** Checks the messages of Raft with agreed voters when they arrive from the network. */
import { isRaftProductionMessage } from "../../../spec/algorithms/raft-production/messages.ts";
import { type Field, messageTest, natural, nullOr, record } from "../../../spec/messages.ts";
import type { Cluster } from "../../../spec/vocabulary.ts";
import type { Voters, VotersMessage } from "./vocabulary.ts";

const ascendingList: Field = (value) =>
  Array.isArray(value) &&
  value.length > 0 &&
  value.every((process, index) => Number.isSafeInteger(process) && process > (value[index - 1] ?? 0));
const identity: Field = (value) => typeof value === "string" && value.length <= 100;
const roster = record({ identity: nullOr(identity), voters: ascendingList, term: natural, version: natural });
const isReport = record({ roster: nullOr(roster), wish: ascendingList, floor: natural });
const isGreeting = messageTest({ Hello: {}, HelloResponse: {} });

/** Whether a value is a message with a report. */
export function isVotersMessage(cluster: Cluster<Voters>, value: unknown): value is VotersMessage {
  const { report, ...message } = Object(value);
  if (!isReport(report, cluster)) return false;
  const ofRaft = { ...cluster, parameters: cluster.parameters.raft };
  return isRaftProductionMessage(ofRaft, message) || isGreeting(cluster, message);
}
