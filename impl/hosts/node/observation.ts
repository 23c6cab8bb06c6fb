import type { Leadership } from "../../../spec/protocol.ts";
import type { ProcessId } from "../../../spec/vocabulary.ts";
import { silentBeats } from "../portable/connection.ts";
import { type Frame, formatFrame, parseFrame } from "../portable/frames.ts";
import type { Channel } from "../portable/transport.ts";

/** The process that is asked. */
export interface Observed {
  readonly id: ProcessId;
  readonly name: string;
  readonly cluster: string;
  /** Opens a channel to it. */
  connect(): Channel;
}

/**
 * How long a process may be silent before it has sent its interval, and how long to wait before the
 * next connection, in milliseconds.
 */
const patienceMs = 1_000;
const retryMs = 250;

/** The reports of one process about the leader. The connection is replaced when it breaks. */
export class Observation {
  /** The last report; `null` while there is no connection. */
  said: Leadership | null = null;
  /** The name of the leader in the last report. */
  leaderName: string | null = null;
  readonly #observed: Observed;
  readonly #changed: () => void;
  readonly #refused: (why: string) => void;
  #channel: Channel | null = null;
  #timer: NodeJS.Timeout | undefined;
  #silence: NodeJS.Timeout | undefined;

  /**
   * @param changed - is called when the report changes or is no longer available
   * @param refused - is called when the process refuses this observer
   */
  constructor(observed: Observed, changed: () => void, refused: (why: string) => void) {
    this.#observed = observed;
    this.#changed = changed;
    this.#refused = refused;
    this.#dial();
  }

  close(): void {
    clearTimeout(this.#timer);
    clearTimeout(this.#silence);
    const channel = this.#channel;
    this.#channel = null;
    channel?.close();
  }

  #dial(): void {
    const { id: to, name, cluster, connect } = this.#observed;
    const channel = connect();
    let isCertified: boolean | undefined;
    this.#channel = channel;
    this.#wait(patienceMs);
    channel.start({
      receive: (text) => {
        if (this.#channel !== channel) return;
        const frame = parseFrame(text);
        isCertified ??= channel.isFrom?.(name) !== false;
        if (typeof frame === "string" || !isCertified) this.#lost(channel);
        else this.#take(frame);
      },
      drained: () => {},
      closed: () => this.#lost(channel),
    });
    const question = {
      cluster,
      from: 0,
      incarnation: 0,
      to,
      toIncarnation: null,
      kind: "observe",
      content: "names",
    } as const;
    channel.send(formatFrame(question)!);
  }

  #take({ kind, content }: Frame): void {
    if (kind === "refusal") this.#refused(String(content));
    else if (kind === "leader" && isAnswer(content)) {
      const [leader, epoch, beatMs, name] = content;
      this.leaderName = name;
      this.#wait(silentBeats * beatMs);
      this.said = epoch === null ? { leader } : { leader, epoch };
      this.#changed();
    }
  }

  /** Waits this number of milliseconds for the next frame. */
  #wait(ms: number): void {
    clearTimeout(this.#silence);
    this.#silence = setTimeout(() => this.#lost(this.#channel), ms);
  }

  #lost(channel: Channel | null): void {
    if (channel === null || this.#channel !== channel) return;
    this.close();
    this.said = null;
    this.#timer = setTimeout(() => this.#dial(), retryMs);
    this.#changed();
  }
}

/** Whether this is a valid report: the leader, its epoch, the interval of reports in milliseconds, and its name. */
function isAnswer(
  content: unknown,
): content is readonly [leader: ProcessId | null, epoch: number | null, beatMs: number, name: string | null] {
  if (!Array.isArray(content) || content.length !== 4) return false;
  const [leader, epoch, beatMs, name] = content as readonly unknown[];
  const isNumber = (value: unknown): boolean => Number.isSafeInteger(value);
  const isLeader = leader === null ? name === null : isNumber(leader) && typeof name === "string";
  return isLeader && (epoch === null || isNumber(epoch)) && isNumber(beatMs);
}
