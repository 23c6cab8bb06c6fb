/** Reads and writes the records of seats, and measures how long each has kept its version. */
import { randomUUID } from "node:crypto";
import { hostTime } from "../../portable/time.ts";
import type { Records } from "./records.ts";
import type { Place } from "./reducer/seat.ts";
import { mostSeats, type SeenSeat } from "./reducer/vocabulary.ts";

/** As in an election, a tenure outlasts two lost renewals, and ends two ticks before the lease. */
export const tenureTicks = 4;
export const leaseTicks = 6;

/** A version of a seat, when this process first saw it, and how long its holder asks the others to wait. */
interface Watch {
  readonly version: string | null;
  readonly sinceMs: number;
  readonly leaseMs: number;
}

/**
 * The epoch of a seat is 1, or the time of day at which its lease was ended, in tenths of a second. That is only a hint
 * for new processes, so a wrong clock does no harm.
 */
function stampNow(): number {
  return 2 + (Math.floor(Math.abs(hostTime.wallMs()) / 100) % 1e9);
}

export class Seats {
  /** Whether a seat was read whose lease had expired less than five leases before. */
  hasSeenEviction = false;
  readonly #records: Records;
  readonly #label: string;
  readonly #leaseMs: number;
  readonly #identity: string = randomUUID();
  readonly #watches: Map<number, Watch> = new Map();
  #leases = 0;
  /** The number of seats that the last survey has found. */
  #count = 0;

  constructor(records: Records, label: string, tickMs: number) {
    this.#records = records;
    // The label is only there for people who look into the store.
    this.#label = label.slice(0, 200).replace(/[\0\p{Surrogate}]/gu, "");
    this.#leaseMs = leaseTicks * tickMs;
  }

  /** A name that no lease has had. */
  drawLease(): string {
    this.#leases += 1;
    return `${this.#identity}.${this.#leases}`;
  }

  /** Starts all measurements again. After an outage, the others need time to renew their leases, too. */
  forget(): void {
    this.#watches.clear();
  }

  /** Writes a lease, or frees the seat. The result is that of `writeRecord`. */
  write({ seat, over }: Place, lease: string | null): Promise<string | null | undefined> {
    const holder = lease === null ? null : `seat ${lease} ${this.#label}`;
    return this.#records.writeRecord(this.#locate(seat), { epoch: 1, holder, leaseMs: this.#leaseMs }, over);
  }

  /** Frees the seat of a process whose lease has expired. */
  evict({ seat, over }: Place): Promise<string | null | undefined> {
    return this.#records.writeRecord(
      this.#locate(seat),
      { epoch: stampNow(), holder: null, leaseMs: this.#leaseMs },
      over,
    );
  }

  /** Returns `undefined` if there was no answer. */
  async read(seat: number): Promise<SeenSeat | undefined> {
    const askedMs = hostTime.steadyMs();
    const record = await this.#records.readRecord(this.#locate(seat));
    if (record === undefined) return undefined;
    const { holder = null, version = null, epoch = 1 } = record ?? {};
    const lease = holder === null ? null : /^seat ([\da-f-]{36}\.\d+) /.exec(holder)?.[1];
    if (lease === undefined) return this.#records.reportForeign(this.#locate(seat));
    this.hasSeenEviction ||= epoch > 1 && 100 * Math.abs(stampNow() - epoch) < 5 * this.#leaseMs;
    const before = this.#watches.get(seat);
    if (before?.version !== version) {
      const leaseMs = record?.leaseMs ?? Math.max(this.#leaseMs, before?.leaseMs ?? 0);
      this.#watches.set(seat, { version, sinceMs: hostTime.steadyMs(), leaseMs });
    }
    const { sinceMs, leaseMs } = this.#watches.get(seat)!;
    const ageMs = askedMs - sinceMs;
    const age = ageMs >= leaseMs ? "expired" : ageMs >= leaseMs / 4 ? "quiet" : "fresh";
    return { seat, lease, version, isOwn: lease?.startsWith(this.#identity) === true, age };
  }

  /** The milliseconds until the next of these leases expires, unless it is renewed. */
  measureToExpiry(seats: readonly SeenSeat[]): number {
    const quiet = seats.filter(({ lease, age }) => lease !== null && age === "quiet");
    const watches = quiet.flatMap(({ seat }) => this.#watches.get(seat) ?? []);
    return Math.min(...watches.map(({ sinceMs, leaseMs }) => sinceMs + leaseMs)) - hostTime.steadyMs();
  }

  /** Reads at least this many seats, and then more and more at a time, until the last one has no record. */
  async survey(least: number): Promise<readonly SeenSeat[]> {
    const answers: (SeenSeat | undefined)[] = [];
    let length = Math.max(least, this.#count) + 1;
    do {
      const seats = Array.from(
        { length: Math.min(length, mostSeats - answers.length) },
        (_, at) => answers.length + at,
      );
      answers.push(...(await this.#records.map(seats, (seat) => this.read(seat))));
      length = answers.length;
    } while (answers.length < mostSeats && exists(answers.at(-1)));
    this.#count = Math.max(least, answers.findLastIndex(exists) + 1);
    // A record that is created and lost before the next read must not count as missing since now.
    for (let seat = this.#count; seat < answers.length; seat++) this.#watches.delete(seat);
    return answers.slice(0, this.#count).filter((seen) => seen !== undefined);
  }

  #locate(seat: number): string {
    return `${this.#records.root}.seat-${seat}`;
  }
}

function exists(seen: SeenSeat | undefined): boolean {
  return seen !== undefined && seen.version !== null;
}
