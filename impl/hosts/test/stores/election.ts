/** An election in a test: its processes, each with its own client, and what must never happen among them. */
import { randomUUID } from "node:crypto";
import { monitorEventLoopDelay } from "node:perf_hooks";
import { createStoreElector, type Store, type StoreElector, type StoreElectorOptions } from "../../store/index.ts";

/** A process of the election, with the errors that it has reported. */
export interface Member {
  readonly elector: StoreElector;
  readonly errors: Error[];
}

/** Waits for some milliseconds. */
export const later = (ms: number): Promise<void> => new Promise((resolve) => setTimeout(resolve, ms));

/** Waits until something is true. The limit allows for a very busy machine. */
export async function until(what: string | (() => string), isTrue: () => unknown): Promise<void> {
  const limit = Date.now() + 60_000;
  while (!(await isTrue())) {
    if (Date.now() > limit) throw new Error(`it did not happen that ${typeof what === "string" ? what : what()}`);
    await later(20);
  }
}

/** The clients of these tests give up after 300 ms, so a stall of about this length can cause an error. */
const stallMs = 250;

/** Runs some work, and returns the longest time in milliseconds for which this process could run no timer. */
async function measureStall(work: () => Promise<unknown>): Promise<number> {
  const delays = monitorEventLoopDelay({ resolution: 10 });
  delays.enable();
  try {
    // The monitor sees only what lies between two of its samples.
    await later(30);
    await work();
    await later(30);
    return Math.round(delays.max / 1e6);
  } finally {
    delays.disable();
  }
}

export class Election {
  readonly name: string = `test-${randomUUID()}`;
  readonly members: Member[] = [];
  /** The epochs in the order in which they began. */
  readonly epochs: number[] = [];
  readonly #violations: string[] = [];
  readonly #cleanups: (() => unknown)[] = [];
  readonly tickMs: number;

  constructor(tickMs = 100) {
    this.tickMs = tickMs;
  }

  /** Runs a test, and frees all that it has opened. It fails if two processes led at once, or an epoch did not rise. */
  static async run(test: (election: Election) => Promise<unknown>, tickMs?: number): Promise<void> {
    const election = new Election(tickMs);
    try {
      await test(election);
    } finally {
      await Promise.all(election.members.map(({ elector }) => elector.close()));
      for (const cleanup of election.#cleanups.reverse()) await cleanup();
    }
    if (election.#violations.length > 0) throw new Error(election.#violations.join("\n"));
  }

  /** Runs `cleanup` after the test, the last one first. */
  defer(cleanup: () => unknown): void {
    this.#cleanups.push(cleanup);
  }

  /** Adds a process. With a `name`, it belongs to another election, which is not watched. */
  async join(store: Store, options: Partial<StoreElectorOptions> = {}): Promise<Member> {
    const errors: Error[] = [];
    const onError = (error: unknown): void => void errors.push(error as Error);
    const elector = await createStoreElector({ store, name: this.name, tickMs: this.tickMs, onError, ...options });
    const member = { elector, errors };
    this.members.push(member);
    if (options.name !== undefined) return member;
    this.#watched.push(elector);
    elector.on("leader", ({ epoch }) => {
      // The processes share one clock here, so there must never be two leaders.
      const isAlone = this.#watched.every((other) => other === elector || other.reign === null);
      if (!isAlone) this.#violations.push(`the epoch ${epoch} began while another process led`);
      if (epoch! <= (this.epochs.at(-1) ?? 0)) this.#violations.push(`${epoch} followed ${this.epochs.at(-1)}`);
      this.epochs.push(epoch!);
    });
    return member;
  }

  readonly #watched: StoreElector[] = [];

  /** Waits until one of these processes leads. */
  async findLeader(among: readonly Member[] = this.members): Promise<Member> {
    let leader: Member | undefined;
    await until(
      () => `one leads: ${among.flatMap(({ errors }) => errors).join("; ")}`,
      () => {
        leader = among.find(({ elector }) => elector.reign !== null);
        return leader;
      },
    );
    return leader!;
  }

  /**
   * Shows that a fault neither costs these processes their reigns, nor causes an error. A busy machine can do both,
   * so the fault is repeated if this process has stalled meanwhile.
   *
   * @param mayFail - whether errors are allowed
   */
  async outlast(members: readonly Member[], fault: () => Promise<unknown>, mayFail = false): Promise<void> {
    const countErrors = (): string =>
      members.map(({ elector }) => /^interregnum_errors_total.*/m.exec(elector.metrics)![0]).join();
    const listErrors = (): string => members.flatMap(({ errors }) => errors).join("; ");
    await until(
      () => `the reigns outlast the fault: ${listErrors()}`,
      async () => {
        const reigns = members.map(({ elector }) => elector.reign);
        const errors = countErrors();
        if (reigns.includes(null)) return false;
        const longestMs = await measureStall(fault);
        const areKept = members.every(({ elector }, index) => elector.reign === reigns[index]);
        if (areKept && (mayFail || countErrors() === errors)) return true;
        if (longestMs >= stallMs) return false;
        const harm = areKept ? "caused an error" : "ended a reign";
        throw new Error(`the fault has ${harm}, and the longest stall was only ${longestMs} ms: ${listErrors()}`);
      },
    );
  }

  /** Waits until a process has reported such an error, and returns it. */
  async findError({ errors }: Member, pattern: RegExp): Promise<Error> {
    const find = (): Error | undefined => errors.find(({ message }) => pattern.test(message));
    await until(() => `an error matches ${pattern}: ${errors.join("; ")}`, find);
    return find()!;
  }
}
