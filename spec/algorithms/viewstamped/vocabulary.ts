import type { ProcessId, Vocabulary } from "../../vocabulary.ts";

/**
 * The number of a view, from 0.
 *
 * @remarks
 * It determines the primary: processes take turns in the order of the configuration.
 */
export type ViewNumber = number;

/** The replicated operations, as far as a process knows them. */
export interface Log {
  /** In the order in which they are applied. The first one is written by the first primary. */
  readonly operations: readonly string[];
  /** The number of operations that are known to be committed: the paper's commit-number. */
  readonly committed: number;
}

/** The state of a process, by its status. */
export type ViewstampedState = Normal | ViewChange | Recovering;

/** A process that takes part in a view, as its primary or as a backup. */
export interface Normal extends Log {
  readonly status: "normal";
  readonly view: ViewNumber;
  readonly nonce: number;
  /** On the primary: the backups that have more operations than are committed, by name. Empty on backups. */
  readonly acks: readonly Ack[];
}

/** A process that asks for another view. */
export interface ViewChange extends Log {
  readonly status: "view-change";
  /** The view that is to begin. */
  readonly view: ViewNumber;
  readonly nonce: number;
  /** The last view in which its status was normal. */
  readonly lastNormal: ViewNumber;
  /** The other processes that want this view, by name. No more are noted once they and this process are a majority. */
  readonly joined: readonly ProcessId[];
  /** On the primary of the new view: the logs that it has received, by name of their senders. */
  readonly changes: readonly Change[];
}

/** A process that has lost its log in a crash, and asks the others for theirs. */
export interface Recovering {
  readonly status: "recovering";
  /** The last view that it took part in or asked for. It takes part in no earlier one. */
  readonly view: ViewNumber;
  readonly nonce: number;
  /** The last answer of each process, by name. */
  readonly answers: readonly Answer[];
}

/** The number of operations that a backup has. */
export interface Ack {
  readonly from: ProcessId;
  readonly count: number;
}

/** The log that a process contributes to a new view. */
export interface Change extends Log {
  readonly from: ProcessId;
  readonly lastNormal: ViewNumber;
}

/** The answer to a process that asked for the log. */
export interface Answer {
  readonly from: ProcessId;
  readonly view: ViewNumber;
  /** Only the primary of the view sends it. */
  readonly log: Log | null;
}

/** The messages between processes. */
export type ViewstampedMessage =
  | {
      /** The sender wants this view. */
      readonly type: "StartViewChange";
      readonly view: ViewNumber;
    }
  | ({
      /** A majority wants this view, and this is the sender's log: to its primary. */
      readonly type: "DoViewChange";
      readonly view: ViewNumber;
      readonly lastNormal: ViewNumber;
    } & Log)
  | ({
      /** The log of this view. The primary repeats it as its heartbeat. */
      readonly type: "StartView";
      readonly view: ViewNumber;
    } & Log)
  | {
      /** The sender has this number of operations of the view's log. */
      readonly type: "PrepareOk";
      readonly view: ViewNumber;
      readonly count: number;
    }
  | {
      /** The sender has lost its log. It asked for no later view than this one. */
      readonly type: "Recovery";
      readonly view: ViewNumber;
      readonly nonce: number;
    }
  | {
      /** The answer, with the log if the sender is the primary of this view. */
      readonly type: "RecoveryResponse";
      readonly view: ViewNumber;
      readonly nonce: number;
      readonly log: Log | null;
    };

/** The durable state of a process. */
export interface ViewstampedDurable {
  /** The last view that the process took part in or asked for. */
  readonly view: ViewNumber;
  /** How often the process has recovered. Answers to earlier questions are ignored. */
  readonly nonce: number;
  /** A host sets this to let a new process begin in a later view. No process stores it. */
  readonly isNew?: true;
}

/** The vocabulary of Viewstamped Replication. */
export interface Viewstamped extends Vocabulary {
  readonly State: ViewstampedState;
  readonly Message: ViewstampedMessage;
  /** `heartbeat` runs on the primary. `progress` runs on all others, and runs out if nothing happens for too long. */
  readonly Timer: "heartbeat" | "progress";
  /** An operation for the log. Only the primary accepts it. */
  readonly Request: string;
  readonly Durable: ViewstampedDurable;
  readonly Parameters: null;
}
