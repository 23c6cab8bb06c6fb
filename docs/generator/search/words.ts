/** Makes the words of a question and of a page comparable. */

/** These only make a question a sentence, as in “what is a quorum”. */
const fillers: ReadonlySet<string> = new Set(
  "a an the what how why when is are do does i my to of in happens".split(" "),
);

/** A word without the ending of a plural, and for a name such as `RequestVote` its words, too. */
export function wordsOf(term: string): string[] {
  const parts = term.split(/(?<=[a-z])(?=[A-Z])/);
  const words = parts.length > 1 ? [term, ...parts] : parts;
  return words.map(withoutPlurals);
}

/** A text without its fillers, unless it has no other words. */
export function withoutFillers(text: string): string {
  const words = text.trim().split(/\s+/);
  const others = words.filter((word) => !fillers.has(word.toLowerCase()));
  return (others.length === 0 ? words : others).join(" ");
}

/** The words that count, in small letters and in the singular, with one space between them. An option keeps its dashes. */
export function toPhrase(text: string): string {
  const words = text.match(/(?:--)?[\p{L}\p{N}]+/gu) ?? [];
  return withoutPlurals(withoutFillers(words.join(" ")));
}

/** A text in small letters, with each word in the singular if it ends in a plain “s”. */
function withoutPlurals(text: string): string {
  return text.toLowerCase().replace(/(?<=\w{3}[^\Ws])s\b/g, "");
}
