/** The pinned results of an entry of the catalogue, as the pages show them. */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { findCondition } from "../../../model/catalogue/conditions/index.ts";
import { leavesOutRequests } from "../../../model/catalogue/entry.ts";
import { catalogue, type Entry } from "../../../model/catalogue/index.ts";
import { findVerdict, needsRequest } from "../../../model/catalogue/pins.ts";
import { isLuckIn } from "../../../model/catalogue/promised.ts";
import { isProvedIn } from "../../../model/catalogue/proved.ts";
import { isClaimedIn, whyNotTested } from "../../../model/checker/explore/tested.ts";
import {
  canonical,
  circumstances,
  configurationsOf,
  type VerdictName,
  withWitnesses,
} from "../../../model/checker/index.ts";
import type { Finding } from "../../../model/output/pages/subject.ts";
import { packageRoot } from "../../../model/package-root.ts";
import { type Claim, isClaimed } from "../../../spec/claim.ts";

/** By entry: the claims that hold there although their conditions never occur. `ticks.test.ts` records it. */
export const unmetFile: string = join(packageRoot(), "model/catalogue/conditions/unmet.json");

const unmet: Readonly<Record<string, readonly string[]>> = JSON.parse(readFileSync(unmetFile, "utf8"));

/** The result for each claim and witness of an entry. A claim whose condition never occurs is not tested. */
export function findingsOf(entry: Entry): readonly Finding[] {
  return readFindings(entry).map((finding): Finding => {
    const claim = entry.model.claims.find(({ name }) => name === finding.claim);
    if (claim === undefined || !finding.verdict.startsWith("holds")) return finding;
    const { isProved, ...plain } = finding;
    if (unmet[entry.id]?.includes(claim.name)) {
      return { ...plain, verdict: "not tested", reason: { needs: findCondition(entry.algorithm, claim)!.words } };
    }
    const mayBeLuck = finding.verdict === "holds within bounds" && !finding.claimed && isProved !== true;
    return mayBeLuck && isRefutedElsewhere(claim, entry) ? { ...plain, verdict: "undecided" } : finding;
  });
}

/** Whether another entry violates a claim in the same cluster, with the same faults and perhaps some that it allows. */
function isRefutedElsewhere(claim: Claim, entry: Entry): boolean {
  const variantOf = ({ parameters, model }: Entry): string => canonical(parameters ?? model.parameters ?? null);
  const own = circumstances(entry.scenario);
  return catalogue.some((other) => {
    if (other.algorithm !== entry.algorithm || variantOf(other) !== variantOf(entry)) return false;
    if (!other.model.claims.some(({ name }) => name === claim.name)) return false;
    const { hazards, times } = circumstances(other.scenario);
    if (other.scenario.nodes !== entry.scenario.nodes || times > own.times) return false;
    const further = hazards.filter((hazard) => !own.hazards.includes(hazard));
    const isAlike =
      own.hazards.every((hazard) => hazards.includes(hazard)) && isClaimed(claim, { hazards: further, times });
    return isAlike && findVerdict(other.id, claim.name).startsWith("violated");
  });
}

/** The results as the checker gives them: a claim counts as tested if it has what it needs, and its witness was seen. */
export function readFindings(entry: Entry): readonly Finding[] {
  const { id, model, scenario, parameters } = entry;
  const configurations = configurationsOf(model, scenario.nodes, parameters ?? model.parameters ?? null);
  const explored = { scenario, configurations };
  const pinOf = (name: string): readonly string[] => findVerdict(id, name).split(/, (\d+) steps$/);
  const verdictOf = (name: string): VerdictName => pinOf(name)[0] as VerdictName;
  return withWitnesses(model.claims).map((claim) => {
    const { name, kind } = claim;
    const [, steps] = pinOf(name);
    const reason = kind === "sometimes" ? undefined : whyNotTested(claim, explored, verdictOf);
    return {
      claim: name,
      ...(reason === undefined ? { verdict: verdictOf(name) } : { verdict: "not tested", reason }),
      claimed: isClaimedIn(claim, explored, model),
      isLuck: isLuckIn(entry, name),
      ...(needsRequest(id, name) ? { needsRequest: true } : { lacksRequests: leavesOutRequests(entry) }),
      steps: steps === undefined ? null : Number(steps),
      ...(reason === undefined && verdictOf(name) !== "violated" && isProvedIn(name, entry) ? { isProved: true } : {}),
    };
  });
}
