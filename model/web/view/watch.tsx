/** The view in which a cluster runs by itself, and the user breaks it. */
import type { JSX } from "preact";
import { useEffect, useRef, useState } from "preact/hooks";
import type { ProcessId } from "../../../spec/vocabulary.ts";
import type { Opened } from "../play/address.ts";
import { ruleOf } from "../play/reasons.ts";
import { findProcess, type Intervention } from "../watch/cluster.ts";
import { act, canShuffle, type Film, goForward, shuffleRing, startFilm } from "../watch/film.ts";
import { hasLesson, recordLesson } from "../watch/lesson.ts";
import { describeMoment, takeSnapshot } from "../watch/story.ts";
import { Ask } from "./ask.tsx";
import { Guide } from "./guide.tsx";
import { Lesson } from "./lesson.tsx";
import { Logs } from "./logs.tsx";
import { Legend } from "./messages.tsx";
import { AlgorithmSelect, SizeSelect } from "./setting.tsx";
import { Controls, Stage, Tabs } from "./stage.tsx";
import { States } from "./states.tsx";
import { Timeline } from "./timeline.tsx";
import { useKeys } from "./use-keys.ts";
import { showStage } from "./use-place.ts";
import { usualBeatMs, WatchedCluster } from "./watched-cluster.tsx";

interface WatchProps {
  readonly algorithm: string;
  readonly nodes: number;
  /** Opens a run in Play. */
  readonly onShow: (opened: Opened) => void;
}

const speeds = [0.25, 0.5, 1, 2, 4, 8, 16];

/** The last clusters that were watched, by algorithm and size, so that the browser's Back finds them as they were. */
const kept = new Map<string, { readonly film: Film; readonly isRunning: boolean; readonly fault: string | null }>();
const mostKept = 4;

