/** An election in a guide of the manual, which shows this view in a frame. The reader starts it, and stops its leaders. */
import type { JSX } from "preact";
import { useState } from "preact/hooks";
import { leadersIn } from "../play/ordinary.ts";
import { act, goForward, startFilm } from "../watch/film.ts";
import { takeSnapshot } from "../watch/story.ts";
import { Framed } from "./framed.tsx";
import { Legend } from "./messages.tsx";

export function Embedded({ algorithm, nodes }: { readonly algorithm: string; readonly nodes: number }): JSX.Element {
  const [film, setFilm] = useState(() => startFilm(algorithm, nodes));
  const { moment, kinds } = film.frames[film.at]!;
  const [leader] = leadersIn(takeSnapshot(moment));
  const stopLeader = (): void => {
    if (leader !== undefined) setFilm((now) => act(now, { type: "crash", process: leader }));
  };
  return (
    <Framed film={film} advance={goForward} onChange={setFilm} waits>
      <Legend messages={kinds} isInRing={film.rules.wiring.shape === "ring"} />
      <div class="row actions">
        <button type="button" class="compact danger" aria-disabled={leader === undefined} onClick={stopLeader}>
          Stop the leader
        </button>
        <button type="button" class="compact" onClick={() => setFilm(startFilm(algorithm, nodes, film.rules.seed + 1))}>
          Start again
        </button>
      </div>
    </Framed>
  );
}
