/**
 * The other names that a user may type for an algorithm, a crisis or a claim: those that a table prints, and the words
 * of the field. Case, spaces and punctuation do not count. Output and files have only the official names.
 */
import { standardClaimNames, standardFaultNames } from "./standard-names.ts";
import { plainName } from "./words.ts";

/** Aliases, by the official names. */
export type Aliases = Readonly<Record<string, readonly string[]>>;

/** The title of an algorithm needs no entry here. `lease` is an algorithm itself, so it is no alias of `record-lease`. */
export const algorithmAliases: Aliases = {
  "token-ring": ["ring"],
  bully: ["textbook Bully"],
  "chang-roberts": ["LCR"],
  zookeeper: ["Zab"],
  viewstamped: ["VR", "VSR"],
  synod: ["single-decree Paxos"],
  "raft-production": ["Raft with PreVote"],
  "record-lease": ["lease over a database", "lease over a store"],
};

/** The name of a hazard means its mildest crisis. */
export const crisisAliases: Aliases = addAliases(standardFaultNames, {
  calm: ["calm: no fault", "no fault"],
  "leader crash": ["crash", "a node crashes", "a crash"],
  "crash and return": ["crash, restart", "restart", "crash and restart", "and restarts", "a restart"],
  amnesia: ["amnesia: disk wiped", "disk wiped"],
  "lost message": ["loss", "message loss", "packet loss", "a lost message"],
  "duplicated message": ["duplication"],
  "reordered messages": ["reordering"],
  "slow network": ["asynchrony", "asynchronous"],
  partition: ["network partition", "netsplit", "a partition"],
  "torn step": ["torn step: half sent"],
  "lost write": ["lost write to disk"],
  "paused process": ["pause", "a pause", "GC pause"],
  "fast clock": ["clock drift", "clock skew"],
  "missing link": ["missing link: 2 to 3", "one link down", "a link is down"],
  "late messages": ["delay", "bounded delay"],
});

/** The names of claims in the literature, and those that the pages on Raft give them. */
export const claimAliases: Aliases = addAliases(standardClaimNames, {
  "at most one leads": ["split brain", "no split brain"],
  "one leader per epoch": ["one leader per term"],
  "epochs never go back": ["terms never go back"],
});

/** The standard name of each thing, followed by its other aliases. */
function addAliases(standard: Readonly<Record<string, string>>, others: Aliases): Aliases {
  const names = Object.keys({ ...others, ...standard });
  return Object.fromEntries(names.map((name) => [name, [standard[name] ?? [], others[name] ?? []].flat()]));
}

/** The official name for an alias. */
export function findAliased(typed: string, aliases: Aliases): string | undefined {
  const wanted = plainName(typed);
  return Object.keys(aliases).find((name) => aliases[name]!.some((alias) => plainName(alias) === wanted));
}

/** The title of an algorithm without its source, such as `Raft`. */
export function shortenTitle(title: string): string {
  return title.replace(/ \([^(]*\)$|, \d{4}$/, "");
}

/** The official name of the algorithm that is meant: by its name, else by its title, else by an alias. */
export function findAlgorithmName(
  typed: string,
  algorithms: Readonly<Record<string, { readonly title: string }>>,
): string | undefined {
  if (Object.hasOwn(algorithms, typed)) return typed;
  const names = Object.keys(algorithms);
  const wanted = plainName(typed);
  const isTitle = (title: string): boolean => [title, shortenTitle(title)].map(plainName).includes(wanted);
  return (
    names.find((name) => plainName(name) === wanted) ??
    names.find((name) => isTitle(algorithms[name]!.title)) ??
    names.find((name) => name === findAliased(typed, algorithmAliases))
  );
}
