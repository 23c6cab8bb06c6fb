/**
 * Adds to the page of every reducer what a host has to know: methods, states, messages, timers, requests, what survives a
 * crash, parameters and claims. All of it comes from the types of the reducer and from its model.
 */
import {
  Comment,
  type CommentDisplayPart,
  CommentTag,
  type DeclarationReflection,
  type ProjectReflection,
  ReferenceType,
  ReflectionKind,
} from "typedoc";
import { type Algorithm, registry } from "../../../model/catalogue/registry.ts";
import { claimInWords, nameClaim } from "../../../model/output/text/claims.ts";
import { plainName } from "../../../model/output/text/words.ts";
import type { Ticks } from "../../../spec/vocabulary.ts";
import { type Alternative, alternativesOf, propertiesOf } from "./alternatives.ts";
import { writeAssumptions } from "./claims.ts";
import { describeDefault } from "./defaults.ts";
import { documentAt } from "./files.ts";
import { describeMethods } from "./methods.ts";
import { firstParagraph, linkTo, linkToPlace, onOneLine, type Piece, parts } from "./parts.ts";

/** Adds these sections to the pages of all reducers, and links to the pages of their modules. */
export function describeReducers(project: ProjectReflection): void {
  for (const [name, algorithm] of Object.entries(registry)) {
    const { from, protocol } = algorithm.exported!;
    const module = project.children?.find((child) => child.name === from);
    const reducer = module?.children?.find((child) => child.name === protocol);
    // A build for a part of the package has no page for it.
    if (module === undefined || reducer === undefined) continue;
    const page = documentAt(`algorithms/${name}.md`, project);
    page?.content.push(...parts("\n\nStates, messages and timers: ", linkTo(reducer, protocol, "@linkcode"), ".\n"));
    reducer.comment ??= new Comment();
    for (const [tag, content] of sectionsOf(name, algorithm, reducer, project)) {
      if (content.length > 0) reducer.comment.blockTags.push(new CommentTag(tag, content));
    }
  }
}

function sectionsOf(
  name: string,
  algorithm: Algorithm,
  reducer: DeclarationReflection,
  project: ProjectReflection,
): readonly (readonly [`@${string}`, CommentDisplayPart[]])[] {
  const vocabulary = reducer.type instanceof ReferenceType ? reducer.type.typeArguments?.[0] : undefined;
  const words = vocabulary instanceof ReferenceType ? vocabulary.reflection : undefined;
  if (!words?.isDeclaration()) throw new Error(`the type of ${reducer.name} does not say what its vocabulary is`);
  const part = (property: string): DeclarationReflection => words.getChildByName([property]) as DeclarationReflection;
  const listed = (property: string): CommentDisplayPart[] => {
    const alternatives = alternativesOf(part(property).type);
    if (alternatives.length === 0) return [];
    const kinds = alternatives.length > 1 ? ReflectionKind.All : ReflectionKind.TypeAlias;
    return parts(about(part(property), kinds), alternatives.map(described));
  };
  const fields = (property: string, describe: (one: DeclarationReflection) => Piece): CommentDisplayPart[] => {
    const all = propertiesOf(part(property).type);
    return all.length === 0 ? listed(property) : parts(about(part(property), ReflectionKind.All), all.map(describe));
  };
  const durable = fields("Durable", (one) => field(one));
  const parameters = fields("Parameters", (one) =>
    field(one, describeDefault(algorithm.model, one.name, textOf(one.comment))),
  );
  return [
    ["@methods", describeMethods(reducer, words)],
    ["@states", listed("State")],
    ["@messages", listed("Message")],
    ["@timers", timers(algorithm, part("Timer"))],
    ["@requests", listed("Request")],
    ["@durable", durable.length > 0 ? durable : parts("Nothing survives a crash.")],
    ["@parameters", parameters],
    ["@claims", claims(name, algorithm, project)],
  ];
}

/**
 * What is said about a part of the vocabulary of an algorithm, or about its type.
 *
 * @param kinds - the kinds of declarations that are about the whole: an interface may be the only entry of a list
 */
function about({ name, comment, type, parent }: DeclarationReflection, kinds: ReflectionKind): Piece {
  const [vocabulary] = (parent as DeclarationReflection).extendedTypes ?? [];
  const general =
    vocabulary instanceof ReferenceType ? vocabulary.reflection?.getChildByName([name])?.comment : undefined;
  const isOwn = comment !== undefined && textOf(comment) !== textOf(general);
  const named = type instanceof ReferenceType && type.reflection?.kindOf(kinds) ? type.reflection.comment : undefined;
  const said = firstParagraph((isOwn ? comment : named)?.summary);
  return said.length === 0 ? "" : [said, "\n\n"];
}

function textOf(comment: Comment | undefined): string {
  return Comment.combineDisplayParts(comment?.summary);
}

/** One state or message, with the names of its properties. */
function described({ name, properties, comment, declaration }: Alternative): Piece {
  const shown = declaration === undefined ? `\`${name}\`` : linkTo(declaration, name, "@linkcode");
  const names = properties.map((property) => `\`${property.name}\``).join(", ");
  return item([shown, names === "" ? "" : ` with ${names}`], firstParagraph(comment));
}

/** One property, with its type, and with a remark after its comment. */
function field({ name, type, comment, flags }: DeclarationReflection, remark = ""): Piece {
  const text = parts(firstParagraph(comment?.summary), remark === "" ? [] : ` ${remark}`);
  return item(`\`${name}${flags.isOptional ? "?" : ""}: ${type?.toString() ?? "unknown"}\``, text);
}

/** A term, and what it means on a line of its own. */
function item(term: Piece, text: string | readonly CommentDisplayPart[]): Piece {
  const meaning = typeof text === "string" ? text : onOneLine(text);
  return ["- ", term, text.length === 0 ? "" : ["<br>", meaning], "\n"];
}

/** The timers of a cluster of three, with their durations. */
function timers({ model }: Algorithm, declaration: DeclarationReflection): CommentDisplayPart[] {
  const { protocol, parameters = null, configurations } = model;
  const cluster = configurations?.(3, parameters)[0] ?? { processes: [1, 2, 3], parameters };
  const durations = new Map<string, Ticks>();
  for (const self of cluster.processes) {
    for (const [timer, ticks] of Object.entries(protocol.timers({ ...cluster, self }))) durations.set(timer, ticks);
  }
  if (durations.size === 0) return [];
  const comments = new Map(alternativesOf(declaration.type).map(({ name, comment }) => [name, comment]));
  const rows = [...durations].map(([timer, ticks]) =>
    item([`\`${timer}\`: ${inWords(ticks)}`], firstParagraph(comments.get(timer))),
  );
  return parts(about(declaration, ReflectionKind.TypeAlias), rows);
}

function inWords(ticks: Ticks): string {
  if (typeof ticks === "number") return ticks === 1 ? "1 tick" : `${ticks} ticks`;
  return `${ticks[0]} to ${ticks[1]} ticks`;
}

/** The claims, each with a link to its results. */
function claims(name: string, { model }: Algorithm, project: ProjectReflection): CommentDisplayPart[] {
  const page = documentAt(`invariants/${name}.md`, project);
  const rows = model.claims.map((claim) => {
    const { name, kind, words } = claim;
    const text = nameClaim(claim);
    return item(
      page === undefined
        ? text
        : linkToPlace(
            page,
            kind === "sometimes" ? "what-must-happen" : plainName(claimInWords(name, kind)),
            text,
            project,
          ),
      kind === "sometimes" ? words : `${words} ${writeAssumptions(claim, { isOfAlgorithm: true })}`,
    );
  });
  return parts(...rows);
}
