/** Whether an algorithm elects without a majority. The answer *fenced* under a partition does not tell. */
import { always } from "../../spec/claim.ts";
import { partition } from "../../spec/crisis.ts";
import { leads } from "../../spec/world.ts";
import { changed } from "../catalogue/entry.ts";
import type { Row } from "../catalogue/index.ts";
import { recoveryLooks } from "../catalogue/recovery-looks.ts";
import { exploringInOneGraph } from "../checker/decide/index.ts";
import { finish } from "../checker/explore/explore.ts";
import { bothWays, calmScenario, explore, type VerdictName } from "../checker/index.ts";

/** With the sign ≤, a minority might elect beyond the bounds. */
export type MinorityAnswer = "yes" | "no" | "no ≤" | "undecided";

const answers: Readonly<Record<VerdictName, MinorityAnswer>> = {
  violated: "yes",
  holds: "no",
  "holds within bounds": "no ≤",
  undecided: "undecided",
};

/**
 * Whether process 2 can come to lead, although it never reaches the two others. It is neither the first nor the highest
 * process, which some algorithms favour.
 *
 * @remarks
 * A search within the row's bounds looks for such a run. If it finds none, the graph in all epochs lifts the bounds,
 * where the row has such a graph for a partition.
 */
export function electsInMinority({ id, model, parameters, bounds }: Row): MinorityAnswer {
  const claims = [always("process 2 does not lead", ({ processes }) => !leads(processes[1]!))];
  const scenario = { ...calmScenario, links: bothWays([[1, 3]]) };
  const bounded = explore(changed(model, { claims }), { ...scenario, bounds }, { parameters, traces: false });
  const { verdict } = bounded.verdicts[0]!;
  const look = recoveryLooks[id]?.[partition.name];
  if (verdict !== "holds within bounds" || look?.isOneGraph !== true) return answers[verdict];

  const whole = finish(exploringInOneGraph(changed(look.model ?? model, { claims }), scenario, { parameters }));
  return whole.verdicts[0]!.verdict === "holds" ? "no" : "no ≤";
}
