/** Each store with a server: alone, and in each arrangement in which its client knows several servers. */
import { mongodbKinds } from "./kinds/mongodb.ts";
import { storeKinds } from "./kinds.ts";
import { etcdTopologies } from "./topologies/etcd.ts";
import { mongodbTopologies } from "./topologies/mongodb.ts";
import { postgresJsTopologies } from "./topologies/postgres-js.ts";
import { redisTopologies } from "./topologies/redis.ts";
import { zooKeeperTopologies } from "./topologies/zookeeper.ts";
import { describeSingleServer, type Topology } from "./topology.ts";

export const topologies: readonly Topology[] = [
  // MongoDB has its own single server, since its client needs other settings here.
  ...storeKinds.filter((kind) => kind.serve !== undefined && !mongodbKinds.includes(kind)).map(describeSingleServer),
  ...redisTopologies,
  ...mongodbTopologies,
  ...postgresJsTopologies,
  ...etcdTopologies,
  ...zooKeeperTopologies,
];
