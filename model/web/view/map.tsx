/** The crisis matrix as a map. Each cell opens a run that shows its result. */
import type { JSX } from "preact";
import { isSteppingDown } from "../../catalogue/leaders.ts";
import type { MapCell, MapOfCrises } from "../../catalogue/map.ts";
import { describeAmounts, leadersWords, recoveryWords, withinBoundsWords } from "../../catalogue/words.ts";
import { algorithms, faults, type Setting } from "../play/game.ts";
import { oneLeads, shortTitleOf } from "./words.ts";

/** Inserted by the build: see `.scripts/page.js`. */
declare const interregnumMap: MapOfCrises;

interface MapProps {
  /** Opens a run that shows a violation of a claim or, with `null`, an example without a violation. */
  readonly onOpen: (setting: Setting, claim: string | null) => void;
}

export function CrisisMap({ onOpen }: MapProps): JSX.Element {
  const rows = Object.entries(interregnumMap).filter(([id]) => id in algorithms);
  const cells = rows.flatMap(([id, row]) =>
    [...faults.keys()].map((fault) => ({ ...row[fault]!, row: shortTitleOf(id) })),
  );
  const answers = new Map(cells.map(({ word, leaders }) => [word, leaders]));
  return (
    <main>
      <div class="intro">
        <h1>Which election survives what?</h1>
        <p class="setting">
          Three processes, and one thing goes wrong. How many can lead at once, and does one lead for good afterwards?
          Each field opens a run that shows it, and you can go on from there.
        </p>
      </div>
      <div class="card">
        <ul class="legend">
          {[...answers].map(([word, leaders]) => (
            <li key={word}>
              <span class={`tile ${leaders}`}>{word}</span> {leadersWords[word]}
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
              {rows.map(([algorithm, row]) => (
                <tr key={algorithm}>
                  <th scope="row" title={algorithms[algorithm]!.title}>
                    {shortTitleOf(algorithm)}
                  </th>
                  {[...faults.keys()].map((fault) => (
                    <td key={fault}>
                      <Cell
                        cell={row[fault]!}
                        onOpen={() => onOpen(settingOf(algorithm, fault, row[fault]!), shownFirst(row[fault]!))}
                      />
                    </td>
                  ))}
                </tr>
              ))}
            </tbody>
          </table>
        </section>
        <p class="faint">{describeAmounts(cells).join(" ")}</p>
        <p class="faint">
          ≤: {withinBoundsWords}. Lower line:{" "}
          {Object.entries(recoveryWords)
            .map(([word, words]) => `${word}: ${words.split(";")[0]}.`)
            .join(" ")}
        </p>
      </div>
    </main>
  );
}

/** The claim whose violation is shown. A violation by an infinite run is not playable, so another claim replaces it. */
function shownFirst({ because }: MapCell): string | null {
  return because === null || isSteppingDown(because) ? because && oneLeads : because;
}

/** The setting of a cell: its fault lasts as long as in the matrix. */
function settingOf(algorithm: string, fault: string, { changes }: MapCell): Setting {
  return { algorithm, faults: [fault], nodes: 3, ...(Object.keys(changes).length === 0 ? {} : { changes }) };
}

function Cell({ cell, onOpen }: { readonly cell: MapCell; readonly onOpen: () => void }): JSX.Element {
  const { leaders, word, mark, recovery } = cell;
  return (
    <button type="button" class={`tile ${leaders}`} title={leadersWords[word]} onClick={onOpen}>
      <span>{mark}</span> <small>{recovery}</small>
    </button>
  );
}
