/** Asks the checker what can follow a moment of a running cluster. */
import type { JSX } from "preact";
import { useMemo } from "preact/hooks";
import { nameClaim } from "../../output/text/claims.ts";
import { listed } from "../../output/text/words.ts";
import { codesOf, type Opened, placesOf } from "../play/address.ts";
import type { Way } from "../play/along.ts";
import { algorithms, needsThePast } from "../play/game.ts";
import { beginAtStart } from "../play/run.ts";
import { oneLeads } from "../play/words.ts";
import type { Moment, Rules } from "../watch/cluster.ts";
import { describePremises, makeSetting } from "../watch/question.ts";
import { Claims } from "./claims.tsx";
import { LongRun } from "./long-run.tsx";
import { Reach, useReach } from "./reach.tsx";
import { FaultOptions } from "./setting.tsx";

interface AskProps {
  readonly rules: Rules;
  readonly moment: Moment;
  /** What else may go wrong; `null` until the user asks. */
  readonly fault: string | null;
  readonly onAsk: (fault: string) => void;
  readonly onShow: (opened: Opened) => void;
}

export function Ask({ fault, onAsk, ...rest }: AskProps): JSX.Element {
  return (
    <section class={`card ask ${fault === null ? "" : "asked"}`} aria-labelledby="ask">
      <div class="row between">
        <h2 id="ask">Can it still go wrong?</h2>
        <button type="button" aria-disabled={fault !== null} onClick={() => onAsk(fault ?? "calm")}>
          Stop and ask
        </button>
      </div>
      {fault !== null && (
        <>
          <p class="setting">
            <label>
              Further faults:{" "}
              <select value={fault} onChange={({ currentTarget }) => onAsk(currentTarget.value)}>
                <FaultOptions algorithm={rest.rules.algorithm} without="missing-link" />
              </select>
            </label>
          </p>
          <Answer fault={fault} {...rest} />
        </>
      )}
    </section>
  );
}

function Answer({ rules, moment, fault, onShow }: Omit<AskProps, "onAsk"> & { readonly fault: string }): JSX.Element {
  const run = useMemo(() => beginAtStart(makeSetting(rules, moment, fault)), [moment, fault]);
  const { game } = run;
  const answers = useReach(run, oneLeads, false);
  const show = ({ codes, repeatsFrom }: Way, claim: string): void => {
    const places = placesOf(game, [...codesOf(run), ...codes]);
    onShow({ run: { ...run, places, loopFrom: repeatsFrom ?? undefined }, claim, problem: null });
  };
  const leftOut = algorithms[rules.algorithm]!.model.claims.filter(
    (claim) => claim.kind !== "sometimes" && needsThePast(claim),
  );
  return (
    <>
      <Reach {...{ run, answers }} focus={oneLeads} isPaused={false} onShow={show} />
      <Claims run={run} isPaused={answers.here?.isDone !== true} onShow={show} />
      <LongRun run={run} isPaused={false} onShow={show} isOpenAtFirst />
      <h3>What is explored</h3>
      <p class="faint">
        {`${describePremises(rules, moment, game)} Earlier leaders are not remembered.`}
        {leftOut.length > 0 &&
          ` Left out, because they need the past: ${listed(leftOut.map((claim) => `“${nameClaim(claim)}”`))}.`}
      </p>
    </>
  );
}
