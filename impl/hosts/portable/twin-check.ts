/**
 * Looks for a twin: a second process with the name of this one. Each of the two could get a majority, and lead in the
 * same epoch, without any third process seeing both.
 *
 * So a process connects to its own name and asks who is there. If another one answers, it takes no part. If nobody
 * answers, it takes part and keeps asking, since some networks do not let a process reach itself.
 */
import type { ProcessId } from "../../../spec/vocabulary.ts";
import { formatFrame, parseFrame } from "./frames.ts";
import { hostTime } from "./time.ts";
import type { Channel } from "./transport.ts";

/** The process that asks. */
interface Asker {
  readonly cluster: string;
  readonly self: ProcessId;
  readonly name: string;
  /** No other program has this one. */
  readonly token: string;
  readonly beatMs: number;
}

/** What the check needs of the network. */
interface Services {
  /** Opens a channel to the name of this process. */
  connect(): Channel;
  /** Is called at each answer of a twin. */
  found(): void;
  /** The channel has thrown. */
  failed(error: unknown): void;
}

type Answer = "self" | "twin" | "nobody";

/** How long an answer may take, in milliseconds. */
const patienceMs = 1_000;

/** The shortest and the longest time between two probes that nobody answers, in milliseconds. */
const leastPauseMs = 50;
const mostPauseMs = 2_000;

export class TwinCheck {
  readonly #asker: Asker;
  readonly #services: Services;
  /** The result of the last probe; `null` before the first. */
  #last: Answer | null = null;
  #state: "new" | "asking" | "idle" | "stopped" = "new";
  /** The number of probes since the last answer. */
  #unanswered = 0;
  #cancel: () => void = () => {};
  /** Is fulfilled by `release`; `null` if nobody waits. */
  #alone: Promise<void> | null = null;
  #resolve: () => void = () => {};
  #foundFirst: () => void = () => {};

  constructor(asker: Asker, services: Services) {
    this.#asker = asker;
    this.#services = services;
  }

  /** Begins the check. Is fulfilled once a probe has found no twin, or the check is stopped. */
  whenAlone(): Promise<void> {
    if (this.#state === "stopped" || this.#last === "self" || this.#last === "nobody") return Promise.resolve();
    const alone = this.#alone ?? new Promise<void>((resolve) => void (this.#resolve = resolve));
    this.#alone = alone;
    if (this.#state === "new") this.#probe();
    return alone;
  }

  /** Begins the check, and says whether the first probe has found no twin. */
  isAloneAtFirst(): Promise<boolean> {
    return new Promise((resolve) => {
      this.#foundFirst = () => resolve(false);
      void this.whenAlone().then(() => resolve(true));
    });
  }

  /** The answer to a probe. A process that has given way is silent between its own probes, or both would wait forever. */
  answer(token: unknown): string | null {
    const hasGivenWay = this.#last === "twin" && this.#state === "idle";
    return hasGivenWay && token !== this.#asker.token ? null : this.#asker.token;
  }

  stop(): void {
    this.#state = "stopped";
    this.#cancel();
    this.#release();
  }

  #probe(): void {
    const { cluster, self, name, token, beatMs } = this.#asker;
    const channel = this.#services.connect();
    let answer: Answer = "nobody";
    let isOver = false;
    const end = (): void => {
      if (isOver) return;
      this.#cancel();
      this.#conclude(answer);
    };
    let stopTimer = hostTime.wait(Math.max(patienceMs, beatMs), end);
    this.#state = "asking";
    this.#cancel = () => {
      isOver = true;
      stopTimer();
      this.#attempt(() => channel.close());
    };
    const receive = (text: string): void => {
      const frame = parseFrame(text);
      if (isOver || typeof frame === "string" || frame.kind !== "probe" || channel.isFrom?.(name) === false) return;
      if (frame.content !== token) {
        answer = "twin";
        end();
      } else if (answer === "nobody") {
        answer = "self";
        // A message broker passes the probe to both twins, so a second answer may follow.
        stopTimer();
        stopTimer = hostTime.wait(beatMs, end);
      }
    };
    this.#attempt(() => {
      channel.start({ receive, drained: () => {}, closed: end });
      const frame = { cluster, from: self, incarnation: 0, to: self, toIncarnation: null, content: token };
      channel.send(formatFrame({ ...frame, kind: "probe" })!);
    });
  }

  #conclude(answer: Answer): void {
    if (this.#state === "stopped") return;
    this.#state = "idle";
    this.#last = answer;
    this.#unanswered = answer === "nobody" ? this.#unanswered + 1 : 0;
    // After a twin, the pause is random: two that have found each other must not ask at the same moment again.
    const ms =
      answer === "twin" ? mostPauseMs * Math.random() : Math.min(mostPauseMs, leastPauseMs * 1.1 ** this.#unanswered);
    if (answer !== "self") this.#cancel = hostTime.wait(ms, () => this.#probe());
    if (answer !== "twin") return void this.#release();
    this.#foundFirst();
    this.#services.found();
  }

  #release(): void {
    this.#alone = null;
    this.#resolve();
  }

  #attempt(call: () => void): void {
    try {
      call();
    } catch (error) {
      this.#services.failed(error);
    }
  }
}
