/** The view in which elections are played. */
import type { JSX } from "preact";
import { useEffect, useMemo, useRef, useState } from "preact/hooks";
import { isLiveness } from "../../../spec/claim.ts";
import type { Place } from "../../checker/explore/simulation.ts";
import { claimInWords } from "../../output/text/claims.ts";
import { namesIn } from "../../output/text/names.ts";
import { grouped, plainName } from "../../output/text/words.ts";
import { causalTraceOf } from "../../output/trace/causes.ts";
import { coloursOf } from "../../output/trace/svg/lanes.ts";
import { codesOf, placesOf } from "../play/address.ts";
import type { Way } from "../play/along.ts";
import { type Setting, withAlgorithm } from "../play/game.ts";
import type { Move } from "../play/moves.ts";
import { ordinaryMove } from "../play/ordinary.ts";
import { begin, choicesIn, ordinaryFrom, placeOf, type Run, snapshotIn, take, traceIn } from "../play/run.ts";
import { AllChoices, inOrder } from "./choices.tsx";
import { Cluster } from "./cluster.tsx";
import { suggestionFor } from "./coach.ts";
import { commandFor } from "./command.ts";
import { Glossary } from "./glossary.tsx";
import { History } from "./history.tsx";
import { LongRun } from "./long-run.tsx";
import { ExhibitCard, settingOf } from "./museum.tsx";
import { exhibitOf } from "./museum-data.ts";
import { Reach } from "./reach.tsx";
import { Result } from "./result.tsx";
import { SettingSentence } from "./setting.tsx";
import { useKeys } from "./use-keys.ts";
import { exhibitLimit, firstLimit, useLookahead, wantedLimit } from "./use-lookahead.ts";
import { briefly, headlineOf, oneLeads, questionAbout } from "./words.ts";

interface PlayProps {
  readonly run: Run;
  readonly onRun: (run: Run) => void;
  /** The claim whose violation is shown when it is found. */
  readonly claim: string | null;
  readonly onVisit: (setting: Setting, claim: string | null) => void;
  /** Called with the reason if something cannot be played. */
  readonly onProblem: (problem: string) => void;
}

/** The time for which each step is shown while the run plays, in milliseconds. More steps make it shorter. */
function stepMsFor(steps: number): number {
  return Math.max(220, Math.min(700, 6000 / steps));
}

