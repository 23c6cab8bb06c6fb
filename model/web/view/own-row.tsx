/** The row of the map for the user's own protocol. Nothing is recorded for it, so the command fills it cell by cell. */
import type { JSX } from "preact";
import { useMemo } from "preact/hooks";
import type { OwnCell, OwnRow as Row } from "../../matrix/own-row.ts";
import { addressOfCellRun } from "../play/cell-run.ts";
import { algorithms, faults, listFaultsOf } from "../play/game.ts";
import { Answer, Word } from "./word.tsx";

export function OwnRow({ row, chosen }: { readonly row: Row; readonly chosen: string }): JSX.Element {
  const { cells, isDone } = row;
  const possible = listFaultsOf("own");
  return (
    <tr>
      <th scope="row">{algorithms["own"]!.title}</th>
      {[...faults].map(([fault, { name }]) => {
        const isPossible = possible.includes(fault);
        const cell = cells.find(({ crisis }) => crisis === name);
        return (
          <td key={fault} class={fault === chosen ? "chosen" : ""} data-fault={isPossible ? name : undefined}>
            {cell !== undefined && <Tile cell={cell} />}
            {cell === undefined && isPossible && (
              <a class="tile" href={`#own/${fault}/3`}>
                <Word text={isDone ? "undecided" : "checking"} /> <Word text={isDone ? "undecided" : "…"} />
              </a>
            )}
          </td>
        );
      })}
    </tr>
  );
}

function Tile({ cell: { marks, run } }: { readonly cell: OwnCell }): JSX.Element {
  const address = useMemo(() => addressOfCellRun("own", run), [run]);
  return (
    <a class="tile" href={`#${encodeURI(address)}`}>
      <Answer mark={marks[0]} /> <Answer mark={marks[1]} />
    </a>
  );
}
