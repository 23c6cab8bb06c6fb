/** The election on the front page of the manual, which shows this view in a frame. It stops its leaders by itself. */
import type { JSX } from "preact";
import { useEffect, useState } from "preact/hooks";
import { readLook } from "../play/looks.ts";
import { act, type Film, goForwardWithCrashes, startFilm } from "../watch/film.ts";
import { describeMoment, takeSnapshot } from "../watch/story.ts";
import { usualBeatMs, WatchedCluster } from "./watched-cluster.tsx";

/** The first moment in which votes are given, so that even a still picture shows an election. */
function startElection(): Film {
  let film = startFilm("raft-production", 5);
  const hasVoter = (): boolean =>
    takeSnapshot(film.frames[film.at]!.moment).processes.some((is) => readLook(is).role === "voter");
  while (!hasVoter()) film = goForwardWithCrashes(film);
  return film;
}

export function Front(): JSX.Element {
  const [film, setFilm] = useState(startElection);
  const [isRunning, setIsRunning] = useState(() => !matchMedia("(prefers-reduced-motion: reduce)").matches);
  useEffect(() => {
    if (!isRunning) return;
    const beats = setInterval(() => setFilm(goForwardWithCrashes), usualBeatMs);
    return () => clearInterval(beats);
  }, [isRunning]);
  const { moment, since, notes } = film.frames[film.at]!;
  return (
    <main class="front">
      <div class="row between">
        <div>
          <h1>{describeMoment(film.rules, moment, moment.tick - since).title}</h1>
          <p class="faint">{notes[0]?.text}</p>
        </div>
        <button type="button" class="small" onClick={() => setIsRunning(!isRunning)}>
          {isRunning ? "Stop time" : "Let it run"}
        </button>
      </div>
      <WatchedCluster
        film={film}
        beatMs={isRunning ? usualBeatMs : null}
        onAct={(what) => setFilm((now) => act(now, what))}
      />
    </main>
  );
}
