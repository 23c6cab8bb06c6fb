/**
 * Decides whether processes with different ticks take part in an election together. To an algorithm,
 * a shorter tick is a fast clock, so this depends on whether its safety relies on time. A leader that steps down
 * without a majority relies on it too: with a longer tick, it would be replaced before it steps down.
 */
import type { Cluster } from "../../../spec/vocabulary.ts";
import { findTraits } from "../../algorithms/requirements.ts";
import { type Requirements, reliesOnTime } from "../needs.ts";
import type { Other } from "./connection.ts";
import { HostError } from "./error.ts";
import type { Names } from "./names.ts";
import type { Terms } from "./terms.ts";

/**
 * What processes with different ticks do. They work together, or they refuse each other. If each side
 * could then elect a leader, one of them also withdraws. That includes the protocols of users.
 */
export function chooseTickPolicy(requirements: Requirements, parameters: unknown): "together" | "refuse" | "withdraw" {
  if (requirements.needs.includes("answers in time")) return "withdraw";
  const stepsDown = findTraits(requirements).stepsDownFirst?.(Object(parameters)) === true;
  return reliesOnTime(requirements) || stepsDown ? "refuse" : "together";
}

/** How often a process sends a sign of life. With a shorter beat, a busy program would look like one that has ended. */
export function computeBeatMs(tickMs: number): number {
  return Math.max(125, Math.ceil(tickMs));
}

/** The consequences of another tick, besides the refusal. */
interface Mismatch {
  /** Whether this process has to stay out of the election. */
  readonly withdraws: boolean;
  readonly error: HostError;
}

export class Ticks {
  readonly #protocol: string;
  readonly #policy: ReturnType<typeof chooseTickPolicy>;
  readonly #self: string;
  readonly #tickMs: number;
  readonly #names: Names;

  constructor(
    protocol: string,
    requirements: Requirements,
    { self, parameters }: Cluster,
    tickMs: number,
    names: Names,
  ) {
    this.#protocol = protocol;
    this.#policy = chooseTickPolicy(requirements, parameters);
    this.#self = names.of(self);
    this.#tickMs = tickMs;
    this.#names = names;
  }

  /**
   * How long to wait before the first boot, in units of three times the longest timer. A process that
   * had a longer tick before must outwait the leases that it granted then.
   */
  restAfter(earlierMs = 0): number {
    const tickMs = this.#tickMs;
    return this.#policy === "together" || earlierMs <= tickMs ? 0 : earlierMs / tickMs / 3;
  }

  /** Compares the tick of another process with this one. Returns `null` if the two may exchange messages. */
  judge(incarnation: number, other: Other, { tickMs }: Terms): Mismatch | null {
    if (this.#policy === "together" || tickMs === this.#tickMs) return null;
    const message = `process ${this.#self} has a tick of ${this.#tickMs} ms, and process ${this.#names.of(other.id)} of ${tickMs} ms
They do not talk to each other, since ${this.#protocol} could then have two leaders. Start all processes with the same tickMs.`;
    const isLater = incarnation > other.incarnation;
    return { withdraws: this.#policy === "withdraw" && isLater, error: new HostError("tick", message) };
  }
}
