/** Reads the pinned results of the catalogue. `catalogue.test.ts` checks and records them. They are not packed. */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { packageRoot } from "../package-root.ts";
import type { Pin } from "./entry.ts";
import type { Recovery } from "./recoveries.ts";

/** The pinned results of the search for an entry's recovery. */
export interface RecoveryPin extends Pick<Pin, "states" | "cut" | "verdicts"> {
  readonly recovery: Recovery;
}

/** The file of {@link pinned}. */
export const pinnedFile: string = join(packageRoot(), "model/catalogue/pinned.json");

/** The file of {@link pinnedRecoveries}. */
export const recoveriesFile: string = join(packageRoot(), "model/catalogue/recoveries.json");

/** The counts and verdicts of each entry, by its id. */
export const pinned: Readonly<Record<string, Pin>> = JSON.parse(readFileSync(pinnedFile, "utf8"));

/** Whether each entry of the matrix recovers, by its id. */
export const pinnedRecoveries: Readonly<Record<string, RecoveryPin>> = JSON.parse(readFileSync(recoveriesFile, "utf8"));
