/** The parts of BullMQ and ioredis that are used here. Both are optional, so their own types may not be installed. */

/** Options of ioredis. */
export interface RedisOptions {
  readonly host: string;
  readonly port: number;
  readonly db: number;
  readonly username?: string;
  readonly password?: string;
  readonly tls?: { readonly servername?: string };
  readonly maxRetriesPerRequest?: null;
  readonly connectTimeout?: number;
  readonly lazyConnect?: boolean;
  readonly retryStrategy?: (times: number) => number | null;
}

/** A client of ioredis. */
export interface Redis {
  connect(): Promise<void>;
  ping(): Promise<string>;
  client(subcommand: "LIST"): Promise<string>;
  disconnect(): void;
  on(event: string, listener: (error: unknown) => void): unknown;
}

/** A job of a queue. `D` is its data, `P` its progress. */
export interface Job<D, P> {
  readonly id: string;
  readonly data: D;
  readonly progress: P | number;
  readonly returnvalue: string | null;
  readonly failedReason?: string;
  readonly finishedOn?: number;
  updateProgress(progress: P): Promise<void>;
  moveToWait(token?: string): Promise<unknown>;
  moveToDelayed(at: number, token?: string): Promise<void>;
  remove(): Promise<void>;
}

interface QueueOptions {
  readonly connection: Redis;
  readonly prefix: string;
}

interface JobOptions {
  readonly jobId: string;
  readonly attempts: number;
  readonly removeOnComplete: { readonly age: number };
  readonly removeOnFail: { readonly age: number };
}

/** A queue, for the side that adds jobs. */
export interface Queue<D, P> {
  addBulk(jobs: readonly { readonly name: string; readonly data: D; readonly opts: JobOptions }[]): Promise<unknown>;
  getJob(id: string): Promise<Job<D, P> | undefined>;
  on(event: "error", listener: (error: unknown) => void): unknown;
  close(): Promise<void>;
}

interface WorkerOptions extends QueueOptions {
  readonly name: string;
  readonly concurrency: number;
  readonly lockDuration: number;
  readonly stalledInterval: number;
  readonly maxStalledCount: number;
}

/** Takes jobs from a queue. */
export interface Worker {
  on(event: "error", listener: (error: unknown) => void): unknown;
  close(): Promise<void>;
}

/** The exports of BullMQ. */
export interface Bull {
  readonly Queue: new <D, P>(name: string, options: QueueOptions) => Queue<D, P>;
  readonly Worker: new <D, P>(
    name: string,
    work: (job: Job<D, P>, token?: string) => Promise<string>,
    options: WorkerOptions,
  ) => Worker;
  readonly DelayedError: new () => Error;
  readonly WaitingError: new () => Error;
  readonly UnrecoverableError: new (message: string) => Error;
}
