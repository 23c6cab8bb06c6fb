/**
 * Puts the checker's findings into words. A claim has two: one from the current state on, and one from the start. The
 * first alone never reassures, since the steps so far may have used up a fault, or passed the moment at which it harms.
 */
import { counted, grouped, listed } from "../../output/text/words.ts";
import { type Finding, findIn, type Report } from "./question.ts";

/** The reports on some claims; `null` before the first one. */
export interface Answers {
  readonly here: Report | null;
  readonly start: Report | null;
  /** Whether the runs from the start pass the current state. A moment of Watch may have had any faults. */
  readonly isReached: boolean;
}

/** The colour of an answer. */
export type Tone = "bad" | "good" | "open";

/** Whether a claim was tested and holds, at least within bounds. */
export function isKept(finding: Finding | undefined): boolean {
  if (finding?.notTested !== undefined) return false;
  return finding?.verdict === "holds" || finding?.verdict === "holds within bounds";
}

/** Whether the answer from the start leaves nothing to ask about the current state. */
export function holdsAlways({ start, isReached }: Answers, claim: string): boolean {
  const finding = findIn(start, claim);
  return isReached && isKept(finding) && finding!.verdict === "holds";
}

/** Whether a claim holds from the start only with these amounts of its faults, for all that is promised. */
export function isLuck({ start }: Answers, claim: string): boolean {
  const finding = findIn(start, claim);
  return isKept(finding) && finding!.isLuck === true;
}

/** A claim is only `good` if it holds both from here and from the start, and not by luck. */
export function chooseTone(answers: Answers, claim: string): Tone {
  const here = findIn(answers.here, claim);
  if (here?.verdict === "violated") return "bad";
  if (isLuck(answers, claim)) return "open";
  return holdsAlways(answers, claim) || (isKept(here) && isKept(findIn(answers.start, claim))) ? "good" : "open";
}

/** Of some claims that are shown as one, the one with the worst answer. One that was not tested counts last. */
export function findWorst<One extends { readonly name: string }>(answers: Answers, claims: readonly One[]): One {
  const rank = ({ name }: One): number => {
    const [here, start] = [findIn(answers.here, name), findIn(answers.start, name)];
    const order = [here?.verdict === "violated", start?.verdict === "violated"];
    if (order.includes(true)) return order.indexOf(true);
    if (start?.notTested !== undefined) return 4;
    return chooseTone(answers, name) === "open" ? 2 : 3;
  };
  return claims.reduce((worst, one) => (rank(one) < rank(worst) ? one : worst));
}

/** Answers whether a claim can be violated from the current state on. */
export function answerFromHere(answers: Answers, claim: string): string {
  const { here } = answers;
  const finding = findIn(here, claim);
  if (finding?.way !== undefined) {
    const { codes, repeatsFrom } = finding.way;
    if (repeatsFrom !== null) return "Yes: from here it can go on forever like that.";
    return `Yes, in ${counted(codes.length, "step")} from here.`;
  }
  if (holdsAlways(answers, claim)) return "No, in no run with these faults.";
  if (finding?.verdict === "holds") return "Not from here on, whatever happens next.";
  if (finding?.verdict === "holds within bounds") return `Not from here on, ${describeBounds(finding)}.`;
  return `From here: ${describeOpen(here)}.`;
}

/** The words for a violation and for its absence. */
export type Wording = readonly [violated: string, holds: string];

/** The answer from the start as a sentence; `null` if the one from here has said all. */
export function answerFromStart(answers: Answers, claim: string, [violated, holds]: Wording): string | null {
  if (holdsAlways(answers, claim) || findIn(answers.here, claim)?.verdict === "violated") return null;
  const finding = findIn(answers.start, claim);
  if (finding?.verdict === "violated") {
    const { way, needs } = finding;
    const when = way === undefined ? "as the map shows" : `in ${counted(way.codes.length, "step")}`;
    return `From the start: ${violated}, ${when}${needs === undefined ? "" : `, with ${needs}`}.`;
  }
  if (finding?.notTested !== undefined) return `From the start: not tested, since ${finding.notTested}.`;
  if (finding?.verdict === "holds") return `From the start: ${holds}.`;
  if (finding?.verdict === "holds within bounds") return `From the start: ${holds}, ${describeBounds(finding)}.`;
  return `From the start: ${describeOpen(answers.start)}.`;
}

/** What a list says about a claim that no run from the current state is known to violate. */
export function describeKept(answers: Answers, claim: string): string {
  const finding = findIn(answers.here, claim);
  const chance = (finding ?? findIn(answers.start, claim))?.isAlmostSure
    ? ", with probability 1: timers are random"
    : "";
  if (holdsAlways(answers, claim)) {
    const holds = chance === "" ? "holds in every run with these faults" : `holds from the start on${chance}`;
    return isLuck(answers, claim) ? `${holds}, but is not promised under them` : holds;
  }
  if (finding?.notTested !== undefined) return "not tested from here";
  if (finding?.verdict === "holds") return `holds from here on${chance}`;
  if (finding?.verdict === "holds within bounds") return `holds from here on, ${describeBounds(finding)}`;
  return answers.here?.isDone === true ? "undecided from here" : "not known yet from here";
}

function describeOpen(report: Report | null): string {
  if (report === null) return "looking";
  if (report.problem !== undefined) return `this could not be explored. ${report.problem.replace(/\.$/, "")}`;
  const states = grouped(report.states);
  return report.isDone ? `undecided after ${states} states` : `still looking, at ${states} states`;
}

/** Such as `up to term 3`. Bounds that only the runs with requests have needed are not named. */
function describeBounds({ bounds = {} }: Finding): string {
  const limits = Object.entries(bounds).map(([name, most]) => {
    return name === "inflight" ? `${counted(most, "message")} on their way` : `${name} ${most}`;
  });
  return limits.length === 0 ? "within bounds" : `up to ${listed(limits)}`;
}
