/** The crisis matrix as a map. Each cell opens a run that shows its result. */
import type { JSX } from "preact";
import type { MapCell } from "../../matrix/map.ts";
import {
  describeAmounts,
  leadersWords,
  provedWords,
  type RecoveryWord,
  recoveryWords,
  withinBoundsWords,
} from "../../matrix/words.ts";
import { algorithms, faults } from "../play/game.ts";
import { listShowings, type Showing } from "../play/tour.ts";
import { capital, shortTitleOf } from "../play/words.ts";
import { OwnRow } from "./own-row.tsx";
import { families } from "./setting.tsx";
import { type About, crisisMap } from "./views.ts";
import { Word } from "./word.tsx";

export function CrisisMap(): JSX.Element {
  const rows = Object.keys(families).flatMap((family) => {
    return Object.keys(crisisMap).filter((id) => algorithms[id]?.family === family);
  });
  const cells = rows.flatMap((id) => Object.values(crisisMap[id]!).map((cell) => ({ ...cell, row: shortTitleOf(id) })));
  const listWords = (words: Readonly<Record<string, string>>): readonly JSX.Element[] =>
    Object.entries(words).map(([word, meaning]) => (
      <li key={word}>
        <Word text={word} />
        {word === "stays" ? meaning.split(";")[0] : meaning}
      </li>
    ));
  return (
    <main>
      <div class="intro">
        <h1>Which election survives what?</h1>
        <p class="rule">
          Three processes, and one fault. Upper line: how many can lead at once? Lower line: does one lead for good
          afterwards? Click a cell to see a run.
        </p>
      </div>
      <div class="card">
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
              {"own" in algorithms && <OwnRow />}
              {rows.map((algorithm) => (
                <tr key={algorithm}>
                  <th scope="row" title={algorithms[algorithm]!.title}>
                    {shortTitleOf(algorithm)}
                  </th>
                  {[...faults].map(([fault, { name }]) => {
                    const cell = crisisMap[algorithm]![fault];
                    return (
                      <td key={fault} data-fault={cell && name}>
                        {cell !== undefined && (
                          <a class="tile" href={`#map/${algorithm}/${fault}`} title={describeCell(cell).join("\n")}>
                            <Word text={cell.mark} /> <Word text={cell.recovery} />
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
        <div class="legend">
          <ul aria-label="Upper line">{listWords({ ...leadersWords, "one proved": provedWords })}</ul>
          <ul aria-label="Lower line">{listWords({ ...recoveryWords, "≤": withinBoundsWords })}</ul>
        </div>
        <p class="faint">{describeAmounts(cells).join(" ")}</p>
      </div>
    </main>
  );
}

/** The meaning of both lines of a cell. */
function describeCell({ word, mark, recovery }: MapCell): readonly [string, string] {
  const [upper, lower] = [leadersWords[word], recoveryWords[recovery.split(" ")[0] as RecoveryWord]];
  const say = (words: string, text: string): string =>
    `${capital(words.replace(/; the number.*/, ""))}${text.includes("≤") ? " (within bounds)" : ""}.`;
  return [say(upper, mark), say(lower, recovery)];
}

const offers: Readonly<Record<Showing, string>> = {
  two: "See two leaders",
  refused: "See two leaders",
  fenced: "See two leaders",
  nobody: "See the election",
  example: "See an example",
  stuck: "See it get stuck",
  loops: "See elections fail",
  returns: "See leaders change",
};

/** What the map says about the run that is shown. */
export function CellCard({ cell, path, showing }: Extract<About, { view: "map" }>): JSX.Element {
  const [upper, lower] = describeCell(cell);
  return (
    <section class="card legend" aria-labelledby="cell">
      <h2 id="cell">The map says</h2>
      <ul>
        <li>
          <Word text={cell.mark} /> {upper}
        </li>
        <li>
          <Word text={cell.recovery} /> {lower}
        </li>
      </ul>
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
