/** One process of `spread`, with its setup as the only argument. It answers each message with a tally. */
import { type Store, spread } from "../../../store/index.ts";
import { endWithParent } from "../../end-with-parent.ts";
import { storeKinds } from "../servers/kinds.ts";

export interface SpreadSetup {
  readonly kind: string;
  readonly port: number;
  readonly keys: number;
}

/** The keys that a process owns now, the times of day of its call of `spread` and of its starts, and its counts. */
export interface SpreadTally {
  readonly owned: readonly string[];
  readonly begunMs: number;
  readonly startsMs: readonly number[];
  readonly reads: number;
  readonly writes: number;
}

const setup = JSON.parse(process.argv[2]!) as SpreadSetup;
const counts = { reads: 0, writes: 0 };
const startsMs: number[] = [];

endWithParent();

const { store: real } = await storeKinds.find(({ name }) => name === setup.kind)!.open(setup.port, "");
const store: Store = {
  ...real,
  read(...request) {
    counts.reads += 1;
    return real.read(...request);
  },
  write(...request) {
    counts.writes += 1;
    return real.write(...request);
  },
};
const keys = Array.from({ length: setup.keys }, (_, at) => `key-${at}`);
const begunMs = Date.now();
const shards = await spread({ store, name: `bench-${setup.keys}`, keys, onWarning() {} }, () =>
  startsMs.push(Date.now()),
);
const report = (): unknown =>
  process.send?.({ ...counts, begunMs, startsMs, owned: shards.owned } satisfies SpreadTally);
process.on("message", report);
process.on("SIGTERM", () => void shards.close().then(() => process.exit()));
report();
