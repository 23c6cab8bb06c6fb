import type {
  Zookeeper,
  ZookeeperMessage,
  ZookeeperState,
  ZookeeperVote,
} from "../../../spec/algorithms/zookeeper/vocabulary.ts";
import type { Epochs } from "../../../spec/epochs.ts";

/**
 * Where epochs occur in ZooKeeper's election.
 *
 * @remarks
 * Rounds are not epochs: a process that restarts begins with the first round. The epochs in
 * transaction ids are not shifted, since they are compared only with each other.
 */
export const zookeeperEpochs: Epochs<Zookeeper> = {
  state(state, shift): ZookeeperState {
    const known = {
      acceptedEpoch: shift(state.acceptedEpoch),
      currentEpoch: shift(state.currentEpoch),
      vote: ofVote(state.vote, shift),
    };
    switch (state.role) {
      case "looking":
        return { ...state, ...known, settled: state.settled.map((one) => ofVote(one, shift)) };
      case "following":
        return { ...state, ...known };
      case "leading":
        return { ...state, ...known, epoch: shift(state.epoch) };
    }
  },
  message(message, shift): ZookeeperMessage {
    switch (message.type) {
      case "notification":
        return { ...message, vote: ofVote(message.vote, shift) };
      case "followerInfo":
        return { ...message, acceptedEpoch: shift(message.acceptedEpoch) };
      case "ackEpoch":
        return { ...message, epoch: shift(message.epoch), currentEpoch: shift(message.currentEpoch) };
      default:
        return { ...message, epoch: shift(message.epoch) };
    }
  },
  durable: (durable, shift) => ({
    ...durable,
    acceptedEpoch: shift(durable.acceptedEpoch),
    currentEpoch: shift(durable.currentEpoch),
  }),
  saturation: 2,
};

function ofVote<T extends Pick<ZookeeperVote, "peerEpoch">>(vote: T, shift: (epoch: number) => number): T {
  return { ...vote, peerEpoch: shift(vote.peerEpoch) };
}
