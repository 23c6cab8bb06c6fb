/** Prints how a reducer was compared with its proof. */
import type { Conditions } from "../../../spec/proof/link.ts";
import { hanging } from "../../output/text/layout.ts";
import { counted, grouped } from "../../output/text/words.ts";
import type { Page } from "../../output/trace/lines.ts";
import { type Compared, conditionsInWords } from "../../prover/comparison/check.ts";
import type { Difference } from "../../prover/comparison/comparison.ts";
import type { Gaps } from "../../prover/comparison/gaps.ts";
import type { ComparedLocally, LocalDifference } from "../../prover/comparison/local.ts";
import { changesBetween, factInWords } from "../../prover/finite/words.ts";
import type { Branch } from "../process/branches.ts";

/** All comparisons of a reducer with its proof. */
export interface Linked {
  readonly generated: ComparedLocally;
  readonly explored: readonly { readonly conditions: Conditions; readonly result: Compared }[];
  /** The branches that no generated step took: `null` if they cannot be counted, absent if they were not looked for. */
  readonly untaken?: readonly Branch[] | null;
  /** The parts of the proof that the comparisons say nothing about. */
  readonly gaps: Gaps;
}

/** The most changed facts that are printed for a step. */
const mostChanges = 12;

const onlyPlainIds =
  'These clusters had only the ids 1 to n, and hosts also give ids with gaps and with 15 digits. To test those, read each id with `numberOf` in `facts`, and add `ids: "any"` to the proof.';

const shortRuns =
  "The reducer is tested, not proved. The runs are short, so they miss a bug that needs a large count, such as 1,000 timeouts, unless `vary` or `generate` in the proof gives such a state.";

/** Whether the comparisons fail to show that the reducer is the algorithm of the proof. */
export function hasFailed(linked: Linked): boolean {
  return hasDifference(linked) || linked.gaps.actions.length + linked.gaps.relations.length > 0;
}

function hasDifference({ generated, explored }: Linked): boolean {
  return generated.difference !== undefined || explored.some(({ result }) => result.difference !== undefined);
}

export function describeLink(linked: Linked, { width }: Page): readonly string[] {
  const { generated, explored, untaken } = linked;
  const isWhole = untaken !== undefined && !hasDifference(linked);
  const paragraphs = [
    ...describeGenerated(generated),
    ...explored.flatMap(({ conditions, result }) => describeExplored(conditions, result)),
    ...(hasDifference(linked) ? [] : describeGaps(linked.gaps)),
    ...(isWhole ? [...describeBranches(untaken), shortRuns] : []),
  ];
  return paragraphs.flatMap((text) => hanging(text.startsWith(" ") ? "      " : "  ", text.trim(), width));
}

function describeGaps({ actions, relations }: Gaps): readonly string[] {
  return [
    ...relations.map(
      (name) =>
        `✗ An invariant is about “${name}”, but the link ${name === "leads" ? "did not give it for every process that leads" : "never gave such a fact"}. Yield it in \`facts\`.`,
    ),
    ...actions.map(
      (name) => `✗ No step of the reducer was the action “${name}”. Yield the facts that it changes, or remove it.`,
    ),
  ];
}

function describeGenerated({ clusters, steps, difference, hasOnlyPlainIds }: ComparedLocally): readonly string[] {
  if (difference !== undefined) {
    const { configuration, states, initialStates } = difference;
    const cluster = `a generated cluster of ${counted(configuration.processes.length, "process", "processes")}`;
    return [
      `✗ The reducer does not refine the proof in ${cluster}: ${difference.reason}.`,
      ...describeIds(difference),
      ...(initialStates === undefined ? [] : [` from initialStates: ${JSON.stringify(initialStates)}`]),
      ` event: ${describeEvent(difference)}`,
      ...(states === undefined
        ? []
        : [` before: ${JSON.stringify(states[0])}`, ` after: ${JSON.stringify(states[1])}`]),
      ...(configuration.parameters === null ? [] : [` parameters: ${JSON.stringify(configuration.parameters)}`]),
      ...listChanges(difference),
    ];
  }
  const all = Object.values(steps).reduce((sum, count) => sum + count, 0);
  const kinds = Object.keys(steps).sort().join(", ");
  return [
    `✓ The reducer, tested in ${clusters} generated clusters of 1 to 9 processes: all ${grouped(all)} steps (${kinds}) correspond to the actions.`,
    ...(hasOnlyPlainIds ? [onlyPlainIds] : []),
  ];
}

