/**
 * What people search for, and the words under which the manual answers it. The best section for each of these words
 * comes before the other answers. A phrase that has a heading of its own needs no entry.
 */
export const synonyms: ReadonlyMap<string, readonly string[]> = new Map([
  ["clock skew", ["bounded clock drift"]],
  ["disk loss", ["a lost file", "a store that forgets"]],
  ["election timeout", ["failover time", "election timeout tickMs"]],
  ["ghost variable", ["history variable"]],
  ["jepsen", ["test your lock", "try faults on real processes"]],
]);
