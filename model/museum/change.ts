import type { Replacement } from "./patch.ts";

/**
 * A line of `changes.jsonl`: a change of a reducer from the pages of invariants, and the run in which it violates a
 * claim. `npm run docs:pages` writes that file, and the explorer plays each change as it plays an exhibit.
 */
export interface PlayedChange {
  /** The row and the claim, such as `raft.one-leader-per-epoch`. */
  readonly name: string;
  /** What the changed reducer does. In both texts, code stands in backticks. */
  readonly title: string;
  readonly story: string;
  /** The faults of the run, in words. */
  readonly conditions: string;
  /** The id of the catalogue's entry that has the model. */
  readonly entry: string;
  readonly claim: string;
  /** The changed file, by its path from the root of the repository. */
  readonly file: string;
  readonly bug: readonly Replacement[];
  /** The file that exports the protocol, and the name of that export. */
  readonly exportedBy: string;
  readonly protocol: string;
  /** The run, as an address of the explorer. */
  readonly address: string;
}
