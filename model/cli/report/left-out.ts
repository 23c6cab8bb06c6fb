/** What a decision has left out, in words. */
import type { Decision, Scenario } from "../../checker/index.ts";
import { counted, listed, printable } from "../../output/text/words.ts";

/** What stands beside a verdict that holds without the declared requests. */
export function qualifyRequests({ requests }: Pick<Decision, "requests">): string {
  if (requests === undefined) return "";
  return requests.tried === 0 ? " without requests" : `; up to ${counted(requests.tried, "request")} tried`;
}

/** The sentences for the end of a report. */
export function describeLeftOut(decision: Decision): readonly string[] {
  const { covered, requests, verdicts } = decision;
  const isLeft = verdicts.some(({ kind, verdict }) => kind !== "sometimes" && verdict !== "violated");
  const isUnseen = verdicts.some(({ kind, verdict }) => kind === "sometimes" && verdict !== "holds");
  const found = verdicts.some(({ kind, verdict }) => kind !== "sometimes" && verdict === "violated")
    ? "no other"
    : "no";
  return [
    ...(covered === undefined
      ? []
      : [
          `All ${counted(covered.states, "state")} with ${describeBounds(covered.bounds)} were explored, and have ${found} violation.`,
        ]),
    ...(requests !== undefined && (isLeft || isUnseen) ? [describeRequests(requests)] : []),
    ...describeDeclarations([decision]),
  ];
}

/** The same for the decisions of one protocol under several crises. */
export function describeRowLeftOut(all: readonly Decision[]): readonly string[] {
  const tried = all.flatMap(({ requests }) => requests ?? []);
  const least = (of: "explored" | "tried"): number =>
    Math.min(...tried.filter((one) => one.tried > 0).map((one) => one[of]));
  const amounts = tried.some((one) => one.tried > 0)
    ? { explored: least("explored"), tried: least("tried") }
    : { explored: 0, tried: 0 };
  return [...(tried.length === 0 ? [] : [describeRequests(amounts)]), ...describeDeclarations(all)];
}

/** Bounds, such as `term ≤ 3`. */
export function describeBounds(bounds: Scenario["bounds"]): string {
  return listed(Object.entries(bounds).map(([name, most]) => `${printable(name)} ≤ ${most}`));
}

function describeRequests({ explored, tried }: NonNullable<Decision["requests"]>): string {
  const next = `For a verdict with requests, add --requests ${Math.max(1, Math.min(explored + 1, tried))}.`;
  if (tried === 0) return `The model declares requests, and none was made. ${next}`;
  const all = explored === 0 ? [] : [`all runs with up to ${counted(explored, "request")}`];
  const some = tried === explored ? [] : [`some runs with up to ${counted(tried, "request")}`];
  return `The model declares requests. A claim that holds here was also tried in ${listed([...all, ...some])}. ${next}`;
}

function describeDeclarations(all: readonly Decision[]): readonly string[] {
  const unmarked = [...new Set(all.flatMap((decision) => decision.unmarked ?? []))].map(
    (name) => `“${printable(name)}”`,
  );
  const [reads, it] = unmarked.length === 1 ? ["reads", "it"] : ["read", "each"];
  return [
    ...(unmarked.length === 0
      ? []
      : [
          `${listed(unmarked)} ${reads} epochs, so not all epochs were explored. If ${it} depends only on differences between epochs, mark it with { relativeEpochs: true }.`,
        ]),
    ...(all.some(({ foreign }) => foreign)
      ? [
          "The verdicts need a dump that leaves nothing out. That is tested, not proved: other runs to the same dumps gave the same answers.",
        ]
      : []),
    ...new Set(all.flatMap(({ unused = [] }) => unused.map((sentence) => `Not used: ${printable(sentence)}`))),
  ];
}
