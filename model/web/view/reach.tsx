/** Answers whether the claim that the screen is about can be violated. */
import type { JSX } from "preact";
import { nameClaim } from "../../output/text/claims.ts";
import type { Way } from "../play/along.ts";
import { answerFromHere, chooseTone, holdsAlways, isKept, isLuck } from "../play/answers.ts";
import { describeFaults } from "../play/premises.ts";
import { findIn } from "../play/question.ts";
import { listViolatedIn, type Run } from "../play/run.ts";
import { oneLeads, toldApart } from "../play/words.ts";
import { FromStart } from "./from-start.tsx";
import { type GrowingAnswers, useAnswers } from "./use-answers.ts";

/** Asks the questions that {@link Reach} answers. Few claims are decided much sooner than all. */
export function useReach(run: Run, focus: string, isPaused: boolean): GrowingAnswers {
  const claims = focus === oneLeads ? [oneLeads, toldApart] : [focus];
  return useAnswers("reach", run, { about: "steps", claims, isPaused, isStartPaused: false });
}

interface ReachProps {
  readonly run: Run;
  /** The name of the claim. */
  readonly focus: string;
  readonly answers: GrowingAnswers;
  /** Whether the run is playing. Then nothing is explored from its state. */
  readonly isPaused: boolean;
  readonly onShow: (way: Way, claim: string) => void;
  readonly onHint?: (code: string) => void;
}

export function Reach(props: ReachProps): JSX.Element {
  const { run, focus, answers } = props;
  const focused = run.game.simulation.claims.find(({ name }) => name === focus)!;
  const asksApart = focus === oneLeads && isApartOpen(run, answers);
  const isUndecided = (claim: string): boolean =>
    chooseTone(answers, claim) === "open" &&
    [answers.here, answers.start].some((report) => findIn(report, claim)?.verdict === "undecided");
  return (
    <div class="reach">
      <Answer
        {...props}
        claim={focus}
        question={focus === oneLeads ? "Can two lead at once?" : `Can “${nameClaim(focused)}” be violated?`}
      />
      {asksApart && <Answer {...props} claim={toldApart} question="Can that be a split brain, in one epoch?" />}
      {asksApart && chooseTone(answers, toldApart) === "good" && (
        <p class="faint">
          {holdsAlways(answers, toldApart) ? "So" : "In the runs that were explored,"} writes are safe if each leader
          writes its epoch to your data before its first read, and your data refuses lower epochs.
        </p>
      )}
      {(isUndecided(focus) || (asksApart && isUndecided(toldApart))) && (
        <button type="button" onClick={answers.lookFurther}>
          Look further
        </button>
      )}
    </div>
  );
}

/** Whether two can lead, and the question about their epochs may have another answer. */
function isApartOpen(run: Run, { here, start }: GrowingAnswers): boolean {
  const now = listViolatedIn(run);
  if (!run.game.simulation.claims.some(({ name }) => name === toldApart) || now.includes(toldApart)) return false;
  const canTwoLead = now.includes(oneLeads) || findIn(here, oneLeads)?.verdict === "violated";
  const report = canTwoLead ? here : start;
  const [two, split] = [findIn(report, oneLeads), findIn(report, toldApart)];
  if (!canTwoLead && two?.verdict !== "violated") return false;
  // Without epochs, the same run violates both claims.
  return split?.verdict !== "violated" || split.way?.codes.length !== two?.way?.codes.length;
}

function Answer(props: ReachProps & { readonly claim: string; readonly question: string }): JSX.Element {
  const { run, claim, question, answers, isPaused, onShow, onHint } = props;
  const isNow = listViolatedIn(run).includes(claim);
  const way = findIn(answers.here, claim)?.way;
  const isWaiting = isPaused && answers.here === null;
  const text = isWaiting ? "The answer comes when the run stops." : answerFromHere(answers, claim);
  return (
    <>
      <h3>{question}</h3>
      <p class={`answer ${isNow ? "bad" : chooseTone(answers, claim)}`}>{isNow ? "Yes: it has happened." : text}</p>
      {!isNow && !isWaiting && <FromStart {...{ answers, claim }} wording={["yes", "no"]} />}
      {!isNow && !isWaiting && isKept(findIn(answers.start, claim)) && <Amount {...{ run, answers, claim }} />}
      {!isNow && way !== undefined && way.codes.length > 0 && (
        <div class="row">
          {onHint !== undefined && (
            <button type="button" class="compact" onClick={() => onHint(way.codes[0]!)}>
              Give me a hint
            </button>
          )}
          <button type="button" class="compact" onClick={() => onShow(way, claim)}>
            Show me
          </button>
        </div>
      )}
    </>
  );
}

/** A no covers only the amounts of the faults that the game has. */
function Amount({
  run,
  answers,
  claim,
}: Pick<ReachProps, "run" | "answers"> & { readonly claim: string }): JSX.Element | null {
  const luck = isLuck(answers, claim)
    ? " The algorithm does not promise this here: further faults of this kind may break it."
    : "";
  const text = `${describeFaults(run.game)}${luck}`;
  return text === "" ? null : <p class="faint">{text}</p>;
}
