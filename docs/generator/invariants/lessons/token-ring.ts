import type { Lesson, Lessons } from "./lesson.ts";

/** The lessons of `token-ring`. */
export const tokenRing: Lessons = {
  "one leader per epoch": {
    lines: { "leads only with a token": [["receiveToken"], ["passTokenOn"], ["next", "const owner", "distance("]] },
    change: {
      suppose: "Suppose that the maker of a token just adds one to the newest generation that it knows.",
      in: "next",
      replace: ["distance(processes, owner, self)", "1"],
      entry: "token-ring, calm",
      scenario: { timing: "asynchronous", bounds: { generation: 3 } },
      story:
        "Timers fire before any token has arrived, as on a slow network. Process 1 sends generations 1 and 2 without an answer, and then leads itself in generation 3. Process 2 has heard nothing, counts in the same way, and also leads in generation 3.",
    },
    fault: {
      entry: "token-ring, amnesia meets amnesia",
      story:
        "Process 1 gives generation 4 to process 2, which leads with it and crashes. All three processes lose their disks in this run, so process 1 makes generations 1 and 4 again, and nobody corrects it. This time process 3 gets generation 4 and becomes its second leader.",
    },
  },
  "a token is given to one": {
    lines: {
      "belong to the processes in turn": [["next", "const owner", "distance("]],
      "Each attempt": [
        ["tokenRing", 'timeout("acknowledgement")'],
        ["passTokenOn", "const token"],
      ],
    },
    change: {
      suppose: "Suppose that a maker that skips a silent process sends the same token again.",
      in: "passTokenOn",
      replace: [
        "generation: next(ring, generation)",
        "generation: last === ring.self ? next(ring, generation) : generation",
      ],
      entry: "token-ring, lost message",
      story:
        "The token of generation 1 is lost on its way to process 2, so process 1 sends it to process 3. Process 1 cannot know that the first copy is gone. If it were only late, both receivers could lead in generation 1.",
    },
    fault: {
      entry: "token-ring, amnesia meets amnesia",
      story:
        "Process 1 sends generation 4 to process 2 and then loses its disk. It begins again with generation 1, which process 2 does not take, because it is down. So process 1 makes generation 4 a second time and sends it to process 3.",
    },
  },
  "one newest token": {
    lines: {
      "on its way to its receiver": [
        ["passTokenOn", "send(to, token)"],
        ["receiveToken", "return insteadOf"],
      ],
    },
    change: {
      suppose: "Suppose that the maker sends its token to all processes, so that it cannot get lost.",
      in: "passTokenOn",
      replace: ["send(to, token)", "...broadcast(ring.processes, token)"],
      entry: "token-ring, calm",
      scenario: { start: "staggered" },
      story:
        "Process 1 starts and sends generation 1 to everybody. The newest token is now on its way to three processes at once.",
    },
  },
  "epochs never go back": {
    lines: {
      "ignores tokens": [
        ["receiveToken", "if ("],
        ["hear", "if (generation <"],
      ],
      "on the disk": [["tokenRing", "init:", "durable:"]],
    },
    change: {
      suppose: "Suppose that a process follows every heartbeat, whatever its generation.",
      in: "hear",
      replace: ["  if (generation < state.generation) return [state];\n", ""],
      entry: "token-ring, partition",
      story:
        "Process 1 is cut off and has reached generation 4 when the other two make process 3 the leader of generation 2. The partition heals, and a heartbeat of process 3 arrives. Process 1 follows it and goes back from generation 4 to 2.",
    },
    fault: {
      entry: "token-ring, lost write",
      story:
        "Process 1 makes the token of generation 1 at its start. It crashes, and its disk has lost that write, so it is back in generation 0.",
    },
  },
  "followers agree": {
    lines: {
      "follows the sender": [["hear"]],
      "Only a leader sends": [["lead"], ["tokenRing", 'timeout("heartbeat")']],
    },
    change: {
      suppose: "Suppose that a follower notes the new leader, but keeps its old generation.",
      in: "hear",
      replace: ['role: "following", generation, leader', 'role: "following", generation: state.generation, leader'],
      entry: "token-ring, partition",
      story:
        "During a partition, process 3 leads in generation 2, and process 1 in generation 7. When it heals, process 2 hears process 1 and notes it as the leader of generation 2. Process 3 still names itself as the leader of that generation.",
    },
  },
  "at most one leads": {
    lines: {
      "Two timers": [["tokenRing", 'timeout("acknowledgement")', "timeout(silence)"]],
      "two ticks more": [["silences", "return"]],
      "The maker of a token": [["tokenRing", "timers:"]],
    },
    change: {
      suppose: "Suppose that the maker of a token waits only one tick for the first heartbeat.",
      in: "tokenRing",
      replace: ["acknowledgement: 2", "acknowledgement: 1"],
      entry: "token-ring, lost message",
      story:
        "Process 2 takes the token and leads, but its first heartbeat to process 1 is lost. Before the second one arrives, process 1 skips process 2 and sends a new token to process 3. Now processes 2 and 3 both lead.",
    },
    fault: {
      entry: "token-ring, partition",
      story:
        "Process 2 takes the token of generation 1 and is cut off before anybody hears its heartbeat. Process 1 waits two ticks and sends generation 4 to process 3. Both lead, and only their generations show which one is the newer leader.",
    },
  },
};

