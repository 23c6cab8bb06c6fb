import type { Leadership } from "../../../spec/protocol.ts";
import type { ProcessId } from "../../../spec/vocabulary.ts";
import { type Frame, type FrameKind, type FrameRefusal, formatFrame, greeting, parseFrame } from "./frames.ts";
import { beatOf, formatNews, type News, Pulse, parseNews } from "./pulse.ts";
import { type Terms, termsOf } from "./terms.ts";
import type { Channel } from "./transport.ts";

/** Why a connection or a frame was refused. */
export type ConnectionRefusal =
  | FrameRefusal
  | "no hello"
  | "stranger"
  | "another cluster"
  | "another protocol"
  | "other members"
  | "other order"
  | "other parameters"
  | "other tick"
  | "an older incarnation connects"
  | "the same process runs already"
  | "certificate of another process"
  | "cut off"
  | "silent"
  | "too old"
  | "too many strangers"
  | "too many observers";

/** What an observer learns. Its own list may not have the name of the leader. */
export interface NamedLeadership extends Leadership {
  readonly name: string | null;
}

/** One end of a connection. */
export interface Party {
  readonly cluster: string;
  readonly protocol: string;
  readonly self: ProcessId;
  readonly incarnation: number;
  /** How often it sends a sign of life, in milliseconds. */
  readonly beatMs: number;
  /** Whether messages are delivered however old they are. */
  readonly takesOld: boolean;
  /** What its pulses say. */
  news(): News;
  /** The configuration of this process. */
  terms(to: ProcessId): Terms;
}

/** The other end of a connection. */
export interface Other {
  readonly id: ProcessId;
  readonly incarnation: number;
}

/** The events of a connection. */
export interface ConnectionReports {
  /** The other end has identified itself. Returns why it is refused, or `null`. */
  greeted(connection: Connection, other: Other): ConnectionRefusal | null;
  /** The other end has sent its terms. Returns why they are refused, or `null`. After that, messages may follow. */
  agreed(connection: Connection, other: Other, terms: Terms): ConnectionRefusal | null;
  /** The other end has identified itself, but its greeting or its terms are not those of this version. */
  misunderstood(other: Other): void;
  /** The other end is an observer. Returns why it is refused, or `null`. */
  observed(connection: Connection): ConnectionRefusal | null;
  /** The other end looks for a twin, asks whether it is listed, or answers that. Returns the answer, or `null` for none. */
  probed(token: unknown, from: ProcessId): string | null;
  message(frame: Frame): void;
  /** A pulse has arrived. */
  heard(news: News): void;
  /** The other end has accepted the connection. */
  welcomed(): void;
  /** The transport has thrown. */
  failed(error: unknown): void;
  /** This process has refused something. */
  refused(why: ConnectionRefusal): void;
  /** The other end has closed the connection for this reason. */
  turnedAway(why: string): void;
  closed(connection: Connection): void;
  drained(connection: Connection): void;
}

/** How long the other end of a new connection may take to identify itself, in milliseconds. */
const patienceMs = 5_000;

/** The number of beats without a sign of life after which a connection is closed, and a message is too old. */
export const silentBeats = 4;

/** One connection, from the moment when it was opened or accepted. */
export class Connection {
  readonly #channel: Channel;
  readonly #party: Party;
  readonly #reports: ConnectionReports;
  /** How long the other end may be silent, and how old a message may be, in milliseconds. */
  #mostSilenceMs: number;
  readonly #pulse = new Pulse();
  readonly #patience: ReturnType<typeof setTimeout>;
  #token: string | undefined;
  #other: Other | null = null;
  /** When this end sent its terms. */
  #termsAt = 0;
  #hasAgreed = false;
  #hasHeardPulse = false;
  #news: News | null = null;
  /** Whether the other end is an observer. */
  #isObserved = false;
  #isClosed = false;
  /** The callers that wait for a sign of life from the other end. */
  #challenges: { readonly at: number; readonly answer: (isAlive: boolean) => void }[] = [];

  constructor(channel: Channel, party: Party, reports: ConnectionReports) {
    this.#channel = channel;
    this.#party = party;
    this.#mostSilenceMs = silentBeats * party.beatMs;
    this.#reports = reports;
    this.#patience = setTimeout(() => this.refuse("no hello"), patienceMs);
  }

