/** One process with many elections, with its setup as the only argument. It answers each message with a tally. */
import { createStoreElector } from "../../../store/index.ts";
import { endWithParent } from "../../end-with-parent.ts";
import { storeKinds } from "../servers/kinds.ts";

/** The store, its port, and the number of elections. */
export interface ManySetup {
  readonly kind: string;
  readonly port: number;
  readonly elections: number;
  readonly tickMs: number;
}

/** The elections that a process leads now, and its counts since the start. */
export interface Tally {
  readonly led: readonly number[];
  readonly lost: number;
  readonly errors: number;
  readonly processorMs: number;
}

const { kind, port, elections, tickMs } = JSON.parse(process.argv[2]!) as ManySetup;
const counts = { lost: 0, errors: 0 };

endWithParent();

const { store } = await storeKinds.find(({ name }) => name === kind)!.open(port, "");
const electors = await Promise.all(
  Array.from({ length: elections }, async (_, index) => {
    // Elections begin at different moments of a tick, as those of tenants do.
    await new Promise((resolve) => setTimeout(resolve, 1_000 * Math.random()));
    const elector = await createStoreElector({
      store,
      name: `${elections}-${index}`,
      tickMs,
      onError: () => counts.errors++,
    });
    elector.on("lost", () => counts.lost++);
    return elector;
  }),
);
const report = (): void => {
  const { user, system } = process.cpuUsage();
  const led = electors.flatMap(({ reign }, index) => (reign === null ? [] : [index]));
  process.send?.({ ...counts, led, processorMs: (user + system) / 1_000 } satisfies Tally);
};
process.on("message", report);
report();
