/** What a store may cost while nothing changes. */
import { createStoreObserver, type Store, spread } from "../../store/index.ts";
import { type Election, later, until } from "./election.ts";
import type { TestProxy } from "./servers/proxy.ts";

/** Runs a leader, a follower, a spread and the observer of an unused name, until a lease passes without a login. */
export async function expectRest(election: Election, store: Store, proxy: TestProxy, tickMs: number): Promise<void> {
  const options = { store, name: election.name, tickMs, onError() {}, onWarning() {} };
  await election.findLeader([await election.join(store, { tickMs }), await election.join(store, { tickMs })]);
  const observer = await createStoreObserver({ ...options, name: `${election.name}-unused` });
  election.defer(() => observer.close());
  const shards = await spread({ ...options, keys: [0, 1] }, () => {});
  election.defer(() => shards.close());
  await until("the keys are owned", () => shards.owned.length === 2);
  // A client over HTTP opens connections until it has enough for its busiest moment.
  await until("no connection is opened for 7 ticks", async () => {
    const before = proxy.opened;
    await later(7 * tickMs);
    return proxy.opened === before;
  });
}
