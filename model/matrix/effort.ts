/** The options and the limits of the searches for a cell that is not recorded. */
import type { Model } from "../../spec/model.ts";
import type { Entry } from "../catalogue/entry.ts";
import { fitCommand } from "../catalogue/fitted.ts";
import { measureEffort } from "../checker/decide/index.ts";
import type { DecideOptions, Limits } from "../checker/index.ts";

/** What the user has not set is also tried in greater amounts. With `keepsLimit`, no search goes beyond the limit. */
export function chooseOptions(
  { claims: asked }: Model,
  { scenario, parameters, given = [], facts, graphs, fault, linkPlacements, cell, recorded }: Entry,
  limits: Limits,
  { keepsLimit = false, isRecovery = false }: { readonly keepsLimit?: boolean; readonly isRecovery?: boolean } = {},
): DecideOptions {
  // A lower effort than the usual one, and an expected table, keep their meaning.
  const hasPage = recorded === undefined && measureEffort(limits) >= 1;
  const claims = asked.map(({ name }) => name);
  const { fitted, effort: lowered } = fitCommand(hasPage ? cell : undefined, { scenario, claims, isRecovery });
  const effort = keepsLimit || (lowered !== undefined && !isRecovery) ? "glance" : "cell";
  const triesRequests = !given.includes("requests");
  return { ...limits, parameters, fault, linkPlacements, isRecovery, triesRequests, graphs, facts, effort, fitted };
}

/** The last resort for each question, in seconds. Work is counted, but even a few states may be very large. */
const mostSeconds = 120;

/** A signal that is also set after this many seconds, counted from the first time that it is read. */
function withinSeconds(seconds: number, signal: Limits["signal"]): { readonly aborted: boolean } {
  let end = 0;
  return {
    get aborted() {
      end ||= performance.now() + seconds * 1000;
      return signal?.aborted === true || performance.now() > end;
    },
  };
}

/** The limits of one question, with the last resort of a time limit. */
export function limitTime(limits: Limits): Limits {
  return { ...limits, signal: withinSeconds(mostSeconds * Math.max(1, measureEffort(limits)), limits.signal) };
}
