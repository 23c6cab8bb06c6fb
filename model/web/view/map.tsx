/** The crisis matrix as a map. Each cell opens a run that shows its result. */
import type { JSX } from "preact";
import { isSteppingDown } from "../../catalogue/leaders.ts";
import type { MapCell, MapOfCrises } from "../../catalogue/map.ts";
import { algorithms, faults, type Setting } from "../play/game.ts";
import { oneLeads, shortTitleOf } from "./words.ts";

/** Inserted by the build: see `.scripts/page.js`. */
declare const interregnumMap: MapOfCrises;

interface MapProps {
  /** Opens a run that shows a violation of a claim or, with `null`, an example without a violation. */
  readonly onOpen: (setting: Setting, claim: string | null) => void;
}

const words: Readonly<Record<MapCell["leaders"], readonly [mark: string, what: string]>> = {
  one: ["one", "One process leads at most."],
  fenced: ["later", "Two can lead for a while, but only the later one counts: elections are numbered."],
  two: ["two", "Two can lead, and nothing tells which of them is right."],
  nobody: ["nobody", "Nobody ever leads."],
  undecided: ["?", "There are too many states to say."],
};

export function CrisisMap({ onOpen }: MapProps): JSX.Element {
  const marks = new Set(
    Object.values(interregnumMap).flatMap((row) => Object.values(row).map(({ leaders }) => leaders)),
  );
  return (
    <main>
      <div class="intro">
        <h1>Which election survives what?</h1>
        <p class="setting">
          Three processes, and one thing goes wrong. How many can lead at once? Each field opens a run that shows it,
          and you can go on from there.
        </p>
      </div>
      <div class="card">
        <ul class="legend">
          {[...marks].map((leaders) => (
            <li key={leaders}>
              <span class={`tile ${leaders}`}>{words[leaders][0]}</span> {words[leaders][1]}
            </li>
          ))}
        </ul>
        {/* biome-ignore lint/a11y/noNoninteractiveTabindex: what scrolls has to be reached with the keyboard */}
        <section class="map" aria-label="The map" tabIndex={0}>
          <table>
            <thead>
              <tr>
                <td />
                {[...faults].map(([name, crisis]) => (
                  <th key={name} scope="col" title={crisis.words}>
                    {crisis.name}
                  </th>
                ))}
              </tr>
            </thead>
            <tbody>
              {Object.entries(interregnumMap).map(([algorithm, row]) => (
                <tr key={algorithm}>
                  <th scope="row" title={algorithms[algorithm]!.title}>
                    {shortTitleOf(algorithm)}
                  </th>
                  {[...faults.keys()].map((fault) => (
                    <td key={fault}>
                      <Cell
                        cell={row[fault]!}
                        onOpen={() => onOpen({ algorithm, faults: [fault], nodes: 3 }, shownFirst(row[fault]!))}
                      />
                    </td>
                  ))}
                </tr>
              ))}
            </tbody>
          </table>
        </section>
        <p class="faint">
          ≤ Within bounds: the numbers of elections have no end, and were looked at up to a limit. A number says in how
          many steps it can happen.
        </p>
      </div>
    </main>
  );
}

/** The claim whose violation is shown. A violation by an infinite run is not playable, so another claim replaces it. */
function shownFirst({ because }: MapCell): string | null {
  return because === null || isSteppingDown(because) ? because && oneLeads : because;
}

function Cell({ cell, onOpen }: { readonly cell: MapCell; readonly onOpen: () => void }): JSX.Element {
  const { leaders, isWithinBounds, steps } = cell;
  const length = leaders === "two" && steps !== null ? ` ${steps}` : "";
  return (
    <button type="button" class={`tile ${leaders}`} title={words[leaders][1]} onClick={onOpen}>
      {`${words[leaders][0]}${length}${isWithinBounds ? " ≤" : ""}`}
    </button>
  );
}
