/** Says why a claim was not tested. */
import type { NotTested } from "../../checker/index.ts";
import { printable } from "./words.ts";

/** The reason, to follow “not tested:”. */
export function reasonInWords(reason: NotTested): string {
  return "needs" in reason
    ? `it needs ${printable(reason.needs)}`
    : `its witness “${printable(reason.witness)}” was not reached`;
}
