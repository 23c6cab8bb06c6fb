/** Shows whether one process always leads again in infinite runs. */
import type { JSX } from "preact";
import { useState } from "preact/hooks";
import { counted } from "../../output/text/words.ts";
import type { Way } from "../play/along.ts";
import { chooseTone, describeKept } from "../play/answers.ts";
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
  const answers = useAnswers("runs", run, { about: "runs", isPaused: isPaused || isHidden, isStartPaused: isHidden });
  const problem = answers.here?.problem;
  const note =
    problem === undefined
      ? "“One” means exactly one, and only fair runs count."
      : `This could not be explored: ${problem}`;
  return (
    <details class="claims" open={isOpen} onToggle={({ currentTarget }) => setIsOpen(currentTarget.open)}>
      <summary>Is there always a leader again?</summary>
      <ul>
        {endlessClaims(game.setting).map((claim) => {
          const isDecided = isAsked && isAboutWhatFollows(claim);
          const way = findIn(answers.here, claim.name)?.way;
          const text = way === undefined ? describeKept(answers, claim.name) : describeViolation(way);
          return (
            <ClaimLine
              key={claim.name}
              {...{ claim, onShow }}
              tone={chooseTone(answers, claim.name)}
              text={isDecided ? text : "not decided on this page"}
              answers={isDecided ? answers : null}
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
