/** What a decision has left out, in words. */

import { livenessKinds } from "../../../spec/claim.ts";
import { isSteppingDown } from "../../catalogue/leaders.ts";
import { recoveryClaims } from "../../catalogue/recoveries.ts";
import { findWithOtherBounds, isAboutRuns, tickBudgets } from "../../checker/decide/index.ts";
import type { ClaimResult, Decision, Scenario, Trace, Verdict } from "../../checker/index.ts";
import { listCutLinks, listIsolated } from "../../checker/semantics/cuts.ts";
import { describeDeadEnd } from "../../output/text/dead-end.ts";
import { describeDeclarations, quoteAll } from "../../output/text/declarations.ts";
import { quoted } from "../../output/text/shell.ts";
import { counted, listed, printable } from "../../output/text/words.ts";
import { tickOptions } from "../options/scenario.ts";

/** What `--notes` puts beside a verdict that holds without the declared requests. */
export function qualifyRequests(verdict: Verdict, { requests }: Pick<Decision, "requests">): string {
  const { withRequests, withoutRequests } = verdict;
  if (requests === undefined || withoutRequests === true) return "";
  if (verdict.decidedBy === "one term") return ", also with any number of requests";
  if (requests.tried === 0 || withRequests === undefined) return " without requests";
  if (withRequests.same > 0) return `, also with ${countRequests(withRequests.same)}`;
  const { narrower } = withRequests;
  if (narrower !== undefined)
    return ` without requests; with ${countRequests(narrower.requests)}, within ${describeBounds(narrower.bounds)}`;
  return withRequests.withinBounds > 0 ? " without requests" : " without requests; undecided with them";
}

/** Whether requests were tried, and a verdict for all terms stands only for the runs without them. */
export function isForAllTermsWithoutRequests({ trackedFields, withRequests }: Verdict): boolean {
  return trackedFields !== undefined && withRequests?.same === 0;
}

/** What to say if the given bounds leave no room for a second leader, or for the messages that the faults hold back. */
export function describeNarrowBounds(decision: Decision): string | undefined {
  const { boundsWithoutFailover } = decision;
  if (boundsWithoutFailover === undefined) return describeMissingRoom(decision);
  const given = describeBounds(boundsWithoutFailover);
  const explored = describeBounds((findWithOtherBounds(decision, "bounded") ?? decision).scenario.bounds);
  return `no leader was seen to be replaced within ${given}${explored === given ? "" : `, so this is for ${explored}`}`;
}

export function describeMissingRoom({ boundWithoutRoom }: Decision): string | undefined {
  if (boundWithoutRoom === undefined) return undefined;
  const { inflight, needed } = boundWithoutRoom;
  return `${describeBounds({ inflight })} is too low: the faults need ${needed} messages in flight`;
}

export function countRequests(most: number): string {
  return most === 1 ? "1 request" : `up to ${most} requests`;
}

/** All of it, for a JUnit file. */
export function describeLeftOut(decision: Decision): readonly string[] {
  const { covered, verdicts } = decision;
  const isLeft = verdicts.some(({ kind, verdict }) => kind !== "sometimes" && verdict !== "violated");
  const found = verdicts.some(({ kind, verdict }) => kind !== "sometimes" && verdict === "violated")
    ? "no other"
    : "no";
  // The widest bounds may have been searched without the claims about infinite runs.
  const hasOpenRuns = verdicts.some(
    ({ verdict, kind }) => verdict === "undecided" && livenessKinds.some((one) => one === kind),
  );
  const ofWhat = hasOpenRuns ? " of a claim about states or steps" : "";
  return [
    ...(covered === undefined
      ? []
      : [
          `All ${counted(covered.states, "state")} with ${describeBounds(covered.bounds)} were explored, and have ${found} violation${ofWhat}.`,
        ]),
    ...(covered !== undefined && verdicts.some(holdsWithinChosenBounds)
      ? [
          `A leader can be replaced within these bounds. The checker has chosen them, so the search counts as unfinished. If they are enough for you, add ${writeBounds(covered.bounds).join(" ")}.`,
        ]
      : []),
    ...describeAcceptance(decision),
    ...(mayDependOnRequests(decision) ? [describeRequests([decision])] : []),
    ...(isLeft ? describeLongFaults([decision]) : []),
    ...describeIsolation([decision]),
    ...describeDeadEnd([decision]),
    ...describeDeclarations([decision]),
  ];
}

