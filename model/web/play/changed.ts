/** A change from the pages of invariants as two algorithms. The catalogue has its model, and the original reducer. */
import type { Protocol } from "../../../spec/protocol.ts";
import { catalogue } from "../../catalogue/index.ts";
import { lookedAtForRecovery, recoveryClaimsFor } from "../../catalogue/recoveries.ts";
import { registry } from "../../catalogue/registry.ts";
import type { PlayedChange } from "../../museum/change.ts";
import { capitalize } from "../../output/text/words.ts";
import { exhibited } from "./exhibited.ts";
import type { PlayedAlgorithm } from "./game.ts";

/** Both versions of a change, by their names. */
export function playChange(
  change: Pick<PlayedChange, "name" | "title" | "entry" | "claim">,
  buggy: Protocol,
): Record<string, PlayedAlgorithm> {
  const entry = catalogue.find(({ id }) => id === change.entry)!;
  const { model } = entry;
  const isNamed = ({ name }: { readonly name: string }): boolean => name === change.claim;
  const claim = model.claims.find(isNamed) ?? recoveryClaimsFor(lookedAtForRecovery(entry)).find(isNamed)!;
  // The models of a fence and of agreed voters are no algorithms of the registry.
  const algorithm = registry[entry.algorithm] ?? { title: capitalize(entry.algorithm), line: "", bounds: {} };
  const versions = { path: `change/${change.name}`, title: change.title, claim, buggy, mended: model.protocol };
  return exhibited({ ...algorithm, model }, versions);
}
