import type { Lessons } from "./lesson.ts";

/** The lessons of `invitation`. */
export const invitation: Lessons = {
  "one leader per epoch": {
    lines: {
      "plus its position": [["numberOf"]],
      "numbered itself": [["leadershipOf", '=== "coordinator"']],
    },
    change: {
      suppose: "Suppose that the count is not multiplied by the size of the cluster.",
      in: "numberOf",
      replace: [" * processes.length", ""],
      entry: "invitation, crash and return",
      story:
        "Processes 1, 2 and 3 start as the coordinators of groups 1, 2 and 3. Process 1 restarts and forms its next group, which gets the number 2. Now processes 1 and 2 both lead in epoch 2.",
    },
  },
  "followers agree": {
    lines: {
      "from one invitation": [["accept", "const { coordinator", '"accepting"', "broadcast("]],
      "reports these two": [["leadershipOf", '"member"']],
      "names this coordinator": [["merge", "const group", "return"]],
    },
    change: {
      suppose: "Suppose that a member reports itself as the leader, in a line that was copied from the coordinator's.",
      in: "leadershipOf",
      replace: ["leader: state.coordinator", "leader: cluster.self"],
      entry: "invitation, calm",
      scenario: { nodes: 2 },
      story:
        "In a cluster of two, process 2 finds process 1, and invites it to group 5. Process 1 accepts and becomes a member when `Ready` arrives. Each now names itself as the leader of epoch 5.",
    },
  },
  "epochs never go back": {
    lines: {
      "adds one": [
        ["recover", "const alone"],
        ["merge", "const inviter"],
      ],
      "on the disk": [["invitation", "init:", "durable:"]],
    },
    change: {
      suppose: "Suppose that the counter is not written to the disk.",
      in: "invitation",
      replace: ["({ counter }) => counter", "() => 0"],
      entry: "invitation, crash and return",
      story:
        "Process 1 forms its first group as it starts, and then crashes. Its counter falls from 1 to 0, so its next group would get the same number.",
    },
    fault: {
      entry: "invitation, lost write",
      story:
        "Process 1 forms its first group as it starts, and then crashes. Its disk has lost that write, so its counter falls from 1 to 0.",
    },
  },
  "members are known": {
    lines: {
      "becomes a member": [["step", 'receive("Ready")']],
      "on its list": [
        ["reorganize", "const ready", "return"],
        ["step", 'receive("Accept")'],
      ],
    },
    change: {
      suppose: "Suppose that the coordinator sends `Ready` to all processes, and not only to those on its list.",
      in: "reorganize",
      replace: ["broadcast(members,", "broadcast(cluster.processes,"],
      entry: "invitation, lost message",
      scenario: { nodes: 2 },
      story:
        "In a cluster of two, process 2 invites process 1 to group 5, but the `Accept` is lost. Process 1 gets `Ready` anyway and becomes a member. The list of process 2 is empty, so it does not know this member.",
    },
    fault: {
      entry: "invitation, lost write",
      story:
        "Process 3 forms group 8 with the other two, sends `Ready`, and crashes, and its disk loses the last count. It restarts as a group of its own, which gets the number 8 again. Then the old `Ready` makes process 1 a member of group 8, whose coordinator does not know it.",
    },
  },
  "at most one leads": {
    lines: {
      "starts as a group": [
        ["step", '"start"'],
        ["recover", "const alone"],
      ],
    },
    fault: {
      entry: "invitation, calm",
      story:
        "Each of the three processes forms a group of its own as it starts. So all three lead before any message is sent, each in another epoch.",
    },
  },
};
