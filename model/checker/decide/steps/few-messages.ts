/**
 * The step that looks for a violation among the runs with few messages in flight. It only says no.
 *
 * A bug of timing needs many ticks, each at the right moment, so random runs seldom meet it. A plain search does not get
 * that deep, since most of its states differ only in the order of heartbeats. With one message in flight for each process,
 * the same number of states reaches much further.
 *
 * **Example.** Raft with priorities has two leaders after five extra ticks of one clock. The hunt and 800,000 plain states
 * miss that, and this search finds it in its first 20,000 states.
 */
import { isLiveness } from "../../../../spec/claim.ts";
import { allowShortcut } from "../../reduction/epochs/allowed.ts";
import type { Progress } from "../../state-space/limits.ts";
import { narrow } from "../choose-bounds.ts";
import { isRefuted } from "../evidence.ts";
import type { Inquiry, Question } from "../inquiry.ts";
import { unlessRefused } from "../search.ts";

export function* searchFewMessages(inquiry: Inquiry, { rung, claims }: Question): Generator<Progress, void> {
  const { model, budget, findings } = inquiry;
  const open = inquiry.listUnanswered(rung, claims).filter((claim) => claim.kind !== "sometimes" && !isLiveness(claim));
  if (open.length === 0 || rung.scenario.timing !== "timely" || "inflight" in rung.scenario.bounds) return;
  const bounds = { inflight: rung.scenario.nodes };
  const scenario = narrow(inquiry.reach(rung), bounds);
  const allowed = allowShortcut("relative epochs", model, scenario, open);
  const relative = allowed?.claims.length === open.length ? allowed : null;
  const question = { rung, claims: relative?.claims ?? open };
  const way = { ...relative?.options, maxStates: Math.min(budget.further, budget.brief), countsAll: false };
  const search = yield* unlessRefused(inquiry.explore(question, way, { scenario, work: budget.workDespiteGrowth }));
  const verdicts = search?.verdicts.filter(isRefuted) ?? [];
  if (verdicts.length > 0) findings.add({ rung, search: { ...search!, verdicts }, scope: "narrow", bounds });
}
