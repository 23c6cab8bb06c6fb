/** Finds sections, the best first. It runs in the browser, and in the tests. */
import MiniSearch, { type SearchOptions } from "minisearch";
import type { Section } from "./section.ts";
import { synonyms } from "./synonyms.ts";

/** How much the pages of a group count: people ask for words before they ask for names in the code. */
const weights: Readonly<Record<string, number>> = {
  Concepts: 1.5,
  Guides: 1.2,
  "In production": 1.2,
  Algorithms: 1.1,
  Invariants: 0.9,
};
const weightsInReference: Readonly<Record<string, number>> = { API: 0.5, "Source code": 0.1 };

/** A name in the code has no spaces. So “kubernetes lease” asks for a page, and not for the type `KubernetesLease`. */
const weightOfApiForPhrases = 0.1;

/** Answers at most this many sections of one page. */
const mostOfPage = 2;

/** Something that answers questions. */
export type Search = (query: string, most: number) => readonly Section[];

/** Reads the sections, and leaves time for others meanwhile: a phone needs a second. */
export async function searchIn(sections: readonly Section[]): Promise<Search> {
  const index = new MiniSearch<Section & { readonly id: number; readonly page: string }>({
    fields: ["heading", "page", "text"],
    processTerm: wordsOf,
  });
  const documents = sections.map((section, id) => ({ ...section, id, page: section.way.at(-1)! }));
  await index.addAllAsync(documents, { chunkSize: 50 });
  const options: SearchOptions = {
    boost: { heading: 4, page: 2 },
    prefix: true,
    fuzzy: (term) => (term.length > 4 ? 0.2 : false),
    weights: { prefix: 0.3, fuzzy: 0.1 },
    boostDocument: (id) => weightOf(sections[id as number]!),
  };
  const rank = (query: string): readonly Section[] => {
    const all = index.search(query, { ...options, combineWith: "AND" });
    const found = all.length > 0 ? all : index.search(query, options);
    const phrase = withoutPlurals(query.trim());
    const scored = found.map(({ id, score }) => {
      const section = sections[id as number]!;
      const weight = phrase.includes(" ") && section.way[1] === "API" ? weightOfApiForPhrases : 1;
      return { section, score: score * weight * closeness(section, phrase) };
    });
    return scored.sort((a, b) => b.score - a.score).map(({ section }) => section);
  };
  return (query, most) => {
    const meant = (synonyms.get(withoutPlurals(query.trim())) ?? []).flatMap((words) => rank(words).slice(0, 1));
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

/** A section that has the words together is more likely meant than one that has them anywhere. */
function closeness({ heading, text }: Section, phrase: string): number {
  const words = withoutPlurals(heading);
  if (words === phrase) return 6;
  if (words.includes(phrase)) return 4;
  return text.toLowerCase().includes(phrase) ? 2 : 1;
}

function weightOf({ way: [group = "", part = ""] }: Section): number {
  return weights[group] ?? weightsInReference[part] ?? 1;
}

/** A word without the ending of a plural, and for a name such as `RequestVote` its words, too. */
function wordsOf(term: string): string | string[] {
  const parts = term.split(/(?<=[a-z])(?=[A-Z])/);
  const words = parts.length > 1 ? [term, ...parts] : parts;
  return words.map(withoutPlurals);
}

/** A text in small letters, with each word in the singular if it ends in a plain “s”. */
function withoutPlurals(text: string): string {
  return text.toLowerCase().replace(/(?<=\w{3}[^\Ws])s\b/g, "");
}
