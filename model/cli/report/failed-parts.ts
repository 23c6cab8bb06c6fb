import { listed, printable } from "../../output/text/words.ts";

/** The parts of a claim that failed, to follow a verdict; empty if the claim has no parts. */
export function partsInWords(failed: readonly string[] = []): string {
  return failed.length === 0 ? "" : `: ${listed(failed.map((name) => `“${printable(name)}”`))}`;
}