export function Play({ run, claim, onRun, onVisit, onProblem }: PlayProps): JSX.Element {
  const { game, at, places, begun } = run;
  // A run that is opened at its start is an example, and plays by itself.
  const [isRunning, setIsRunning] = useState(claim === null && at === 0 && places.length > 1);
  const isLast = at === places.length - 1;
  const isPlaying = isRunning && !isLast;
  const [wanted, setWanted] = useState(claim);
  const paceMs = useRef(stepMsFor(places.length - at));
  const [hint, setHint] = useState<string | null>(null);
  const [maxStates, setMaxStates] = useState(exhibitOf(game.setting.algorithm) === null ? firstLimit : exhibitLimit);
  /** The steps that can repeat forever, if the user asked for them. */
  const [loop, setLoop] = useState<{ readonly from: number; readonly to: number } | null>(null);
  const snapshot = useMemo(() => snapshotIn(run), [placeOf(run)]);
  const choices = choicesIn(run);
  const trace = useMemo(() => traceIn(run), [places]);
  const names = namesIn(trace);
  const colourOf = useMemo(() => coloursOf(causalTraceOf(trace)), [trace]);
  // From another initial state, the counterexample may be shorter, or the only one.
  const isSought = wanted !== null && places.length === 1;
  const report = useLookahead(
    run,
    isPlaying,
    isSought ? Math.max(maxStates, wantedLimit) : maxStates,
    isSought ? "beginning" : "steps",
    isSought ? wanted : null,
  );
  const headline = headlineOf(snapshot, names, choices.length > 0);

  useEffect(() => {
    if (!isPlaying) return;
    const next = setTimeout(() => onRun({ ...run, at: at + 1 }), paceMs.current);
    return () => clearTimeout(next);
  }, [isPlaying, run]);

  const change = (next: Run): void => {
    if (next.places !== places) setLoop(null);
    setIsRunning(false);
    setHint(null);
    onRun(next);
  };
  const takeMove = ({ to }: Pick<Move, "to">): void => change(take(run, to));
  const go = (to: number): void => change({ ...run, at: Math.max(0, Math.min(places.length - 1, to)) });
  /** Plays steps one by one, so that the user can follow them. With reduced motion, goes to the last one at once. */
  const walk = (steps: readonly Place[], from: Run = run): void => {
    if (steps.length === 0) return;
    setHint(null);
    const isAtOnce = matchMedia("(prefers-reduced-motion: reduce)").matches;
    paceMs.current = stepMsFor(steps.length);
    onRun({ ...take(from, ...steps), at: isAtOnce ? from.at + steps.length : from.at + 1 });
    setIsRunning(!isAtOnce);
  };
  const letItRun = (): void => {
    if (isPlaying) setIsRunning(false);
    else if (isLast) walk(ordinaryFrom(run));
    else setIsRunning(true);
  };
  const ordinary = isLast ? ordinaryMove(choices, placeOf(run)) : null;
  const forward = (): void => {
    if (!isLast) go(at + 1);
    else if (ordinary !== null) takeMove(ordinary);
  };
  const show = ({ codes, repeatsFrom }: Way): void => {
    const here = codesOf({ game, places: places.slice(0, at + 1) });
    walk(placesOf(game, [...here, ...codes]).slice(at + 1));
    setLoop(repeatsFrom === null ? null : { from: at + repeatsFrom, to: at + codes.length });
  };
  /** Does the same for steps that start with the number of an initial state. */
  const showFromStart = ({ codes, repeatsFrom }: Way): void => {
    const [start, ...steps] = placesOf(game, codes);
    walk(steps, { ...run, places: [start!], at: 0 });
    setLoop(repeatsFrom === null ? null : { from: repeatsFrom, to: steps.length });
  };
  const set = (setting: Setting): void => {
    try {
      change(begin(setting));
    } catch (error) {
      onProblem(error instanceof Error ? error.message : String(error));
    }
  };
  useEffect(() => {
    if (wanted === null || report === null) return;
    const found = report.found.find((one) => one.claim === wanted);
    if (found !== undefined) showFromStart(found);
    if (found !== undefined || report.end !== null) setWanted(null);
    // For the corrected version of an exhibit, the missing counterexample is the expected answer.
    if (found === undefined && report.end !== null && exhibitOf(game.setting.algorithm) === null) {
      const command = commandFor(game, `--claim ${plainName(wanted)}`);
      onProblem(`There is no counterexample in the ${grouped(report.states)} states that were looked at. ${command}`);
    }
  }, [report, wanted]);
  useKeys({
    ArrowLeft: () => go(at - 1),
    ArrowRight: forward,
    " ": letItRun,
    ...Object.fromEntries(
      inOrder(choices)
        .slice(0, 9)
        .map(({ outcomes }, i) => [String(i + 1), () => takeMove(outcomes[0]!)]),
    ),
  });

  const last = at === 0 ? null : { action: placeOf(run).from!.taken.action, step: at };
  const { algorithm } = game.setting;
  const shown = exhibitOf(algorithm);
  // If the user came to see the violation of a claim, the page keeps showing this claim while the algorithm has it.
  const [asked] = useState(claim);
  const isAsked = game.simulation.claims.some(({ name }) => name === asked);
  const focus = shown?.exhibit.claim ?? (isAsked ? asked! : oneLeads);
  const suggestion = isPlaying || focus !== oneLeads ? null : suggestionFor(snapshot, choices, names);
  const tryRaft = (): void => {
    set(withAlgorithm(game.setting, "raft"));
    // The button is at the bottom, and the new game starts at the top.
    scrollTo(0, 0);
  };
  const violated = game.simulation.violatedAt(placeOf(run));
  const number = game.simulation.claims.findIndex(({ name }) => name === focus);
  const isInLoop = loop !== null && at >= loop.from;
  const isBroken = (violated & (1 << number)) !== 0 || (isInLoop && isLiveness(game.simulation.claims[number]!));
  const isBounded = Object.keys(report?.bounds ?? {}).length > 0;
  const isProved = report?.end === "all" && !report.found.some((found) => found.claim === focus);
  return (
    <main>
      <div class="intro">
        <h1>{shown?.exhibit.title ?? questionAbout(game.simulation.claims[number]!)}</h1>
        {shown === null && focus === oneLeads && (
          <p class="purpose">
            One process leads, and the others do what it says. Two leaders would contradict each other.
          </p>
        )}
        {shown === null && <SettingSentence game={game} onChange={set} />}
      </div>
      {shown !== null && (
        <ExhibitCard {...shown} onVersion={(isBuggy) => onVisit(settingOf(shown.exhibit, isBuggy), focus)} />
      )}
      <div class="board">
        <section class={`card stage ${headline.mood}`} aria-label="The cluster">
          <div class="headline" role="status" aria-live="polite">
            <span class="unseen">{last === null ? "" : `Step ${at}: ${briefly(last.action, names)}. `}</span>
            <h2>{headline.title}</h2>
            <p>{headline.text}</p>
          </div>
          <Cluster {...{ snapshot, names, choices, last, colourOf }} onTake={takeMove} />
          <p class="caption" aria-hidden="true">
            {last === null ? "The beginning" : briefly(last.action, names)}
          </p>
          <div class="controls">
            <button type="button" disabled={at === 0} onClick={() => go(at - 1)}>
              ← Back
            </button>
            <button type="button" class="primary" onClick={letItRun}>
              {isPlaying ? "Pause" : "Let it run"}
            </button>
            <button type="button" disabled={isLast && ordinary === null} onClick={forward}>
              Step →
            </button>
          </div>
          {suggestion !== null && <p class="suggestion">{suggestion}</p>}
          {isInLoop && (
            <p class="result outdated">
              {loop.from === loop.to
                ? "It can stay like this forever: nothing more has to happen."
                : `This can go on forever: the steps from ${loop.from + 1} to ${loop.to} repeat.`}
            </p>
          )}
          {!isPlaying && (
            <Result
              {...{ mood: headline.mood, algorithm, isProved: isProved && at > begun, isBounded }}
              onRaft={tryRaft}
            />
          )}
          {focus !== oneLeads && isBroken && (
            <div class="result two">
              <h3>{`${shown === null ? "It has happened: this violates" : "This is what the bug does: it violates"} “${claimInWords(focus, game.simulation.claims[number]!.kind)}”`}</h3>
              <p>{game.simulation.claims[number]!.words}</p>
            </div>
          )}
          <Glossary snapshot={snapshot} />
        </section>
        <section class="card next" aria-labelledby="next">
          <h2 id="next">What happens next?</h2>
          <AllChoices choices={choices} names={names} hint={hint} onTake={takeMove} />
        </section>
        <Reach
          game={game}
          focus={focus}
          violated={violated}
          report={report}
          isPaused={isPlaying}
          onShow={show}
          onHint={setHint}
          onMore={() => setMaxStates(maxStates * 5)}
        >
          {shown === null && <LongRun run={run} isPaused={isPlaying} onShow={show} />}
        </Reach>
        <section class="card past" aria-labelledby="past">
          <div class="row between">
            <h2 id="past">What happened</h2>
            {places.length - 1 > begun && (
              <button type="button" class="small" onClick={() => set(game.setting)}>
                Start again
              </button>
            )}
          </div>
          <History {...{ trace, names, begun, at }} onGo={go} />
        </section>
      </div>
      <footer class="faint">
        Keys: <kbd>←</kbd> <kbd>→</kbd> back and forward, <kbd>space</kbd> let it run, <kbd>1</kbd> to <kbd>9</kbd>{" "}
        choose. The address of this page holds the whole run: copy it to share it.
      </footer>
    </main>
  );
}
