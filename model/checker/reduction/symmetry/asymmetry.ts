/** What rules out symmetry before anything is explored. */
import type { Model } from "../../../../spec/model.ts";
import type { Vocabulary } from "../../../../spec/vocabulary.ts";
import { isPartial, type Scenario } from "../../semantics/scenario.ts";
import { InputError } from "../../util/errors.ts";

/**
 * The most processes for which symmetry is used: a cell has an image for each permutation, and six
 * processes have 720.
 */
const maxSymmetricProcesses = 6;

/** Why the processes of a model are not interchangeable in a scenario, or `null` if nothing speaks against it yet. */
export function asymmetryOf<V extends Vocabulary>(
  { protocol: { name }, symmetry }: Model<V>,
  { nodes, links, tornSteps, crashing }: Scenario,
): InputError | null {
  if (symmetry === undefined) {
    return new InputError(
      "symmetry-undeclared",
      `${name} declares no symmetry: its processes may not be interchangeable, for example if their names are ranked or form a ring\n  Explore it without symmetry, or declare how names occur in its values: { protocol, claims, symmetry }.`,
    );
  }
  if (nodes > maxSymmetricProcesses) {
    return new InputError(
      "symmetry-nodes",
      `${nodes} processes are too many for symmetry: the limit is ${maxSymmetricProcesses}\n  Explore fewer, or without symmetry.`,
    );
  }
  if (tornSteps > 0) {
    return new InputError(
      "symmetry-torn",
      `${name}: if a step can be torn, the order in which it sends distinguishes its receivers\n  Explore it without symmetry, or without torn steps.`,
    );
  }
  if (crashing !== undefined && crashing.length < nodes) {
    return new InputError(
      "symmetry-crashing",
      `${name}: who may crash distinguishes processes\n  Explore it without symmetry, or let all crash.`,
    );
  }
  if (isPartial(links, nodes) && links?.length !== 0) {
    return new InputError(
      "symmetry-links",
      `${name}: missing links distinguish processes\n  Explore it without symmetry, or with all links.`,
    );
  }
  return null;
}
