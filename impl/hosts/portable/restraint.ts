/**
 * Keeps a program that has just restarted from helping a candidate. Its predecessor may have answered a leader a moment
 * ago. With other settings it no longer hears that leader, which needs some ticks to notice and to step down.
 *
 * The reducer is not changed: to it, a message is late or lost. Raft's `leaderLease` has the same effect, but it cannot
 * become the default, since processes with different parameters refuse each other during an upgrade.
 */
import type { Ticks } from "../../../spec/vocabulary.ts";
import type { StartRule } from "../../algorithms/requirements.ts";
import type { Clock } from "../clock.ts";
import { mostTicks } from "../runner.ts";
import type { Frame } from "./frames.ts";

export class Restraint {
  /** `null` once the wait is over. */
  #rule: StartRule | null;
  readonly #ticks: number;
  readonly #held = new Map<string, Frame>();

  constructor(rule: StartRule | null, timers: Readonly<Record<string, Ticks>>) {
    this.#rule = rule;
    // A wrapper of one of our algorithms may have renamed the timer.
    this.#ticks = mostTicks((rule && timers[rule.timer]) ?? 3);
  }

  /** The algorithm starts. Messages are delayed and not dropped, so that a candidate need not wait for its next timeout. */
  begin(clock: Clock, tickMs: number, deliver: (frame: Frame) => void): void {
    if (this.#rule === null) return;
    this.#held.clear();
    clock.arm(this.#ticks * tickMs, () => {
      const frames = [...this.#held.values()];
      this.end();
      for (const frame of frames) deliver(frame);
    });
  }

  /** Keeps a message if it has to wait, and says whether it has. */
  hold(frame: Frame): boolean {
    const key = this.#rule?.findPlea(frame.from, Object(frame.content)) ?? null;
    if (key !== null) this.#held.set(key, frame);
    return key !== null;
  }

  /** Ends the wait. Once the process knows a leader, the algorithm itself stays with it. */
  end(): void {
    this.#rule = null;
    this.#held.clear();
  }
}
