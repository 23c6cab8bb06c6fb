/** A running cluster that fills a frame of the manual. Its time passes only while the reader sees it. */
import type { ComponentChildren, JSX } from "preact";
import { useEffect, useState } from "preact/hooks";
import { act, type Film } from "../watch/film.ts";
import { describeMoment } from "../watch/story.ts";
import { useIsInSight } from "./use-is-in-sight.ts";
import { useSiteTheme } from "./use-site-theme.ts";
import { usualBeatMs, WatchedCluster } from "./watched-cluster.tsx";

interface FramedProps {
  readonly film: Film;
  /** Makes the next frame, at each beat. */
  readonly advance: (film: Film) => Film;
  readonly onChange: (change: (film: Film) => Film) => void;
  /** Whether time stands still until the reader starts it. A guide's first election would else be over unseen. */
  readonly waits?: boolean;
  /** What stands below the picture. */
  readonly children?: ComponentChildren;
}

export function Framed({ film, advance, onChange, waits = false, children }: FramedProps): JSX.Element {
  const [isStopped, setIsStopped] = useState(() => waits || matchMedia("(prefers-reduced-motion: reduce)").matches);
  useSiteTheme();
  const isInSight = useIsInSight();
  const isRunning = isInSight && !isStopped;
  useEffect(() => {
    if (!isRunning) return;
    const beats = setInterval(() => onChange(advance), usualBeatMs);
    return () => clearInterval(beats);
  }, [isRunning]);
  const { moment, since, notes } = film.frames[film.at]!;
  return (
    <main class="framed">
      <div class="row between">
        <div>
          <h1>{describeMoment(film.rules, moment, moment.tick - since).title}</h1>
          <p class="faint">{notes[0]?.text}</p>
        </div>
        <button type="button" class={`small ${isStopped ? "primary" : ""}`} onClick={() => setIsStopped(!isStopped)}>
          {isStopped ? "Let it run" : "Stop time"}
        </button>
      </div>
      <WatchedCluster
        film={film}
        beatMs={isRunning ? usualBeatMs : null}
        onAct={(what) => onChange((now) => act(now, what))}
      />
      {children}
    </main>
  );
}
