/** The reducers that the exhibits change. */
import type { Place } from "../exhibit.ts";

export const raftPlace: Place = { algorithm: "raft", file: "impl/algorithms/raft/raft.ts", protocol: "raft" };
export const raftProductionPlace: Place = {
  algorithm: "raft-production",
  file: "impl/algorithms/raft-production/production.ts",
  protocol: "raftProduction",
};
export const bullyPlace: Place = { algorithm: "bully", file: "impl/algorithms/bully/bully.ts", protocol: "bully" };
export const tokenRingPlace: Place = {
  algorithm: "token-ring",
  file: "impl/algorithms/token-ring/token-ring.ts",
  protocol: "tokenRing",
};
export const changRobertsPlace: Place = {
  algorithm: "chang-roberts",
  file: "impl/algorithms/chang-roberts/chang-roberts.ts",
  protocol: "changRoberts",
};

/** A file of the reducer of Raft with its log. There is one for each part of the paper. */
export const raftLogPlace = (part: string): Place => ({
  algorithm: "raft-log",
  file: `impl/algorithms/raft-log/${part}.ts`,
  protocol: "raftLog",
  exportedBy: "impl/algorithms/raft-log/raft-log.ts",
});
export const synodPlace: Place = { algorithm: "synod", file: "impl/algorithms/synod/synod.ts", protocol: "synod" };
export const omniPaxosPlace: Place = {
  algorithm: "omni-paxos",
  file: "impl/algorithms/omni-paxos/omni-paxos.ts",
  protocol: "omniPaxos",
};
export const viewstampedPlace = (part: string): Place => ({
  algorithm: "viewstamped",
  file: `impl/algorithms/viewstamped/${part}.ts`,
  protocol: "viewstamped",
  exportedBy: "impl/algorithms/viewstamped/viewstamped.ts",
});
export const zookeeperPlace: Place = {
  algorithm: "zookeeper",
  file: "impl/algorithms/zookeeper/zookeeper.ts",
  protocol: "zookeeper",
};
export const zookeeperDiscoveryPlace: Place = {
  algorithm: "zookeeper",
  file: "impl/algorithms/zookeeper/discovery.ts",
  protocol: "zookeeper",
  exportedBy: "impl/algorithms/zookeeper/zookeeper.ts",
};
export const recordLeasePlace: Place = {
  algorithm: "record-lease",
  file: "impl/algorithms/record-lease/record-lease.ts",
  protocol: "recordLease",
};
export const recordCandidatePlace: Place = {
  algorithm: "record-lease",
  file: "impl/algorithms/record-lease/candidate.ts",
  protocol: "recordLease",
  exportedBy: "impl/algorithms/record-lease/record-lease.ts",
};
export const stollerPlace: Place = {
  algorithm: "stoller",
  file: "impl/algorithms/stoller/stoller.ts",
  protocol: "stoller",
};
export const invitationPlace: Place = {
  algorithm: "invitation",
  file: "impl/algorithms/invitation/invitation.ts",
  protocol: "invitation",
};
