/** The crisis matrix as a map: the pinned answers for each algorithm and crisis. */
import { crises } from "../../spec/crisis.ts";
import { plainName } from "../output/text/words.ts";
import { isSteppingDown, type Leaders, leadersIn } from "./leaders.ts";
import { registry } from "./registry.ts";

/** A cell of the map. */
export interface MapCell {
  /** The answer of the matrix; `nobody` if no process ever leads. */
  readonly leaders: Leaders | "nobody";
  readonly isWithinBounds: boolean;
  /** The claim whose counterexample shows why; `null` if at most one process leads. */
  readonly because: string | null;
  /** The length of that counterexample; `null` if it is infinite or missing. */
  readonly steps: number | null;
  /** The verdicts on the claims about recovery, by their names. */
  readonly recovers: Readonly<Record<string, string>>;
}

/** What `pinned.json` and `recoveries.json` store about an entry. */
export interface PinnedVerdicts {
  readonly verdicts: Readonly<Record<string, string>>;
}

/** By the name of the algorithm, and then by the name of the crisis as it is typed. */
export type MapOfCrises = Readonly<Record<string, Readonly<Record<string, MapCell>>>>;

/** Builds the map from the pinned results. */
export function mapOf(
  safety: Readonly<Record<string, PinnedVerdicts>>,
  recovery: Readonly<Record<string, PinnedVerdicts>>,
): MapOfCrises {
  const rows = Object.keys(registry).map((algorithm) => {
    const cells = crises.flatMap(({ name }) => {
      const pinned = safety[`${algorithm}, ${name}`];
      if (pinned === undefined) return [];
      const endless = verdictsIn(recovery[`${algorithm}, ${name}`]);
      const runs = endless.filter(({ claim }) => isSteppingDown(claim));
      const { leaders, isWithinBounds, isVacuous, because } = leadersIn(verdictsIn(pinned), runs, true);
      const steps = /, (\d+) steps$/.exec(pinned.verdicts[because ?? ""] ?? "")?.[1];
      const cell = {
        leaders: isVacuous ? ("nobody" as const) : leaders,
        isWithinBounds,
        because,
        steps: steps === undefined ? null : Number(steps),
        recovers: Object.fromEntries(
          endless.filter(({ claim }) => !isSteppingDown(claim)).map(({ claim, verdict }) => [claim, verdict]),
        ),
      };
      return [[plainName(name), cell] as const];
    });
    return [algorithm, Object.fromEntries(cells)] as const;
  });
  return Object.fromEntries(rows);
}

function verdictsIn(pinned: PinnedVerdicts | undefined): Parameters<typeof leadersIn>[0] {
  return Object.entries(pinned?.verdicts ?? {}).map(([claim, text]) => {
    return { claim, verdict: text.replace(/( almost surely)?(,.*)?$/, "") as "holds" };
  });
}