/** How it was shown that a store accepts the leader, if that has needed bounds. */
export function describeAcceptance({ acceptedWithin }: Decision): readonly string[] {
  if (acceptedWithin === undefined) return [];
  return [
    `In all epochs, no leader stays behind an epoch that another process knows. That every epoch with a leader stays known, so that your data accepts the leader, was checked with ${describeBounds(acceptedWithin)}.`,
  ];
}

/** Whether the scenario lacks the model's requests, and these could change a verdict. */
export function mayDependOnRequests({ requests, verdicts }: Decision): boolean {
  const mayChange = ({ kind, verdict }: Verdict): boolean => verdict !== (kind === "sometimes" ? "holds" : "violated");
  return requests !== undefined && verdicts.some(mayChange);
}

/** What the decisions of one protocol under several crises have left out. */
export function describeRowLeftOut(all: readonly Decision[], recoveries: readonly Decision[] = []): readonly string[] {
  const withRequests = all.filter(({ requests }) => requests !== undefined);
  return [
    ...(withRequests.length === 0 ? [] : [describeRequests(withRequests)]),
    ...describeLongFaults(all, recoveries),
    ...describePause(all),
    ...describeMissingLink(all),
    ...describeDeclarations(all),
  ];
}

/** A hint if a claim of the protocol fails while a link stays down. It may ask something of a process that hears nobody. */
export function describeIsolation(all: readonly Decision[]): readonly string[] {
  const common = recoveryClaims().map(({ name }) => name);
  const names = all
    .flatMap(({ verdicts }) => verdicts)
    .filter((one) => {
      const end = (one.trace ?? one.longRun ?? one.longWalk?.trace)?.steps.at(-1)?.after;
      return isAboutRuns(one) && one.claimed && end?.failing !== undefined;
    })
    .map(({ claim }) => claim)
    .filter((name) => !common.includes(name) && !isSteppingDown(name));
  if (names.length === 0) return [];
  return [
    `A link never heals in the run against ${quoteAll(names)}. If you promise nothing for a process that stays deaf or mute, leave out those in world.isolated.`,
  ];
}

/** A sentence if a run against recovery ends with a leader that is cut off. It would look like a recovery otherwise. */
export function describeIsolatedLeaders(
  { steps }: Trace,
  { links }: Scenario,
  store: number | undefined,
): readonly string[] {
  const end = steps.at(-1)?.after;
  if (end?.failing === undefined) return [];
  const isolated = listIsolated(end.processes, listCutLinks(end), { links, store });
  const partner = store === undefined ? "a majority" : "the store";
  return end.processes
    .filter(({ process, leadership }) => leadership.leader === process && isolated.includes(process))
    .map(
      ({ process }) =>
        `Process ${process} believes that it leads, but cannot exchange messages with ${partner}. That is no recovery.`,
    );
}

/** What a verdict on recovery leaves out if a failed link can cut off every process. */
export const whileIsolated = "recovery while a failed link isolates every process";

/** Whether a scenario lacks just the link that the fault *missing link* removes first. */
export function lacksUsualLink({ links, nodes }: Scenario): boolean {
  return (
    nodes > 2 &&
    links?.length === nodes * (nodes - 1) - 2 &&
    !links.some((link) => ["2,3", "3,2"].includes(link.join()))
  );
}

function describeMissingLink(all: readonly Decision[]): readonly string[] {
  if (!all.some(({ scenario, coversAllLinks }) => !coversAllLinks && lacksUsualLink(scenario))) return [];
  return [
    "A yes covers only the missing link between processes 2 and 3. For another, give the links that work, such as --links 1-3,2-3.",
  ];
}

const longerFaults = { missedTicks: "longer pauses", extraTicks: "a faster clock", lateTicks: "later messages" };

/** Which longer faults were tried for which kind of claim. Of several decisions, the least counts. */
export function describeLongFaults(all: readonly Decision[], recoveries: readonly Decision[] = []): readonly string[] {
  return tickBudgets.flatMap((budget) => {
    const list = (some: readonly Decision[], kind: "walks" | "liveness"): readonly number[] =>
      some.flatMap(({ longPauses: long }) => ((long?.budget ?? "missedTicks") === budget && long?.[kind]) || []);
    const kinds = [
      [list(all, "walks"), "claims about states and steps"],
      [list(all, "liveness"), "claims about infinite runs"],
      [list(recoveries, "liveness"), "recovery"],
    ] as const;
    const tried = kinds.flatMap(([ticks, words]) =>
      ticks.length === 0 ? [] : `up to ${Math.min(...ticks)} ticks for ${words}`,
    );
    if (tried.length === 0) return [];
    return `Short searches also tried ${longerFaults[budget]}: ${tried.join("; ")}. They can miss a violation, even one with fewer ticks. For a verdict on more ticks, add --${tickOptions[budget]}.`;
  });
}

