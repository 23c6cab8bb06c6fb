/** What the pages of invariants say about the proofs for any number of processes. */
import type { Row } from "../../../model/catalogue/index.ts";
import { escapeText, writeBlock, writeCode, writeFolded, writeList } from "../../../model/output/pages/markdown.ts";
import { counted } from "../../../model/output/text/words.ts";
import { conditionsInWords } from "../../../model/prover/comparison/check.ts";
import { type Proof, proofOfClaim, proofsAbout } from "../../../proofs/inductive/index.ts";
import { formulaText } from "../../../spec/proof/text.ts";

/** Markdown: a sentence that links to the proof of a claim. A proof is about the main row of an algorithm. */
export function describeProof({ id }: Row, claim: string): string | undefined {
  if (proofOfClaim(id, claim) === undefined) return undefined;
  return "It is [proved](#proof), under the premises of the proof.";
}

/** The invariants of the proofs in words and as formulas, and how the reducer was compared with them. */
export function writeProofs({ id }: Row): readonly string[] {
  const proofs = proofsAbout(id);
  return proofs.length === 0 ? [] : ["## Proof", ...proofs.flatMap(writeProof)];
}

function writeProof({ link: { specification }, explored }: Proof): readonly string[] {
  const { name, title, premises, invariants } = specification;
  const items = invariants.map(
    ({ name, words, formula }) => `**${escapeText(name)}**: ${escapeText(words)} ${writeCode(formulaText(formula))}`,
  );
  return [
    `**${escapeText(title)}.** A solver shows that these invariants are true at the beginning, and that every action of [the proof](../reference/checker/proofs.md) keeps them true. ${escapeText(premises)}`,
    writeFolded(counted(items.length, "invariant"), writeList(items)),
    `The solver never sees the reducer. A test compares the two from generated states of 1 to 9 processes, and on every transition of ${explored.map(conditionsInWords).join("; of ")}. There, each step of the reducer is an action of the proof, several in a row, or changes nothing in it.`,
    writeBlock("sh", `npx interregnum prove ${name}`),
  ];
}