  /** Starts to read. */
  start(): void {
    this.#callChannel(() =>
      this.#channel.start({
        receive: (text) => this.#read(text),
        drained: () => {
          if (!this.#isClosed) this.#reports.drained(this);
        },
        closed: () => this.close(),
      }),
    );
  }

  /** The token in the terms of the other end, if it has sent one. */
  get token(): string | undefined {
    return this.#token;
  }

  /** The other end; `null` before it has identified itself. */
  get other(): Other | null {
    return this.#other;
  }

  /** What the last pulse has said; `null` before the first one. */
  get news(): News | null {
    return this.#news;
  }

  get isClosed(): boolean {
    return this.#isClosed;
  }

  /** Whether the other end takes messages, which it shows by a pulse. It may first wait for an earlier program to fall silent. */
  get isWelcome(): boolean {
    return this.#hasHeardPulse;
  }

  /** Identifies this process to the other end, which should be the process `to`. */
  greet(to: ProcessId): void {
    this.#send("hello", to, this.#party.protocol, greeting);
  }

  /** Asks process `to` whether it lists this one, in place of a greeting. */
  probe(to: ProcessId): void {
    this.#send("probe", to, null);
  }

  /** How long nothing has arrived, in milliseconds. */
  get silenceMs(): number {
    return this.#pulse.silenceMs;
  }

  /** Sends the text of a frame. Returns whether more may follow at once. */
  write(text: string): boolean {
    return !this.#isClosed && this.#callChannel(() => this.#channel.send(text)) !== false;
  }

  /** Closes the connection if the other end is silent. Otherwise sends a sign of life. Called every beat. */
  beat(): void {
    if (this.#pulse.silenceMs > this.#mostSilenceMs) this.refuse("silent");
    else this.showLife();
  }

  /** Sends a pulse, once the other end has identified itself. */
  showLife(): void {
    if (this.#other !== null) this.#sendPulse(this.#other);
  }

  /** Reports the leader to an observer. An observer that does not read is disconnected. */
  inform({ leader, epoch, name }: NamedLeadership): void {
    if (!this.#send("leader", 0, [leader, epoch ?? null, this.#party.beatMs, name])) this.close();
  }

  /**
   * Checks whether the other end is alive. Calls `answer` after a sign of life, or when the other
   * end is silent for too long or gone.
   */
  challenge(answer: (isAlive: boolean) => void): void {
    if (this.#isClosed || this.#other === null) {
      answer(false);
      return;
    }
    this.#challenges.push({ at: this.#sendPulse(this.#other), answer });
  }

  /** Counts the reason, and closes the connection. */
  refuse(why: ConnectionRefusal): void {
    if (this.#isClosed) return;
    this.#reports.refused(why);
    this.close();
  }

  /** Counts the reason, sends it to the other end, and closes the connection. */
  turnAway(why: ConnectionRefusal): void {
    if (this.#isClosed) return;
    this.#send("refusal", this.#other?.id ?? 0, why);
    this.#reports.refused(why);
    this.close();
  }

  close(): void {
    if (this.#isClosed) return;
    this.#isClosed = true;
    clearTimeout(this.#patience);
    this.#callChannel(() => this.#channel.close());
    this.#reports.closed(this);
    for (const { answer } of this.#challenges.splice(0)) answer(false);
  }

  /** If the channel throws, the connection is closed and replaced. */
  #callChannel(call: () => unknown): unknown {
    try {
      return call();
    } catch (error) {
      this.close();
      this.#reports.failed(error);
      return false;
    }
  }

  #send(kind: FrameKind, to: ProcessId, content: unknown, toIncarnation: number | null = null): boolean {
    const { cluster, self: from, incarnation } = this.#party;
    const text = formatFrame({ cluster, from, incarnation, to, toIncarnation, kind, content });
    return text !== null && this.write(text);
  }

  /** Sends a pulse, and returns the time in it. */
  #sendPulse(other: Other): number {
    const { at, echo } = this.#pulse.beat();
    this.#send("pulse", other.id, [at, echo], formatNews(this.#party.news()));
    return at;
  }

  #read(text: string): void {
    if (this.#isClosed) return;
    this.#pulse.heard();
    const frame = parseFrame(text);
    if (typeof frame === "string") this.refuse(frame);
    else this.#take(frame);
  }

  #take(frame: Frame): void {
    const why = this.#whyNot(frame) ?? this.#taken(frame);
    if (frame.kind === "observe") this.#isObserved = true;
    if (why === null) return;
    if (this.#isObserved) this.turnAway(why);
    else this.refuse(why);
  }

  /** Handles a frame. Returns why the connection is refused, or `null`. */
  #taken(frame: Frame): ConnectionRefusal | null {
    const other = this.#other;
    if (frame.kind === "observe") {
      clearTimeout(this.#patience);
      return this.#reports.observed(this);
    }
    if (frame.kind === "probe") {
      const answer = this.#reports.probed(frame.content, frame.from);
      if (answer !== null) this.#send("probe", frame.from, answer);
      this.close();
      return null;
    }
    if (other === null) return this.#meet(frame);
    switch (frame.kind) {
      case "terms": {
        const terms = termsOf(frame.content);
        return terms === null ? this.#misunderstand(other) : this.#agree(other, terms);
      }
      case "pulse": {
        const beat = beatOf(frame.content);
        if (beat === null) return "garbage";
        this.#pulse.take(beat);
        this.#news = parseNews(frame.toIncarnation);
        this.#reports.heard(this.#news);
        if (!this.#hasHeardPulse) this.#reports.welcomed();
        this.#hasHeardPulse = true;
        this.#answerChallenges();
        return null;
      }
      case "refusal":
        this.#reports.turnedAway(String(frame.content));
        return null;
      default:
        if (!this.#party.takesOld && this.#pulse.ageMs > this.#mostSilenceMs) this.#reports.refused("too old");
        else this.#reports.message(frame);
        return null;
    }
  }

  #meet({ from: id, incarnation, toIncarnation }: Frame): ConnectionRefusal | null {
    const other = { id, incarnation };
    this.#other = other;
    const refusal = this.#reports.greeted(this, other);
    if (refusal !== null || this.#isClosed) return refusal;
    if ((toIncarnation ?? 0) < greeting) return this.#misunderstand(other);
    this.#termsAt = this.#pulse.beat().at;
    this.#send("terms", id, this.#party.terms(id));
    return null;
  }

  #misunderstand(other: Other): ConnectionRefusal {
    this.#reports.misunderstood(other);
    return "another version";
  }

  #agree(other: Other, terms: Terms): ConnectionRefusal | null {
    this.#hasAgreed = true;
    this.#token = terms.token;
    clearTimeout(this.#patience);
    // The other end sends messages only after it has read our terms. Our hello may have waited for it for seconds.
    this.#pulse.take({ at: 0, echo: this.#termsAt });
    // A process with longer ticks sends signs of life less often.
    this.#mostSilenceMs = silentBeats * Math.max(this.#party.beatMs, terms.beatMs);
    return this.#isClosed ? null : this.#reports.agreed(this, other, terms);
  }

  #answerChallenges(): void {
    const isAnswered = ({ at }: { readonly at: number }): boolean => this.#pulse.hasAnswered(at);
    const answered = this.#challenges.filter(isAnswered);
    this.#challenges = this.#challenges.filter((challenge) => !isAnswered(challenge));
    for (const { answer } of answered) answer(true);
  }

  /**
   * Why a frame is refused, or `null`. It must come from the process that the other end claims to
   * be, and be for this one. The first frame must be a hello, and no later one may be. The terms
   * come next, and then messages.
   */
  #whyNot({ cluster, from, incarnation, to, kind, content }: Frame): ConnectionRefusal | null {
    const other = this.#other;
    if (cluster !== this.#party.cluster) return "another cluster";
    if (this.#isObserved) return "garbage";
    if (to !== this.#party.self) return "stranger";
    if (kind === "observe" || kind === "probe") return other === null ? null : "garbage";
    if (kind === "leader") return "garbage";
    if ((kind === "hello") !== (other === null)) return "no hello";
    if (other === null) return content === this.#party.protocol ? null : "another protocol";
    if (from !== other.id || incarnation !== other.incarnation) return "stranger";
    if (kind === "refusal") return null;
    return (kind === "terms") === this.#hasAgreed ? "garbage" : null;
  }
}
