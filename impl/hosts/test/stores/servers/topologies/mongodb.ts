import { mongodb } from "../../../../store/index.ts";
import { until } from "../../election.ts";
import { askMongodb, mongodbKinds, occupyMongoClient, openMongoClient } from "../kinds/mongodb.ts";
import { startMongodb } from "../mongodb.ts";
import { type Deployment, describeSingleServer, type Topology, type TopologyClient } from "../topology.ts";

const single = describeSingleServer(mongodbKinds[0]!);

async function stepUp(port: number): Promise<void> {
  await until("it is the primary", async () => {
    await askMongodb(port, { replSetStepUp: 1 }, "admin").catch(() => {});
    return (await askMongodb<{ isWritablePrimary: boolean }>(port, { hello: 1 }, "admin")).isWritablePrimary;
  });
}

async function startReplicaSet(): Promise<Deployment> {
  const [listed, next, third] = await Promise.all([startMongodb("set"), startMongodb("set"), startMongodb("set")]);
  const servers = [listed, next, third];
  const members = servers.map(({ port }, _id) => ({ _id, host: `127.0.0.1:${port}` }));
  await askMongodb(listed.port, { replSetInitiate: { _id: "set", members } }, "admin");
  await stepUp(listed.port);
  await askMongodb(listed.port, { insert: "data", documents: [{}], writeConcern: { w: 3 } });
  return { servers, failOver: () => listed.kill().then(() => stepUp(next.port)) };
}

/**
 * The user's client waits `connectTimeoutMS` for a silent server, also after its `close`. So its own connections get a
 * short limit. A copy then finds the default among the options.
 */
async function open([port]: readonly number[]): Promise<TopologyClient> {
  const own = await openMongoClient(port!, { maxPoolSize: 2, connectTimeoutMS: 2_000 });
  const write = (): Promise<unknown> => own.db().command({ insert: "data", documents: [{}] });
  await until("the client has found its servers", () => write().catch(() => false));
  Object(own).options.connectTimeoutMS = 30_000;
  return { store: mongodb(own.db()), close: () => own.close(), write, occupy: () => occupyMongoClient(own) };
}

export const mongodbTopologies: readonly Topology[] = [
  { ...single, open },
  { name: "A replica set of MongoDB with mongodb", missing: single.missing, start: startReplicaSet, open },
];
