/** The crisis matrix as a map. Each cell opens a run that shows its result. */

import type { JSX } from "preact";
import { useState } from "preact/hooks";
import type { MapCell } from "../../matrix/map.ts";
import { formatWithProof, type Mark } from "../../matrix/marks.ts";
import { describeAmounts } from "../../matrix/words.ts";
import { explainWords } from "../../output/text/vocabulary.ts";
import type { Showing } from "../play/ending.ts";
import { algorithms, faults } from "../play/game.ts";
import { listShowings } from "../play/tour.ts";
import { shortTitleOf } from "../play/words.ts";
import { OwnRow } from "./own-row.tsx";
import { families } from "./setting.tsx";
import { useOwnRow } from "./use-own-row.ts";
import { type About, crisisMap } from "./views.ts";
import { Answer, Word } from "./word.tsx";

/** The fault that was chosen last, so that the browser's Back finds it again. */
let lastFault = "partition";

export function CrisisMap(): JSX.Element {
  /** The only column that a phone shows. */
  const [chosen, setChosen] = useState(lastFault);
  lastFault = chosen;
  const rows = Object.keys(families).flatMap((family) => {
    return Object.keys(crisisMap).filter((id) => algorithms[id]?.family === family);
  });
  const cells = rows.flatMap((id) => Object.values(crisisMap[id]!).map((cell) => ({ ...cell, row: shortTitleOf(id) })));
  const own = useOwnRow();
  return (
    <main>
      <div class="intro">
        <h1>Which election survives what?</h1>
        <p class="rule">
          Three processes and one fault, with requests if the algorithm takes some. Each cell says how many can lead at
          once, and then whether it recovers. Click a cell to see a run.
        </p>
      </div>
      <div class="card">
        <details class="legend" open={matchMedia("(min-width: 701px)").matches}>
          <summary>What the words mean</summary>
          <Legend marks={cells.flatMap(({ marks }) => marks)} />
        </details>
        {own?.problem !== undefined && <p class="problem" role="alert">{`Your row is not complete. ${own.problem}`}</p>}
        {own !== null && (
          <p class="faint">
            The first row is your protocol. This command also tries your own claims, and further faults:{" "}
            <code>{`npx interregnum matrix ${algorithms["own"]!.file} ${own.options ?? ""}`.trimEnd()}</code>
          </p>
        )}
        <label class="setting large one-fault">
          Fault:{" "}
          <select value={chosen} onChange={({ currentTarget }) => setChosen(currentTarget.value)}>
            {[...faults].map(([fault, { name }]) => (
              <option key={fault} value={fault}>
                {name}
              </option>
            ))}
          </select>
        </label>
        <div class="map">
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
              {own !== null && <OwnRow row={own} chosen={chosen} />}
              {rows.map((algorithm) => (
                <tr key={algorithm}>
                  <th scope="row" title={algorithms[algorithm]!.title}>
                    {shortTitleOf(algorithm)}
                  </th>
                  {[...faults].map(([fault, { name }]) => {
                    const cell = crisisMap[algorithm]![fault];
                    return (
                      <td key={fault} class={fault === chosen ? "chosen" : ""} data-fault={cell && name}>
                        {cell !== undefined && (
                          <a class="tile" href={`#map/${algorithm}/${fault}`} title={describeCell(cell)}>
                            <Answer mark={cell.marks[0]} /> <Answer mark={cell.marks[1]} />
                          </a>
                        )}
                      </td>
                    );
                  })}
                </tr>
              ))}
            </tbody>
          </table>
        </div>
        <p class="faint">{describeAmounts(cells).join(" ")}</p>
      </div>
    </main>
  );
}

/** What the words and signs of some cells mean. */
function Legend({ marks }: { readonly marks: readonly Mark[] }): JSX.Element {
  return (
    <ul aria-label="Legend">
      {explainWords(marks.map(formatWithProof)).map(([word, meaning]) => (
        <li key={word}>
          <Word text={word} /> {meaning}
        </li>
      ))}
    </ul>
  );
}

function describeCell({ marks }: MapCell): string {
  return explainWords(marks.map(formatWithProof))
    .map(([word, meaning]) => `${word}: ${meaning}`)
    .join("\n");
}

const offers: Readonly<Record<Showing, string>> = {
  two: "See two leaders",
  refused: "See a refused leader",
  fenced: "See two leaders",
  nobody: "See the election",
  example: "See an example",
  stuck: "See it get stuck",
  loops: "See elections fail",
  returns: "See leaders change",
};

/** What the map says about the run that is shown. */
export function CellCard({ cell, path, showing }: Extract<About, { view: "map" }>): JSX.Element {
  return (
    <section class="card legend" aria-labelledby="cell">
      <h2 id="cell">The map says: {cell.marks.map(formatWithProof).join(", ")}</h2>
      <Legend marks={cell.marks} />
      {listShowings(cell)
        .filter((other) => other !== showing)
        .map((other) => (
          <a key={other} href={`#${path}/${other}`}>
            {offers[other]}
          </a>
        ))}
    </section>
  );
}
