/** The entries of the catalogue, with their pinned results, as the pages of invariants need them. */

import { catalogue, type Entry, type Row, rows } from "../../../model/catalogue/index.ts";
import { pinned } from "../../../model/catalogue/pins.ts";
import { registry } from "../../../model/catalogue/registry.ts";
import { canonical, type Trace } from "../../../model/checker/index.ts";
import { checkCommand, flagsOf } from "../../../model/cli/report/check-command.ts";
import type { Explored } from "../../../model/output/pages/subject.ts";
import { writeClaimOption } from "../../../model/output/text/claim-names.ts";
import { scenarioAsTyped } from "../../../model/output/text/options.ts";
import { settingFor } from "../../../model/web/play/given.ts";
import { type Claim, isLiveness } from "../../../spec/claim.ts";
import { crises, storeCrash } from "../../../spec/crisis.ts";
import type { Model } from "../../../spec/model.ts";
import { addressOfViolation } from "../violation-address.ts";
import { findingsOf } from "./findings.ts";

/** An exploration with its entry. */
export interface Pinned extends Explored {
  readonly entry: Entry;
}

/** The entries of a row. The main row of an algorithm also has those with parameters that no row has. */
export function listScenarios(row: Row): readonly Pinned[] {
  const isOther = (entry: Entry): boolean =>
    entry.algorithm === row.id && !rows.some((other) => belongsTo(other, entry));
  return [...catalogue.filter((entry) => belongsTo(row, entry)), ...catalogue.filter(isOther)].map(readPins);
}

/** The parameters with which a row, an entry or an algorithm is explored, as text that can be compared. */
export function readParameters({
  parameters,
  model,
}: {
  readonly parameters?: unknown;
  readonly model: Model;
}): string {
  return canonical(parameters ?? model.parameters ?? null);
}

/** The address of a counterexample in the explorer, if that can play it. */
export function findAddress(entry: Entry, claim: Claim, trace: Trace): string | undefined {
  const { algorithm, crisis, scenario, model, relativeEpochs = false } = entry;
  const usual = registry[algorithm];
  if (usual === undefined || !isRepeatable(entry)) return undefined;
  const has = ({ claims }: Model, name: string): boolean => claims.some((one) => one.name === name);
  // The explorer decides claims about infinite runs from the state that is looked at.
  if (isLiveness(claim) || !has(usual.model, claim.name)) return undefined;
  if (!usual.model.claims.every(({ name }) => has(model, name))) return undefined;
  const own = readParameters(entry);
  const setting = settingFor(algorithm, crisis, scenario, own === readParameters(usual) ? null : JSON.parse(own));
  const hasUsualBounds = relativeEpochs || canonical(scenario.bounds) === canonical(usual.bounds);
  const changes = { ...setting.changes, bounds: scenario.bounds };
  return addressOfViolation(hasUsualBounds ? setting : { ...setting, changes }, trace, claim.name);
}

/** Some entries change the reducer, or begin after an election. No command and no link can repeat them. */
function isRepeatable(entry: Entry): boolean {
  return !hasChangedReducer(entry) && entry.model.initialStates === registry[entry.algorithm]!.model.initialStates;
}

function hasChangedReducer({ algorithm, model: { protocol } }: Entry): boolean {
  const usual = registry[algorithm]?.model.protocol ?? protocol;
  return protocol.init !== usual.init || protocol.step !== usual.step;
}

/** Whether an entry has the same variant of the algorithm as a row of the matrix, under any conditions. */
function belongsTo(row: Row, entry: Entry): boolean {
  if (entry.row !== null || entry.algorithm !== row.algorithm) return entry.row === row.id;
  return entry.model === row.model || readParameters(entry) === readParameters(row);
}

/** An entry with its pinned results. */
export function readPins(entry: Entry): Pinned {
  const { id, algorithm, title, crisis, why = "", scenario, relativeEpochs = false } = entry;
  const { states, cut } = pinned[id]!;
  const findings = findingsOf(entry);
  return {
    ...{ entry, scenario, relativeEpochs, states, cut, findings },
    name: crisis ?? title,
    isFault: crisis !== null,
    isChanged: hasChangedReducer(entry),
    words: [...crises, storeCrash].find(({ name }) => name === crisis)?.words ?? why,
    writeCommand: (claim) => {
      // A counterexample without a length was found beyond the bounds of the entry.
      const isFound = findings.some((finding) => finding.claim === claim && finding.steps !== null);
      const { claims } = registry[algorithm]!.model;
      const isKnown = claims.some(({ name }) => name === claim);
      return isFound && isKnown && isRepeatable(entry)
        ? `${writeCheck(entry)} ${writeClaimOption(claim, claims)}`
        : null;
    },
  };
}

function writeCheck(entry: Entry): string {
  if (entry.crisis !== null) return checkCommand(entry);
  // The bounds follow among the other options.
  const options = scenarioAsTyped({ ...entry.scenario, bounds: {} });
  return `${["npx interregnum check", entry.algorithm, ...options].join(" ")}${flagsOf(entry)}`;
}
