/** The order of logs and votes. */
import type { ZookeeperDurable, ZookeeperVote, Zxid } from "./vocabulary.ts";

/** Whether a vote is better than another one: by epoch, then by transaction, then by the number of the process. */
export function isBetterVote(vote: ZookeeperVote, other: ZookeeperVote): boolean {
  return isGreater(
    [vote.peerEpoch, vote.zxid.epoch, vote.zxid.counter, vote.leader],
    [other.peerEpoch, other.zxid.epoch, other.zxid.counter, other.leader],
  );
}

/** Whether two votes are for the same process with the same log. */
export function isSameVote(vote: ZookeeperVote, other: ZookeeperVote): boolean {
  return !isBetterVote(vote, other) && !isBetterVote(other, vote);
}

/** Whether the log of one process is more recent than that of another: by current epoch, then by transaction. */
export function isMoreRecent(log: Omit<ZookeeperDurable, "acceptedEpoch">, other: typeof log): boolean {
  return isGreater(
    [log.currentEpoch, log.zxid.epoch, log.zxid.counter],
    [other.currentEpoch, other.zxid.epoch, other.zxid.counter],
  );
}

/** Whether a transaction comes after another one. */
export function isLater(zxid: Zxid, other: Zxid): boolean {
  return isGreater([zxid.epoch, zxid.counter], [other.epoch, other.counter]);
}

/** Whether two transaction ids are the same. */
export function isSameZxid(zxid: Zxid, other: Zxid): boolean {
  return zxid.epoch === other.epoch && zxid.counter === other.counter;
}

/** Whether the first number in which two lists differ is greater in the first one. */
function isGreater(numbers: readonly number[], others: readonly number[]): boolean {
  const first = numbers.findIndex((number, i) => number !== others[i]);
  return first >= 0 && numbers[first]! > others[first]!;
}
