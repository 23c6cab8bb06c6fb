/**
 * Finds sections, the best first. It runs in the browser, and in the tests.
 *
 * @remarks
 * MiniSearch scores the single words. That score is multiplied by the weight of the section's group, and by how well the
 * whole question fits. A question can name a page and ask something about it: “raft partition” asks the pages called
 * Raft for “partition”.
 */
import MiniSearch, { type SearchOptions } from "minisearch";
import type { Section } from "./section.ts";
import { synonyms } from "./synonyms.ts";
import { toPhrase, withoutFillers, wordsOf } from "./words.ts";

/** How much the pages of a group count: people ask for words before they ask for names in the code. */
const weights: Readonly<Record<string, number>> = {
  Concepts: 1.5,
  Guides: 1.2,
  "In production": 1.2,
  Algorithms: 1.1,
  Invariants: 0.9,
};
const weightsInReference: Readonly<Record<string, number>> = { API: 0.5, Changelog: 0.3, "Source code": 0.1 };

/** A name in the code has no spaces. So “kubernetes lease” asks for a page, and not for the type `KubernetesLease`. */
const weightOfApiForPhrases = 0.1;

/** A section that is about the words, or has them together, is more likely meant than one that has them anywhere. */
const closeness = { page: 12, heading: 6, term: 5, inHeading: 4, inTerm: 3, inText: 2, anywhere: 1 } as const;

/** For each word of a page's name that the question has, its sections count this much more. */
const weightOfName = 3;

/** Answers at most this many sections of one page. */
const mostOfPage = 2;

/** Something that answers questions. */
export type Search = (query: string, most: number) => readonly Section[];

/** A section, with its texts as phrases. */
interface Entry {
  /** Its place in the manual. */
  readonly id: number;
  readonly section: Section;
  /** What its page is called. */
  readonly names: readonly string[];
  readonly heading: string;
  readonly terms: readonly string[];
  /** Made when it is first needed. */
  text?: string;
}

/** An entry that has the words of a question. */
interface Match {
  readonly entry: Entry;
  readonly score: number;
}

/**
 * Reads the sections, and leaves time for others meanwhile: a phone needs a second.
 *
 * @param sections - in the order of the manual, which decides between answers that are equally good
 */
export async function searchIn(sections: readonly Section[]): Promise<Search> {
  const index = new MiniSearch({ fields: ["heading", "terms", "page", "text"], processTerm: wordsOf });
  const entries = sections.map(toEntry);
  const documents = entries.map(({ id, section, names }) => ({ ...section, id, page: names.join(" ") }));
  await index.addAllAsync(documents, { chunkSize: 50 });
  const options: SearchOptions = {
    boost: { heading: 4, terms: 2, page: 2 },
    prefix: true,
    fuzzy: (term) => (term.length > 4 ? 0.2 : false),
    weights: { prefix: 0.3, fuzzy: 0.1 },
  };
  const rank = (query: string): readonly Section[] => {
    const words = withoutFillers(query);
    const phrase = toPhrase(query);
    const all = index.search(words, { ...options, combineWith: "AND" });
    const found = all.length > 0 ? all : index.search(words, options);
    const matches = found.map(({ id, score }): Match => {
      const entry = entries[id as number]!;
      return { entry, score: score * weightOf(entry.section, words) * measureFit(entry, phrase) };
    });
    const levelled = levelNamesakes(matches, phrase);
    return levelled.toSorted((a, b) => b.score - a.score || a.entry.id - b.entry.id).map(({ entry }) => entry.section);
  };
  return (query, most) => {
    const meant = (synonyms.get(toPhrase(query)) ?? []).flatMap((words) => rank(words).slice(0, 1));
    const pages = new Map<string, number>();
    return [...new Set([...meant, ...rank(query)])]
      .filter(({ url }) => {
        const [page = ""] = url.split("#");
        pages.set(page, (pages.get(page) ?? 0) + 1);
        return pages.get(page)! <= mostOfPage;
      })
      .slice(0, most);
  };
}

function toEntry(section: Section, id: number): Entry {
  const { url, way, heading, terms = [] } = section;
  // The file has the name that commands use, such as `raft-production`.
  const [, file = "index"] = isInApi(section) ? [] : (/([^/]*)\.html/.exec(url) ?? []);
  const names = new Set([way.at(-1)!, ...(file === "index" ? [] : [file])].map(toPhrase));
  return { id, section, names: [...names], heading: toPhrase(heading), terms: terms.map(toPhrase) };
}

function isInApi({ way }: Section): boolean {
  return way[1] === "API";
}

function isStartOfPage({ url }: Section): boolean {
  return !url.includes("#");
}

function weightOf(section: Section, words: string): number {
  const [group = "", part = ""] = section.way;
  const weight = weights[group] ?? weightsInReference[part] ?? 1;
  return isInApi(section) && words.includes(" ") ? weight * weightOfApiForPhrases : weight;
}

/** How well a section fits the whole question, or the rest of a question that names its page in the manual. */
function measureFit(entry: Entry, phrase: string): number {
  const named = isInApi(entry.section) ? [] : entry.names.filter((name) => hasWords(phrase, name));
  const fits = named.map((name) => {
    const rest = ` ${phrase} `.replace(` ${name} `, " ").trim();
    if (rest === "") return isStartOfPage(entry.section) ? closeness.page : closeness.anywhere;
    return weightOfName * name.split(" ").length * measureCloseness(entry, rest);
  });
  return Math.max(measureCloseness(entry, phrase), ...fits);
}

function measureCloseness(entry: Entry, phrase: string): number {
  const { heading, terms, section } = entry;
  if (heading === phrase) return closeness.heading;
  if (terms.includes(phrase)) return closeness.term;
  if (heading.includes(phrase)) return closeness.inHeading;
  if (terms.some((term) => hasWords(term, phrase))) return closeness.inTerm;
  entry.text ??= toPhrase(section.text);
  return entry.text.includes(phrase) ? closeness.inText : closeness.anywhere;
}

/**
 * Many algorithms have a section with the same heading and the same terms. If the question asks only for one of these,
 * the texts say nothing about which section is meant. So all get the best score among them.
 */
function levelNamesakes(matches: readonly Match[], phrase: string): readonly Match[] {
  const isAsked = ({ section, heading, terms }: Entry): boolean =>
    !isStartOfPage(section) && [heading, ...terms].some((words) => hasWords(words, phrase));
  const identify = ({ section, heading }: Entry): string => `${section.way[0]}: ${heading}`;
  const best = new Map<string, number>();
  for (const { entry, score } of matches) {
    if (isAsked(entry)) best.set(identify(entry), Math.max(score, best.get(identify(entry)) ?? 0));
  }
  return matches.map(({ entry, score }) => ({ entry, score: isAsked(entry) ? best.get(identify(entry))! : score }));
}

function hasWords(phrase: string, words: string): boolean {
  return ` ${phrase} `.includes(` ${words} `);
}
