/** The bounds that the checker chooses for what grows, and how far they must rise to give a verdict. */
import type { Claim } from "../../../spec/claim.ts";
import { nameBound } from "../semantics/measures.ts";
import { calmScenario, type Scenario } from "../semantics/scenario.ts";
import type { Growth } from "../state-space/growth.ts";
import type { Progress } from "../state-space/limits.ts";
import { raiseBounds } from "./failover.ts";
import type { Inquiry, Question } from "./inquiry.ts";
import { findReplacement, hasRoomFor, isReplacedWithin } from "./replacement.ts";
import { findMissingRoom } from "./room.ts";

export type Bounds = Scenario["bounds"];

/** The most things that are bounded. */
const mostBounds = 4;

/** The bounds are raised at most this often to let a leader be replaced. */
const mostRaises = 20;

/** The scenario with further bounds. */
export function narrow(scenario: Scenario, bounds: Bounds): Scenario {
  return { ...scenario, bounds: { ...scenario.bounds, ...bounds } };
}

/** Raises the named bounds, or all. */
export function raise(bounds: Bounds, names?: readonly string[]): Bounds {
  return raiseBounds({ ...calmScenario, bounds }, names).bounds;
}

export function isEmpty(bounds: Bounds): boolean {
  return Object.keys(bounds).length === 0;
}

/** The lowest bound on each thing that grows. If nothing is seen to, these are on the measures that the model declares. */
export function* chooseBounds(inquiry: Inquiry, { rung, claims }: Question): Generator<Progress, Bounds> {
  const { scenario } = rung;
  const { nodes, bounds } = scenario;
  const chosen: Record<string, number> = {};
  const add = (name: string): boolean => {
    if (name in bounds || name in chosen || Object.keys(chosen).length === mostBounds) return false;
    chosen[name] = name === "inflight" ? nodes : 1;
    return true;
  };
  let growth = yield* findFirstGrowth(inquiry, { rung, claims });
  while (growth !== null && add(growth.bound ?? nameBound(growth.field!)))
    growth = yield* findGrowth(inquiry, narrow(scenario, chosen), claims);
  if (isEmpty(chosen)) for (const name of Object.keys(inquiry.model.bounds ?? {})) add(name);
  return chosen;
}

function* findFirstGrowth(inquiry: Inquiry, { rung, claims }: Question): Generator<Progress, Growth | null> {
  const { scenario } = rung;
  const { nodes, bounds } = scenario;
  const growths = inquiry.findings.listSearches(rung).flatMap(({ search }) => search.growth ?? []);
  const seen = growths.find(({ of }) => of === undefined);
  // Walks can miss a rise that needs rare timing. On a slow network, elections fail again and again.
  const slow = { ...calmScenario, nodes, bounds: { inflight: 2 * nodes * nodes, ...bounds } };
  return (
    (yield* findGrowth(inquiry, scenario, claims)) ??
    seen ??
    (yield* findGrowth(inquiry, { ...slow, timing: "asynchronous" }, claims)) ??
    (inquiry.model.bounds === undefined ? yield* inquiry.findGrowth(scenario, claims, { isBrief: false }) : null)
  );
}

/** A bound on a counter that has an end gives no wrong verdict, so the many questions of a table take short walks. */
function findGrowth(
  inquiry: Inquiry,
  scenario: Scenario,
  claims: readonly Claim[],
): Generator<Progress, Growth | null> {
  return inquiry.findGrowth(scenario, claims, { isBrief: inquiry.isOneOfMany });
}

/** Whether chosen bounds have room for the faults. A bound that is given is kept, and only gets a note. */
export function hasRoom({ model, parameters }: Inquiry, scenario: Scenario, bounds: Bounds): boolean {
  return !("inflight" in bounds) || findMissingRoom(model, narrow(scenario, bounds), parameters) === null;
}

/** Raises bounds, or the named ones, until a leader is replaced within them; `null` if none is. Yields progress. */
export function* widen(
  inquiry: Inquiry,
  scenario: Scenario,
  lowest: Bounds,
  names?: readonly string[],
): Generator<Progress, Bounds | null> {
  const known = yield* findReplacement(inquiry, scenario);
  if (known === null) return null;
  for (let bounds = lowest, raises = 0; raises < mostRaises && !inquiry.isInterrupted; raises++) {
    if (yield* isReplacedWithin(inquiry, narrow(scenario, bounds))) return bounds;
    // Then another bound is too low, such as one of the user.
    const rising = Object.entries(bounds).filter(([name]) => names?.includes(name) ?? true);
    if (hasRoomFor(inquiry.model, known, Object.fromEntries(rising))) return null;
    bounds = raise(bounds, names);
  }
  return null;
}
