/** Which claims an inductive proof covers for an entry of the catalogue, and whether its premises hold there. */
import { isProvedUnder, type Proof } from "../../proofs/inductive/index.ts";
import type { Claim } from "../../spec/claim.ts";
import { atMostOneLeads, oneLeaderPerEpoch } from "../../spec/claims/election.ts";
import { algorithmOf } from "../../spec/proof/specification.ts";
import { calmScenario, canonical, circumstances, type ExploreOptions, explore } from "../checker/index.ts";
import type { Outcome } from "../prover/prove.ts";
import { changed, type Entry } from "./entry.ts";
import { optionsOf } from "./explore-entry.ts";
import { registry } from "./registry.ts";

/** Whether a proof covers a claim for the reducer, the parameters and the faults of an entry. */
export function isProvedIn(
  claim: string,
  { algorithm, scenario, model, parameters }: Pick<Entry, "algorithm" | "scenario" | "model" | "parameters">,
): boolean {
  const usual = Object.hasOwn(registry, algorithm) ? registry[algorithm]!.model : undefined;
  if (usual === undefined || usual.protocol !== model.protocol) return false;
  const hasOwnParameters = canonical(parameters ?? model.parameters ?? null) !== canonical(usual.parameters ?? null);
  return isProvedUnder(algorithm, claim, circumstances(scenario).hazards, { scenario, hasOwnParameters });
}

const aboutLeaders = [atMostOneLeads().name, oneLeaderPerEpoch().name];

/**
 * The strongest claim about the number of leaders that is proved for a cell of the matrix, if there is one.
 *
 * @param addsRequests - whether the cell also has runs with requests, which some proofs leave out
 */
export function findProvedClaim(entry: Entry, addsRequests = false): string | undefined {
  const scenario = addsRequests ? { ...entry.scenario, requests: 1 } : entry.scenario;
  return aboutLeaders.find((claim) => isProvedIn(claim, { ...entry, scenario }));
}

/** Several times the states of the largest cell. A changed reducer may have far more, and is then undecided. */
const maxStates = 1_500_000;

/** What the checker found for a premise or a proved claim in one entry. */
export interface CheckedPremise {
  readonly words: string;
  /** The crisis of the entry, or its id. */
  readonly where: string;
  readonly outcome: Outcome;
  /** The length of the counterexample. */
  readonly steps?: number | undefined;
}

/**
 * Explores the entries that a proof about time covers, with its premises and its claims. Other proofs have no
 * premise that a reducer could break.
 */
export function checkPremises({ link, premises }: Proof, entries: readonly Entry[]): readonly CheckedPremise[] {
  if (link.network === undefined) return [];
  const { specification } = link;
  const [main] = specification.invariants.flatMap(({ proves }) => proves ?? []);
  const claims = listClaims({ link, premises });
  return entries
    .filter((entry) => entry.algorithm === algorithmOf(specification) && isProvedIn(main!, entry))
    .flatMap((entry) => {
      const model = changed(entry.model, { protocol: link.model.protocol, claims: claims.map(({ claim }) => claim) });
      const { verdicts } = explore(model, entry.scenario, { ...optionsOf(entry), maxStates, endAtViolation: true });
      return claims.map(({ claim, words }): CheckedPremise => {
        const { verdict, steps } = verdicts.find((one) => one.claim === claim.name)!;
        const outcome = verdict.startsWith("holds") ? "holds" : verdict === "violated" ? "violated" : "undecided";
        return { words, where: entry.crisis ?? entry.id, outcome, steps };
      });
    });
}

/**
 * Looks for a violation of the proved claims and the premises: in the first states of two processes, and by walks of
 * five. The claims read the reducer itself, so this also finds a link that does not say what the reducer does.
 */
export function sampleClaims({ link, premises }: Proof): readonly CheckedPremise[] {
  const claims = listClaims({ link, premises });
  if (claims.length === 0) return [];
  const { symmetry: _, epochs: __, ...rest } = link.model;
  const model = { ...rest, claims: claims.map(({ claim: { witness: _, ...claim } }) => claim) };
  const usual = { ...calmScenario, ...(link.network ?? { network: "unordered", timing: "asynchronous" }) } as const;
  const searches: readonly (readonly [nodes: number, ExploreOptions])[] = [
    [2, { maxStates: 1_000 }],
    [5, { strategy: "walk", aimed: true, walks: 30, steps: 100 }],
  ];
  return searches.flatMap(([nodes, options]) => {
    const scenario = { ...usual, nodes, crashes: nodes - 1, restarts: 1 };
    const { verdicts } = explore(model, scenario, { ...options, findsGrowth: false, traces: false });
    return claims.flatMap(({ claim, words }): readonly CheckedPremise[] => {
      const { verdict, steps } = verdicts.find((one) => one.claim === claim.name)!;
      return verdict === "violated"
        ? [{ words, where: `crashes among ${nodes} processes`, outcome: verdict, steps }]
        : [];
    });
  });
}

/** The premises that are claims, and the proved claims of the model. */
function listClaims({ link, premises }: Pick<Proof, "link" | "premises">): readonly { claim: Claim; words: string }[] {
  const proved = link.specification.invariants.flatMap(({ proves }) => proves ?? []);
  return [
    ...premises.flatMap((premise) => ("claim" in premise ? premise : [])),
    ...link.model.claims.filter(({ name }) => proved.includes(name)).map((claim) => ({ claim, words: claim.words })),
  ];
}
