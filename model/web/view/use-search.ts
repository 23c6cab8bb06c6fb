/** Searches for the counterexample that an address asks for. */
import { useEffect } from "preact/hooks";
import { writeClaimOption } from "../../output/text/claim-names.ts";
import { nameAmong } from "../../output/text/claims.ts";
import { answerFromStart } from "../play/answers.ts";
import { type Game, listClaims } from "../play/game.ts";
import { findIn } from "../play/question.ts";
import { commandFor } from "./command.ts";
import { useLookahead } from "./use-lookahead.ts";

/** The most states of each search. The user came to see this run. */
const maxStates = 1_000_000;

/**
 * Opens the counterexample in place of the current address, or calls `onMissing` with a message.
 *
 * @param claim - `null` if nothing is sought
 */
export function useSearch(game: Game, claim: string | null, onMissing: (message: string) => void): void {
  const { setting, simulation } = game;
  const about = simulation.claims.some(({ name }) => name === claim) ? "steps" : "runs";
  const claims = claim === null ? [] : [claim];
  const report = useLookahead("search", { setting, codes: null, maxStates, about, claims }, claim === null);
  useEffect(() => {
    if (claim === null || report?.isDone !== true) return;
    const address = findIn(report, claim)?.address;
    if (address !== undefined) {
      location.replace(`#${encodeURI(address)}`);
      return;
    }
    const all = listClaims(game);
    const answer = answerFromStart({ here: null, start: report, isReached: false }, claim, ["violated", "holds"]);
    const command = commandFor(game, writeClaimOption(claim, all));
    onMissing(`No counterexample to “${nameAmong(claim, all)}” was found. ${answer} To check it: ${command}`);
  }, [claim, report?.isDone]);
}
