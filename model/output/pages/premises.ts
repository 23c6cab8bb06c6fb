/** The premises of a claim and the conditions of an exploration, in words. */
import { type Claim, isLiveness } from "../../../spec/claim.ts";
import { oneLeaderPerEpoch } from "../../../spec/claims/election.ts";
import { type Crisis, crises, hasHazard } from "../../../spec/crisis.ts";
import { hasFailingLinks } from "../../checker/semantics/cuts.ts";
import { failingLinkBudget } from "../text/failing-links.ts";
import { describeLinks } from "../text/links.ts";
import { capitalize, counted, listed } from "../text/words.ts";
import { escapeText } from "./markdown.ts";
import { type Explored, listResults } from "./subject.ts";

/** Whether a crisis is one that `everythingBut` made. */
export function isEverythingBut({ name }: Crisis): boolean {
  return name.startsWith("everything that can go wrong");
}

/** The premises of a claim, by their kinds. */
interface Premises {
  /** Those that allow all faults but a few. */
  readonly broad: readonly Crisis[];
  /** Whether any is a crisis of the matrix. */
  readonly hasKnown: boolean;
  /** The names of the crises of the matrix whose fault may happen once, and of those whose fault may repeat. */
  readonly once: readonly string[];
  readonly often: readonly string[];
  /** Those that the protocol defines itself. */
  readonly own: readonly Crisis[];
  readonly allowsLateStarts: boolean;
}

/** @param all - the explorations of its page. A fault that has brackets there does not count as promised */
function sortPremises(claim: Claim, all: readonly Explored[]): Premises {
  const { under } = claim;
  const known = crises.filter(({ name, words }) => under.some((one) => one.name === name && one.words === words));
  const broad = under.filter(isEverythingBut);
  const lucky = listLuckyFaults(claim, all);
  const promised = known.filter(({ name, hazards }) => !lucky.includes(name) && hazards.length > 0);
  const named = (times: Crisis["times"]): readonly string[] =>
    promised.filter((one) => one.times === times).map(({ name }) => name);
  return {
    broad,
    hasKnown: known.length > 0,
    once: named("once"),
    often: named("any number of times"),
    own: under.filter((one) => !broad.includes(one) && !known.some(({ name }) => name === one.name)),
    allowsLateStarts: under.some(({ hazards }) => hasHazard(hazards, "asynchrony")),
  };
}

/** Markdown: that these faults do not occur. After a single “no”, the end of a long list would read as a demand. */
export function ruleOut(faults: readonly string[]): string {
  const names = faults.map((fault) => escapeText(fault));
  return names.length > 2 ? `none of: ${names.join(", ")}` : `no ${listed(names, "or")}`;
}

/** Markdown: what a promise assumes, short enough for a table. */
export function summarizePremises(claim: Claim, all: readonly Explored[]): string {
  const { broad, hasKnown, once, often, own, allowsLateStarts } = sortPremises(claim, all);
  const single = once.length === 0 ? [] : [`a single ${listed(once, "or")}`];
  const alone = often.length === 0 ? [] : [`only ${listed(often, "or")}`];
  const narrow = [...single, ...alone];
  const choices = [
    ...broad.map((crisis) => {
      const spared = listSpared(crisis);
      return spared.length === 0 ? "any faults may occur" : ruleOut(spared);
    }),
    ...(hasKnown && broad.length === 0 ? ["no fault"] : []),
    ...narrow,
    ...own.map(({ name }) => `only “${escapeText(name)}”`),
  ];
  const needs = findNeeds(claim);
  return [
    `${capitalize(choices.join("; or "))}.`,
    ...(allowsLateStarts ? [] : ["No process starts late."]),
    ...(claim.withoutRequests === true ? ["No requests."] : []),
    ...(needs === undefined ? [] : [`Applies with ${escapeText(needs)}.`]),
    ...(isLiveness(claim) && claim.kind !== "recoverable" ? ["A fair scheduler."] : []),
  ].join(" ");
}

/**
 * Markdown: when a claim is promised. Faults have the names that they have in the matrix.
 *
 * @param all - the explorations of its page
 */
export function writePremises(claim: Claim, all: readonly Explored[] = []): string {
  if (claim.under.length === 0) return "It is never promised. It is checked to show where it holds.";
  const { broad, hasKnown, own, allowsLateStarts, ...named } = sortPremises(claim, all);
  const [once, often] = [named.once.map((name) => `*${name}*`), named.often.map((name) => `*${name}*`)];
  const single = once.length === 0 ? [] : [`under a single ${listed(once, "or")}`];
  const cases = [
    ...broad.map(describeExceptions),
    ...(hasKnown && broad.length === 0 ? ["when nothing goes wrong"] : []),
    ...(broad.length === 0 ? single : []),
    ...often.map((name) => `under ${name} alone`),
  ];
  const special = own.map(
    ({ name, words }) => `under “${escapeText(name)}”${words === name ? "" : ` (${escapeText(words)})`}`,
  );
  const promises = [cases, special]
    .filter(({ length }) => length > 0)
    .map(
      (some, i) =>
        `${i === 0 ? "It" : "Beyond that, it"} is promised ${some.length > 1 ? `${some.slice(0, -1).join("; ")}; and ` : ""}${some.at(-1)}.`,
    );
  return [
    ...promises,
    ...(broad.length === 0 ? [] : single.map((words) => `It is also promised ${words}, if nothing else goes wrong.`)),
    ...(allowsLateStarts ? [] : ["It is not promised under a staggered start (`--start staggered`)."]),
    ...(claim.withoutRequests === true ? ["It is not promised in a run with a request."] : []),
    ...(broad.length > 1 ? ["These are alternatives: all faults of a run must fit one of them."] : []),
    ...(isLiveness(claim) && claim.kind !== "recoverable" ? [describeFairness(claim.fairness)] : []),
  ].join(" ");
}

