/**
 * Leader election over a database or object storage that you already have. It works for any number of processes, and
 * needs no open ports and no list of members.
 *
 * Begin with {@link createStoreElector}, with {@link runOnSchedule} for a cron job, or with {@link spread} to share
 * partitions. {@link raiseFence} uses the epoch as a fencing token, to protect your SQL data from split brain.
 *
 * @module interregnum/hosts/store
 */

export { joinMetrics } from "../metrics.ts";
export type { Address } from "../node/addresses.ts";
export type { Observer } from "../observer.ts";
export type {
  CallOptions,
  ElectionEvents,
  FullParticipant,
  Leader,
  LossReason,
  Participant,
  Reign,
  ReignWithEpoch,
  Work,
} from "../participant.ts";
export { HostError } from "../portable/error.ts";
export type { WarningOptions } from "../warnings.ts";
export {
  type AzureAnswer,
  type AzureBlob,
  type AzureBlobOptions,
  type AzureContainer,
  azureBlob,
} from "./adapters/azure-blob/azure-blob.ts";
export { type EtcdOptions, etcd } from "./adapters/etcd/etcd.ts";
export { type GcsBucket, type GcsOptions, gcs } from "./adapters/gcs/gcs.ts";
export {
  type KubernetesLease,
  type KubernetesLeases,
  type KubernetesOptions,
  kubernetes,
} from "./adapters/kubernetes/kubernetes.ts";
export { type MongoDatabase, type MongoOptions, mongodb } from "./adapters/mongodb/mongodb.ts";
export { type MysqlOptions, type MysqlPool, mysql } from "./adapters/mysql/mysql.ts";
export { mysqlTable } from "./adapters/mysql/mysql-sql.ts";
export {
  type PostgresAnswer,
  type PostgresOptions,
  type PostgresPool,
  type PostgresQuery,
  postgres,
} from "./adapters/postgres/postgres.ts";
export { type PostgresJsClient, postgresJs } from "./adapters/postgres/postgres-js.ts";
export { type PostgresTableOptions, postgresTable } from "./adapters/postgres/postgres-sql.ts";
export { type IoRedisClient, type NodeRedisClient, type RedisOptions, redis } from "./adapters/redis/redis.ts";
export { type S3Answer, type S3Objects, type S3Options, type S3Place, s3 } from "./adapters/s3/s3.ts";
export { type SqliteDatabase, type SqliteOptions, type SqliteStatement, sqlite } from "./adapters/sqlite/sqlite.ts";
export { type ZooKeeperOptions, zookeeper } from "./adapters/zookeeper/zookeeper.ts";
export { askToResign } from "./ask-to-resign.ts";
export type { BatchOptions, BatchStore, StoreWrite } from "./batch-store.ts";
export { gatherRequests } from "./batches.ts";
export { checkStore, type StoreCheckOptions } from "./check-store.ts";
export { createStoreElector } from "./create.ts";
export type { StoreElector } from "./elector.ts";
export type { Fence, Isolation } from "./fence/fence.ts";
export type { FencePool } from "./fence/pools.ts";
export { type FenceOptions, raiseFence } from "./fence/raise-fence.ts";
export { type MemoryStore, memoryStore } from "./memory-store.ts";
export { createStoreObserver } from "./observer.ts";
export { type LastRun, type NewJob, readLastRun } from "./once/last-run.ts";
export type { RunOnceFields, RunOnceOptions } from "./once/once-options.ts";
export { type JobRun, type RunOnceResult, runOnce } from "./once/run-once.ts";
export type { StoreElectorOptions, StoreObserverOptions } from "./options.ts";
export type { ScheduledJob } from "./schedule/options.ts";
export type { CatchUp } from "./schedule/plan.ts";
export type { ScheduledRun } from "./schedule/runner.ts";
export { runDue, runOnSchedule } from "./schedule/schedule.ts";
export type { SpreadOptions } from "./spread/options.ts";
export { type KeyWork, type Spread, spread } from "./spread/spread.ts";
export type { ElectionRecord, Store, StoredRecord } from "./store.ts";
