/** Earlier names of public types. Programs that use them keep working. */
import type { SharedMemory } from "../explicit/workers/shared-memory.ts";
import type { Workers, WorkerTask } from "../explicit/workers/start.ts";
import type { JobOptions } from "./options.ts";

/**
 * An earlier name of {@link Workers}.
 *
 * @deprecated Use `Workers`.
 */
export type Crew = Workers;

/**
 * An earlier name of {@link WorkerTask}.
 *
 * @deprecated Use `WorkerTask`.
 */
export type Assignment = WorkerTask;

/**
 * An earlier name of {@link SharedMemory}.
 *
 * @deprecated Use `SharedMemory`.
 */
export type TeamMemory = SharedMemory;

/**
 * An earlier name of {@link JobOptions}.
 *
 * @deprecated Use `JobOptions`.
 */
export type MissionOptions = JobOptions;
