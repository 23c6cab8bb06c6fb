/**
 * ZooKeeper's fast leader election: the most recent log wins, and a quorum accepts each epoch.
 *
 * @module interregnum/zookeeper
 */
export { isZookeeperMessage } from "../../../spec/algorithms/zookeeper/messages.ts";
export {
  isBetterVote,
  isLater,
  isMoreRecent,
  isSameVote,
  isSameZxid,
} from "../../../spec/algorithms/zookeeper/order.ts";
export {
  type Ack,
  type AckEpoch,
  type FollowerInfo,
  type LeaderInfo,
  type Logged,
  type NewLeader,
  type Notification,
  noTransaction,
  type Settled,
  type Zookeeper,
  type ZookeeperDurable,
  type ZookeeperFollowing,
  type ZookeeperLeading,
  type ZookeeperLooking,
  type ZookeeperMessage,
  type ZookeeperParameters,
  type ZookeeperState,
  type ZookeeperVote,
  type Zxid,
} from "../../../spec/algorithms/zookeeper/vocabulary.ts";
export { zookeeper } from "./zookeeper.ts";
