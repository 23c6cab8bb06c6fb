import type { Reasons } from "../../claims/reasons.ts";
import { bareTokenRingSteps, tokenRingSteps } from "./steps.ts";

/** Why the claims about the token ring hold. */
export const tokenRingReasons: Reasons = {
  argument: [
    "The process that receives a token leads. A token that seems lost is replaced, so there can be several, and each has a number, its generation. Each number belongs to one maker, and “a token is given to one”, so there is “one leader per epoch” on any network. The claim “at most one leads” also needs timers that never suspect a working leader. The ring needs no majority, so both sides of a partition can elect a leader.",
  ],
  claims: {
    "one leader per epoch":
      "The epoch is the generation. A process leads only with a token that was sent to it, or with a new generation of its own that it sends to nobody. Since “a token is given to one”, a generation has one possible leader.",
    "a token is given to one":
      "Generations belong to the processes in turn, and a maker always takes its next one above all that it has seen. With three processes, process 1 owns the generations 1, 4, 7 and so on. Each attempt, even one that skips a silent process, gets a new generation, and no token is forwarded. Since “epochs never go back”, a maker does not use a number again after a crash.",
    "one newest token":
      "A token is either on its way to its receiver, or its receiver leads with it. Since “a token is given to one”, all copies of it are at the same process.",
    "epochs never go back":
      "A process ignores tokens and heartbeats of older generations, and makes only newer ones. Its generation is on the disk.",
    "followers agree":
      "A process follows the sender of a heartbeat, in the generation of that heartbeat. Only a leader sends heartbeats, and there is “one leader per epoch”.",
    "at most one leads":
      "Two timers make new tokens: `silence` and `acknowledgement`. The leader sends a heartbeat every tick, and its successor makes a new token only after three ticks of silence. Each process farther along waits two ticks more, which is the time to skip one process. The maker of a token waits two ticks for the receiver's heartbeat, so the second heartbeat is in time if the first is lost. If messages arrive in time and at most one is lost, a working leader is never replaced.",
  },
  steps: tokenRingSteps,
  terms: {
    "given(g, p)": "the token of generation g was sent to p, now or earlier",
    "token(p, g)": "p leads with the token of generation g, or this token is on its way to p",
    "tokens(p)": "the tokens on their way to p",
    "passing(p)": "p has sent a token and waits for its receiver to lead",
    "leads(p)": "p leads",
    "down(p)": "p has crashed",
  },
};

/** Why the claims about the token ring without generations hold. */
export const tokenRingWithoutGenerationsReasons: Reasons = {
  argument: [
    "Without generations, all tokens look alike, and there are no epochs. So safety rests on time alone: “at most one leads” only while no process wrongly suspects that the leader has crashed or the token is lost. No process can tell a second token from the first.",
  ],
  claims: {
    "at most one leads":
      "There is one token at first, and another is made only when a timer finds the leader or the token's receiver silent. The leader sends a heartbeat every tick, and every such timer outlasts one lost heartbeat. So if messages arrive in time, a token is replaced only if it is really gone.",
    "followers agree":
      "A process follows the sender of the last heartbeat, and “at most one leads”. Without epochs, this claim also forbids following a crashed leader while its successor leads. That happens with four processes, so it is not claimed under crashes, although it holds there with three.",
  },
  steps: bareTokenRingSteps,
  terms: {
    "leads(p)": "p leads",
    "down(p)": "p has crashed",
  },
};
