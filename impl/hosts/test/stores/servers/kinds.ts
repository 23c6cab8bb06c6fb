/** All stores with an adapter in interregnum, each with its real client, and with a server if it needs one. */
import { missingProgram, type StoreKind } from "./kind.ts";
import { azureBlobKinds } from "./kinds/azure-blob.ts";
import { etcdKinds } from "./kinds/etcd.ts";
import { gcsKinds } from "./kinds/gcs.ts";
import { kubernetesKinds } from "./kinds/kubernetes.ts";
import { mongodbKinds } from "./kinds/mongodb.ts";
import { mysqlKinds } from "./kinds/mysql.ts";
import { postgresKinds } from "./kinds/postgres.ts";
import { postgresJsKinds } from "./kinds/postgres-js.ts";
import { redisKinds } from "./kinds/redis.ts";
import { s3Kinds } from "./kinds/s3.ts";
import { sqliteKinds } from "./kinds/sqlite.ts";
import { zooKeeperKinds } from "./kinds/zookeeper.ts";

export { client, clientsFolder, type StoreKind, testDirectory } from "./kind.ts";

/** Why PostgreSQL cannot be tested here; `null` if it can. */
export const missingPostgres: string | null = missingProgram("postgres");

export const storeKinds: readonly StoreKind[] = [
  ...postgresKinds,
  ...redisKinds,
  ...sqliteKinds,
  ...etcdKinds,
  ...zooKeeperKinds,
  ...kubernetesKinds,
  ...mysqlKinds,
  ...mongodbKinds,
  ...postgresJsKinds,
  ...s3Kinds,
  ...azureBlobKinds,
  ...gcsKinds,
];
