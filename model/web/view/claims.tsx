/** Shows for each claim about states and steps whether it holds now, and whether a violation can follow. */
import type { ComponentChildren, JSX } from "preact";
import { useState } from "preact/hooks";
import { type Claim, isClaimed } from "../../../spec/claim.ts";
import { circumstances } from "../../checker/index.ts";
import { nameClaim } from "../../output/text/claims.ts";
import { capitalize, counted } from "../../output/text/words.ts";
import type { Way } from "../play/along.ts";
import { type Answers, chooseTone, describeKept, type Tone } from "../play/answers.ts";
import { findIn } from "../play/question.ts";
import { listViolatedIn, type Run } from "../play/run.ts";
import { shortTitleOf } from "../play/words.ts";
import { FromStart } from "./from-start.tsx";
import { useAnswers } from "./use-answers.ts";

interface ClaimsProps {
  readonly run: Run;
  /** Whether nothing is explored from the current state. */
  readonly isPaused: boolean;
  readonly onShow: (way: Way, claim: string) => void;
}

export function Claims({ run, isPaused, onShow }: ClaimsProps): JSX.Element {
  const { setting, simulation, scenario, algorithm } = run.game;
  const [isOpen, setIsOpen] = useState(false);
  const answers = useAnswers("claims", run, { about: "steps", isPaused, isStartPaused: !isOpen });
  const now = listViolatedIn(run);
  const describe = (claim: Claim): { readonly tone: Tone; readonly text: string } => {
    if (now.includes(claim.name)) return { tone: "bad", text: "violated now" };
    const way = findIn(answers.here, claim.name)?.way;
    if (way !== undefined)
      return { tone: "open", text: `holds now, can be violated in ${counted(way.codes.length, "step")}` };
    const needs = simulation.findUnmetNeed(claim);
    if (needs !== undefined) return { tone: "open", text: `not tested, it needs ${needs}` };
    return { tone: chooseTone(answers, claim.name), text: describeKept(answers, claim.name) };
  };
  return (
    <details class="claims" onToggle={({ currentTarget }) => setIsOpen(currentTarget.open)}>
      <summary>
        {`What is claimed of ${shortTitleOf(setting.algorithm)}`}
        <Badge now={now.length} soon={answers.here?.findings.filter(({ way }) => way !== undefined).length ?? 0} />
      </summary>
      <ul>
        {simulation.claims.map((claim) => (
          <ClaimLine
            key={claim.name}
            {...{ claim, onShow, ...describe(claim) }}
            title={nameClaim(claim)}
            answers={now.includes(claim.name) || simulation.findUnmetNeed(claim) !== undefined ? null : answers}
          >
            {claim.words}
            {!isClaimed(claim, circumstances(scenario, algorithm.model)) &&
              " Nobody claims this if such things go wrong."}
          </ClaimLine>
        ))}
      </ul>
    </details>
  );
}

/** How many claims are violated now, or can be. That none is says nothing about later steps, so it has no colour. */
function Badge({ now, soon }: { readonly now: number; readonly soon: number }): JSX.Element {
  if (now > 0) return <span class="badge bad">{`${now} violated now`}</span>;
  return soon > 0 ? (
    <span class="badge warn">{`${soon} can be violated`}</span>
  ) : (
    <span class="badge">all hold now</span>
  );
}

interface ClaimLineProps extends Pick<ClaimsProps, "onShow"> {
  readonly claim: Claim;
  readonly title: string;
  readonly tone: Tone;
  readonly text: string;
  /** `null` if the text says all. */
  readonly answers: Answers | null;
  /** What the claim means. */
  readonly children: ComponentChildren;
}

const signs: Readonly<Record<Tone, string>> = { good: "✓", bad: "✗", open: "" };

/** A claim in a list, with its answers. */
export function ClaimLine({ claim, title, tone, text, answers, onShow, children }: ClaimLineProps): JSX.Element {
  const way = findIn(answers?.here ?? null, claim.name)?.way;
  return (
    <li>
      <span class={`sign ${tone === "open" ? "warn" : tone}`} aria-hidden="true">
        {signs[tone]}
      </span>
      <div>
        <strong>{capitalize(title)}</strong>
        <span class="faint">{`: ${text}`}</span>
        {way !== undefined && way.codes.length > 0 && (
          <button type="button" class="small" onClick={() => onShow(way, claim.name)}>
            Show me
          </button>
        )}
        {answers !== null && <FromStart answers={answers} claim={claim.name} />}
        <p class="faint">{children}</p>
      </div>
    </li>
  );
}
