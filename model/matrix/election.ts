/** Whether a protocol is an election. It makes no sense to ask any other whether one leads again after a fault. */
import { sometimes } from "../../spec/claim.ts";
import { oneLeaderPerEpoch } from "../../spec/claims/election.ts";
import type { Model } from "../../spec/model.ts";
import { changed } from "../catalogue/entry.ts";
import { leadersClaims } from "../catalogue/leaders.ts";
import { recoveryClaims } from "../catalogue/recoveries.ts";
import { hasRequests } from "../checker/decide/index.ts";
import { calmScenario, exploring, type Limits, type Progress, type Scenario } from "../checker/index.ts";

/** A model, and what the user has set. */
interface Setting {
  readonly model: Model;
  readonly parameters: unknown;
  readonly bounds: Scenario["bounds"];
  readonly nodes?: number | undefined;
  readonly requests?: number | undefined;
}

/** The search for a leader ends after this many states. */
const mostStates = 50_000;

/** A lock, a commit or a queue has claims of its own, and nobody leads in it. Yields progress. */
export function* isElection(setting: Setting, limits: Pick<Limits, "signal">): Generator<Progress, boolean> {
  const { model, parameters, bounds, nodes = calmScenario.nodes } = setting;
  const aboutLeaders = [...leadersClaims(), ...recoveryClaims(), oneLeaderPerEpoch()].map(({ name }) => name);
  if (model.claims.length === 0 || model.claims.some(({ name }) => aboutLeaders.includes(name))) return true;
  const plain = { ...calmScenario, nodes, bounds };
  const { requests = Number(hasRequests(model, { scenario: plain, parameters })) } = setting;
  const seen = sometimes("somebody is taken for the leader", ({ processes }) =>
    processes.some(({ leadership }) => leadership.leader !== null),
  );
  const options = { ...limits, parameters, maxStates: mostStates, findsGrowth: false };
  const [found] = (yield* exploring(changed(model, { claims: [seen] }), { ...plain, requests }, options)).verdicts;
  // If the search has no end, a function that reads the state may still name a leader.
  return found!.verdict === "holds" || (found!.verdict === "undecided" && model.protocol.leadership.length > 0);
}
