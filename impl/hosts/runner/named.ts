/** What `createRunner`, `boot` and `feed` take with either kind of id, and the names of these types for texts. */
import type { Vocabulary } from "../../../spec/vocabulary.ts";
import type { ByIds, IdOf, LeadershipWith } from "../ids.ts";
import type { Arrival, Command, Hosted, Meeting, Ring, Turn, Written } from "../interpreter.ts";
import type { WithNames } from "../parameter-names.ts";
import type { RunnerOptions } from "./options.ts";

/** A cluster with numbers or texts as ids. It may leave out its parameters, or some of them. */
export interface ClusterWith<V extends Vocabulary, Id> {
  /** The id of this process. It decides whether all ids are numbers or texts. */
  readonly self:
    | IdOf<Id>
    // In the first branch, TypeScript would infer a narrowed `Id`, which no longer equals the `Id` of a wrapper.
    | (Id extends unknown
        ? IdOf<Id>
        : {
            /** This branch is never taken, but TypeScript infers `Id` from it. For `"web-0"`, it gives `string`. */
            valueOf(): Id;
          });
  /** All processes, in the same order everywhere. */
  readonly processes: readonly IdOf<Id>[];
  /** The parameters of the algorithm, which name a process by its id. */
  readonly parameters?: ByIds<Id, Partial<V["Parameters"]>, WithNames<Partial<V["Parameters"]>>> | null | undefined;
}

/** The options of {@link createRunner} with numbers or texts as ids. With numbers, they equal {@link RunnerOptions}. */
export interface RunnerOptionsWith<V extends Vocabulary, Id>
  extends Omit<RunnerOptions<V>, "cluster" | "send" | "onLeader"> {
  /** This process, all processes in the same order everywhere, and the parameters. */
  readonly cluster: ClusterWith<NoInfer<V>, Id>;
  /** Sends one line of text to the `receive` of another process. If it throws or rejects, the message is lost. */
  readonly send: (to: IdOf<Id>, text: string) => unknown;
  /** Gets each change of the leader or the epoch. When the runner stops, the leader becomes `null`. */
  readonly onLeader?: (leadership: LeadershipWith<Id>) => void;
}

/** An input from the host with numbers or texts as ids. With numbers, it equals {@link Input}. */
export type InputWith<V extends Vocabulary, Id> =
  | Arrival<V, IdOf<Id>>
  | Meeting<IdOf<Id>>
  | { readonly type: "ask"; readonly request: ByIds<Id, V["Request"], V["Request"] | NamedRequest<V["Request"]>> }
  | Ring<V>
  | Written;

/** A request if ids are texts. Its type does not say which numbers are processes, so each may be a text. */
export type NamedRequest<Request> = number extends Request
  ? Request | string
  : Request extends object
    ? { readonly [Key in keyof Request]: NamedRequest<Request[Key]> }
    : Request;

/** A cluster whose ids are texts. An algorithm that compares processes, such as `bully`, refuses it. */
export type NamedCluster<V extends Vocabulary = Vocabulary> = ClusterWith<V, string>;

/** The options of {@link createRunner} if ids are texts. */
export type NamedRunnerOptions<V extends Vocabulary = Vocabulary> = RunnerOptionsWith<V, string>;

/** The state of the interpreter if ids are texts. The reducer's own types still call a process a number. */
export type NamedHosted<V extends Vocabulary = Vocabulary> = Hosted<V, string>;

/** An input from the host if ids are texts. */
export type NamedInput<V extends Vocabulary = Vocabulary> = InputWith<V, string>;

/** A command for the host if ids are texts. */
export type NamedCommand<V extends Vocabulary = Vocabulary> = Command<V, string>;

/** The result of `boot` and `feed` if ids are texts. */
export type NamedTurn<V extends Vocabulary = Vocabulary> = Turn<V, string>;
