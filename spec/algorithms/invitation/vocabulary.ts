import type { ProcessId, Vocabulary } from "../../vocabulary.ts";

/**
 * The number of a group: k·n + i, where k is the counter of the process that forms it, and i its
 * position among n processes (from 0).
 *
 * @remarks
 * So two processes never use the same number, and a process never uses a number twice, as long as
 * its disk keeps `counter`.
 */
export type GroupNumber = number;

/** The state of a process. In each role it has a `counter`: an integer of at least 0. */
export type InvitationState = InvitationCoordinator | InvitationInviter | InvitationAccepting | InvitationMember;

/** Coordinates a group, possibly of this process alone (Normal). */
export interface InvitationCoordinator {
  readonly role: "coordinator";
  readonly counter: number;
  /** The other processes of its group, in ascending order: the paper's Up. */
  readonly members: readonly ProcessId[];
  /** The coordinators of other groups that have answered, in ascending order. */
  readonly others: readonly ProcessId[];
}

/** Forms a new group, and waits for processes that accept (Election). */
export interface InvitationInviter {
  readonly role: "inviter";
  readonly counter: number;
  /** The processes that have accepted so far, in ascending order. */
  readonly members: readonly ProcessId[];
}

/** Has accepted, and waits until the group is ready (Reorganization). */
export interface InvitationAccepting {
  readonly role: "accepting";
  readonly counter: number;
  readonly coordinator: ProcessId;
  readonly group: GroupNumber;
}

/** Belongs to a group (Normal). */
export interface InvitationMember {
  readonly role: "member";
  readonly counter: number;
  readonly coordinator: ProcessId;
  readonly group: GroupNumber;
}

/**
 * The messages between processes.
 *
 * - AreYouCoordinator: only a coordinator answers, with Coordinator.
 * - Invitation: `coordinator` forms the group. Members receive the invitation from their own
 *   coordinator.
 * - Accept, and Ready once the group is complete.
 * - AreYouThere: "do I still belong to your group?" The answer is Here or Gone.
 */
export type InvitationMessage =
  | { readonly type: "AreYouCoordinator" | "Coordinator" }
  | { readonly type: "Invitation"; readonly coordinator: ProcessId; readonly group: GroupNumber }
  | { readonly type: "Accept" | "Ready" | "AreYouThere" | "Here" | "Gone"; readonly group: GroupNumber };

/** The vocabulary of the Invitation algorithm. */
export interface Invitation extends Vocabulary {
  readonly State: InvitationState;
  readonly Message: InvitationMessage;
  readonly Timer: "check" | "answer" | "ready";
  readonly Request: never;
  /** The counter. */
  readonly Durable: number;
  readonly Parameters: null;
}
