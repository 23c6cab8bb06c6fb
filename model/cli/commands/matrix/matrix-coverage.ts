/** What a pass of `matrix` covers. */
import { hasRequests } from "../../../checker/decide/index.ts";
import type { CellResult } from "../../../matrix/cell-result.ts";
import { quoteAll } from "../../../output/text/declarations.ts";
import { counted, listed } from "../../../output/text/words.ts";
import { countRequests } from "../../report/left-out.ts";
import { nameOf } from "../../report/verdicts.ts";
import { listCells } from "./cells.ts";

/** One sentence with the processes, the faults, the requests and the bounds. Where rows differ, it has the least. */
export function describeCoverage(all: readonly CellResult[]): string {
  const sizes = [...new Set(all.map(({ entry }) => entry.scenario.nodes))].toSorted((a, b) => a - b);
  const processes =
    sizes.length === 1 ? counted(sizes[0]!, "process", "processes") : `${listed(sizes, "or")} processes`;
  const promises = all.flatMap(listCells).filter(({ isPromised, column }) => isPromised && column !== "recovery");
  const own = promises.filter(({ column, word }) => column === "claim" && word === "holds");
  const cells = own.length > 0 ? own : promises;
  const verdicts = all.flatMap((found) => found.own?.verdicts ?? []);
  const exempt = verdicts.filter(({ withoutRequests }) => withoutRequests);
  // An example needs no request.
  const unasked = [...exempt, ...verdicts.filter(({ kind }) => kind === "sometimes")].map(({ claim }) => claim);
  const asked = cells.filter(({ claim = "" }) => !unasked.includes(claim));
  const requests = asked.length === 0 ? 0 : Math.min(...asked.map(({ faults }) => faults["requests"] ?? 0));
  const others = exempt.filter((one) => cells.some(({ claim }) => claim === one.claim)).map(nameOf);
  const but = others.length === 0 ? "" : ` (none for ${quoteAll([...new Set(others)])})`;
  const takesRequests = cells.length > 0 && all.some(({ entry, exploration }) => hasRequests(entry.model, exploration));
  const parts = [
    `${processes} under the faults of ${all.length === 1 ? "this row" : `these ${all.length} rows`}`,
    ...(takesRequests ? [requests === 0 ? "without requests" : `with ${countRequests(requests)}${but}`] : []),
    ...(cells.some(({ isWithinBounds }) => isWithinBounds) ? ["within bounds where a cell has ≤"] : []),
  ];
  return `That covers ${parts.join(", ")}.`;
}