export function Watch({ algorithm, nodes, onShow }: WatchProps): JSX.Element {
  const key = `${algorithm}/${nodes}`;
  const [film, setFilm] = useState(() => kept.get(key)?.film ?? startFilm(algorithm, nodes));
  const [isRunning, setIsRunning] = useState(kept.get(key)?.isRunning ?? true);
  /** What else may go wrong in the question to the checker; `null` if none is asked. */
  const [fault, setFault] = useState(kept.get(key)?.fault ?? null);
  const [speed, setSpeed] = useState(speeds.indexOf(1));
  const [problem, setProblem] = useState<string | null>(null);
  const [tab, setTab] = useState(0);
  kept.delete(key);
  kept.set(key, { film, isRunning, fault });
  if (kept.size > mostKept) kept.delete([...kept.keys()][0]!);

  const latest = useRef(film);
  /** A reducer of the user's may throw. Then the cluster stays as it was before. */
  const change = (how: (film: Film) => Film): void => {
    try {
      latest.current = how(latest.current);
      setFilm(latest.current);
      setProblem(null);
    } catch (error) {
      setIsRunning(false);
      setProblem(error instanceof Error ? error.message : String(error));
    }
  };
  const ms = usualBeatMs / speeds[speed]!;
  useEffect(() => {
    if (!isRunning) return;
    const beats = setInterval(() => {
      change(goForward);
      const shown = latest.current.frames[latest.current.at]!;
      if (shown.chapter?.end !== shown.moment) return;
      // At a high speed, another beat could come before the next rendering.
      clearInterval(beats);
      setIsRunning(false);
    }, ms);
    return () => clearInterval(beats);
  }, [isRunning, ms]);

  const { rules, frames, at } = film;
  const frame = frames[at]!;
  const { moment, chapter } = frame;
  const setRunning = (isToRun: boolean): void => {
    setIsRunning(isToRun);
    if (isToRun) setFault(null);
  };
  const stopAnd = (how: (film: Film) => Film): void => {
    setIsRunning(false);
    change(how);
  };
  const startWith = (how: (film: Film) => Film): void => {
    change(how);
    setRunning(true);
  };
  const goTo = (to: number): void =>
    stopAnd((now) => ({ ...now, at: Math.max(0, Math.min(now.frames.length - 1, to)) }));
  const perform = (what: Intervention): void => change((now) => act(now, what));
  const toggle = (process: ProcessId): void => {
    perform({ type: findProcess(moment, process).status === "down" ? "restart" : "crash", process });
  };
  useKeys({
    ArrowLeft: () => goTo(latest.current.at - 1),
    ArrowRight: () => stopAnd(goForward),
    " ": () => setRunning(!isRunning),
    "-": () => setSpeed(Math.max(0, speed - 1)),
    "+": () => setSpeed(Math.min(speeds.length - 1, speed + 1)),
    ...Object.fromEntries(moment.processes.map(({ process }) => [process, () => toggle(process)])),
  });

  const snapshot = takeSnapshot(moment);
  /** The running leader with the latest epoch. An older one takes requests in its menu. */
  const server = moment.processes
    .filter(({ process, status, leadership }) => status === "up" && leadership.leader === process)
    .sort((a, b) => (b.leadership.epoch ?? 0) - (a.leadership.epoch ?? 0))[0]?.process;
  return (
    <main class="fitted">
      <div class="intro">
        <h1 class="unseen">Watch an election</h1>
        <p class="setting large">
          <SizeSelect nodes={nodes} onChange={(size) => location.assign(`#watch/${algorithm}/${size}`)} /> processes
          elect a leader with{" "}
          <AlgorithmSelect algorithm={algorithm} onChange={(name) => location.assign(`#watch/${name}/${nodes}`)} />
          <span class="rule">{ruleOf(algorithm)}</span>{" "}
          {canShuffle(rules) && (
            <button type="button" class="compact" onClick={() => startWith(shuffleRing)}>
              Shuffle
            </button>
          )}
        </p>
      </div>
      {problem !== null && <pre class="problem" role="alert">{`The cluster cannot go on: ${problem}`}</pre>}
      <div class="board watch">
        <Stage headline={describeMoment(rules, moment, moment.tick - frame.since)}>
          <WatchedCluster film={film} beatMs={isRunning ? ms : null} onAct={perform} />
          <Legend messages={frame.kinds} isInRing={rules.wiring.shape === "ring"} />
          <Logs snapshot={snapshot}>
            {moment.processes.some(({ process }) => rules.findRequest(process) !== undefined) && (
              <button
                type="button"
                class="compact"
                aria-disabled={server === undefined}
                onClick={() => server !== undefined && perform({ type: "request", process: server })}
              >
                Send a request
              </button>
            )}{" "}
            {hasLesson(rules) && (
              <button type="button" class="compact" onClick={() => startWith(() => recordLesson(nodes))}>
                Start the lesson
              </button>
            )}
          </Logs>
          <Controls
            toggle={isRunning ? "Stop time" : "Let it run"}
            onToggle={() => setRunning(!isRunning)}
            onBack={at === 0 ? null : () => goTo(at - 1)}
            onForward={() => stopAnd(goForward)}
          >
            <label class="speed">
              Speed
              <input
                type="range"
                min={0}
                max={speeds.length - 1}
                value={speed}
                aria-valuetext={`${speeds[speed]} times`}
                onInput={({ currentTarget }) => setSpeed(Number(currentTarget.value))}
              />
              <span aria-hidden="true">{`${speeds[speed]}×`}</span>
            </label>
            <button
              type="button"
              onClick={() => change(() => startFilm(algorithm, nodes, rules.seed + 1, rules.order))}
            >
              Start again
            </button>
          </Controls>
        </Stage>
        <div class="column">
          {fault === null && chapter !== undefined && (
            <Lesson {...{ chapter, isRunning }} onContinue={() => setRunning(true)} />
          )}
          {fault === null && chapter === undefined && (
            <Guide
              frame={frame}
              onAct={(all) => {
                for (const what of all) perform(what);
                showStage();
                setRunning(true);
              }}
            />
          )}
          <Ask
            {...{ rules, moment, fault, onShow }}
            onAsk={(chosen) => {
              setIsRunning(false);
              setFault(chosen);
            }}
          />
          <section class="card past" aria-label="The past and the states">
            <Tabs titles={["What happened", "States"]} chosen={tab} onChoose={setTab} />
            {tab === 0 ? (
              <Timeline film={film} onGo={goTo} />
            ) : (
              <States snapshot={snapshot} before={takeSnapshot((frames[at - 1] ?? frame).moment)} names={rules.names} />
            )}
          </section>
        </div>
      </div>
    </main>
  );
}
