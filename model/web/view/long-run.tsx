/** Shows for the current state whether one process always leads again in infinite runs. */
import type { JSX } from "preact";
import { useState } from "preact/hooks";
import type { LivenessClaim } from "../../../spec/claim.ts";
import { canonical } from "../../checker/index.ts";
import { nameClaim } from "../../output/text/claims.ts";
import { capitalize, counted, listed } from "../../output/text/words.ts";
import type { Way } from "../play/along.ts";
import { isAboutWhatFollows } from "../play/endless.ts";
import { endlessClaims, type Game } from "../play/game.ts";
import type { EndlessFinding, Report } from "../play/lookahead.ts";
import type { Run } from "../play/run.ts";
import { commandFor } from "./command.ts";
import { listBounds } from "./reach.tsx";
import { useLookahead } from "./use-lookahead.ts";
import { crisisMap } from "./views.ts";

interface LongRunProps {
  readonly run: Run;
  readonly isPaused: boolean;
  /** Plays a run whose last part can repeat. */
  readonly onShow: (way: Way, claim: string) => void;
  readonly isOpenAtFirst?: boolean;
}

/** The most states that are explored. This question needs all states that can follow, with all steps between them. */
const mostStates = 100_000;

export function LongRun({ run, isPaused, onShow, isOpenAtFirst = false }: LongRunProps): JSX.Element {
  const { game } = run;
  const [isOpen, setIsOpen] = useState(isOpenAtFirst);
  // This network can repeat a message forever, and then no recovery is permanent.
  const isAsked = game.scenario.network !== "duplicating";
  const report = useLookahead(run, isPaused || !isOpen || !isAsked, mostStates, "runs");
  const isLooking = isAsked && (report === null || report.end === null);
  return (
    <details class="claims" open={isOpen} onToggle={({ currentTarget }) => setIsOpen(currentTarget.open)}>
      <summary>Is there always a leader again?</summary>
      <ul>
        {endlessClaims(game.setting).map((claim) => {
          const finding = isLooking ? undefined : report?.endless?.find((one) => one.claim === claim.name);
          const { sign, mood, text } = isLooking && isAboutWhatFollows(claim) ? looking : outcomeOf(finding);
          const way = finding?.run;
          return (
            <li key={claim.name}>
              <span class={`sign ${mood}`} aria-hidden="true">
                {sign}
              </span>
              <div>
                <strong>{capitalize(nameClaim(claim))}</strong>
                <span class="faint">{`: ${text}`}</span>
                {way !== undefined && way.codes.length > 0 && (
                  <button type="button" class="small" onClick={() => onShow(way, claim.name)}>
                    Show me
                  </button>
                )}
                {!isOpenAtFirst && (
                  <p class="faint">
                    {claim.words}
                    {text.startsWith("undecided") && inMatrix(game, claim)}
                  </p>
                )}
              </div>
            </li>
          );
        })}
      </ul>
      <p class="faint">
        {isAsked ? describeSearch(report) : "This network can repeat old messages forever, so nothing is decided."}
      </p>
      {game.setting.changes?.["from"] === undefined && (
        <>
          <p class="faint">To check it from the initial state:</p>
          <pre class="command">{commandFor(game, "--recovers")}</pre>
        </>
      )}
    </details>
  );
}

function describeSearch(report: Report | null): string {
  if (report?.problem !== undefined) return `This could not be explored: ${report.problem}`;
  const states = counted(report?.states ?? 0, "state");
  if (report === null || report.end === null) return `Looking at what can follow: ${states}.`;
  const bounds = listBounds(report.bounds);
  const how = report.end === "limit" ? ", which is the limit" : bounds.length > 0 ? `, up to ${listed(bounds)}` : "";
  return `Explored for this: ${states}${how}. “One” means exactly one, and only fair runs count.`;
}

interface Outcome {
  readonly sign: string;
  readonly mood: "good" | "bad" | "warn";
  readonly text: string;
}

const looking: Outcome = { sign: "", mood: "warn", text: "not known yet" };

function outcomeOf(finding: EndlessFinding | undefined): Outcome {
  const { verdict = "undecided", isAlmostSure = false, run } = finding ?? {};
  if (verdict === "holds") {
    const text = isAlmostSure ? "holds with probability 1: timers are random" : "holds, whatever happens next";
    return { sign: "✓", mood: "good", text };
  }
  if (verdict === "holds within bounds") return { sign: "✓", mood: "good", text: "holds within bounds" };
  if (verdict === "undecided") return { sign: "", mood: "warn", text: "undecided from here" };
  const steps = run?.codes.length ?? 0;
  const from = run?.repeatsFrom ?? null;
  const after = (count: number): string => (count === 0 ? "from here on" : `after ${counted(count, "step")}`);
  const text =
    from === null
      ? `violated: it ${steps === 0 ? "is" : "can be"} impossible ${after(steps)}`
      : from === steps
        ? `violated: a deadlock is possible ${after(steps)}`
        : `violated: a loop of ${counted(steps - from, "step")} can go on forever ${after(from)}`;
  return { sign: "✗", mood: "bad", text };
}

/** The result of the crisis matrix for a claim, if the matrix has this fault. */
function inMatrix({ setting }: Game, { name }: LivenessClaim): string {
  const { algorithm, faults, nodes, changes } = setting;
  const cell = faults.length === 1 ? crisisMap[algorithm]?.[faults[0]!] : undefined;
  const verdict = cell?.recovers[name];
  if (verdict === undefined || nodes !== 3 || canonical(changes ?? {}) !== canonical(cell?.changes)) return "";
  return ` The crisis matrix checks it from the initial state: ${verdict}.`;
}
