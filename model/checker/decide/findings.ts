/**
 * What the steps have found. They only add to it, and read from it only which questions are open.
 *
 * **Invariant.** A finding has the search that it comes from, with the scenario in which that ran. A yes counts only for
 * its own rung. A counterexample counts for all, since one violation is enough.
 *
 * **Example.** The first search sees all states without requests, so "at most one leads" has the finding `all` on the
 * given rung. It is still open on the rung with one request. There a search finds a transfer that gives two leaders. That
 * `run` closes the claim everywhere, and its scenario has `requests: 1`.
 */
import type { Claim } from "../../../spec/claim.ts";
import type { Exploration, Verdict } from "../explore/result.ts";
import type { Scenario } from "../semantics/scenario.ts";
import type { Rung } from "./questions.ts";

/**
 * Whose bounds a search has, which says what it may conclude.
 *
 * - `given`: the caller's. What holds within them is the answer
 * - `untested`: default ones. What holds within them counts only once they have passed their test
 * - `default`: default ones that have passed it, maybe after a rise
 * - `chosen`: the checker's, and a leader is replaced within them
 * - `narrow`: the checker's, and only a run counts, unless they have cut nothing
 */
export type Scope = "given" | "untested" | "default" | "chosen" | "narrow";

/** A search of the pipeline. */
export interface RungSearch {
  readonly rung: Rung;
  readonly search: Exploration;
  readonly scope: Scope;
  /** Those of the bounds of the search that the checker has chosen. */
  readonly bounds?: Scenario["bounds"] | undefined;
  /** Set if it is the search of a built-in algorithm's page. */
  readonly isFitted?: true;
}

/**
 * What a search says about one claim.
 *
 * - `run`: a counterexample, or an example of a `sometimes`
 * - `all`: there is no such run
 * - `bounded`: there is none within the bounds of the search
 * - `cut`: the search has ended, but the answer depends on what its bounds have cut
 * - `suspect`: a long run misses the claim, and no search has confirmed it
 * - `way back`: within chosen bounds, every state has a way to a good one
 */
export interface Finding extends RungSearch {
  readonly kind: "run" | "all" | "bounded" | "cut" | "suspect" | "way back";
  readonly verdict: Verdict;
}

export class Findings {
  readonly #searches: RungSearch[] = [];
  readonly #findings: Finding[] = [];

  add(searched: RungSearch): void {
    this.#searches.push(searched);
    for (const verdict of searched.search.verdicts) {
      const kind = classify(verdict, searched);
      if (kind !== null) this.#findings.push({ ...searched, kind, verdict });
    }
  }

  /** Takes back all that some searches have said, since they rest on something false. Their runs are real, and stay. */
  retract(isFalse: (search: Exploration) => boolean): void {
    const all = this.#searches.splice(0);
    this.#findings.length = 0;
    for (const one of all) {
      const verdicts = one.search.verdicts.filter((verdict) => classify(verdict, one) === "run");
      const search = { ...one.search, verdicts, stopped: "states", exhaustive: false } as const;
      this.add(isFalse(one.search) ? { ...one, search, scope: "narrow" } : one);
    }
  }

  /** The searches on a rung, in their order. */
  listSearches(rung: Rung): readonly RungSearch[] {
    return this.#searches.filter((one) => one.rung === rung);
  }

  /** The findings of one kind about a claim, in their order. */
  list(claim: string, kind: Finding["kind"]): readonly Finding[] {
    return this.#findings.filter((one) => one.kind === kind && one.verdict.claim === claim);
  }

  /** The strongest answer on a rung that is not a run. Of equally strong ones it is the last, which has seen most. */
  findAnswer(claim: string, rung: Rung): Finding | undefined {
    const find = (kind: Finding["kind"], isEarned: boolean): Finding | undefined =>
      this.list(claim, kind).findLast((one) => one.rung === rung && (one.scope !== "untested" || !isEarned));
    return find("all", false) ?? find("bounded", true) ?? find("bounded", false) ?? find("cut", false);
  }

  /** Whether a run settles a claim on a rung. An example that needs more requests does not. */
  hasRun({ name, kind }: Claim, { scenario }: Rung): boolean {
    const isWithin = ({ search }: Finding): boolean => search.scenario.requests <= scenario.requests;
    return this.list(name, "run").some((run) => kind !== "sometimes" || isWithin(run));
  }

  /** Whether further steps may learn more about a claim on a rung. */
  isOpen(claim: Claim, rung: Rung): boolean {
    if (this.hasRun(claim, rung)) return false;
    const answer = this.findAnswer(claim.name, rung);
    return answer === undefined || (answer.kind !== "all" && answer.scope !== "given");
  }
}

function classify(verdict: Verdict, { search, scope }: RungSearch): Finding["kind"] | null {
  const isExample = verdict.kind === "sometimes";
  if (verdict.verdict === (isExample ? "holds" : "violated")) return "run";
  if (verdict.longWalk !== undefined) return "suspect";
  if (verdict.wayBack !== undefined) return "way back";
  if (verdict.verdict === (isExample ? "violated" : "holds")) return "all";
  if (scope === "narrow" || search.stopped !== null) return null;
  if (verdict.verdict === "holds within bounds") return "bounded";
  return search.cut > 0 && scope !== "chosen" ? "cut" : null;
}
