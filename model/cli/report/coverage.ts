/** What a pass of `check` covers. */
import { isAskedWithRequests } from "../../checker/decide/index.ts";
import type { Decision } from "../../checker/index.ts";
import { budgetNames, hazards, nameHazards, type Scenario } from "../../checker/semantics/scenario.ts";
import { counted, listed } from "../../output/text/words.ts";
import { countFaults } from "../options/scenario.ts";
import { countRequests, describeBounds, findCommonBounds } from "./left-out.ts";
import { nameOf } from "./verdicts.ts";

/** One sentence with the processes, the faults, the requests and the bounds. */
export function describeCoverage(result: Decision): string {
  const { scenario, verdicts } = result;
  const faults = listFaults(scenario);
  const bounds = describeBounds(findCommonBounds(verdicts));
  const parts = [
    counted(scenario.nodes, "process", "processes"),
    faults.length === 0 ? "without faults" : `under ${listed(faults)}`,
  ];
  const limits = [...describeRequests(result), ...(bounds === "" ? [] : [`within ${bounds}`])];
  return `That covers ${[parts.join(" "), ...limits].join(", ")}.`;
}

/** The faults without a limit by their names, and then the others with their amounts. */
function listFaults(scenario: Scenario): readonly string[] {
  const spent = Object.fromEntries(budgetNames.map((name) => [name, 0]));
  const unlimited = nameHazards(hazards({ ...scenario, ...spent }));
  const amounts = countFaults({ ...scenario, requests: 0 });
  return amounts.length === 0 ? unlimited : [...unlimited, `at most ${listed(amounts)}`];
}

/** The requests with which every verdict stays the same; nothing if the model has none. */
function describeRequests({ scenario, verdicts, requests }: Decision): readonly string[] {
  if (requests === undefined && scenario.requests === 0) return [];
  const counts = verdicts.filter(isAskedWithRequests).map(({ withRequests }) => withRequests?.same ?? 0);
  const most = Math.max(scenario.requests, counts.length === 0 ? 0 : Math.min(...counts));
  if (most === 0) return ["without requests"];
  const others = verdicts.filter(({ withoutRequests }) => withoutRequests && scenario.requests === 0);
  const names = listed(others.map((one) => `“${nameOf(one)}”`));
  return [`with ${countRequests(most)}${others.length === 0 ? "" : ` (none for ${names})`}`];
}
