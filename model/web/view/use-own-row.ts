import { useEffect, useMemo, useState } from "preact/hooks";
import { fromJson } from "../../../spec/values.ts";
import type { OwnRow } from "../../matrix/own-row.ts";
import { algorithms } from "../play/game.ts";

/** The time between two requests, in milliseconds. */
const pauseMs = 500;

/** The row of the user's own protocol, as far as `interregnum explore` has decided it; `null` if there is none. */
export function useOwnRow(): OwnRow | null {
  const hasOwn = "own" in algorithms;
  const [json, setJson] = useState<string | null>(null);
  const [isLost, setIsLost] = useState(false);
  const row = useMemo(
    () => (json === null ? { cells: [], isDone: false } : (fromJson(JSON.parse(json)) as OwnRow)),
    [json],
  );
  useEffect(() => {
    if (!hasOwn || row.isDone || isLost) return;
    const ask = (): void => {
      fetch("row.json")
        .then((response) => response.text())
        .then(setJson, () => setIsLost(true));
    };
    ask();
    const asking = setInterval(ask, pauseMs);
    return () => clearInterval(asking);
  }, [row.isDone, isLost]);
  if (!hasOwn) return null;
  return isLost ? { ...row, isDone: true, problem: "The command has ended. Start it again." } : row;
}
