/** What the page of a built-in algorithm knows, and `check` uses: the scenario of a cell, and the proofs. */
import { calm } from "../../../spec/crisis.ts";
import type { Entry } from "../../catalogue/entry.ts";
import { isAbout } from "../../catalogue/fitted.ts";
import { lookedAtForRecovery, mustReturn } from "../../catalogue/recoveries.ts";
import { registry } from "../../catalogue/registry.ts";
import { isAboutRuns, isOpenClaim, tickBudgets } from "../../checker/decide/index.ts";
import { type Decision, judge, type Scenario } from "../../checker/index.ts";
import type { Subject } from "../load/subject.ts";
import { isUnchanged } from "../load/unchanged.ts";
import { tickOptions } from "../options/scenario.ts";
import { writeRecoveryOptions } from "../report/check-command.ts";
import type { Call } from "../report/ending.ts";

/** The options that leave the choice of the scenario and of the searches to `check`. Any other keeps its meaning. */
const neutralOptions: readonly string[] = [
  ...["crisis", "claim", "claimed", "recovers", "fairness", "nodes", "requests", "memory", "max-call"],
  ...["notes", "progress", "trace", "trace-out", "json", "junit", "github", "smoke"],
];

/**
 * The cell of the catalogue that a call asks about; `undefined` if the call asks something else.
 *
 * @param claims - the names of the claims that are to be decided
 */
export async function findCell(
  subject: Subject,
  crisis: string,
  scenario: Scenario,
  claims: readonly string[],
  options: Call["options"],
): Promise<Entry | undefined> {
  const isUsual = isUnchanged(subject) && subject.bounds === registry[subject.name]!.bounds;
  if (!isUsual || claims.length === 0 || !options.every(([name]) => neutralOptions.includes(name))) return undefined;
  // The check of a file does not need the catalogue, and need not wait for it.
  const { findRecorded } = await import("../../catalogue/index.ts");
  const cell = findRecorded(subject.name, crisis);
  if (cell === undefined) return undefined;
  const isRecovery = options.some(([name]) => name === "recovers");
  // A cell assumes that a crashed store returns, so its answers count only if the call assumes that, too.
  const fairness = options.flatMap(([name, value]) => (name === "fairness" ? value : []));
  if (fairness.join() !== (isRecovery && mustReturn(cell) ? "returns=weak" : "")) return undefined;
  return isAbout(cell, { scenario, claims, isRecovery }) ? cell : undefined;
}

/**
 * The names of the claims that a proof covers in the scenario of a decision. There are none after a counterexample to a
 * promise or to a proved claim: somebody may have edited the reducer in a clone.
 */
export async function listProved(subject: Subject, decision: Decision): Promise<readonly string[]> {
  if (!isUnchanged(subject) || judge(decision).failed.length > 0) return [];
  const { isProvedIn } = await import("../../catalogue/proved.ts");
  const { scenario, parameters, verdicts } = decision;
  const setting = { algorithm: subject.name, model: subject.model, scenario, parameters };
  const proved = verdicts.filter(({ claim }) => isProvedIn(claim, setting));
  if (proved.some(({ verdict }) => verdict === "violated")) return [];
  return proved.filter(({ notTested }) => notTested === undefined).map(({ claim }) => claim);
}

/**
 * What the page of a cell has beside the verdicts of a call: that a minority elects a leader, and the options with which
 * the page decides recovery.
 */
export async function describeRestOfPage(cell: Entry, decision: Decision): Promise<readonly string[]> {
  const { verdicts, stopped } = decision;
  if (stopped === "interrupted") return [];
  const { describeMinority } = await import("../../matrix/minority.ts");
  const minority = describeMinority(cell, verdicts);
  return [minority, adviseRecovery(cell, decision)].flatMap((sentence) => sentence ?? []);
}

function adviseRecovery(cell: Entry, { verdicts, scenario }: Decision): string | undefined {
  const aboutRuns = verdicts.filter(isAboutRuns);
  if (aboutRuns.length === 0) {
    const advice = `Recovery was not checked. To look for a livelock or a deadlock, add ${writeRecoveryOptions(cell)}.`;
    return cell.crisis === calm.name ? undefined : advice;
  }
  const ofPage = lookedAtForRecovery(cell).scenario;
  const [shorter] = tickBudgets.filter((budget) => (ofPage[budget] ?? 0) < (scenario[budget] ?? 0));
  if (shorter === undefined || !aboutRuns.some(isOpenClaim)) return undefined;
  return `The algorithm's page decides recovery for a shorter fault. For that, add --${tickOptions[shorter]} ${ofPage[shorter]}.`;
}
