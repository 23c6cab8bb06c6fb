/** Whether a cell that is not recorded recovers. `check --recovers` takes the same steps. */
import { isClaimed, isLiveness } from "../../spec/claim.ts";
import { oneCanLeadAgain, oneLeadsForGood } from "../../spec/claims/recovery.ts";
import { changed, type Entry } from "../catalogue/entry.ts";
import { isSteppingDown, needsLongWalks } from "../catalogue/leaders.ts";
import {
  lookedAtForRecovery,
  modelOf,
  type RecoveryEvidence,
  recoveryIn,
  stayingIn,
  steppingDownClaimsFor,
} from "../catalogue/recoveries.ts";
import { asFoundFor, type EpochGraphs, isPartOf, measureEffort } from "../checker/decide/index.ts";
import {
  type ClaimResult,
  circumstances,
  type DecideOptions,
  type Decision,
  type Limits,
  type Progress,
} from "../checker/index.ts";
import { decideWithAcceptance, listStandIns } from "./accepted-leader.ts";
import { asExplored } from "./answer.ts";
import { decideRecovery } from "./cell.ts";
import { chooseOptions } from "./effort.ts";

/** Decides the claims of `check --recovers` in the scenario of an entry, and in its harder ones. Yields progress. */
export function* decideRecoveryOf(
  given: Entry,
  limits: Limits,
  keepsLimit = false,
): Generator<Progress, RecoveryEvidence> {
  const { lookForRecovery: _, ...plain } = given;
  const entry = lookedAtForRecovery(plain);
  const { scenario } = entry;
  const model = modelOf(entry);
  const usual = chooseOptions(model, entry, limits, { keepsLimit, isRecovery: true });
  const recorded = entry.recorded?.recovery && {
    claims: model.claims.map(({ name }) => name),
    bounds: entry.recorded.recovery,
  };
  // Further loops would not change the cell, but they could violate a claim of the protocol.
  const worst = entry.own?.claims.some(isLiveness) ? undefined : oneCanLeadAgain().name;
  const effort = isOnlyHunted(entry, usual) ? "hunt" : usual.effort!;
  const options = {
    ...usual,
    effort,
    staysAfter: true,
    testsBounds: true,
    worst,
    recorded,
    reportsLongRun: needsLongWalks,
  };
  const question = { model, scenario, options, refused: steppingDownClaimsFor(entry), bounds: {} };
  return readEvidence(entry, yield* decideWithAcceptance(question));
}

/**
 * On a slow network and with late messages, the searches for recovery take much of a table's time, and hardly ever end. They still run for a promise,
 * for a page, for an expected table, and with more than the usual effort.
 */
function isOnlyHunted({ scenario, own, recorded }: Entry, options: DecideOptions): boolean {
  const isPromised = own?.claims.some((claim) => isLiveness(claim) && isClaimed(claim, circumstances(scenario, own)));
  const isWanted = isPromised || recorded !== undefined || options.fitted !== undefined || measureEffort(options) > 1;
  return (scenario.timing === "asynchronous" || (scenario.lateTicks ?? 0) > 0) && !isWanted;
}

/** Tells the graphs of an entry which claims recovery will ask for, if it does so in the same scenario. */
export function expectRecovery(graphs: EpochGraphs, { lookForRecovery: _, ...given }: Entry): void {
  const entry = lookedAtForRecovery(given);
  if (!isPartOf(entry.scenario, given.scenario) || !isPartOf(given.scenario, entry.scenario)) return;
  const model = modelOf(entry);
  graphs.expect(model).expect(changed(model, { claims: listStandIns(steppingDownClaimsFor(entry)) }));
}

function readEvidence(entry: Entry, decision: Decision): RecoveryEvidence {
  const { word, because } = decideRecovery({
    recovery: decision.verdicts,
    others: [],
    isUnearned: false,
    hasEpochs: false,
  });
  const longRun = decision.verdicts.find(({ longWalk }) => longWalk)?.longWalk;
  const wayBack = decision.verdicts.find((one) => one.wayBack)?.wayBack;
  // The cell of a failure has the scenario of that search, so a way back is one within its bounds.
  const verdicts = decision.verdicts.map(
    ({ longWalk: _, wayBack: within, ...one }): ClaimResult =>
      within && because !== null ? { ...one, verdict: "holds within bounds" } : one,
  );
  const exploration = { ...asFoundFor(decision, because ?? oneLeadsForGood().name), verdicts };
  const counts = verdicts.map(({ claim, longRun, withRequests }) =>
    longRun
      ? 0
      : Math.max(entry.scenario.requests, withRequests?.[isSteppingDown(claim) ? "withinBounds" : "same"] ?? 0),
  );
  const hasTriedRequests = word === "recovers" && (decision.requests?.tried ?? 0) > 0;
  return {
    entry: asExplored(entry, exploration),
    exploration,
    recovery: recoveryIn(exploration),
    stays: stayingIn(exploration),
    ...(hasTriedRequests && { withRequests: Math.min(...counts) }),
    ...(longRun && { longRun }),
    ...(wayBack && { wayBack }),
  };
}
