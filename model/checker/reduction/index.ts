import type { CheckedEpochs } from "./epochs/index.ts";
import type { CheckedSymmetry } from "./symmetry/index.ts";

/**
 * Runs the checks that the protocol and the claims may be explored with symmetry and relative
 * epochs.
 *
 * @remarks
 * One check may call the protocol with new values, which the other one must check as well. So they
 * alternate until nothing is left.
 */
export function checkAll(
  symmetry: CheckedSymmetry | undefined,
  epochs: Pick<CheckedEpochs, "check"> | undefined,
): void {
  do {
    symmetry?.check();
    epochs?.check();
  } while (symmetry?.isDue === true);
}
