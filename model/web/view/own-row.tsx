/** The row of the map for the user's own protocol. Nothing is recorded for it, so the checker fills it cell by cell. */
import type { JSX } from "preact";
import { algorithms, faults, listFaultsOf } from "../play/game.ts";
import { useLookahead } from "./use-lookahead.ts";
import { Answer, Word } from "./word.tsx";

/** The most states of each search. */
const mostStates = 50_000;

export function OwnRow({ chosen }: { readonly chosen: string }): JSX.Element {
  const { title } = algorithms["own"]!;
  const names = [...faults.keys()].filter((name) => listFaultsOf("own").includes(name));
  const setting = { algorithm: "own", faults: [], nodes: 3 };
  const { cells = [], problem } =
    useLookahead("row", { setting, codes: null, maxStates: mostStates, about: "row" }, false) ?? {};
  return (
    <tr>
      <th scope="row">{title}</th>
      {[...faults].map(([fault, { name }]) => {
        const position = names.indexOf(fault);
        const cell = cells.find((one) => one.fault === fault);
        return (
          <td key={fault} class={fault === chosen ? "chosen" : ""} data-fault={position < 0 ? undefined : name}>
            {cell !== undefined && (
              <a class="tile" href={`#${encodeURI(cell.address)}`} title={cell.explored}>
                <Answer mark={cell.mark} /> <Answer mark={cell.recovery} />
              </a>
            )}
            {position >= 0 && (problem !== undefined || position === cells.length) && (
              <a class="tile" href={`#own/${fault}/3`} title={problem}>
                <Word text={problem === undefined ? "checking" : "undecided"} />{" "}
                <Word text={problem === undefined ? "…" : "undecided"} />
              </a>
            )}
          </td>
        );
      })}
    </tr>
  );
}
