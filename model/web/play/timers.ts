/** Says what a process will do when a timer runs out, unless a message comes first. */
import type { ProcessSnapshot } from "../../checker/index.ts";
import { counted } from "../../output/text/words.ts";
import { algorithms } from "./game.ts";
import { readLook } from "./looks.ts";

const campaigns = "campaigns";
const stepsDown = "steps down";
const heartbeat = "heartbeat";
const raft = { election: campaigns, heartbeat };
const leaseEnds = {
  tenure: "gives up",
  "tenure holding": stepsDown,
  "tenure renewing": stepsDown,
  extension: stepsDown,
};

/** By protocol, and then by the first word of the timer. If its effect depends on the role, the role follows. */
const deeds: Readonly<Record<string, Readonly<Record<string, string>>>> = {
  "token-ring": { silence: "makes a token", acknowledgement: "tries the next", heartbeat },
  "itai-rodeh": { identity: "draws" },
  bully: { silence: campaigns, coordinator: campaigns, answer: "takes over", heartbeat },
  "garcia-molina": {
    silence: "asks its leader",
    "silence halted": campaigns,
    answer: campaigns,
    "answer candidate": "goes ahead",
    "answer halting": "goes ahead",
    check: "checks on all",
  },
  stoller: { silence: campaigns, coordinator: campaigns, answer: "goes ahead", heartbeat },
  invitation: {
    check: "seeks groups",
    "check member": "asks its leader",
    answer: "leads alone",
    "answer inviter": "takes over",
    ready: "leads alone",
  },
  raft,
  "raft-log": raft,
  "raft-production": { ...raft, silence: "may vote", quorum: stepsDown, transfer: "ends transfer" },
  synod: { proposal: "proposes" },
  paxos: { proposal: "proposes", silence: "proposes", heartbeat },
  "omni-paxos": { round: "ends round", heartbeat },
  viewstamped: { progress: "asks for a view", "progress recovering": "asks again", heartbeat },
  zookeeper: { notification: "repeats vote", finalize: "decides", patience: campaigns, heartbeat },
  lease: { ...leaseEnds, lease: "lease ends", patience: "asks again", answer: "gives up", renewal: "renews" },
  "record-lease": { ...leaseEnds, lease: "tries to lead", beat: "calls the store", memory: "forgets", rest: "rejoins" },
};

/** A sentence such as `takes over in 7 ticks`. Of a user's timer, only the name is known. */
export function describeTimer(algorithm: string, is: ProcessSnapshot, timer: string, ticks: number): string {
  const known = algorithm === "own" ? undefined : deeds[algorithms[algorithm]!.model.protocol.name];
  const [name = ""] = timer.split(" ");
  const deed = known?.[`${name} ${readLook(is).word}`] ?? known?.[name] ?? `${timer} timeout`;
  // A narrow label is broken before the time, and not within it.
  const when = ticks === 0 ? "now" : `in ${counted(ticks, "tick")}`.replaceAll(" ", "\u00a0");
  // A healthy leader always has this timer, and each answer puts it off.
  const condition = deed === stepsDown && ticks > 0 ? " unless answered" : "";
  return `${deed} ${when}${condition}`;
}
