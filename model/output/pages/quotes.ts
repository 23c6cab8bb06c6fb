/**
 * Finds the lines of a user's files that a text names in backticks.
 *
 * @remarks
 * A piece of code is quoted if it is the name of exactly one function, which may be a method of the protocol. Any other
 * piece is quoted if it is an expression or a statement that occurs exactly once. Comments and texts do not count.
 */
import { listQuotedCode, splitSentences } from "./reason.ts";
import type { Quoted, Teaching } from "./subject.ts";
import { type Node, parseFile, type SourceFile, walk } from "./syntax.ts";

/** Finds the lines for a piece of code; `undefined` if there are none, or several. */
export type FindQuote = (code: string) => Quoted | undefined;

/** A node in its file. */
interface Place {
  readonly node: Node;
  readonly source: SourceFile;
}

const methods: readonly unknown[] = ["init", "step", "durable", "leadership", "timers"];

/** A longer function is cut off. */
const mostLines = 40;

/** Nobody writes a longer piece of code into a sentence. */
const mostLetters = 400;

/**
 * @param texts - the user's files by their paths. Those that cannot be parsed are left out
 * @param main - the file that exports the protocol. If it has a piece, the other files do not count
 * @param writePlace - Markdown: where a line stands
 */
export function indexQuotes(
  texts: ReadonlyMap<string, string>,
  main: string,
  writePlace: (file: string, line: number) => string,
): FindQuote {
  const places = new Map<string, Place[]>();
  for (const source of [...texts].flatMap(([file, text]) => parseFile(file, text) ?? [])) {
    walk(source.program, (node, around) => {
      const key = nameFunction(node, around.at(-1)) ?? readPiece(node, source);
      if (key === undefined) return;
      const known = places.get(key) ?? [];
      places.set(key, known);
      // A statement and its only expression are one place.
      if (!known.some((one) => one.source === source && one.node.start === node.start)) known.push({ node, source });
    });
  }
  return (code) => {
    const all = places.get(normalize(code).replace(/^([\p{L}\p{N}_$]+)\(\)$/u, "$1")) ?? [];
    const inMain = all.filter(({ source }) => source.file === main);
    const [place, other] = inMain.length > 0 ? inMain : all;
    return place === undefined || other !== undefined ? undefined : quote(place, writePlace);
  };
}

/** The lines for each sentence of a reason. A quote follows only the first sentence that names it. */
export function quoteReason(reason: string, findQuote: FindQuote): Teaching["lines"] {
  const shown = new Set<string>();
  return splitSentences(reason).flatMap((words) => {
    const quotes: Quoted[] = [];
    for (const found of listQuotedCode(words).flatMap((code) => findQuote(code) ?? [])) {
      if (!shown.has(found.place)) quotes.push(found);
      shown.add(found.place);
    }
    return quotes.length === 0 ? [] : [{ words, quotes }];
  });
}

/** The name that a node gives to a function. Of the methods, only those of a protocol count. */
function nameFunction(node: Node, parent: Node | undefined): string | undefined {
  const isFunction = (value: unknown): boolean => /FunctionExpression$/.test((value as Node | null)?.type ?? "");
  if (node.type === "FunctionDeclaration") return node.id?.name;
  if (node.type === "VariableDeclarator") return isFunction(node.init) ? node.id?.name : undefined;
  if (node.key === undefined || node.shorthand === true) return undefined;
  if (!methods.includes(node.key.name) || parent?.type === "ObjectPattern") return undefined;
  const members = parent?.properties ?? (Array.isArray(parent?.body) ? (parent.body as readonly Node[]) : []);
  const isProtocol = ["init", "step"].every((name) => members.some(({ key }) => key?.name === name));
  // A wrapper such as `{ ...raft, durable: keep }` replaces a method of the protocol that it copies.
  const isWrapper = members.some(({ type }) => type === "SpreadElement");
  return isProtocol || isWrapper ? node.key.name : undefined;
}

/** The text of a node that is more than a name or a value. */
function readPiece({ type, start, end }: Node, { text }: SourceFile): string | undefined {
  const isPiece = /(Expression|Statement|Declaration|Declarator|Property)$/.test(type) && end - start <= mostLetters;
  const piece = isPiece ? normalize(text.slice(start, end)) : "";
  return /[^\p{L}\p{N}_$]/u.test(piece) ? piece : undefined;
}

function normalize(code: string): string {
  return code.trim().replaceAll(/\s+/g, " ").replace(/;$/, "");
}

/** The whole lines of a node, without the indentation that all of them have. */
function quote({ node, source }: Place, writePlace: (file: string, line: number) => string): Quoted {
  const countLines = (offset: number): number => source.text.slice(0, offset).split("\n").length;
  const first = countLines(node.start);
  const all = source.text.split(/\r?\n/).slice(first - 1, countLines(node.end));
  const depth = Math.min(...all.map((line) => line.search(/\S/)).filter((column) => column >= 0));
  const lines = all.slice(0, mostLines).map((line) => line.slice(depth));
  const code = [...lines, ...(all.length > mostLines ? ["// …"] : [])].join("\n");
  return { place: writePlace(source.file, first), code };
}
