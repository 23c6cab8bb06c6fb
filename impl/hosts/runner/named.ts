/** The types of `createRunner`, `boot` and `feed` if the ids are texts. */
import type { Vocabulary } from "../../../spec/vocabulary.ts";
import type { Arrival, Command, Hosted, LeadershipWith, Meeting, Ring, Turn, Written } from "../interpreter.ts";
import type { WithNames } from "../parameter-names.ts";
import type { RunnerOptions } from "./options.ts";

/** A cluster whose ids are texts. An algorithm that compares processes, such as `bully`, refuses it. */
export interface NamedCluster<V extends Vocabulary = Vocabulary> {
  /** The id of this process. */
  readonly self: string;
  /** All processes, in the same order everywhere. */
  readonly processes: readonly string[];
  /** The parameters of the algorithm, which name a process by its text. You may leave out some or all of them. */
  readonly parameters?: WithNames<Partial<V["Parameters"]>> | null | undefined;
}

/** The leader and its epoch, if ids are texts. */
export type NamedLeadership = LeadershipWith<string>;

/** The options of {@link createRunner} if ids are texts. */
export interface NamedRunnerOptions<V extends Vocabulary = Vocabulary>
  extends Omit<RunnerOptions<V>, "cluster" | "send" | "onLeader"> {
  /** This process, all processes in the same order everywhere, and the parameters. */
  readonly cluster: NamedCluster<NoInfer<V>>;
  /** Sends one line of text to the `receive` of another process. If it throws or rejects, the message is lost. */
  readonly send: (to: string, text: string) => unknown;
  /** Gets each change of the leader or the epoch. When the runner stops, the leader becomes `null`. */
  readonly onLeader?: (leadership: NamedLeadership) => void;
}

/** A request if ids are texts. Its type does not say which numbers are processes, so each may be a text. */
export type NamedRequest<Request> = number extends Request
  ? Request | string
  : Request extends object
    ? { readonly [Key in keyof Request]: NamedRequest<Request[Key]> }
    : Request;

/** An input from the host if ids are texts. */
export type NamedInput<V extends Vocabulary = Vocabulary> =
  | Arrival<V, string>
  | Meeting<string>
  | { readonly type: "ask"; readonly request: V["Request"] | NamedRequest<V["Request"]> }
  | Ring<V>
  | Written;

/** The state of the interpreter if ids are texts. The reducer's own types still call a process a number. */
export type NamedHosted<V extends Vocabulary = Vocabulary> = Hosted<V, string>;

/** A command for the host if ids are texts. */
export type NamedCommand<V extends Vocabulary = Vocabulary> = Command<V, string>;

/** The result of `boot` and `feed` if ids are texts. */
export type NamedTurn<V extends Vocabulary = Vocabulary> = Turn<V, string>;
