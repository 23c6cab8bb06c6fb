/** The election on the front page of the manual, which shows this view in a frame. It stops its leaders by itself. */
import type { JSX } from "preact";
import { useState } from "preact/hooks";
import { leadersIn } from "../play/ordinary.ts";
import { type Film, goForwardWithCrashes, startFilm } from "../watch/film.ts";
import { takeSnapshot } from "../watch/story.ts";
import { Framed } from "./framed.tsx";

/** The lease of the program below the frame. It starts with a leader, so that even a still picture shows one. */
function startElection(): Film {
  let film = startFilm("record-lease", 5);
  const hasLeader = (): boolean => leadersIn(takeSnapshot(film.frames[film.at]!.moment)).length > 0;
  while (!hasLeader()) film = goForwardWithCrashes(film);
  return film;
}

export function Front(): JSX.Element {
  const [film, setFilm] = useState(startElection);
  return <Framed film={film} advance={goForwardWithCrashes} onChange={setFilm} />;
}
