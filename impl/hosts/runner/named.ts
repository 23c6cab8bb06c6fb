/**
 * The types for a cluster whose ids are texts. They stand beside those for numbers: with `number | string` in these, a
 * program's `send: (to: number) => ...` would no longer compile.
 */
import type { Leadership } from "../../../spec/protocol.ts";
import type { Vocabulary } from "../../../spec/vocabulary.ts";
import type { Arrival, Command, Hosted, Meeting, Ring, Written } from "../interpreter.ts";
import type { WithNames } from "../parameter-names.ts";
import type { RunnerOptions } from "./options.ts";

/** A cluster whose ids are texts. An algorithm that compares processes, such as `bully`, refuses it. */
export interface NamedCluster<V extends Vocabulary = Vocabulary> {
  readonly self: string;
  readonly processes: readonly string[];
  readonly parameters?: WithNames<Partial<V["Parameters"]>> | null | undefined;
}

/** The leader and its epoch, if ids are texts. */
export interface NamedLeadership extends Omit<Leadership, "leader"> {
  /** The leader: the process itself if it leads, `null` if it knows none. */
  readonly leader: string | null;
}

/** A request if ids are texts. Its type does not say which numbers are processes, so each may be a text. */
export type NamedRequest<Request> = number extends Request
  ? Request | string
  : Request extends object
    ? { readonly [Key in keyof Request]: NamedRequest<Request[Key]> }
    : Request;

/** The options of {@link createRunner} if ids are texts. */
export interface NamedRunnerOptions<V extends Vocabulary = Vocabulary>
  extends Omit<RunnerOptions<V>, "cluster" | "send" | "onLeader"> {
  /** This process, all processes in the same order everywhere, and the parameters. */
  readonly cluster: NoInfer<NamedCluster<V>>;
  /** Sends one line of text to the `receive` of another process. If it throws or rejects, the message is lost. */
  readonly send: (to: string, text: string) => unknown;
  /** Gets each change of the leader or the epoch. When the runner stops, the leader becomes `null`. */
  readonly onLeader?: (leadership: NamedLeadership) => void;
}

/** The state of the interpreter if ids are texts. The reducer's own types still call a process a number. */
export interface NamedHosted<V extends Vocabulary = Vocabulary> extends Omit<Hosted<V>, "known" | "told"> {
  /** The latest known incarnation of each other process. */
  readonly known: Readonly<Record<string, number>>;
  /** The leadership that the host was told last. */
  readonly told: NamedLeadership;
}

/** An input from the host if ids are texts. */
export type NamedInput<V extends Vocabulary = Vocabulary> =
  | (Omit<Arrival<V>, "from"> & { readonly from: string })
  | (Omit<Meeting, "with"> & { readonly with: string })
  | { readonly type: "ask"; readonly request: V["Request"] | NamedRequest<V["Request"]> }
  | Ring<V>
  | Written;

/** A command for the host if ids are texts. */
export type NamedCommand<V extends Vocabulary = Vocabulary> =
  | (Omit<Extract<Command<V>, { type: "send" }>, "to"> & { readonly to: string })
  | (Omit<Extract<Command<V>, { type: "refuse" }>, "from"> & { readonly from: string })
  | { readonly type: "tell"; readonly before: NamedLeadership; readonly after: NamedLeadership }
  | Exclude<Command<V>, { type: "send" | "refuse" | "tell" }>;

/** The result of `boot` and `feed` if ids are texts. */
export type NamedTurn<V extends Vocabulary = Vocabulary> = readonly [NamedHosted<V>, ...NamedCommand<V>[]];
