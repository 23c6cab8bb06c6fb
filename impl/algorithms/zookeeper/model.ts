/**
 * The model of ZooKeeper's fast leader election for the model checker: the protocol and its claims.
 *
 * @module interregnum/zookeeper/model
 */

import { zookeeperClaims } from "../../../spec/algorithms/zookeeper/claims.ts";
import { isZookeeperMessage } from "../../../spec/algorithms/zookeeper/messages.ts";
import { noTransaction, type Zookeeper } from "../../../spec/algorithms/zookeeper/vocabulary.ts";
import type { Model } from "../../../spec/model.ts";
import { zookeeperEpochs } from "./epochs.ts";
import { zookeeper, zookeeperDefaults } from "./zookeeper.ts";

export {
  acceptedEpochsNeverGoBack,
  atMostOneZookeeperLeads,
  currentEpochsWereAccepted,
  everybodyFindsTheLeader,
  leadersAreFollowed,
  leadersAreMostRecent,
  leadersStayInTheirRound,
  oneLeaderPerZookeeperEpoch,
  zookeeperClaims,
  zookeeperFollowersAgree,
} from "../../../spec/algorithms/zookeeper/claims.ts";

/**
 * ZooKeeper's fast leader election with its claims.
 *
 * @remarks
 * All logs are empty by default. If a scenario has a budget for requests, any log may grow by a
 * transaction from before the first election. Processes are not interchangeable: if logs are equal,
 * the process with the highest number wins.
 */
export const zookeeperModel: Model<Zookeeper> = {
  protocol: zookeeper,
  claims: zookeeperClaims,
  isMessage: isZookeeperMessage,
  parameters: zookeeperDefaults,
  bounds: { epoch: ({ acceptedEpoch }) => acceptedEpoch, round: ({ round }) => round },
  requests: (process, { parameters }) => {
    const { epoch, counter } = parameters.log[process] ?? noTransaction;
    return [{ type: "logged", zxid: { epoch, counter: counter + 1 } }];
  },
  epochs: zookeeperEpochs,
};
