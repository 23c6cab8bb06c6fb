/**
 * Replaces aliases in a command line before the command reads it. So no alias reaches JSON, a file, another thread or a
 * suggested command. The name of a claim depends on the model, and is found later.
 */
import { crisisAliases, findAlgorithmName, findAliased } from "../../output/text/aliases.ts";
import { findClaims, type NamedClaim } from "../../output/text/claim-names.ts";
import { plainName } from "../../output/text/words.ts";
import { isPath } from "../load/load.ts";
import { type Command, type Context, joinOptions } from "./command.ts";
import { type Option, type Options, readTokens } from "./options.ts";

/** The arguments of a command, with the official name of each algorithm and crisis. Unknown names stay as they are. */
export function withOfficialNames(
  command: Command,
  args: readonly string[],
  algorithms: Context["algorithms"],
): readonly string[] {
  const options = joinOptions(command);
  const readAlgorithm = (typed: string): string =>
    isPath(typed) ? typed : (findAlgorithmName(typed, algorithms) ?? typed);
  const joined = command.takesAlgorithm ? joinTitle(options, args, algorithms) : args;
  // Any further argument is an error, which quotes it as it was typed.
  const isAlone = readTokens(options, joined).filter(({ kind }) => kind === "positional").length === 1;
  return replaceValues(options, joined, (typed, name) => {
    if (name === undefined) return command.takesAlgorithm && isAlone ? readAlgorithm(typed) : typed;
    const option = options[name];
    if (option?.names === "crisis") return readCrisis(typed, option);
    return option?.names === "algorithm" ? readAlgorithm(typed) : typed;
  });
}

/** Makes one argument of a title that lacks its quotation marks, as in `check token ring`. */
function joinTitle(options: Options, args: readonly string[], algorithms: Context["algorithms"]): readonly string[] {
  const places = readTokens(options, args).flatMap(({ kind, index }) => (kind === "positional" ? index : []));
  const title = places.map((place) => args[place]).join(" ");
  if (places.length < 2 || isPath(title) || findAlgorithmName(title, algorithms) === undefined) return args;
  return args.flatMap((word, place) => (place === places[0] ? title : places.includes(place) ? [] : word));
}

/** The arguments of a command that stores them, with the name of each claim that `--claim` gives by a title or an alias. */
export function withClaimNames(
  options: Options,
  args: readonly string[],
  claims: readonly NamedClaim[],
): readonly string[] {
  return replaceValues(options, args, (typed, name) => {
    const [claim] = name === "claim" ? findClaims(typed, claims) : [];
    return claim === undefined || plainName(claim.name) === plainName(typed) ? typed : claim.name;
  });
}

/** @param replace - gets each value with the name of its option, and each positional argument without a name */
function replaceValues(
  options: Options,
  args: readonly string[],
  replace: (typed: string, name?: string) => string,
): readonly string[] {
  const replaced = [...args];
  for (const token of readTokens(options, args)) {
    if (token.kind === "positional") replaced[token.index] = replace(token.value);
    // A value with a leading hyphen may be the next option, and the command reports that.
    if (token.kind !== "option" || token.value === undefined || token.value.startsWith("-")) continue;
    const value = replace(token.value, token.name);
    if (value === token.value) continue;
    if (token.inlineValue) replaced[token.index] = `${token.rawName}=${value}`;
    else replaced[token.index + 1] = value;
  }
  return replaced;
}

function readCrisis(typed: string, { choices = [] }: Option): string {
  const name = plainName(findAliased(typed, crisisAliases) ?? typed);
  return choices.includes(name) ? name : typed;
}
