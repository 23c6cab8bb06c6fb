/** Offers a declaration of epochs to paste, if a claim about infinite runs is undecided for lack of one. */
import { livenessKinds } from "../../../../spec/claim.ts";
import type { Exploration } from "../../../checker/index.ts";
import { type CellResult, hasRecovery, recoveryOf } from "../../../matrix/cell-result.ts";
import { wrapped } from "../../../output/text/layout.ts";
import { listed } from "../../../output/text/words.ts";
import type { Subject } from "../../load/subject.ts";
import { isForeignLoaded } from "../../process/calls.ts";
import type { Terminal } from "../../process/terminal.ts";
import { type Proposal, proposeEpochs } from "./propose.ts";
import { takeLast } from "./take-last.ts";

/** What is left to say after the result. */
interface EpochAdvice {
  /** Whether there is a declaration to paste. */
  readonly hasDeclaration: boolean;
  /** The one line that points to the notes, unless these were printed. */
  readonly hints: readonly string[];
}

const noAdvice: EpochAdvice = { hasDeclaration: false, hints: [] };

/** Looks for a declaration that helps these searches, and prints it with `--notes`. After Ctrl-C there is no advice. */
export async function adviseEpochs(
  { model, isBuiltIn }: Subject,
  searches: readonly Exploration[],
  terminal: Terminal,
  hasNotes: boolean,
): Promise<EpochAdvice> {
  if (isBuiltIn || model.epochs !== undefined || isForeignLoaded()) return noAdvice;
  const open = searches.filter(mayNeedEpochs);
  if (open.length === 0 || searches.some(({ stopped }) => stopped === "interrupted")) return noAdvice;
  const proposal = await terminal.interruptible((signal) => takeLast(() => proposeEpochs(model, open), signal));
  if (proposal === null || proposal.growing.length === 0) return noAdvice;
  if (hasNotes) terminal.out(["", ...describeProposal(proposal, terminal.width)].join("\n"));
  const hasDeclaration = proposal.code !== undefined;
  const hint = `A declaration of “epochs” may decide more: --notes ${hasDeclaration ? "prints one to paste" : "says what grows"}.`;
  return { hasDeclaration, hints: hasNotes ? [] : [hint] };
}

/** The searches of a row of the matrix whose undecided claims the table shows. */
export function listShownSearches(cell: CellResult): readonly Exploration[] {
  const isOpen = hasRecovery(cell) && recoveryOf(cell).word === "undecided";
  return [...(isOpen ? [cell.recovery.exploration] : []), ...(cell.own ? [cell.own] : [])];
}

function mayNeedEpochs({ verdicts, scenario, growth, cut, stopped }: Exploration): boolean {
  const isOpen = verdicts.some(
    ({ verdict, kind }) => verdict === "undecided" && livenessKinds.some((one) => one === kind),
  );
  const mayBeRelative = scenario.amnesia === 0 && scenario.network !== "duplicating";
  return isOpen && mayBeRelative && (growth === undefined ? cut > 0 || stopped === "states" : growth.field !== null);
}

function describeProposal(proposal: Proposal, width: number): readonly string[] {
  const { growing, code, hasPeriod, hasSaturation, failsAtRestart } = proposal;
  const opening = `These values keep growing: ${listed(growing)}.`;
  if (code === undefined) {
    const text = `${opening} If they are epochs, a declaration of “epochs” may decide claims about infinite runs. The checker found none that passes its tests. See “Relative epochs” in the manual: docs/reference/checker/large-models.md.`;
    return wrapped(text, width);
  }
  const remedy = `${opening} Claims about infinite runs may be decided if you paste this into your model, beside “protocol”, and give no --bound on epochs:`;
  const promises = [
    `By pasting it, you promise that it shifts every epoch, and that the protocol behaves the same if all epochs are higher by the same ${hasPeriod ? "multiple of the number of processes" : "number"}.`,
    hasSaturation &&
      "With saturation, you also promise that the protocol only compares epochs by their order, copies them and raises them by 1.",
    "That was tested in a small search, not proved: compare it with your code.",
    hasSaturation === undefined && "There was no time to test whether you could add saturation: 2.",
    failsAtRestart &&
      "The test fails if a process restarts, perhaps because an epoch is not on its disk. So it helps only in scenarios without restarts.",
  ];
  return [
    ...wrapped(remedy, width),
    "",
    ...`epochs: ${code},`.split("\n").map((line) => `  ${line}`),
    "",
    ...wrapped(promises.filter(Boolean).join(" "), width),
  ];
}
