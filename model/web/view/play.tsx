/** The view in which elections are played. */

import type { JSX } from "preact";
import { useEffect, useMemo, useRef, useState } from "preact/hooks";
import { type Claim, isLiveness } from "../../../spec/claim.ts";
import { choosingBy } from "../../checker/util/random.ts";
import { nameClaim } from "../../output/text/claims.ts";
import { namesIn } from "../../output/text/names.ts";
import { codesOf, type Opened, placesOf } from "../play/address.ts";
import type { Way } from "../play/along.ts";
import { isKept } from "../play/answers.ts";
import { listClaims, refitSetting, type Setting } from "../play/game.ts";
import { type Move, snapshotAt } from "../play/moves.ts";
import { ordinaryMove } from "../play/ordinary.ts";
import { describeTiming } from "../play/premises.ts";
import { findIn } from "../play/question.ts";
import {
  begin,
  beginAtStart,
  choicesIn,
  listViolatedIn,
  ordinaryFrom,
  placeOf,
  type Run,
  snapshotIn,
  take,
  traceIn,
} from "../play/run.ts";
import { tellRun } from "../play/why.ts";
import { findWiring } from "../play/wiring.ts";
import { briefly, type Headline, headlineOf, oneLeads, questionAbout, shortTitleOf } from "../play/words.ts";
import { AllChoices, inOrder } from "./choices.tsx";
import { Claims } from "./claims.tsx";
import { suggestionFor } from "./coach.ts";
import { History } from "./history.tsx";
import { Logs } from "./logs.tsx";
import { LongRun } from "./long-run.tsx";
import { CellCard } from "./map.tsx";
import { Legend } from "./messages.tsx";
import { ExhibitCard } from "./museum.tsx";
import { exhibitOf } from "./museum-data.ts";
import { PlayedCluster } from "./played-cluster.tsx";
import { Prose } from "./prose.tsx";
import { Reach, useReach } from "./reach.tsx";
import { Result } from "./result.tsx";
import { SettingSentence } from "./setting.tsx";
import { Controls, Stage, Tabs } from "./stage.tsx";
import { States } from "./states.tsx";
import { useKeys } from "./use-keys.ts";
import { showStage } from "./use-place.ts";
import { useSearch } from "./use-search.ts";
import type { About } from "./views.ts";

interface PlayProps extends Opened {
  readonly about?: About;
  /** Called when the user moves within the run, or takes a step. `claim` is the one that the screen is about. */
  readonly onRun: (run: Run, claim: string | null) => void;
  /** Called for another run. */
  readonly onOpen: (opened: Opened) => void;
  /** Called with the reason if something cannot be played. */
  readonly onProblem: (problem: string) => void;
}

/** The time for which each step is shown while the run plays, in milliseconds. More steps make it shorter. */
function stepMsFor(steps: number): number {
  return Math.max(220, Math.min(700, 6000 / steps));
}

function prefersStillness(): boolean {
  return matchMedia("(prefers-reduced-motion: reduce)").matches;
}

