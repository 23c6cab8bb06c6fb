import {
  type MessageFields,
  type MessageTest,
  messageTest,
  natural,
  oneOf,
  processName,
  record,
} from "../../messages.ts";
import type { Zookeeper } from "./vocabulary.ts";

const zxid = record({ epoch: natural, counter: natural });

/** Whether a value is a message of ZooKeeper's election. */
export const isZookeeperMessage: MessageTest<Zookeeper> = messageTest<Zookeeper>({
  notification: {
    state: oneOf("looking", "following", "leading"),
    round: natural,
    vote: record({ leader: processName, zxid, peerEpoch: natural }),
  },
  followerInfo: { acceptedEpoch: natural },
  leaderInfo: { epoch: natural },
  ackEpoch: { epoch: natural, currentEpoch: natural, zxid },
  newLeader: { epoch: natural, zxid },
  ack: { epoch: natural },
} satisfies MessageFields<Zookeeper>);