/** States and events have ids, and facts have the numbers of the proof. They are equal if the ids are 1 to n. */
function describeIds({ ids }: LocalDifference): readonly string[] {
  if (ids.every((id, number) => id === number + 1)) return [];
  return [` ids: ${ids.join(", ")} (facts number them from 1, in this order)`];
}

function describeEvent({ happening, ids }: LocalDifference): string {
  if (happening === undefined) return "none; this is the first state";
  const who = `process ${ids[happening.process]}`;
  if ("letter" in happening) {
    const { from, message } = happening.letter;
    return `${who} ${happening.type}s ${JSON.stringify(message)} from process ${ids[from]}`;
  }
  if ("timer" in happening) return `the timer ${happening.timer} of ${who} expires`;
  if ("request" in happening) return `${who} gets the request ${JSON.stringify(happening.request)}`;
  if ("state" in happening) return `the link varies the state of ${who}`;
  return { start: `${who} starts`, crash: `${who} crashes, and keeps its disk`, tick: "a tick passes" }[happening.type];
}

function listChanges({ universe, before, after }: Difference): readonly string[] {
  const changes = changesBetween(universe, before, after).filter(({ is }) => is !== "kept");
  const lines = changes
    .slice(0, mostChanges)
    .map(
      ({ relation, things, is }) => ` ${is === "added" ? "+" : "−"} ${factInWords(universe, relation, things, before)}`,
    );
  return changes.length > mostChanges ? [...lines, ` and ${changes.length - mostChanges} more`] : lines;
}

function describeExplored(conditions: Conditions, { states, transitions, difference }: Compared): readonly string[] {
  const where = conditionsInWords(conditions);
  if (difference === undefined) {
    return [
      `✓ ${where}: all ${grouped(transitions)} transitions between ${grouped(states)} states correspond to the actions above.`,
    ];
  }
  return [
    `✗ ${where}: the reducer does not refine the proof: ${difference.reason}.`,
    ` event: ${JSON.stringify(difference.action ?? "at the beginning")}`,
    ...listChanges(difference),
  ];
}

function describeBranches(untaken: readonly Branch[] | null): readonly string[] {
  if (untaken === null) return ["The branches of the reducer could not be counted in this process of Node."];
  if (untaken.length === 0) return ["The generated steps took every branch of the reducer."];
  return [
    `No generated step took ${untaken.length === 1 ? "this branch" : `these ${untaken.length} branches`} of the reducer:`,
    ...untaken.map(
      ({ file, within, code }) => ` · ${[file, within].filter((part) => part !== "").join(", ")}: ${code}`,
    ),
  ];
}

/** The same as JSON. */
export function convertLinkToJson(linked: Linked | null): object {
  if (linked === null) return { reducer: [] };
  const { generated, explored, untaken } = linked;
  const { clusters, steps, taken, difference, hasOnlyPlainIds } = generated;
  const found = difference && {
    reason: difference.reason,
    event: describeEvent(difference),
    states: difference.states,
    ids: difference.ids,
  };
  return {
    reducer: explored.map(({ conditions: { nodes, bounds, crashes = 0 }, result }) => ({
      ...{ processes: nodes, bounds, crashes, states: result.states, transitions: result.transitions },
      isExplained: result.difference === undefined,
    })),
    generated: {
      clusters,
      steps,
      actions: taken,
      isExplained: difference === undefined,
      difference: found,
      untaken,
      ...(hasOnlyPlainIds && { hasOnlyPlainIds }),
    },
    ...(!hasDifference(linked) && { gaps: linked.gaps }),
  };
}
