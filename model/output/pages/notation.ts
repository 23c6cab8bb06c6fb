/** The signs in the tables and formulas of a page. A page explains those that it uses, and no others. */
import { standardFaultNames } from "../text/standard-names.ts";
import { bracket, explainWords } from "../text/vocabulary.ts";
import { listed } from "../text/words.ts";
import { escapeText, writeCode, writeList } from "./markdown.ts";
import type { Explored, Finding } from "./subject.ts";

const marks: Readonly<Record<Finding["verdict"], string>> = {
  holds: "✓",
  "holds within bounds": "✓\u00a0≤",
  violated: "✗",
  undecided: "undecided",
  "not tested": "not tested",
};

/** Markdown: a verdict in a table. It is in brackets outside the premises of the claim, and bold if it fails within them. */
export function markFinding({ verdict, outlook, claimed, isProved, isLuck }: Finding): string {
  const mark = isProved === true ? "proved" : (outlook ?? marks[verdict]);
  if (verdict === "not tested" || verdict === "undecided") return mark;
  return verdict === "violated" && claimed
    ? `**${mark}**`
    : bracket(mark, (claimed && isLuck !== true) || isProved === true);
}

/** Markdown: what the marks of these findings mean. */
export function explainMarks(findings: readonly Finding[]): string {
  const meanings = explainWords(findings.map(markFinding));
  return writeList(meanings.map(([word, meaning]) => `**${word}**: ${word === "not tested" ? vacuous : meaning}.`));
}

/** A page knows why a claim is not tested, so its legend needs no example, which might not fit. */
const vacuous = "true only vacuously here; the section of the claim says what did not occur";

/** Markdown: what the field calls these faults, where it has another word. */
export function explainFaults(explored: readonly Explored[]): readonly string[] {
  const renamed = explored.filter(({ name, isFault }) => isFault && Object.hasOwn(standardFaultNames, name));
  const names = renamed.map(({ name }) => `*${name}* is “${standardFaultNames[name]}”`);
  return names.length === 0 ? [] : [`In the words of the field, ${listed(names)}.`];
}

const signs: readonly (readonly [sign: string, meaning: string, found?: RegExp])[] = [
  ["□", "in every state", /(?<!◇)□(?![[◇])/],
  ["□[step]", "in every step of a process"],
  ["′", "the value after the step"],
  ["◇", "at some moment of every fair run", /(?<!□)◇(?!□)/],
  ["◇□", "from some moment on, in every fair run"],
  ["□◇", "infinitely often, in every fair run"],
  ["⇝", "is followed by, in every fair run"],
  ["AG EF", "can still be reached from every state"],
  ["EF", "in some reachable state", /(?<!AG )EF/],
  ["∀", "for all"],
  ["∃", "there is"],
  ["∄", "there is no"],
  ["∧", "and"],
  ["∨", "or"],
  ["¬", "not"],
  ["⇒", "implies"],
  ["⊥", "nobody, or no value"],
  ["⊑", "is a prefix of"],
  ["|{…}|", "the size of a set", /\|\S/],
  ["n", "the number of processes", /> n \/ 2/],
];

/** The names in the formulas of the claims that the package exports for any election. */
const commonTerms: Readonly<Record<string, string>> = {
  "leader(p)": "the process that p believes to be the leader; p leads if this is p itself",
  "epoch(p)": "the number of the election that p is in, such as a term, a ballot or a view",
  "led(p, e)": "p has led in epoch e, now or earlier",
  "elected(p)": "p leads",
  "up(p)": "p has started and has not crashed",
};

/** The names of the functions in a formula, or of the one in a term. */
export function listNames(formula: string): readonly string[] {
  return [...formula.matchAll(/([\p{L}₀]+)′?\(/gu)].map(([, name]) => name!);
}

/** Markdown: what the signs and terms in these formulas mean. */
export function explainFormulas(formulas: readonly string[], own: Readonly<Record<string, string>> = {}): string {
  const all = formulas.join("\n");
  const used = signs.filter(([sign, , found]) => found?.test(all) ?? all.includes(sign));
  const byName = new Map(Object.entries({ ...commonTerms, ...own }).map((term) => [listNames(term[0])[0], term]));
  const terms = [...new Set(listNames(all))].flatMap((name) => (byName.has(name) ? [byName.get(name)!] : []));
  return [
    used.length === 0 ? "" : `${used.map(([sign, meaning]) => `${writeCode(sign)} ${meaning}`).join("; ")}.`,
    writeList(terms.map(([term, meaning]) => `${writeCode(term)}: ${escapeText(meaning)}.`)),
  ]
    .filter((part) => part !== "")
    .join("\n\n");
}
