/** What a protocol needs from a host that runs it, and what it gives there. */

/**
 * A premise that a host has to keep.
 *
 * - `answers in time`: it takes a silent process for dead. So a process connects before it starts, and one with another
 *   tick stays out.
 * - `equal ticks`: it relies on time, but is safe in a partition. Processes with different ticks refuse each other.
 * - `first process`: nobody leads without the first process, which never leads itself. A host says so if it is missing.
 * - `every message`: it repeats nothing. A message waits for its receiver, and is never too old.
 * - `fit to lead`: a process that returns may take the lead. So one that could not work stays out while another works.
 * - `no restarts`: a restart loses something that it needs. A process gives up the lead without one.
 * - `highest epoch`: each process counts its own epochs. One that is elected below a known epoch boots again above it.
 * - `no later epoch`: a process whose first epoch comes from the clock joins no leader of an earlier one, and cannot
 *   depose it. So a leader that meets such a process boots again.
 * - `one order`: it gives a process its part by its place in the list. Processes with different lists refuse each other.
 */
export type HostNeed =
  | "answers in time"
  | "equal ticks"
  | "first process"
  | "every message"
  | "fit to lead"
  | "no restarts"
  | "highest epoch"
  | "no later epoch"
  | "one order";

/** Something that a protocol can do: elect after a crash, fence earlier leaders, and elect after all have stopped. */
export type Capability = "failover" | "rising epochs" | "restart of all";

/** What a protocol needs from a host, and what it does not give. */
export interface HostRequirements {
  readonly needs: readonly HostNeed[];
  /** A host warns of these when it starts. */
  readonly lacks: readonly Capability[];
  /**
   * The name of the protocol for which they were established. A copy with another name, such as
   * `{ ...raft, name: "mine", step }`, then does not inherit them.
   */
  readonly of?: string;
  /**
   * The built-in algorithm that the protocol is a copy of, such as `"raft"`. A host then follows its special rules for
   * that algorithm, such as `mayLead: false` for Raft. These rules read some timers, fields and messages by name. If the
   * protocol lacks one of them, the host throws at the start.
   */
  readonly like?: string;
}
