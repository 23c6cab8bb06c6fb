/**
 * Keeps a process of Raft from standing for election while `mayLead` is false. It still follows and votes.
 *
 * The reducer is not changed. To Raft, a timer is late or a message is lost, and its safety depends on neither.
 * `model/catalogue/test/lifecycle/candidacy.test.ts` explores a cluster with this rule.
 */
import type { Event } from "../../spec/event.ts";
import type { HostRequirements } from "../../spec/host-requirements.ts";
import type { Leadership } from "../../spec/protocol.ts";
import type { Vocabulary } from "../../spec/vocabulary.ts";
import { findTraits } from "../algorithms/requirements.ts";
import { HostError } from "./error.ts";
import type { Paced } from "./pacing.ts";

/** Whether the algorithm elects a leader even if only one of its voters ever stands. */
export function canAbstain(requirements: HostRequirements): boolean {
  return findTraits(requirements).canAbstain === true;
}

/** @throws HostError `option` unless a process of this algorithm can leave the lead to the others */
export function checkCanAbstain(protocol: string, requirements: HostRequirements): void {
  if (canAbstain(requirements)) return;
  throw new HostError(
    "option",
    `mayLead cannot be false with ${protocol}, which could elect this process again and again\nUse raft or raft-production, or close() this process while it must not lead.`,
  );
}

/** Whether this event would make a process of Raft stand for election. */
export function wouldStand(event: Event<Vocabulary>): boolean {
  if (event.type === "timeout") return event.timer === "election";
  if (event.type === "receive") return Object(event.message).type === "TimeoutNow";
  return event.type === "request" && Object(event.request).type === "campaign";
}

/** Puts the rule between the algorithm and its runtime. */
export function restrictCandidacy(given: Paced, mayLead: () => boolean): Paced {
  const withholds = (event: Event<Vocabulary>): boolean => !mayLead() && wouldStand(event);
  let known: Leadership = { leader: null };
  /** A follower forgets its leader only when it stands. So the host has to say that the leader is silent. */
  let isSilent = false;
  const setSilent = (value: boolean): void => {
    if (isSilent === value || known.leader === null) return;
    isSilent = value;
    const vacant = { ...known, leader: null };
    if (isSilent) given.tell(known, vacant);
    else given.tell(vacant, known);
  };
  return {
    ...given,
    withholds,
    tell(before, after) {
      known = after;
      isSilent = false;
      given.tell(before, after);
    },
    note(entry) {
      given.note(entry);
      if (!isSilent || entry.type !== "step" || entry.event.type !== "receive") return;
      const { type, term } = Object(entry.event.message);
      if (type === "AppendEntries" && term === known.epoch) setSilent(false);
    },
    arm(timer, ticks, ring) {
      let isSet = true;
      const ringOrWait = (): void => {
        // The timer of a paused process may ring after it was cancelled.
        if (!isSet) return;
        if (withholds({ type: "timeout", timer })) {
          stop();
          stop = given.arm(timer, ticks, ringOrWait);
          setSilent(true);
        } else ring();
      };
      let stop = given.arm(timer, ticks, ringOrWait);
      return () => {
        isSet = false;
        stop();
      };
    },
  };
}
