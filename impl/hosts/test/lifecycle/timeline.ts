/** One election for each test, on a clock that the test advances. After the test, nothing may be left open. */
import { afterEach, beforeEach, expect, vi } from "vitest";
import type { HostError } from "../../error.ts";
import { type Election, type Host, type Member, type Settings, stepMs } from "./hosts.ts";

export const graceMs = 900;
export const sleep = (ms: number): Promise<void> => new Promise((resolve) => setTimeout(resolve, ms));
export const whenAborted = (signal: AbortSignal): Promise<unknown> =>
  new Promise((resolve) => signal.addEventListener("abort", () => resolve(signal.reason)));

export class Timeline {
  errors: HostError[] = [];
  readonly #host: Host;
  #election!: Election;

  constructor(host: Host) {
    this.#host = host;
    beforeEach(() => {
      this.errors = [];
      const toFake = ["Date", "performance", "setTimeout", "clearTimeout", "setInterval", "clearInterval"] as const;
      vi.useFakeTimers({ now: Date.UTC(2026, 0, 1), toFake: [...toFake] });
    });
    afterEach(async () => {
      try {
        await this.settle(Promise.all(this.members.map((member) => member.close())));
        await this.pass(stepMs);
        expect({ timers: vi.getTimerCount(), open: this.#election.listOpen() }).toEqual({ timers: 0, open: [] });
      } finally {
        vi.useRealTimers();
        vi.unstubAllGlobals();
      }
    });
  }

  get members(): readonly Member[] {
    return this.#election.members;
  }

  get leader(): Member | undefined {
    return this.members.find(({ reign }) => reign !== null);
  }

  async start(settings: Partial<Settings>): Promise<readonly Member[]> {
    const onError = (error: unknown): void => void this.errors.push(error as HostError);
    this.#election = await this.#host.start({ size: 3, graceMs, onError, ...settings });
    return this.members;
  }

  /** Starts three processes, and waits until all know their leader. */
  async elect(): Promise<{ readonly leader: Member; readonly follower: Member }> {
    await this.start({});
    await this.until(() => this.leader);
    await this.pass(1_000);
    return { leader: this.leader!, follower: this.members.find(({ reign }) => reign === null)! };
  }

  async pass(ms: number): Promise<void> {
    for (let passed = 0; passed < ms; passed += stepMs) await this.#election.step();
  }

  async until(isDone: () => unknown, mostMs = 60_000): Promise<void> {
    for (let passed = 0; !isDone(); passed += stepMs) {
      if (passed >= mostMs) throw new Error(`not within ${mostMs} ms: ${isDone}`);
      await this.#election.step();
    }
  }

  async settle<Result>(promise: Promise<Result>, mostMs?: number): Promise<Result> {
    let isSettled = false;
    void Promise.allSettled([promise]).then(() => (isSettled = true));
    await this.until(() => isSettled, mostMs);
    return promise;
  }
}
