/** The section on recovery. No model has this claim: the crisis matrix asks it of every algorithm. */

import { findCrisis } from "../../../model/catalogue/crises.ts";
import { catalogue, type Entry, type Row } from "../../../model/catalogue/index.ts";
import { pinned, pinnedRecoveries } from "../../../model/catalogue/pins.ts";
import { lookedAtForRecovery, recoveryClaims, recoveryClaimsFor } from "../../../model/catalogue/recoveries.ts";
import { type MapCell, mapOf } from "../../../model/matrix/map.ts";
import { formatMark } from "../../../model/matrix/marks.ts";
import { onceWords } from "../../../model/matrix/words.ts";
import { writeList } from "../../../model/output/pages/markdown.ts";
import type { FindPredicate } from "../../../model/output/pages/predicates.ts";
import { writeReason } from "../../../model/output/pages/reason.ts";
import type { Explained } from "../../../model/output/pages/subject.ts";
import { nameClaim } from "../../../model/output/text/claims.ts";
import { vocabulary } from "../../../model/output/text/vocabulary.ts";
import { counted, listed } from "../../../model/output/text/words.ts";
import { noRefusedLeaderStays } from "../../../spec/claims/fencing.ts";
import { oneLeadsForGood } from "../../../spec/claims/recovery.ts";
import type { Crisis } from "../../../spec/crisis.ts";
import type { Edit, RecoveryLesson } from "./lessons/lesson.ts";
import { recoveryLessons } from "./lessons/recovery.ts";
import { gatherTeaching, type Material } from "./teaching.ts";

const map = mapOf(pinned, pinnedRecoveries);
const forGood = oneLeadsForGood().name;

const partOfRecovery =
  "It follows from [recovery](#recovery), and holds under the premises that are given there. This section is about [further scenarios](#further-scenarios), which those premises do not cover.";

/** The claims of a row with its recovery, if there is a lesson on it. It stands before the first that is not promised. */
export async function addRecovery(
  claims: readonly Explained[],
  material: Material,
  findPredicate: FindPredicate,
): Promise<readonly Explained[]> {
  const { row } = material;
  const lesson = recoveryLessons[row.id];
  if (lesson === undefined) return claims;
  const claim = { ...oneLeadsForGood(listRecovered(row.id)), reason: lesson.reason };
  const own = { ...material, claims: [claim], lessons: { [forGood]: lesson }, findEntry: findRecoveryEntry };
  const recovery: Explained = {
    claim: { ...claim, name: "recovery", words: hasEpochs(row) ? addAcceptance(claim.words) : claim.words },
    teaching: { ...(await gatherTeaching(claim, own)), paper: "The crisis matrix says “recovers” for this." },
    predicate: findPredicate(claim),
    premises: writePremises(row, lesson),
    evidence: writeEvidence(row, nameClaim(claim)),
  };
  const parts = recoveryClaims().map(({ name }) => name);
  const others = claims.map((one) => (parts.includes(one.claim.name) ? { ...one, premises: partOfRecovery } : one));
  const first = claims.findIndex((one) => one.claim.under.length === 0);
  return others.toSpliced(first === -1 ? claims.length : first, 0, recovery);
}

/** Only an algorithm with epochs must also end with a leader that a fence accepts. */
function hasEpochs({ model }: Pick<Row, "model">): boolean {
  return model.epochs !== undefined;
}

function addAcceptance(sentence: string): string {
  return sentence.replace(/\.$/, ", and your data accepts its epoch.");
}

/** Markdown: the names under which reports show recovery. */
function writeEvidence(row: Pick<Row, "model">, title: string): string {
  if (!hasEpochs(row)) return `Reports call this claim “${title}”.`;
  return `The formula and the code are the first half of the claim, which reports call “${title}”. The second half is a claim for each process, such as “${noRefusedLeaderStays(0).name}”.`;
}

/** The cell of an edit with the claims on recovery. Epochs may rise in a loop, so they are relative and have no bound. */
export function findRecoveryEntry(edit: Pick<Edit, "entry">): Entry {
  const given = catalogue.find(({ id, row }) => id === edit.entry && row !== null);
  if (given === undefined) throw new Error(`the matrix has no cell “${edit.entry}”`);
  const entry = lookedAtForRecovery(given);
  const under = listRecovered(entry.row!);
  const claims = recoveryClaimsFor(entry).map((claim) => ({ ...claim, under }));
  const scenario = { ...entry.scenario, bounds: {} };
  return { ...entry, scenario, relativeEpochs: hasEpochs(entry), model: { ...entry.model, claims } };
}

function listRecovered(row: string): readonly Crisis[] {
  return Object.values(map[row]!).flatMap(({ crisis, recovery }) =>
    recovery === "recovers" ? findCrisis(crisis) : [],
  );
}

/** Markdown: the premises, and the answer of the matrix for each fault. */
function writePremises(row: Pick<Row, "id" | "model">, { premises, limits, change }: RecoveryLesson): string {
  const { id } = row;
  const extent = hasEpochs(row) ? "for all terms (epochs)" : "without bounds";
  const cells = Object.values(map[id]!);
  const { nodes } = findRecoveryEntry(change).scenario;
  return [
    "The argument assumes all of these:",
    writeList([
      "The faults end, and a partition heals; only a missing link or a crashed process may stay. From then on, a message arrives before the next tick.",
      "The run is fair: time passes, timers fire, and messages are delivered.",
      ...premises.map((text) => writeReason(text)),
    ]),
    `**Where it holds.** Recovery is model-checked, not proved. These answers are for ${nodes} processes that start together, under one fault at a time, and without requests of clients. ${onceWords} The [crisis matrix](../concepts/matrix.md) and \`npx interregnum matrix ${id}\` also make the requests that a model has.`,
    writeAnswers(
      cells.filter(({ recovery }) => recovery === "recovers"),
      extent,
    ),
    `**Where it breaks, or is undecided.** ${writeReason(limits)}`,
    writeAnswers(
      cells.filter(({ recovery }) => recovery !== "recovers"),
      extent,
    ),
  ].join("\n\n");
}

/**
 * Markdown: a list in which faults with the same answer share an item.
 *
 * @param extent - what is known if no bound has cut off a state
 */
function writeAnswers(cells: readonly MapCell[], extent: string): string {
  const explain = (cell: MapCell): string => explainAnswer(cell, extent);
  const items = [...new Set(cells.map(explain))].map((meaning) => {
    const same = cells.filter((cell) => explain(cell) === meaning);
    return `**${formatMark(same[0]!.marks[1])}** under ${listed(same.map(({ crisis }) => `*${crisis}*`))}: ${meaning}.`;
  });
  return writeList(items);
}

function explainAnswer(cell: MapCell, extent: string): string {
  const { row, crisis, recovery, recoveryTicks, ticks } = cell;
  const [, mark] = cell.marks;
  if (recovery !== "recovers") return vocabulary[mark.word as keyof typeof vocabulary];
  const { id } = catalogue.find((entry) => entry.row === row && entry.crisis === crisis)!;
  const needsChance = pinnedRecoveries[id]!.verdicts[forGood] === "holds almost surely";
  const how = needsChance ? "with probability 1" : "in every fair run";
  if (recoveryTicks !== undefined) {
    return `the claim holds ${how} and ${extent}, but it is checked only for a fault of ${counted(recoveryTicks, "tick")}, not ${ticks}`;
  }
  if (!mark.isWithinBounds) return `the claim holds ${how} and ${extent}`;
  return `one leader stays ${how} and ${extent}, but the acceptance of its epoch is checked only within bounds`;
}
