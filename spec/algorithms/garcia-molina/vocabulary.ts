import type { ProcessId, Vocabulary } from "../../vocabulary.ts";

/**
 * The state of a process.
 *
 * @remarks
 * The paper's state vector has a status s, the coordinator c, the last process h that halted this
 * one, and the set Up. Each role names its status. The fourth status, Down, is that of a process
 * that has crashed.
 */
export type GarciaMolinaState =
  | GarciaMolinaCandidate
  | GarciaMolinaHalting
  | GarciaMolinaReorganizer
  | GarciaMolinaCoordinator
  | GarciaMolinaHalted
  | GarciaMolinaReorganized
  | GarciaMolinaMember;

/** Election, first part: has asked all higher processes whether they are there. */
export interface GarciaMolinaCandidate {
  readonly role: "candidate";
}

/** Election, second part: halts the lower processes one after the other, from the highest to the lowest. */
export interface GarciaMolinaHalting {
  readonly role: "halting";
  /** The process whose answer to Halt it waits for. */
  readonly pending: ProcessId;
  /** The processes that have halted, in the order of their answers: the paper's Up. */
  readonly up: readonly ProcessId[];
}

/** Reorganization, as the new coordinator: calls the processes that have halted. */
export interface GarciaMolinaReorganizer {
  readonly role: "reorganizer";
  /** First, all are told who their new coordinator is, then that they are ready. */
  readonly call: "NewCoordinator" | "Ready";
  readonly up: readonly ProcessId[];
  /** The processes that have not answered this call yet. */
  readonly pending: readonly ProcessId[];
}

/** Normal, as the coordinator. */
export interface GarciaMolinaCoordinator {
  readonly role: "coordinator";
}

/** Election: has stopped its work, and leaves the election to another process. */
export interface GarciaMolinaHalted {
  readonly role: "halted";
  /** The process that halted it, or `null` if it knows only that a higher process is there. */
  readonly by: ProcessId | null;
}

/** Reorganization: knows its new coordinator, and waits until the coordinator is ready. */
export interface GarciaMolinaReorganized {
  readonly role: "reorganized";
  readonly coordinator: ProcessId;
}

/** Normal: works for a coordinator. */
export interface GarciaMolinaMember {
  readonly role: "member";
  readonly coordinator: ProcessId;
}

/** The calls that every process answers at once. */
export type GarciaMolinaCall = "AreYouThere" | "Halt" | "NewCoordinator" | "Ready";

/**
 * The calls, Answer to one of them, AreYouNormal, and NotNormal, which answers it with "no". The
 * answer "yes" changes nothing, so it is not sent.
 */
export type GarciaMolinaMessage =
  | { readonly type: GarciaMolinaCall | "AreYouNormal" | "NotNormal" }
  | { readonly type: "Answer"; readonly call: GarciaMolinaCall };

/** The vocabulary of Garcia-Molina's algorithm. */
export interface GarciaMolina extends Vocabulary {
  readonly State: GarciaMolinaState;
  readonly Message: GarciaMolinaMessage;
  readonly Timer: "answer" | "check" | "silence";
  readonly Request: never;
  readonly Durable: null;
  readonly Parameters: null;
}
