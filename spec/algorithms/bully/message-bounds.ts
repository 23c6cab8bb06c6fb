/** The worst-case number of messages of an election by Bully, from the literature. */

/**
 * The messages of an election in which the highest process is down and all others notice it at
 * once.
 *
 * @remarks
 * This counts ELECTION, OK and COORDINATOR (here Election, Answer, Coordinator) until every process
 * that is up knows its leader. Heartbeats are not counted. Each of the n − 1 processes that are up
 * asks all higher ones: n(n − 1)/2 ELECTION. All of these except the highest one answer: (n − 1)(n
 * − 2)/2 OK. The winner tells all lower processes: n − 2 COORDINATOR. The sum is n² − n − 1.
 *
 * Source: Hector Garcia-Molina, "Elections in a Distributed Computing System", IEEE Transactions on
 * Computers C-31(1), 1982. The messages that halt processes are left out here.
 *
 * @param processes - the number of processes, including the one that is down: an integer of at
 * least 2
 * @throws RangeError if `processes` is not such a number
 * @example
 * ```ts
 * import { bullyMessagesMax } from "interregnum/bully/model";
 *
 * bullyMessagesMax(3); // 5
 * ```
 */
export function bullyMessagesMax(processes: number): number {
  if (!Number.isInteger(processes) || processes < 2) {
    throw new RangeError(`bullyMessagesMax: ${processes} processes hold no election\nGive an integer of at least 2.`);
  }
  return processes ** 2 - processes - 1;
}
