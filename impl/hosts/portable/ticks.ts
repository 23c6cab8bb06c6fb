/**
 * Decides whether processes with different ticks take part in an election together. To an algorithm,
 * a shorter tick is a fast clock, so this depends on whether its safety relies on time.
 */
import type { ProcessId } from "../../../spec/vocabulary.ts";
import { type Requirements, reliesOnTime } from "../needs.ts";
import type { Other } from "./connection.ts";
import { HostError } from "./error.ts";
import type { Names } from "./names.ts";
import type { Terms } from "./terms.ts";

/** The default tick of version 0.1.0-79de08a, which sends no terms. */
const firstDefaultMs = 50;

/**
 * What processes with different ticks do. They work together, or they refuse each other. If each side
 * could then elect a leader, one of them also withdraws. That includes the protocols of users.
 */
export function chooseTickPolicy(requirements: Requirements): "together" | "refuse" | "withdraw" {
  if (!reliesOnTime(requirements)) return "together";
  return requirements.needs.includes("answers in time") ? "withdraw" : "refuse";
}

/** How often a process sends a sign of life. With a shorter beat, a busy program would look like one that has ended. */
export function computeBeatMs(tickMs: number): number {
  return Math.max(125, Math.ceil(tickMs));
}

/** The tick of a process, and whether the program has left it to the default. */
interface Tick {
  readonly tickMs: number;
  readonly isDefault: boolean;
}

/** The consequences of another tick, besides the refusal. */
interface Mismatch {
  /** Whether this process has to stay out of the election. */
  readonly withdraws: boolean;
  /** `null` if it was reported before. */
  readonly error: HostError | null;
}

export class Ticks {
  readonly #protocol: string;
  readonly #policy: ReturnType<typeof chooseTickPolicy>;
  readonly #self: string;
  readonly #own: Tick;
  readonly #names: Names;
  /** The last message about each other process. */
  readonly #reported: Map<number, string> = new Map();

  constructor(protocol: string, requirements: Requirements, self: ProcessId, own: Tick, names: Names) {
    this.#protocol = protocol;
    this.#policy = chooseTickPolicy(requirements);
    this.#self = names.of(self);
    this.#own = own;
    this.#names = names;
  }

  /**
   * How long to wait before the first boot, in units of three times the longest timer. A process that
   * had a longer tick before must outwait the leases that it granted then.
   */
  restAfter(earlierMs = 0): number {
    const { tickMs } = this.#own;
    return this.#policy === "together" || earlierMs <= tickMs ? 0 : earlierMs / tickMs / 3;
  }

  /** Compares the tick of another process with this one. Returns `null` if the two may exchange messages. */
  judge(incarnation: number, other: Other, terms: Terms | null): Mismatch | null {
    const theirs = this.#policy === "together" ? null : this.#describeOther(terms);
    if (theirs === null) {
      this.#reported.delete(other.id);
      return null;
    }
    const message = `process ${this.#self} has a tick of ${this.#own.tickMs} ms, and process ${this.#names.of(other.id)} ${theirs}
They do not talk to each other, since ${this.#protocol} could then have two leaders. Start all processes with the same tickMs.`;
    const isNews = this.#reported.get(other.id) !== message;
    this.#reported.set(other.id, message);
    // A process of an earlier release does not compare ticks, so it never withdraws.
    const isLater = terms?.tickMs === undefined || incarnation > other.incarnation;
    return { withdraws: this.#policy === "withdraw" && isLater, error: isNews ? new HostError("tick", message) : null };
  }

  /** The warning about a process that takes part with another tick; `null` if it has the same, or does not say. */
  describeRisk(other: ProcessId, { tickMs = this.#own.tickMs }: Terms): HostError | null {
    if (tickMs === this.#own.tickMs) return null;
    return new HostError(
      "tick",
      `process ${this.#self} has a tick of ${this.#own.tickMs} ms, and process ${this.#names.of(other)} of ${tickMs} ms
A leader with the longer tick can be replaced before it steps down. Start all processes with the same tickMs.`,
    );
  }

  /** The tick of another process in words; `null` if it is the same, as far as this process can know. */
  #describeOther(terms: Terms | null): string | null {
    const { tickMs, isDefault } = this.#own;
    // The other process is taken to run the same program: if that sets a tick, it has this one, too.
    if (terms === null) {
      return isDefault ? `runs version 0.1.0-79de08a, whose default is tickMs: ${firstDefaultMs}` : null;
    }
    if (terms.tickMs !== undefined) return terms.tickMs === tickMs ? null : `of ${terms.tickMs} ms`;
    // Version 0.1.0-6bd1388 only sends its beat.
    if (terms.beatMs === computeBeatMs(tickMs)) return null;
    return `of ${terms.beatMs === computeBeatMs(0) ? "at most " : ""}${terms.beatMs} ms`;
  }
}
