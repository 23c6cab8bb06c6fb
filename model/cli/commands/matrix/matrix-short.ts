/** `interregnum` alone: the best-known algorithms, with a line for each crisis as soon as it is decided. */

import { crises } from "../../../../spec/crisis.ts";
import type { Entry } from "../../../catalogue/index.ts";
import { columns, padded, wrapped } from "../../../output/text/layout.ts";
import type { Terminal } from "../../process/terminal.ts";
import { cellOf, type Found, foundIn, leadersOf } from "../../report/found.ts";
import { entriesOfTheMatrix, gathered } from "./matrix-runs.ts";

/** The rows of the matrix that are shown, with their names as columns. */
const shown: Readonly<Record<string, string>> = {
  "token-ring": "token ring",
  bully: "Bully",
  raft: "Raft",
  paxos: "Paxos",
};

const entries: readonly Entry[] = crises.flatMap(({ name }) =>
  Object.keys(shown).map((row) => entriesOfTheMatrix.find((entry) => entry.row === row && entry.crisis === name)!),
);

/** The entries of a line: one for each algorithm. */
const rowLength = Object.keys(shown).length;
const labelWidth = 20;
const cellWidth = 15;

/** Short, so that everything fits on one screen. */
const legend =
  "fenced: two for a while, but a store that compares epochs refuses one. two N: epochs do not help (shown in N steps). returns: no leader stays. loops: elections can fail forever. stuck: never one leader again. ≤ within bounds, ? undecided.";

const next: readonly (readonly [command: string, words: string])[] = [
  ["npx interregnum check bully --crisis lost-message", "how Bully gets two leaders"],
  ["npx interregnum matrix ./my-protocol.ts", "your own protocol"],
  ["npx interregnum --all", "every algorithm and variant"],
];

/**
 * Prints the short matrix.
 *
 * @returns the results, and the number of cells
 */
export async function shortMatrix(
  mostStates: number,
  terminal: Terminal,
): Promise<{ readonly all: readonly Found[]; readonly count: number }> {
  const { paint, width } = terminal;
  const found = new Map<Entry, Found>();
  let printed = 0;
  const tell = (text: string): void => {
    terminal.progress?.(null);
    terminal.out(text);
  };
  const head = ["", ...Object.values(shown)].map((name, i) => padded(name, i === 0 ? labelWidth : cellWidth)).join("");
  tell(
    [...wrapped("3 processes: how many can lead at the same time?", width), paint("bold", head.trimEnd())].join("\n"),
  );
  const tellRows = (): void => {
    for (; printed < crises.length; printed++) {
      const begin = printed * rowLength;
      const row = entries.slice(begin, begin + rowLength).map((entry) => found.get(entry));
      if (row.includes(undefined)) return;
      tell(lineOf(crises[printed]!.name, row as readonly Found[], paint));
    }
  };
  const onFound = (one: Parameters<typeof foundIn>[0]): void => {
    found.set(one.entry, foundIn(one));
    tellRows();
  };
  const question = { safety: true, recovery: true, mostStates, isBrief: true, isTimed: false };
  const all = (await gathered({ ...question, entries, onFound }, terminal)).map(foundIn);
  tell(
    [
      ...(printed < crises.length ? [`Interrupted after ${printed} of ${crises.length} faults.`] : []),
      ...wrapped(legend, width),
      ...next.map(([command, words]) =>
        `${padded(command, 51)}${columns(command) + 29 > width ? "" : words}`.trimEnd(),
      ),
    ].join("\n"),
  );
  return { all, count: entries.length };
}

/** A line of the matrix. It shows the recovery only if a leader does not always stay, or if this is undecided. */
function lineOf(crisis: string, row: readonly Found[], paint: Terminal["paint"]): string {
  const cells = row.map((one) => {
    const [leaders, recovery] = cellOf(one, paint);
    const isNews =
      one.recovery?.stays === "not always" ||
      (one.recovery?.stays === "undecided" && leadersOf(one).leaders !== "undecided");
    return padded(isNews ? `${leaders} ${recovery.replace(" ≤", "")}` : leaders, cellWidth);
  });
  return (padded(crisis, labelWidth) + cells.join("")).trimEnd();
}
