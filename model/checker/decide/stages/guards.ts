/** The stages that test the verdicts against what the scenario has left out. */
import type { Model } from "../../../../spec/model.ts";
import type { Verdict } from "../../explore/result.ts";
import { findLack } from "../../explore/tested.ts";
import { configurationsOf } from "../../semantics/check-model.ts";
import { confirmForeign, findForeign } from "../../semantics/foreign.ts";
import { hazards } from "../../semantics/scenario.ts";
import type { Progress } from "../../state-space/limits.ts";
import { statesOfFirstLevels } from "../choice-options.ts";
import { countRuns } from "../count-runs.ts";
import { findDeadEnd } from "../dead-end.ts";
import { type Decision, findSource } from "../decision.ts";
import type { Inquiry, Stage } from "../inquiry.ts";
import { findReplacement, isReplacedWithin, isSoonReplaced, statesForAFailover } from "../replacement.ts";
import { listCounterexamples } from "../replay.ts";
import { hasRequests } from "../requests.ts";
import { findMissingRoom } from "../room.ts";
import { dependsOnBounds, testBounds } from "../test-bounds.ts";

/** For a note, walks without bounds may call a program this many times as often as the search has. */
const callsForANote = 2;

/** Tries what holds within the bounds of the scenario without them. */
export const beyondBounds: Stage = {
  applies: ({ asked, decision }) => asked.testsBounds === true && dependsOnBounds(decision!),
  *run(inquiry) {
    inquiry.decision = yield* testBounds(inquiry, inquiry.decision!);
  },
};

/** Notes if a verdict rests on the bounds of the scenario, and no leader is seen to be replaced within them. */
export const givenBounds: Stage = {
  applies(inquiry) {
    const decision = inquiry.decision!;
    const isUnearned = decision.trial?.chance === "missing" || (decision.covered && !inquiry.isCoverageEnough);
    const isAtStake =
      decision.verdicts.some(({ verdict }) => verdict === "undecided" && isUnearned) ||
      decision.verdicts.some(restsOnBounds);
    const hasBounds = Object.keys(inquiry.scenario.bounds).length > 0;
    return wantsNotes(inquiry) && hasBounds && isAtStake && mayTimeOut(inquiry.model, decision);
  },
  *run(inquiry) {
    if (yield* hasFailover(inquiry)) return;
    // No bound is too narrow for a protocol that elects only once.
    if ((yield* findReplacement(limitCalls(inquiry), inquiry.scenario)) !== null && !inquiry.isInterrupted)
      inquiry.decision = { ...inquiry.decision!, boundsWithoutFailover: inquiry.scenario.bounds };
  },
};

/** The bound on messages is not the checker's choice here, so it is kept although it cuts the faults short. */
function noteMissingRoom(inquiry: Inquiry, decision: Decision): Pick<Decision, "boundWithoutRoom"> {
  const holding = decision.verdicts.find(({ verdict }) => verdict === "holds within bounds");
  if (holding === undefined || !wantsNotes(inquiry)) return {};
  const { scenario } = decision.trial?.raised ?? decision;
  const bounds = { ...scenario.bounds, ...holding.bounds };
  const needed = findMissingRoom(inquiry.model, { ...scenario, bounds }, decision.parameters);
  return needed === null ? {} : { boundWithoutRoom: { inflight: bounds["inflight"]!, needed } };
}

/** Counts each counterexample for every claim that it violates, and adds the notes that change no verdict. */
export const notes: Stage = {
  applies: () => true,
  run(inquiry) {
    const { model, choice, options } = inquiry;
    let decision: Decision = inquiry.decision!;
    for (const search of [decision, ...(decision.trial?.refutations ?? [])])
      decision = countRuns(model, decision, [search], search);
    for (const run of listCounterexamples(decision))
      choice.facts.runs.push({ ...run, scenario: (findSource(run.claim!, decision.trial) ?? decision).scenario });
    const deadEnd = wantsNotes(inquiry) ? findDeadEnd(model, decision, options.signal) : undefined;
    if (decision.scenario.requests > 0 && !hasRequests(model, decision)) {
      const note = "The scenario allows requests, but the model declares none.";
      decision = { ...decision, unused: [...(decision.unused ?? []), note] };
    }
    inquiry.decision = {
      ...decision,
      ...noteMissingRoom(inquiry, decision),
      ...(deadEnd && { deadEnd }),
      ...(confirmForeign(model.protocol) && { foreign: true }),
    };
    return [];
  },
};

function* hasFailover(inquiry: Inquiry): Generator<Progress, boolean> {
  const { scenario } = inquiry;
  const { chance, raised } = inquiry.decision!.trial ?? {};
  if (chance === "missing" || raised !== undefined) return false;
  // Without faults, the test of the bounds has only seen that somebody leads.
  if (chance === "had" && hazards(scenario).length > 0) return true;
  // A note must not take far longer than the verdict.
  const maxStates = Math.min(statesForAFailover, Math.max(statesOfFirstLevels, 10 * inquiry.decision!.states));
  if (yield* isSoonReplaced(inquiry, scenario)) return true;
  return yield* isReplacedWithin(limitCalls(inquiry), scenario, maxStates);
}

/** Beyond the bounds nearly every step is new, and a program repeats its whole run many times to test a new step. */
function limitCalls({ model, options, choice, decision }: Inquiry): Parameters<typeof findReplacement>[0] {
  const isProgram = findForeign(model.protocol) !== undefined;
  const limit = isProgram && { mostCalls: callsForANote * decision!.reducerCalls };
  return { model, options, choice, ...limit };
}

/** Whether a timeout could replace a leader: there is a leader, another process and a timer. */
export function mayTimeOut(model: Model, { scenario, parameters, leaderless }: Decision): boolean {
  if (leaderless === true || scenario.nodes === 1) return false;
  return configurationsOf(model, scenario.nodes, parameters).some((configuration) =>
    configuration.processes.some((self) => Object.keys(model.protocol.timers({ ...configuration, self })).length > 0),
  );
}

/** Whether further searches may follow. */
export function mayGoOn({ decision }: Inquiry): boolean {
  return !["interrupted", "memory", "violated"].includes(decision!.stopped ?? "");
}

function wantsNotes(inquiry: Inquiry): boolean {
  return inquiry.asked.findsDeadEnd !== false && mayGoOn(inquiry);
}

/** A verdict with `bounds` rests on those that the checker has chosen, and these were tested already. */
function restsOnBounds(one: Verdict): boolean {
  return one.verdict === "holds within bounds" && one.bounds === undefined && findLack(one) === undefined;
}
