/** Whether an algorithm elects without a majority. The answer *fenced* under a partition does not tell. */
import { always } from "../../spec/claim.ts";
import { atMostOneLeads } from "../../spec/claims/election.ts";
import { partition } from "../../spec/crisis.ts";
import { leads } from "../../spec/world.ts";
import { changed, type Entry } from "../catalogue/entry.ts";
import { type Row, rows } from "../catalogue/index.ts";
import { recoveryLooks } from "../catalogue/recovery-looks.ts";
import { type Fitted, usualStatesOfACell } from "../checker/decide/index.ts";
import { finish } from "../checker/explore/explore.ts";
import { bothWays, calmScenario, checkModel, type Scenario, type Verdict, type VerdictName } from "../checker/index.ts";
import { findViolated } from "./cell.ts";
import { decideFitted } from "./recorded.ts";

/** With the sign ≤, a minority might elect beyond the bounds. */
export type MinorityAnswer = "yes" | "no" | "no ≤" | "undecided";

const answers: Readonly<Record<VerdictName, MinorityAnswer>> = {
  violated: "yes",
  holds: "no",
  "holds within bounds": "no ≤",
  undecided: "undecided",
};

const claims = [always("process 2 does not lead", ({ processes }) => !leads(processes[1]!))];

const scenario: Scenario = { ...calmScenario, links: bothWays([[1, 3]]) };

const bothSides =
  "Both sides of a partition can elect a leader, since no majority is needed. To cut process 2 off from the start, run check with --links 1-3 and no crisis.";

/**
 * Whether process 2 can come to lead, although it never reaches the two others. It is neither the first nor the highest
 * process, which some algorithms favour.
 *
 * @remarks
 * A search within the row's bounds looks for such a run. If it finds none, the graph in all epochs lifts the bounds,
 * where the row has such a graph for a partition.
 */
export function electsInMinority(row: Row): MinorityAnswer {
  const look = recoveryLooks[row.id]?.[partition.name];
  const model = look?.model && checkModel(look.model, "matrix");
  const lift = look?.isOneGraph ? ({ claims: [claims[0]!.name], by: "graph", model } as const) : undefined;
  return answers[decideMinority(row, { lift })];
}

/** A sentence if a built-in algorithm has two leaders in a partition, and a search shows that a minority can elect one. */
export function describeMinority(entry: Entry, verdicts: readonly Verdict[]): string | undefined {
  const row = rows.find(({ id, model }) => id === entry.row && model.protocol === entry.model.protocol);
  const isPartition = entry.crisis === partition.name && entry.scenario.nodes === scenario.nodes;
  if (row === undefined || !isPartition || findViolated(verdicts, atMostOneLeads().name) === undefined)
    return undefined;
  // With the parameters of a user, the bounds of the row may leave the search without an end.
  const verdict = decideMinority({ ...row, parameters: entry.parameters }, { way: { maxStates: usualStatesOfACell } });
  return verdict === "violated" ? bothSides : undefined;
}

function decideMinority({ model, parameters, bounds }: Row, { way = {}, lift }: Omit<Fitted, "scenario">): VerdictName {
  const fitted = { scenario: { ...scenario, bounds }, way, lift };
  const options = { traces: false, testsBounds: lift !== undefined };
  const { verdicts } = finish(decideFitted({ model: changed(model, { claims }), parameters }, fitted, options));
  return verdicts[0]!.verdict;
}
