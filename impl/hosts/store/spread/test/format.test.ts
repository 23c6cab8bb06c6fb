/** `format-1.json` has the records of two processes with 240 keys and `firstEpoch: 70`. Later versions must read them. */
import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import type { StoredRecord } from "../../store.ts";
import { Fleet, listKeys } from "./fleet.ts";

const stored: Record<string, StoredRecord> = JSON.parse(
  readFileSync(new URL("format-1.json", import.meta.url), "utf8"),
);

test("A process reads the stored reports, waits for the stored leases, and continues the stored epochs", () =>
  Fleet.run(async (fleet) => {
    for (const [name, record] of Object.entries(stored))
      fleet.shelf.records.set(name, { ...record, version: "stored" });
    await fleet.join(1, { keys: listKeys(240), firstEpoch: 70 });
    await fleet.pass(5);
    expect(fleet.shares).toEqual([0]);
    await fleet.pass(3);
    expect([fleet.shares, fleet.codes]).toEqual([[240], []]);
    expect(new Set(fleet.starts.map(({ reign }) => reign.epoch))).toEqual(new Set([72]));
  }));