/** A warning if even the longest pause may have ended before a timeout. */
export function describePause(all: readonly Decision[]): readonly string[] {
  const ticks = all.flatMap(({ pauseWithoutFailover }) => pauseWithoutFailover ?? []);
  if (ticks.length === 0) return [];
  return [
    `No leader was seen to be replaced in a pause of up to ${Math.min(...ticks)} ticks. If the protocol counts a longer timeout, its failover after a pause was not tested. Shorten that timeout, or raise --missed-ticks.`,
  ];
}

/** A warning that no amount of a fault was seen to replace a leader. */
export function describeHarmlessFault(crisis: string, budget: keyof typeof tickOptions): string {
  return `Under ${crisis}, no leader was seen to be replaced. If the protocol counts a long timeout, its failover was not tested there. Shorten that timeout, or raise --${tickOptions[budget]}.`;
}

/** Whether a claim holds within bounds that neither the user nor the model has set. */
export function holdsWithinChosenBounds({ verdict, bounds }: Verdict): boolean {
  return verdict === "holds within bounds" && bounds !== undefined;
}

/** The bounds within which all claims hold that need some: the lowest of each. */
export function findCommonBounds(results: readonly ClaimResult[]): Scenario["bounds"] {
  const all = results.flatMap(({ evidence }) =>
    evidence.shows === "bounded" ? Object.entries(evidence.scenario.bounds) : [],
  );
  const findLowest = (name: string): number =>
    Math.min(...all.flatMap(([other, most]) => (other === name ? most : [])));
  return Object.fromEntries(all.map(([name]) => [name, findLowest(name)]));
}

/** Bounds as options. */
export function writeBounds(bounds: Scenario["bounds"]): readonly string[] {
  return Object.entries(bounds).map(([name, most]) => `--bound ${quoted(`${name}=${most}`)}`);
}

/** Bounds, such as `term ≤ 3`. */
export function describeBounds(bounds: Scenario["bounds"]): string {
  return listed(Object.entries(bounds).map(([name, most]) => `${printable(name)} ≤ ${most}`));
}

/** What was decided with the requests that were tried, and what stayed open. Of several decisions, the least counts. */
export function describeRequests(all: readonly Decision[]): string {
  const trials = all.filter(({ requests }) => requests!.tried > 0);
  if (trials.length === 0)
    return "The model declares requests, and none was made. For a verdict with requests, add --requests 1.";
  const tried = Math.min(...trials.map(({ requests }) => requests!.tried));
  const holding = trials.flatMap(({ verdicts }) => verdicts).filter(({ withRequests }) => withRequests !== undefined);
  const claims = [...new Set(holding.map(({ claim }) => claim))];
  const countLeast = (name: string, of: "same" | "withinBounds"): number =>
    Math.min(...holding.filter(({ claim }) => claim === name).map(({ withRequests }) => withRequests![of]));
  const describe = (name: string): string => {
    const same = countLeast(name, "same");
    const withinBounds = countLeast(name, "withinBounds");
    const counts = holding.filter(({ claim }) => claim === name).map(({ withRequests }) => withRequests!);
    const further = counts.filter((one) => (one.narrower?.requests ?? one.withinBounds) > withinBounds);
    const which = further.length < counts.length ? " in some rows" : "";
    const next = countRequests(withinBounds + 1);
    const hasNarrower = counts.some(({ narrower }) => narrower?.requests === withinBounds + 1);
    const rest = hasNarrower ? "undecided otherwise" : `undecided with ${withinBounds === 0 ? "any request" : "more"}`;
    return [
      ...(same > 0 ? [`the same verdict with ${countRequests(same)}`] : []),
      ...(withinBounds > same ? [`no violation within bounds with ${countRequests(withinBounds)}`] : []),
      ...(hasNarrower ? [`no violation within narrower bounds with ${next}${which}`] : []),
      ...(withinBounds < tried ? [rest] : []),
    ].join("; ");
  };
  const results = [...new Set(claims.map(describe))];
  const sentences = results.map((result) => {
    const titles = holding.flatMap(({ claim, title = claim }) => (describe(claim) === result ? title : []));
    const which = results.length === 1 ? "what holds" : quoteAll([...new Set(titles)]);
    return `For ${which}: ${result}.`;
  });
  const next = Math.min(tried, ...claims.map((name) => countLeast(name, "same") + 1));
  return [
    `The model declares requests, so a violation was also looked for with ${countRequests(tried)}.`,
    ...sentences,
    `For a verdict with requests, add --requests ${next}.`,
  ].join(" ");
}