const timersMakeTokens: NonNullable<Lesson["lines"]> = {
  "one token at first": [["begin"], ["tokenRing", 'timeout("acknowledgement")', "timeout(silence)"]],
  "outlasts one lost heartbeat": [
    ["tokenRing", "timers:"],
    ["silences", "return"],
  ],
};

/** The lessons of `token-ring (bare)`. */
export const bareTokenRing: Lessons = {
  "at most one leads": {
    lines: timersMakeTokens,
    change: {
      suppose: "Suppose that the leader's successor waits only two ticks.",
      in: "silences",
      replace: ["3 + 2", "2 + 2"],
      entry: "token-ring (bare), lost message",
      story:
        "Process 2 leads, and one of its heartbeats to process 3 is lost. The timer of process 3 fires just before the next heartbeat, and process 3 sends a new token to process 1. Processes 1 and 2 both lead.",
    },
    fault: {
      entry: "token-ring (bare), paused process",
      story:
        "Process 2 leads, but a pause keeps it from sending heartbeats. After three ticks, process 3 sends a new token to process 1. Process 2 has noticed nothing, so both lead.",
    },
  },
  "followers agree": {
    lines: { "the last heartbeat": [["hear", "const isNews", "return insteadOf"]] },
    change: {
      suppose: "Suppose that every process makes a token when it starts.",
      in: "begin",
      replace: ["ring.self === ring.processes[0] && ", ""],
      entry: "token-ring (bare), calm",
      story:
        "Process 1 takes the token of process 3, and process 2 takes that of process 1. Each names itself as the leader, and no generation tells them apart.",
    },
    fault: {
      entry: "token-ring (bare), paused process",
      story:
        "The leader, process 2, is paused, so process 3 sends a new token to process 1. Process 1 now names itself as the leader, and so does process 2.",
    },
  },
};

/** The lessons of `token-ring (skip, regenerate)`. */
export const regeneratingTokenRing: Lessons = {
  "at most one leads": {
    lines: timersMakeTokens,
    change: {
      suppose: "Suppose that all processes wait equally long for the leader.",
      in: "silences",
      replace: ["3 + 2 * index", "3"],
      entry: "token-ring (skip, regenerate), leader crash",
      scenario: { nodes: 4 },
      story:
        "In a ring of four, the leader, process 2, crashes. Three ticks later, processes 3 and 4 each make a token. Processes 4 and 1 take these tokens, and both lead.",
    },
    fault: {
      entry: "token-ring (skip, regenerate), crash and return",
      story:
        "The leader, process 2, restarts and waits for a leader like everybody else. Its timer fires in the same tick as that of process 3, so each makes a token. Without generations both tokens count, and processes 1 and 3 both lead.",
    },
  },
};
