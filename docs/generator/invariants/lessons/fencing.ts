import type { Lessons } from "./lesson.ts";

const amnesia = "fencing over record-lease, amnesia";

/** The lessons of the page on fencing. Its changes run over Raft. */
export const fencing: Lessons = {
  "no earlier epoch writes after a read": {
    lines: {
      "answered its raise": [
        ["elect", "const first"],
        ["work", '{ type: "raised" }'],
      ],
      "never goes down": [["serve", "const isOutdated", '{ type: "raise" }']],
      "same atomic step": [["serve", '{ type: "set" }']],
    },
    change: {
      suppose: "Suppose that your data answers the raise, but does not store the new fence.",
      in: "serve",
      replace: ['[{ ...data, fence: epoch }, answer("raised")]', '[data, answer("raised")]'],
      entry: "fencing over raft of two, pause",
      story:
        "Process 1 reads the counter in epoch 1 and is replaced. Process 2 tries to raise the fence and reads in epoch 2. Then your data accepts the late write of process 1, so what process 2 has read is no longer true.",
    },
  },
  "no accepted addition is lost": {
    paper: "The usual name for a violation is a lost update.",
    lines: { "waits for the answer": [["work", '{ type: "value" }', '{ type: "accepted" }', '{ type: "refused" }']] },
    change: {
      suppose: "Suppose that a new leader reads at once, and that only its writes raise the fence.",
      exhibit: "read-before-the-fence",
      story:
        "Process 1 reads 0 in epoch 1, and its successor reads 0 in epoch 2. The late write of process 1 is accepted, since nobody has written in epoch 2 yet. Then the successor also writes 1, so two accepted additions give a total of 1.",
    },
    fault: {
      entry: amnesia,
      story:
        "The store loses its record and gives epoch 1 to a second leader. The fence accepts both leaders. Both read 0, and both write 1.",
    },
  },
  "one reign per epoch": {
    lines: {
      "leads again only in a later epoch": [
        ["standForElection", "const candidate"],
        ["consider", "return take("],
      ],
    },
    change: {
      suppose: "Suppose that a process of Raft raises its term only for its first election.",
      in: "standForElection",
      replace: ["term: term + 1", "term: term || 1"],
      entry: "fencing over raft of two, crash and return",
      story:
        "Process 1 leads in term 1 and restarts. It becomes a candidate in term 1 again, and process 2 repeats its vote. A second reign begins in epoch 1, and the fence cannot tell its writes from those of the first.",
    },
    fault: {
      entry: amnesia,
      story:
        "The store confirms epoch 1 to one candidate and loses its record. It then gives epoch 1 to the other candidate, so two reigns begin in this epoch.",
    },
  },
};
