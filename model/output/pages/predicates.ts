/**
 * Finds the source of a claim's predicate. A function in memory has lost its types, comments and layout, so the
 * call that made the claim is looked up in the source files, and its predicate is compared with the function.
 */
import { posix } from "node:path";
import type { Claim } from "../../../spec/claim.ts";
import {
  findDeclarations,
  listFreeNames,
  type Node,
  parseFile,
  readShape,
  type SourceFile,
  sliceNode,
  walk,
} from "./syntax.ts";

/** The code that decides a claim. */
export interface Predicate {
  readonly code: string;
  /** Its file; `null` if it was not found. Then `code` is the function as it was compiled. */
  readonly file: string | null;
  /** The declarations that it uses, and its history variable. */
  readonly helpers: readonly string[];
}

/** Finds a predicate. `isOwn` tells the files of the claim's protocol from those of others. */
export type FindPredicate = (claim: Claim, isOwn?: (file: string) => boolean) => Predicate;

/** A node, with its file and the nodes around it. */
interface Place {
  readonly node: Node;
  readonly source: SourceFile;
  readonly around: readonly Node[];
}

/** More declarations, or a longer one, would bury the predicate. */
const mostHelpers = 12;
const mostLines = 60;

/**
 * Reads source files, and returns the function that finds the predicate of a claim in them.
 *
 * @param texts - the files by their paths, with `/` between folders. Those that cannot be parsed are left out.
 */
export function indexPredicates(texts: ReadonlyMap<string, string>): FindPredicate {
  const sources = [...texts].flatMap(([file, text]) => parseFile(file, text) ?? []);
  const calls = indexCalls(sources);
  return (claim, isOwn = () => true) => {
    const functions = listFunctions(claim);
    const found = (calls.get(`${claim.kind} ${claim.name}`) ?? []).flatMap((call) => {
      const given = call.node.arguments!.slice(1, claim.kind === "leadsTo" ? 3 : 2);
      const predicates = given.map((node) => resolveName({ ...call, node }, sources));
      return predicates.length > 0 && (claim.kind === "monotone" || isSame(predicates, functions))
        ? [{ call, predicate: describe(predicates, findOption(call, "history"), sources) }]
        : [];
    });
    // A user's claim may have the name and the shape of one of ours. Then the words tell them apart.
    const worded = found.filter(({ call }) => (findOption(call, "words")[0]?.node.value ?? claim.name) === claim.words);
    const sure = [found, worded].find((some) => new Set(some.map(({ predicate }) => predicate.code)).size === 1);
    if (sure === undefined) return { code: functions.map(showCompiled).join(",\n"), file: null, helpers: [] };
    const { call, predicate } = sure[0]!;
    const given = findArguments(
      call,
      predicate.code,
      sources.filter(({ file }) => isOwn(file)),
    );
    return { ...predicate, helpers: [...given, ...predicate.helpers] };
  };
}

/**
 * The functions that a predicate gets from the function that makes its claim, as `epoch` of `epochsNeverGoBack(epoch)`.
 * They are known only if the protocol has one such call.
 */
function findArguments({ around }: Place, code: string, sources: readonly SourceFile[]): readonly string[] {
  const maker = around.find(({ type }) => type === "FunctionDeclaration");
  const parsed = parseFile("", code);
  if (maker === undefined || parsed === undefined) return [];
  const names = listFreeNames(parsed.program);
  if (!maker.params!.some(({ name = "" }) => names.includes(name))) return [];
  const calls: (readonly [Node, SourceFile])[] = [];
  for (const source of sources) {
    walk(source.program, (node) => {
      if (node.type === "CallExpression" && node.callee!.name === maker.id?.name) calls.push([node, source]);
    });
  }
  if (calls.length !== 1) return [];
  const [call, source] = calls[0]!;
  return maker.params!.flatMap(({ name = "" }, i) => {
    const given = call.arguments![i];
    const isShown = names.includes(name) && given?.type === "ArrowFunctionExpression";
    return isShown ? [`const ${name} = ${sliceNode(given, source)};`] : [];
  });
}

