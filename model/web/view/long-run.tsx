/** Shows whether one process always leads again in infinite runs. */
import type { JSX } from "preact";
import { useState } from "preact/hooks";
import { isSteppingDown } from "../../catalogue/leaders.ts";
import { nameClaim } from "../../output/text/claims.ts";
import { counted } from "../../output/text/words.ts";
import type { Way } from "../play/along.ts";
import { chooseTone, describeKept, findWorst } from "../play/answers.ts";
import { endlessClaims, isAboutWhatFollows } from "../play/game.ts";
import { findIn } from "../play/question.ts";
import type { Run } from "../play/run.ts";
import { ClaimLine } from "./claims.tsx";
import { commandFor } from "./command.ts";
import { useAnswers } from "./use-answers.ts";

interface LongRunProps {
  readonly run: Run;
  readonly isPaused: boolean;
  /** Plays a run whose last part can repeat. */
  readonly onShow: (way: Way, claim: string) => void;
  readonly isOpenAtFirst?: boolean;
}

export function LongRun({ run, isPaused, onShow, isOpenAtFirst = false }: LongRunProps): JSX.Element {
  const { game } = run;
  const [isOpen, setIsOpen] = useState(isOpenAtFirst);
  // This network can repeat a message forever, and then no recovery is permanent.
  const isAsked = game.scenario.network !== "duplicating";
  const isHidden = !isOpen || !isAsked;
  const claims = endlessClaims(game.setting);
  const refusals = claims.filter(({ name }) => isSteppingDown(name));
  const others = claims.filter(({ name }) => !isSteppingDown(name));
  const answers = useAnswers("runs", run, { about: "runs", isPaused: isPaused || isHidden, isStartPaused: isHidden });
  // A moment of Watch does not know which epochs have had a leader.
  const hasPast = answers.isReached;
  const ofRefusals = useAnswers("refusals", run, {
    about: "refusals",
    isPaused: isPaused || isHidden || !hasPast,
    isStartPaused: isHidden,
  });
  const refusal = findWorst(ofRefusals, refusals);
  const lines = [...others.map((claim) => [claim, answers] as const), [refusal, ofRefusals] as const];
  const problem = answers.here?.problem;
  const note =
    problem === undefined
      ? "“One” means exactly one, and only fair runs count."
      : `This could not be explored: ${problem}`;
  return (
    <details class="claims" open={isOpen} onToggle={({ currentTarget }) => setIsOpen(currentTarget.open)}>
      <summary>Is there always a leader again?</summary>
      <ul>
        {lines.map(([claim, found]) => {
          const isDecided = isAsked && isAboutWhatFollows(claim);
          const way = findIn(found.here, claim.name)?.way;
          const kept = found === answers || hasPast ? describeKept(found, claim.name) : "it needs the past";
          const text = way === undefined ? kept : describeViolation(way);
          return (
            <ClaimLine
              key={claim.name}
              {...{ claim, onShow }}
              title={claim === refusal ? "no refused leader stays" : nameClaim(claim)}
              tone={chooseTone(found, claim.name)}
              text={isDecided ? text : "not decided on this page"}
              answers={isDecided ? found : null}
            >
              {!isOpenAtFirst && claim.words}
            </ClaimLine>
          );
        })}
      </ul>
      <p class="faint">{isAsked ? note : "This network can repeat old messages forever, so nothing is decided."}</p>
      {answers.isReached && (
        <>
          <p class="faint">The command searches further:</p>
          <pre class="command">{commandFor(game, "--recovers")}</pre>
        </>
      )}
    </details>
  );
}

function describeViolation({ codes, repeatsFrom: from }: Way): string {
  const steps = codes.length;
  const after = (count: number): string => (count === 0 ? "from here on" : `after ${counted(count, "step")}`);
  if (from === null) return `violated: it ${steps === 0 ? "is" : "can be"} impossible ${after(steps)}`;
  if (from === steps) return `violated: a deadlock is possible ${after(steps)}`;
  return `violated: a loop of ${counted(steps - from, "step")} can go on forever ${after(from)}`;
}
