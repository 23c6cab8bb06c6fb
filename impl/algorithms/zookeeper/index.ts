/**
 * ZooKeeper's fast leader election: the most recent log wins, and a quorum accepts each epoch.
 *
 * @module interregnum/zookeeper
 */
export * from "../../../spec/algorithms/zookeeper/messages.ts";
export * from "../../../spec/algorithms/zookeeper/order.ts";
export * from "../../../spec/algorithms/zookeeper/vocabulary.ts";
export { zookeeper } from "./zookeeper.ts";