/** The calls with a text as their first argument, by the name of the function and this text. */
function indexCalls(sources: readonly SourceFile[]): ReadonlyMap<string, readonly Place[]> {
  const calls = new Map<string, Place[]>();
  for (const source of sources) {
    walk(source.program, (node, around) => {
      const [first] = node.arguments ?? [];
      if (node.type !== "CallExpression" || first?.type !== "StringLiteral") return;
      const key = `${node.callee!.name ?? node.callee!.property?.name} ${first.value}`;
      calls.set(key, [...(calls.get(key) ?? []), { node, source, around: [...around] }]);
    });
  }
  return calls;
}

/** The text of a function. A loader has turned each call of an import into `(0,import_file.name)(…)`. */
function showCompiled(compiled: unknown): string {
  return String(compiled).replaceAll(/\(0, ?import_\w+\.([\w$]+)\)/g, "$1");
}

function listFunctions(claim: Claim): readonly unknown[] {
  if ("parts" in claim && claim.parts !== undefined) return Object.values(claim.parts);
  return "calls" in claim && claim.calls !== undefined ? [claim.calls, claim.holds] : [claim.holds];
}

/** Whether predicates in the source compare and combine as the functions in memory do. */
function isSame(predicates: readonly Place[], functions: readonly unknown[]): boolean {
  const compiled = functions.map((one) => parseFile("", `(${one})`) ?? parseFile("", `({${one}})`));
  const written = predicates.flatMap(({ node }) => readShape(node));
  return written.join() === compiled.flatMap((one) => (one === undefined ? ["?"] : readShape(one.program))).join();
}

/** A property of the last argument of a call, if it has it. */
function findOption(call: Place, name: string): readonly Place[] {
  const about = call.node.arguments!.at(-1)!;
  const value = about.properties?.find(({ key }) => key?.name === name)?.value as Node | undefined;
  return value === undefined ? [] : [{ ...call, node: value }];
}

/** The declaration of a name; any other node stays. */
function resolveName(place: Place, sources: readonly SourceFile[]): Place {
  return (place.node.type === "Identifier" && lookUp(place.node.name!, place, sources)) || place;
}

/** The declaration that a name means at a place: one around it, or one in a file that is imported by its path. */
function lookUp(name: string, { source, around }: Place, sources: readonly SourceFile[]): Place | undefined {
  for (let depth = around.length; depth > 0; depth--) {
    const node = findDeclarations(around[depth - 1]!).get(name);
    if (node === undefined) continue;
    if (node.type !== "ImportDeclaration") return { node, source, around: around.slice(0, depth) };
    const strip = (file: string): string => file.replace(/\.[cm]?[jt]sx?$/, "");
    const path = strip(posix.join(posix.dirname(source.file), String(node.source!.value)));
    const other = sources.find(({ file }) => strip(file) === path);
    const there = other && findDeclarations(other.program).get(name);
    return other && there && there.type !== "ImportDeclaration"
      ? { node: there, source: other, around: [other.program] }
      : undefined;
  }
  return undefined;
}

function describe(predicates: readonly Place[], history: readonly Place[], sources: readonly SourceFile[]): Predicate {
  const all = [...predicates, ...history];
  const known = all.length;
  // The list grows while it is read.
  for (const place of all) {
    for (const name of listFreeNames(place.node)) {
      const helper = lookUp(name, place, sources);
      if (helper === undefined || all.some(({ node }) => node === helper.node)) continue;
      const isShort = sliceNode(helper.node, helper.source).split("\n").length <= mostLines;
      if (isShort && all.length < known + mostHelpers) all.push(helper);
    }
  }
  return {
    code: predicates.map(({ node, source }) => sliceNode(node, source)).join(",\n"),
    file: predicates[0]!.source.file,
    helpers: all.slice(known).map(({ node, source }) => sliceNode(node, source)),
  };
}