/** What a claim needs in order to apply. That a claim about epochs needs epochs goes without saying. */
export function findNeeds({ needs }: Claim): string | undefined {
  return needs?.words === oneLeaderPerEpoch().needs?.words ? undefined : needs?.words;
}

/** Markdown: a space and a sentence on what a claim needs in order to apply, or nothing. */
function writeNeeds({ needs }: Claim): string {
  return needs === undefined ? "" : ` It applies only with ${escapeText(needs.words)}.`;
}

/** Markdown: sentences on those cells of a claim that its premises do not explain, each after a space. */
export function explainColumn(claim: Claim, all: readonly Explored[]): string {
  const cells = listResults(all, claim.name).filter(({ explored }) => explored.isFault);
  const lacksNeeds = cells.some(({ finding: { reason } }) => reason !== undefined && "needs" in reason);
  const lucky = listLuckyFaults(claim, all).map((name) => `*${name}*`);
  const brackets = ` It also holds under a single ${listed(lucky, "or")}, and \`check\` demands that. But do not rely on it there: if such a fault is repeated, not even a fence is promised to protect your data. That is why the table has brackets.`;
  const shallow = cells
    .filter(({ finding }) => !finding.claimed && finding.verdict === "holds within bounds")
    .filter(({ explored }) => explored.scenario.bounds["depth"] !== undefined)
    .map(({ explored }) => `*${explored.name}* (${explored.scenario.bounds["depth"]} steps)`);
  const short = ` Only short runs were searched under ${listed(shallow)}, so a longer run may well violate it there.`;
  return [lacksNeeds && writeNeeds(claim), lucky.length > 0 && brackets, shallow.length > 0 && short]
    .filter(Boolean)
    .join("");
}

/** The faults under which a claim is made and holds, although the table has it in brackets. */
export function listLuckyFaults({ name }: Claim, all: readonly Explored[]): readonly string[] {
  return listResults(all, name)
    .filter(({ explored, finding }) => explored.isFault && finding.verdict.startsWith("holds"))
    .filter(({ finding: { claimed, isLuck, isProved } }) => claimed && isLuck && !isProved)
    .map(({ explored }) => explored.name);
}

/** The names of the crises of the matrix that a broad one leaves out. */
function listSpared({ hazards }: Crisis): readonly string[] {
  return crises.filter((one) => !one.hazards.every((hazard) => hasHazard(hazards, hazard))).map(({ name }) => name);
}

function describeExceptions(crisis: Crisis): string {
  const spared = listSpared(crisis).map((name) => `*${name}*`);
  return `under all faults, in any number and combination${spared.length === 0 ? "" : `, except ${listed(spared)}`}`;
}

function describeFairness(fairness: object): string {
  const parts = Object.entries(fairness).filter(([, value]) => value !== "none");
  const owed = parts.map(([name, value]) => `${name} ${value}`).join(", ");
  return parts.length === 0 ? "It assumes no fairness." : `It assumes fairness: ${escapeText(owed)}.`;
}

/** The budgets of a scenario, each with its name for one and for several. */
const budgets = {
  crashes: ["crash", "crashes"],
  restarts: ["restart"],
  amnesia: ["restart with an empty disk", "restarts with an empty disk"],
  losses: ["lost message"],
  duplicates: ["duplicate"],
  partitions: ["partition"],
  missedTicks: ["missed tick"],
  extraTicks: ["extra tick"],
  lateTicks: ["late tick"],
  tornSteps: ["crash in the middle of a step", "crashes in the middle of a step"],
  lostWrites: ["crash that loses a write", "crashes that lose a write"],
  requests: ["request"],
} as const;

/** The faults and requests that a scenario allows, with their amounts. */
export function listBudgets(scenario: Explored["scenario"]): readonly string[] {
  return (Object.keys(budgets) as (keyof typeof budgets)[]).flatMap((budget) => {
    const times = scenario[budget] ?? 0;
    const [one, many] = budget === "partitions" && hasFailingLinks(scenario) ? failingLinkBudget : budgets[budget];
    return times > 0 ? [counted(times, one, many)] : [];
  });
}

/** The conditions of an exploration, as plain text. */
export function listConditions({
  scenario,
  cut,
  relativeEpochs,
  hasAllTerms,
  coversAllLinks,
  stopped,
  narrow,
}: Explored): readonly string[] {
  const bounds = Object.entries(scenario.bounds).map(([name, most]) => `${name} ≤ ${most}`);
  return [
    counted(scenario.nodes, "process", "processes"),
    `${scenario.network} network`,
    `${scenario.timing} timers`,
    ...(scenario.links === null ? [] : [describeLinks(scenario.links, coversAllLinks)]),
    ...(scenario.start === "staggered" ? ["staggered start"] : []),
    ...listBudgets(scenario),
    ...(scenario.crashing === undefined ? [] : [`only ${scenario.crashing.join(", ")} may crash`]),
    ...(scenario.cutMessages === "wait" ? ["messages on cut links may wait"] : []),
    ...(relativeEpochs ? ["relative epochs"] : []),
    ...(hasAllTerms ? ["all terms"] : []),
    ...(bounds.length === 0 ? [] : [`${bounds.join(", ")}${cut === 0 ? " (never reached)" : ""}`]),
    ...[stopped, narrow].filter((words) => words !== undefined),
  ];
}
