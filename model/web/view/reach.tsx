/** Shows for each claim whether it holds now, and whether a violation can follow. */
import type { ComponentChildren, JSX } from "preact";
import { type Claim, isClaimed } from "../../../spec/claim.ts";
import { circumstances } from "../../checker/index.ts";
import { nameClaim } from "../../output/text/claims.ts";
import { capitalize, counted, grouped, listed } from "../../output/text/words.ts";
import type { Way } from "../play/along.ts";
import type { Game } from "../play/game.ts";
import type { Report } from "../play/lookahead.ts";
import { oneLeads, shortTitleOf } from "../play/words.ts";

interface ReachProps {
  readonly game: Game;
  /** The claim that is shown first. */
  readonly focus: string;
  /** The claims that are violated now, as bits. */
  readonly violated: number;
  readonly report: Report | null;
  /** Whether the run is playing. Then nothing is explored. */
  readonly isPaused: boolean;
  readonly onShow: (way: Way, claim: string) => void;
  readonly onHint?: (code: string) => void;
  readonly onMore: () => void;
  /** The content below the claims. */
  readonly children?: ComponentChildren;
}

const toldApart = "epochs tell leaders apart";

export function Reach(props: ReachProps): JSX.Element {
  const { game, focus, violated, report, onMore } = props;
  const { claims } = game.simulation;
  const isNow = (name: string): boolean => (violated & (1 << claims.findIndex((claim) => claim.name === name))) !== 0;
  const found = report?.found.find(({ claim }) => claim === focus);
  const apart = report?.found.find(({ claim }) => claim === toldApart);
  const { mood, answer, all } = answerTo(report, isNow(focus), found);
  const text = report === null && props.isPaused && !isNow(focus) ? "The answer comes when the run stops." : answer;
  const isHarmless =
    focus === oneLeads && (found !== undefined || isNow(oneLeads)) && apart === undefined && !isNow(toldApart);
  return (
    <div class="reach">
      <h3>{focus === oneLeads ? "Can two lead at once?" : "Can it still be violated?"}</h3>
      <p class={`answer ${mood}`}>{text}</p>
      {all !== undefined && <p class="faint">{all}</p>}
      {isHarmless && report?.end !== null && (
        <p class="faint">
          {report?.end === "all" && Object.keys(report.bounds).length === 0
            ? "But never"
            : "But in the explored states, never"}{" "}
          in the same epoch. So writes are safe if each leader writes its epoch to your data before its first read, and
          your data refuses lower epochs.
        </p>
      )}
      {found !== undefined && !isNow(focus) && <Ways way={found} {...props} />}
      {report?.end === "limit" && report.problem === undefined && found === undefined && (
        <button type="button" onClick={onMore}>
          Look further
        </button>
      )}
      <details class="claims">
        <summary>
          {`What is claimed of ${shortTitleOf(game.setting.algorithm)}`}
          <Summary {...props} />
        </summary>
        <ul>
          {claims.map((claim) => (
            <ClaimLine key={claim.name} claim={claim} isNow={isNow(claim.name)} {...props} />
          ))}
        </ul>
      </details>
      {props.children}
    </div>
  );
}

/** The answer whether a claim can be violated. */
function answerTo(
  report: Report | null,
  isNow: boolean,
  found: Way | undefined,
): { readonly mood: "bad" | "good" | "open"; readonly answer: string; readonly all?: string } {
  if (isNow) return { mood: "bad", answer: "Yes: it has happened." };
  if (found !== undefined && found.repeatsFrom !== null)
    return { mood: "bad", answer: "Yes: from here it can go on forever like that." };
  if (found !== undefined) return { mood: "bad", answer: `Yes, in ${counted(found.codes.length, "step")} from here.` };
  if (report === null) return { mood: "open", answer: "Looking…" };
  const { states, depth, end, bounds, problem } = report;
  if (problem !== undefined) return { mood: "open", answer: `This could not be explored: ${problem}` };
  if (end === null)
    return { mood: "open", answer: `Not within the next ${depth} steps. Still looking: ${grouped(states)} states.` };
  if (end === "limit")
    return {
      mood: "open",
      answer: `Not within the next ${depth - 1} steps: ${grouped(states)} states were explored.`,
    };
  const limits = listBounds(bounds);
  const how =
    limits.length === 0
      ? "No. Whatever happens next, it cannot."
      : `No, whatever happens next, up to ${listed(limits)}.`;
  const all =
    states === 1
      ? "Nothing else can follow."
      : `All ${grouped(states)} states that can follow${limits.length === 0 ? "" : " within these bounds"} were explored.`;
  return { mood: "good", answer: how, all };
}

/** Bounds in words, such as `term 3`. */
export function listBounds(bounds: Report["bounds"]): readonly string[] {
  return Object.entries(bounds).map(([name, most]) => {
    return name === "inflight" ? `${counted(most, "message")} on their way` : `${name} ${most}`;
  });
}

function Ways({ way, focus, onShow, onHint }: ReachProps & { readonly way: Way }): JSX.Element {
  return (
    <div class="row">
      {onHint !== undefined && (
        <button type="button" class="compact" onClick={() => onHint(way.codes[0]!)}>
          Give me a hint
        </button>
      )}
      <button type="button" class="compact" onClick={() => onShow(way, focus)}>
        Show me
      </button>
    </div>
  );
}

function Summary({ violated, report, game }: ReachProps): JSX.Element {
  const now = game.simulation.claims.filter((_, i) => (violated & (1 << i)) !== 0).length;
  const soon = (report?.found.length ?? 0) - now;
  const text = now > 0 ? `${now} violated now` : soon > 0 ? `${soon} can be violated` : "all hold now";
  return <span class={`badge ${now > 0 ? "bad" : soon > 0 ? "warn" : "good"}`}>{text}</span>;
}

function ClaimLine({
  claim,
  isNow,
  game,
  report,
  onShow,
}: ReachProps & { readonly claim: Claim; readonly isNow: boolean }): JSX.Element {
  const found = report?.found.find((one) => one.claim === claim.name);
  const isOurs = isClaimed(claim, circumstances(game.scenario, game.algorithm.model));
  const isSafe = report?.end === "all";
  const needs = isNow || found !== undefined ? undefined : game.simulation.findUnmetNeed(claim);
  const state = isNow
    ? "violated now"
    : found !== undefined
      ? `holds now, can be violated in ${counted(found.codes.length, "step")}`
      : needs !== undefined
        ? `not tested, it needs ${needs}`
        : isSafe
          ? `holds, whatever happens next${Object.keys(report.bounds).length > 0 ? " within the bounds" : ""}`
          : "holds now";
  const sign = isNow ? "✗" : found === undefined && needs === undefined ? "✓" : "";
  return (
    <li>
      <span
        class={`sign ${isNow ? "bad" : found !== undefined || needs !== undefined ? "warn" : "good"}`}
        aria-hidden="true"
      >
        {sign}
      </span>
      <div>
        <strong>{capitalize(nameClaim(claim))}</strong>
        <span class="faint">{`: ${state}`}</span>
        {found !== undefined && !isNow && (
          <button type="button" class="small" onClick={() => onShow(found, claim.name)}>
            Show me
          </button>
        )}
        <p class="faint">
          {claim.words}
          {!isOurs && " Nobody claims this if such things go wrong."}
        </p>
      </div>
    </li>
  );
}
