/** Who takes part in an election: the voters that the processes have agreed on, or a list that is fixed in their options. */
import type { Event } from "../../../spec/event.ts";
import type { Leadership, Protocol } from "../../../spec/protocol.ts";
import type { Cluster, ProcessId, Vocabulary } from "../../../spec/vocabulary.ts";
import type { Clock } from "../clock.ts";
import type { Lifecycle } from "../lifecycle-runner.ts";
import type { Requirements } from "../needs.ts";
import type { Paced } from "../pacing.ts";
import type { Premises } from "../premises.ts";
import type { Objection } from "../refused-messages.ts";
import type { Surroundings } from "../runner.ts";
import type { Boot } from "../voters/vocabulary.ts";
import type { ConnectionRefusal, Other } from "./connection.ts";
import type { HostError } from "./error.ts";
import type { Files } from "./files.ts";
import type { Frame } from "./frames.ts";
import type { Gate } from "./gate.ts";
import type { Kept } from "./kept.ts";
import type { Network } from "./network.ts";
import type { News } from "./pulse.ts";
import type { Reporter } from "./reporter.ts";
import type { MembershipTerms, Terms } from "./terms.ts";

export interface Membership {
  /** The list in use, and the parameters of the algorithm. */
  readonly cluster: Cluster;
  /** What the pulses of this process say. */
  readonly news: Omit<News, "reigns">;
  /** Whether the start of this process may still change the voters. It is not ready until then. */
  readonly isSettling?: boolean;
  /** Whether it cannot found a cluster, since a listed voter is not connected. */
  readonly awaitsAll?: boolean;
  /** The storage has been read. Starts the algorithm, at once or later. */
  boot(isOutdated: () => boolean): void;
  /** The algorithm has stopped. */
  stop(): void;
  /** The terms that this process sends to another one. */
  describeTerms(to: ProcessId): MembershipTerms;
  /** Why another process is refused, or `null`. */
  judge(other: Other, terms: Terms, hasDialled: boolean): ConnectionRefusal | null;
  /** The message in a frame as the reducer takes it; `null` if the frame has none. */
  read(frame: Frame): { readonly message: unknown } | null;
  /** What the warning says if `read` has found no message. */
  readonly objection: Objection;
  /** Whether the program may give this request to the reducer. */
  allows(request: unknown): boolean;
  /** The reducer is about to get a message of another process, or a request of the program. */
  prepare?(event: Event<Vocabulary>): void;
  /** What the program is to know of the leader that the algorithm names. */
  review(leadership: Leadership): Leadership;
  /** Why nobody leads, a line break, and the remedy; `null` unless a change of the list is the reason. */
  explainWait?(): string | null;
  /** Another process has sent a pulse. */
  hear?(news: News): void;
  /** The connection to a process with these terms stands. */
  meet?(other: ProcessId, terms: Terms): void;
  /** The connection to a process has ended. */
  lose?(other: ProcessId): void;
  /** The process is closed, and does not lead. Is fulfilled when the others can do without it; `null` if they can now. */
  leave?(): Promise<void> | null;
  /** A connection has begun, has ended, or takes messages now. */
  noteConnections?(): void;
  /** A listed process says that its own list lacks this one. */
  noteUnlisted?(by: ProcessId): void;
  /** A listed process was refused, since it runs a version that this one does not understand. */
  noteOtherVersion?(other: ProcessId): void;
  noteMayLead?(): void;
  /** A message has arrived before the start of the algorithm. */
  keep?(frame: Frame): void;
}

/** How to run the algorithm in one boot. */
export interface Start {
  readonly protocol: Protocol;
  readonly cluster: Cluster;
  readonly durable: unknown;
  /** What the log needs to repeat the steps of agreed voters. */
  readonly voters?: Boot;
  /** The content of the file for a durable value. */
  describeFile(durable: unknown): Omit<Kept, "incarnation">;
  /** Puts the rules for timers and messages around the services of the runtime. */
  surround(given: Surroundings<Vocabulary>): Paced;
}

/** The other parts of the process. */
export interface Parts {
  readonly requirements: Requirements;
  readonly clock: Clock;
  readonly files: Files;
  readonly gate: Gate;
  readonly lifecycle: Lifecycle<AbortSignal>;
  readonly network: Network;
  readonly premises: Premises;
  readonly reporter: Reporter;
  /** Runs the algorithm. If anything throws, the process ends. */
  start(describe: () => Start): void;
  stop(): void;
  /** The state of the reducer; `null` while it does not run. */
  findHosted(): { readonly state: unknown } | null;
  /** The leader as the program knows it. */
  findLeadership(): Leadership;
  tell(leadership: Leadership): void;
  receive(frame: Frame): void;
  ask(request: unknown): void;
  /** Ends the work, and then transfers the lead. Does nothing without a reign, or if the heir may not lead. */
  handOver(heir: ProcessId): void;
  /** Runs an action once the network has finished its change. If it throws, the process ends. */
  runSoon(action: () => void): void;
  warn(warning: HostError): void;
  /** Skips a warning that was given before. */
  warnOnce(warning: HostError): void;
}
