/**
 * Raft with timers that run out at any moment: elections can fail forever, but from every state within the
 * bounds one can succeed.
 *
 * Fischer, Lynch and Paterson proved that every protocol can fail forever without time ("Impossibility of
 * distributed consensus with one faulty process", 1985). This is why Ongaro and Ousterhout require suitable
 * timeouts (section 5.6 of their paper of 2014).
 *
 * An endless election reaches infinitely many terms, so only the differences between terms are stored. Two
 * bounds keep the number of states finite: how far terms are apart, and how many messages are in flight,
 * since heartbeats multiply without time.
 */

import { raftModel } from "../../../impl/algorithms/raft/model.ts";
import { oneCanLeadAgain, oneLeadsAgainAndAgain } from "../../../spec/claims/recovery.ts";
import { calmScenario } from "../../checker/index.ts";
import type { Entry } from "../entry.ts";
import { anyModel } from "../registry.ts";

/** The entries of Raft without time. */
export const raftAsynchronous: readonly Entry[] = [
  {
    id: "raft, timers that run out at any moment",
    algorithm: "raft",
    title: "Raft whose timers expire at any moment, for all terms",
    row: null,
    crisis: null,
    scenario: { ...calmScenario, network: "set", timing: "asynchronous", bounds: { spread: 1, inflight: 4 } },
    relativeEpochs: true,
    model: { ...anyModel(raftModel), claims: [oneLeadsAgainAndAgain([]), oneCanLeadAgain([])] },
    why: "elections can fail forever, and from every state within the bounds one can succeed",
  },
];
