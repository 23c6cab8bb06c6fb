/** What the map has recorded about a game. Its searches went much further than those of a browser. */
import { steppingDownClaims } from "../../catalogue/leaders.ts";
import type { MapCell, MapOfCrises } from "../../matrix/map.ts";
import { countTicks } from "../../matrix/words.ts";
import { counted } from "../../output/text/words.ts";
import type { Showing } from "./ending.ts";
import { fitSetting, isSameSetting, type Setting, scenarioWith } from "./game.ts";
import { type Finding, findIn, type Report } from "./question.ts";
import { listShowings } from "./tour.ts";
import { oneLeads, toldApart } from "./words.ts";

/** The violations in the cell of a setting, each with the address of its run in the map. */
export function listRecorded(map: MapOfCrises, setting: Setting): readonly Finding[] {
  const { algorithm, faults, nodes } = setting;
  const cell = faults.length === 1 && nodes === 3 ? map[algorithm]?.[faults[0]!] : undefined;
  if (cell === undefined) return [];
  const ofCell = { ...setting, changes: cell.changes };
  const isAsInCell = isSameSetting(setting, ofCell);
  // Some cells have a longer fault than the usual one.
  if (!isAsInCell && !isSameSetting(setting, fitSetting(algorithm, faults, nodes))) return [];
  const needs = isAsInCell ? {} : { needs: `a fault of ${counted(countTicks(scenarioWith(ofCell))!, "tick")}` };
  return listShowings(cell).flatMap((showing) => {
    const address = `map/${algorithm}/${faults[0]}/${showing}`;
    return listViolated(cell, showing).map((claim): Finding => ({ claim, verdict: "violated", address, ...needs }));
  });
}

function listViolated({ recovers }: MapCell, showing: Showing): readonly string[] {
  if (showing === "two") return [oneLeads, toldApart];
  if (showing === "fenced") return [oneLeads];
  // The map does not say which process stays, and the page shows these claims as one.
  if (showing === "refused") return steppingDownClaims(3).map(({ name }) => name);
  return Object.keys(recovers).filter((claim) => recovers[claim] === "violated");
}

/** A report from the start, with the recorded violations that it has not found itself. */
export function addRecorded(report: Report | null, recorded: readonly Finding[]): Report | null {
  const missing = recorded.filter(({ claim }) => findIn(report, claim)?.verdict !== "violated");
  if (missing.length === 0) return report;
  const others = report?.findings.filter(({ claim }) => !missing.some((one) => one.claim === claim)) ?? [];
  return { isDone: false, states: 0, ...report, findings: [...missing, ...others] };
}
