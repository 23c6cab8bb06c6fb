/** The pinned results of an entry of the catalogue, as the pages show them. */
import type { Entry } from "../../../model/catalogue/index.ts";
import { findVerdict } from "../../../model/catalogue/pins.ts";
import { isProvedIn } from "../../../model/catalogue/proved.ts";
import { isClaimedIn, whyNotTested } from "../../../model/checker/explore/tested.ts";
import { configurationsOf, type VerdictName, withWitnesses } from "../../../model/checker/index.ts";
import type { Finding } from "../../../model/output/pages/subject.ts";

/** The result for each claim and witness of an entry. A claim that holds only trivially is not tested. */
export function findingsOf(entry: Entry): readonly Finding[] {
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
      claimed: isClaimedIn(claim, explored),
      steps: steps === undefined ? null : Number(steps),
      ...(reason === undefined && verdictOf(name) !== "violated" && isProvedIn(name, entry) ? { isProved: true } : {}),
    };
  });
}
