/** The reason for a claim, in which code stands in backticks and other claims stand in “quotation marks”. */
import { escapeStart, escapeText, writeBlock, writeCode } from "./markdown.ts";
import type { Explained, LinkTo, Quoted, Teaching } from "./subject.ts";

/** The parts of a reason: text, code in backticks, and names in quotation marks. */
function splitReason(reason = ""): readonly string[] {
  return reason.split(/(`[^`]+`|“[^“”]+”)/);
}

/** What stands in quotation marks in a reason. */
export function listQuotedNames(reason?: string): readonly string[] {
  return splitReason(reason).flatMap((part, i) => (i % 2 === 1 && part.startsWith("“") ? [part.slice(1, -1)] : []));
}

/** What stands in backticks in a reason. */
export function listQuotedCode(reason: string): readonly string[] {
  return splitReason(reason).flatMap((part, i) => (i % 2 === 1 && part.startsWith("`") ? [part.slice(1, -1)] : []));
}

/** The sentences of a reason. A full stop in code or in the name of a claim ends none. */
export function splitSentences(reason: string): readonly string[] {
  return reason.match(/(?=[^ ])(?:`[^`]+`|“[^“”]+”|.)*?(?:\.(?= )|$)/gs) ?? [];
}

/** Whether the reason for a promised claim uses another claim. */
export function restsOn({ claim }: Explained, { claim: other }: Explained): boolean {
  return claim !== other && claim.under.length > 0 && listQuotedNames(claim.reason).includes(other.name);
}

/** Markdown: a reason, in which the name of a claim in quotation marks is a link. */
export function writeReason(reason: string, claims: readonly string[] = [], linkTo: LinkTo = String): string {
  const parts = splitReason(reason).map((part, i) => {
    const inner = part.slice(1, -1);
    if (i % 2 === 1 && part.startsWith("`")) return writeCode(inner);
    if (i % 2 === 1 && claims.includes(inner)) return linkTo(inner);
    // Only the start of a line needs more escaping.
    return escapeText(`x${part}`).slice(1);
  });
  return parts.join("");
}

/** Markdown: a reason in which each sentence is followed by the lines of the reducer that make it true. */
export function writeWithLines(reason: string, lines: Teaching["lines"], write: (text: string) => string): string {
  if (lines.length === 0) return write(reason);
  let text = "";
  for (const sentence of splitSentences(reason)) {
    const blocks = lines.flatMap(({ words, quotes }) => (sentence.includes(words) ? quotes : [])).flatMap(writeQuote);
    text += text.endsWith("\n") ? escapeStart(write(sentence)) : write(sentence);
    text += blocks.length === 0 ? " " : `\n\n${blocks.join("\n\n")}\n\n`;
  }
  return text.trimEnd();
}

/** Markdown: some lines of a reducer below their place. */
export function writeQuote({ place, code }: Quoted): readonly string[] {
  return [`<small>${place}</small>`, writeBlock("ts", code)];
}
