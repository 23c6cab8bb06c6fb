/** Bugs of leaders that write to your data. The election is correct in them. */
import { pausedOverRaftOfTwo } from "../../catalogue/fencing/entries.ts";
import { fencingOverRaft } from "../../catalogue/fencing/models.ts";
import type { Exhibit } from "../exhibit.ts";

/** The bugs of fences. */
export const fencingExhibits: readonly Exhibit[] = [
  {
    name: "read-before-the-fence",
    title: "A new leader reads before it raises the fence",
    story: [
      "Each leader sends its epoch with every write, and your data refuses an epoch below the highest one that it has seen. But your data learns of a new epoch only from the first write in it. A new leader reads a counter of 0. Then the late write of the old leader arrives, and is accepted: the counter is 1. The new leader writes 0 + 1, which is accepted too. Two additions were accepted, and the counter is 1.",
      "It does not help the old leader to check that it still leads, since it can pause after the check, or its write can be late. Each leader must raise the fence before its first read: it writes its epoch to your data, and waits for the answer.",
    ],
    seen: [
      {
        system: "interregnum",
        reference: "an earlier manual",
        told: "its recipes compare the epoch in each write, and have no step that raises the fence before the first read",
      },
    ],
    place: {
      algorithm: "fencing",
      model: fencingOverRaft,
      file: "model/catalogue/fencing/counter.ts",
      protocol: "counterOverRaft",
    },
    bug: [
      [
        '  // The leader raises the fence before its first read.\n  const first: DataRequest = { type: "raise", epoch };',
        '  const first: DataRequest = { type: "get", epoch };',
      ],
    ],
    scenario: pausedOverRaftOfTwo,
    claim: "no accepted addition is lost",
    steps: 14,
  },
];
