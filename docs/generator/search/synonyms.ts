/**
 * What people search for, and the words under which the manual answers it. The best section for each of these words
 * comes before the other answers. A phrase that has a heading of its own needs no entry.
 */
export const synonyms: ReadonlyMap<string, readonly string[]> = new Map([
  ["clock skew", ["bounded clock drift"]],
  ["disk loss", ["a lost file", "a store that forgets"]],
  ["election timeout", ["failover time", "election timeout tickMs"]],
  ["ghost variable", ["history variable"]],
  ["tutorial", ["learn leader election"]],
  ["beginner", ["learn leader election"]],
  ["introduction", ["learn leader election"]],
  ["getting started", ["keep a leader", "check a protocol", "learn leader election"]],
  ["quick start", ["keep a leader", "check a protocol", "learn leader election"]],
  ["quickstart", ["keep a leader", "check a protocol", "learn leader election"]],
  ["visualize", ["exploring in a browser"]],
  ["visualization", ["exploring in a browser"]],
  ["odd number node", ["quorum"]],
  ["leader crashe", ["failover"]],
  ["term", ["epoch, term, ballot, view"]],
  ["jepsen", ["test your lock", "try faults on real processes"]],
]);
