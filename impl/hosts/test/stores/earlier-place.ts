/** A rolling upgrade from version 0.1.0-6bd1388, whose record is in another place. */
import { expect } from "vitest";
import type { Store } from "../../store/index.ts";
import { type Election, later, until } from "./election.ts";

/** Replaces two processes. The election itself checks that two never lead at once, and that epochs rise. */
export async function upgradeTo(election: Election, earlier: () => Store, now: () => Store): Promise<void> {
  const old = [await election.join(earlier()), await election.join(earlier())];
  const first = await election.findLeader();
  const warnings: Error[] = [];
  const upgraded = await election.join(now(), { onWarning: (warning) => warnings.push(warning) });
  await until("it says why it waits", () => /where an earlier release kept its record/.test(warnings.join()));
  await first.elector.close();
  const second = await election.findLeader(old);
  await later(20 * election.tickMs);
  expect(upgraded.elector.reign).toBeNull();
  await second.elector.close();
  await election.findLeader([upgraded]);
  // From now on, the earlier place may belong to another program.
  await election.findLeader([await election.join(earlier(), { name: election.name })]);
  await upgraded.elector.close();
  await election.findLeader([await election.join(now())]);
}
