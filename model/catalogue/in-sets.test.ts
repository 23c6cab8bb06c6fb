/** Decision diagrams and the graph of all states must agree on the recovery of each cell of the matrix. */
import { describe, expect } from "vitest";
import { explore } from "../checker/index.ts";
import { changed } from "./entry.ts";
import { catalogue } from "./index.ts";
import { steppingDownClaims } from "./leaders.ts";
import { pinnedRecoveries } from "./pins.ts";
import { lookedAtForRecovery, modelOf, recoveryClaimsFor } from "./recoveries.ts";
import { testEach } from "./test/each-entry.ts";

/** Cells with up to this many states are compared. INTERREGNUM_TWIN in the environment asks for more. */
const mostStates = Number(process.env["INTERREGNUM_TWIN"] ?? 10_000);

/** Diagrams take neither the bound `depth` nor `spread`, and relative epochs only in rounds. */
const entries = catalogue
  .filter(({ id, row }) => row !== null && pinnedRecoveries[id]!.states <= mostStates)
  .map(lookedAtForRecovery)
  .filter(({ id, scenario: { bounds }, relativeEpochs, lookForRecovery }) => {
    const isRefused = "depth" in bounds || "spread" in bounds || (relativeEpochs === true && "inflight" in bounds);
    // Its initial states are beyond its bound.
    return !isRefused && id !== "bully, slow network" && lookForRecovery?.inSets !== "always";
  });

const mergedGaps = { relativeEpochs: true, saturation: 2 };

describe("diagrams find the recorded verdicts on recovery:", { tags: "long" }, () => {
  testEach(entries, (id, entry) => {
    const { scenario, parameters, relativeEpochs = false, lookForRecovery: { isOneGraph = false } = {} } = entry;
    const options = { parameters, relativeEpochs, traces: false, ...(isOneGraph && mergedGaps) };
    // With merged gaps, diagrams take no history variable.
    const claims = [...recoveryClaimsFor(entry), ...steppingDownClaims(scenario.nodes, !isOneGraph)];
    const { verdicts } = explore(changed(modelOf(entry), { claims }), scenario, { ...options, strategy: "diagrams" });
    const found = verdicts.map(({ verdict, liveness }) => verdict + (liveness!.almostSurely ? " almost surely" : ""));
    // Diagrams look for a way back only with real epochs and with time.
    const withinBounds = relativeEpochs || scenario.timing !== "timely" ? "undecided" : "holds within bounds";
    const recorded = Object.values(pinnedRecoveries[id]!.verdicts).map((text) =>
      text.replace(/,.*/, "").replace("holds within bounds", withinBounds),
    );
    expect(found).toEqual(recorded);
  });
});
