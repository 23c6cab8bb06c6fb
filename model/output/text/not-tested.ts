/** Says why a claim was not tested. */
import type { NotTested, Verdict } from "../../checker/index.ts";
import { printable } from "./words.ts";

/**
 * The reason, to follow “not tested:”.
 *
 * @param verdicts - where the title of a witness is looked up
 */
export function reasonInWords(reason: NotTested, verdicts: readonly Pick<Verdict, "claim" | "title">[] = []): string {
  if ("needs" in reason) return `it needs ${printable(reason.needs)}`;
  const title = verdicts.find(({ claim }) => claim === reason.witness)?.title;
  return `its witness “${printable(title ?? reason.witness)}” was not reached`;
}
