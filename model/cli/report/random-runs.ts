/** What the random runs of a plain `check` have had, and what they have lacked. */
import { canonical } from "../../checker/util/canonical-json.ts";
import { counted, listed, printable } from "../../output/text/words.ts";
import type { PromiseDecision, RandomRuns } from "../../promises/summary.ts";

/** For a result without a violation. Each text begins a line. */
export function describeHunt({ randomRuns }: PromiseDecision): readonly string[] {
  const { nodes, mixesFaults, refused, needs } = randomRuns;
  if (nodes.length === 0) return [];
  const faults = mixesFaults ? "several promised faults at once and " : "";
  return [
    `Random runs with ${faults}${countProcesses(nodes)} found no violation, which is no proof.`,
    ...describeRefusals(refused),
    ...needs.map(({ claim, words }) => `For “${printable(claim)}”, only random runs had all it needs: ${words}.`),
  ];
}

function countProcesses(sizes: readonly number[]): string {
  const rising = sizes.toSorted((one, other) => one - other);
  return rising.length === 1 ? counted(rising[0]!, "process", "processes") : `${listed(rising, "or")} processes`;
}

function describeRefusals(refused: RandomRuns["refused"]): readonly string[] {
  if (refused.length === 0) return [];
  const sizes = refused.map(({ nodes }) => nodes);
  return [`The model gives an error with ${countProcesses(sizes)}. To see it, add --nodes ${Math.min(...sizes)}.`];
}

/** For a violation, if its run has other parameters than the user's. */
export function describeOtherParameters({ verdicts, parameters, randomRuns }: PromiseDecision): readonly string[] {
  const isUsed = ([name, value]: readonly [string, unknown]): boolean =>
    canonical(value) === canonical(Object(parameters)[name] ?? null);
  const need = randomRuns.needs.find(
    (one) => one.claim === verdicts[0]?.claim && Object.entries(one.parameters).every(isUsed),
  );
  if (need === undefined) return [];
  return [`The run has ${need.words}. Its parameters are ${JSON.stringify(need.parameters)}.`];
}