export function Play({ run, claim, isSought, tour, about, onRun, onOpen, onProblem }: PlayProps): JSX.Element {
  const { game, at, places, begun, loopFrom } = run;
  // A run that is opened at its start is an example, and plays by itself.
  const [isRunning, setIsRunning] = useState(at === 0 && places.length > 1);
  const isLast = at === places.length - 1;
  const isPlaying = isRunning && !isLast;
  const paceMs = useRef(stepMsFor(places.length - at));
  const [hint, setHint] = useState<string | null>(null);
  const [tab, setTab] = useState(0);
  const snapshot = useMemo(() => snapshotIn(run), [placeOf(run)]);
  const choices = choicesIn(run);
  const trace = useMemo(() => traceIn(run), [places]);
  const names = namesIn(trace);
  // With reduced motion, a run that would play by itself is shown at its end.
  useEffect(() => {
    if (isPlaying && prefersStillness()) onRun({ ...run, at: places.length - 1 }, claim);
  }, []);

  useEffect(() => {
    if (!isPlaying) return;
    const next = setTimeout(() => onRun({ ...run, at: at + 1 }, claim), paceMs.current);
    return () => clearTimeout(next);
  }, [isPlaying, run]);

  const asked = listClaims(game).find(({ name }) => name === claim);
  /** The claim of a run that goes on differently. One about infinite runs belongs to its loop. */
  const lasting = asked === undefined || isLiveness(asked) ? null : claim;
  const change = (next: Run): void => {
    setIsRunning(false);
    setHint(null);
    onRun(next, next.places === places ? claim : lasting);
  };
  const takeMove = ({ to }: Pick<Move, "to">): void => change(take(run, to));
  const go = (to: number): void => change({ ...run, at: Math.max(0, Math.min(places.length - 1, to)) });
  /** Plays steps one by one, so that the user can follow them. With reduced motion, goes to the last one at once. */
  const walk = (to: Run, from: number, shown: string | null): void => {
    if (to.at === from) return;
    showStage();
    setHint(null);
    const isAtOnce = prefersStillness();
    paceMs.current = stepMsFor(to.at - from);
    onRun(isAtOnce ? to : { ...to, at: from + 1 }, shown);
    setIsRunning(!isAtOnce);
  };
  const letItRun = (): void => {
    if (isPlaying) setIsRunning(false);
    else if (isLast) walk(take(run, ...ordinaryFrom(run)), at, lasting);
    else setIsRunning(true);
  };
  const ordinary = isLast ? ordinaryMove(choices, placeOf(run), choosingBy(at)) : null;
  const forward = (): void => {
    if (!isLast) go(at + 1);
    else if (ordinary !== null) takeMove(ordinary);
  };
  const show = ({ codes, repeatsFrom }: Way, violated: string): void => {
    const here = codesOf({ game, places: places.slice(0, at + 1) });
    const to = take(run, ...placesOf(game, [...here, ...codes]).slice(at + 1));
    if (repeatsFrom === null) walk(to, at, isEndless(violated) ? null : violated);
    else walk({ ...to, loopFrom: at + repeatsFrom }, at, violated);
  };
  const isEndless = (name: string): boolean => !game.simulation.claims.some((one) => one.name === name);
  const set = (setting: Setting): void => {
    try {
      onOpen({
        run: setting.changes?.["from"] === undefined ? begin(setting) : beginAtStart(setting),
        claim: null,
        problem: null,
      });
    } catch (error) {
      onProblem(error instanceof Error ? error.message : String(error));
    }
  };
  useSearch(game, isSought ? claim : null, onProblem);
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

  const last = at === 0 ? null : briefly(placeOf(run).from!.taken.action, names);
  const { algorithm } = game.setting;
  const shown = exhibitOf(algorithm);
  const focus = shown?.exhibit.claim ?? lasting ?? oneLeads;
  const isOnTour = places === tour?.places;
  const isFree = !isPlaying && !isOnTour && shown === null && focus === oneLeads;
  const answers = useReach(run, focus, isPlaying);
  const focused = game.simulation.claims.find(({ name }) => name === focus)!;
  const isInLoop = loopFrom !== undefined && at >= loopFrom;
  const inLoop = isInLoop && asked !== undefined && isLiveness(asked) ? asked : undefined;
  const isNow = listViolatedIn(run).includes(focus) && (focus !== oneLeads || shown !== null);
  const broken = inLoop ?? (isNow ? focused : undefined);
  const ending = isOnTour && isLast ? tour.ending : undefined;
  const usual = headlineOf(snapshot, names, choices.length > 0, game.algorithm.model.store);
  const headline = ending ?? (broken === undefined ? usual : announceViolation(broken));
  const finding = findIn(answers.here, focus);
  const advice = isInLoop
    ? describeLoop(loopFrom, places.length - 1)
    : isFree
      ? suggestionFor(snapshot, choices, names)
      : null;
  const badges = {
    ...(loopFrom === undefined ? {} : { [loopFrom + 1]: "repeats from here" }),
    ...(isOnTour && tour.marked !== undefined
      ? { [tour.marked]: shown?.isBuggy ? "the bug acts here" : "differs here" }
      : {}),
  };
  const messages = useMemo(() => {
    const states = [trace.initial, ...trace.steps.slice(-200).map(({ after }) => after)];
    return states.flatMap(({ processes }) => processes.flatMap(({ inbox }) => inbox.map(({ message }) => message)));
  }, [trace]);
  const title = about?.view === "map" ? `${shortTitleOf(algorithm)}: ${about.cell.crisis}` : shown?.exhibit.title;
  return (
    <main class="fitted">
      <div class="intro">
        <h1>{title === undefined ? questionAbout(focused) : <Prose text={title} />}</h1>
        {shown?.exhibit.conditions !== undefined && (
          <p class="rule">{`${shortTitleOf(algorithm)}. Conditions: ${shown.exhibit.conditions}.`}</p>
        )}
        {shown === null && <SettingSentence game={game} onChange={set} />}
      </div>
      <div class={`board play ${shown === null ? "" : "exhibit"}`}>
        <Stage headline={headline} announced={last === null ? "" : `Step ${at}: ${last}. `}>
          <PlayedCluster {...{ run, names }} onTake={takeMove} />
          <Legend messages={messages} isInRing={findWiring(game.algorithm, []).shape === "ring"} />
          <Logs snapshot={snapshot} />
          <p class={`caption ${advice === null ? "" : "advice"}`}>
            {advice ?? (last === null ? "The beginning" : `Step ${at}: ${last}`)}
          </p>
          <Controls
            toggle={isPlaying ? "Stop time" : "Let it run"}
            onToggle={letItRun}
            onBack={at === 0 ? null : () => go(at - 1)}
            onForward={isLast && ordinary === null ? null : forward}
          >
            {isLast ? (
              <button type="button" onClick={() => (isOnTour ? go(0) : set(game.setting))}>
                Start again
              </button>
            ) : (
              <button type="button" onClick={() => go(places.length - 1)}>
                To the end
              </button>
            )}
          </Controls>
        </Stage>
        <div class="column">
          {!isPlaying && (
            <Result
              {...{ ending, algorithm }}
              tell={() => tellRun(trace, at)}
              mood={shown === null && focus === oneLeads ? usual.mood : null}
              isProved={isKept(finding) && at > begun}
              isBounded={finding?.verdict === "holds within bounds"}
              onRaft={
                isOnTour || game.algorithm.family === "raft"
                  ? null
                  : () => set(refitSetting(game.setting, "raft", game.setting.nodes))
              }
            />
          )}
          {about?.view === "map" && <CellCard {...about} />}
          {shown !== null && <ExhibitCard {...shown} isExplained={ending !== undefined && shown.isBuggy} />}
          <section class="card questions" aria-labelledby="reach">
            <h2 id="reach" class="unseen">
              What can still go wrong
            </h2>
            <Reach {...{ run, focus, answers }} isPaused={isPlaying} onShow={show} onHint={setHint} />
            {shown === null && (
              <>
                <Claims run={run} isPaused={isPlaying || answers.here?.isDone !== true} onShow={show} />
                <LongRun run={run} isPaused={isPlaying} onShow={show} />
              </>
            )}
          </section>
          <section class="card next" aria-labelledby="next">
            <h2 id="next">What happens next?</h2>
            <p class="last-step" aria-hidden="true">
              {last !== null && `Step ${at}: ${last}. `}
              <strong>{headline.title}</strong>
            </p>
            <AllChoices {...{ choices, names, hint }} timing={describeTiming(game.scenario)} onTake={takeMove} />
          </section>
        </div>
        <section class="card past" aria-label="The past and the states">
          <Tabs titles={["What happened", "States"]} chosen={tab} onChoose={setTab} />
          {tab === 0 ? (
            <History {...{ trace, names, begun, at, badges }} onGo={go} />
          ) : (
            <States {...{ snapshot, names }} before={snapshotAt(game.simulation, places[Math.max(0, at - 1)]!)} />
          )}
        </section>
      </div>
    </main>
  );
}

function announceViolation(claim: Claim): Headline {
  return {
    mood: "two",
    title: `It has happened: this violates “${nameClaim(claim)}”.`,
    text: `The claim: ${claim.words}`,
  };
}

function describeLoop(from: number, to: number): string {
  if (from === to) return "It can stay like this forever: nothing more has to happen.";
  return `This can go on forever: the steps from ${from + 1} to ${to} repeat.`;
}
