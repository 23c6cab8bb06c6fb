/** Asks about some claims twice: from the current state on, and from the start. */
import { useState } from "preact/hooks";
import { codesOf } from "../play/address.ts";
import type { Answers } from "../play/answers.ts";
import type { Setting } from "../play/game.ts";
import type { Question } from "../play/question.ts";
import { addRecorded, listRecorded } from "../play/recorded.ts";
import type { Run } from "../play/run.ts";
import { useLookahead } from "./use-lookahead.ts";
import { crisisMap } from "./views.ts";

/** The most states of each search, until the user asks for more. It is the default of `matrix`. */
const firstLimit = 100_000;

/** The same from the start of an exhibit. It is high enough to check the corrected reducers completely. */
const exhibitLimit = 500_000;

interface Asking extends Pick<Question, "about" | "claims"> {
  /** Whether the question from the current state waits. */
  readonly isPaused: boolean;
  /** Whether the one from the start does. */
  readonly isStartPaused: boolean;
}

/** Answers that can be improved. */
export interface GrowingAnswers extends Answers {
  /** Asks again with a higher limit. */
  readonly lookFurther: () => void;
}

/** @param asker - names the part of the page that shows the answers */
export function useAnswers(asker: string, run: Run, { isPaused, isStartPaused, ...asked }: Asking): GrowingAnswers {
  const { game, places, at } = run;
  const { setting } = game;
  const [factor, setFactor] = useState(1);
  const codes = codesOf({ game, places: places.slice(0, at + 1) });
  const here = useLookahead(asker, { ...asked, setting, codes, maxStates: factor * firstLimit }, isPaused);
  const fromStart = leaveMoment(setting);
  const maxStates = factor * (game.algorithm.isExhibit === true ? exhibitLimit : firstLimit);
  const question = { ...asked, setting: fromStart, codes: null, maxStates };
  const start = useLookahead(`${asker} from the start`, question, isStartPaused);
  return {
    here,
    start: addRecorded(start, listRecorded(crisisMap, fromStart)),
    isReached: setting.changes?.["from"] === undefined,
    lookFurther: () => setFactor(5 * factor),
  };
}

/** The setting with the algorithm's own initial states, in place of a moment of Watch. */
function leaveMoment(setting: Setting): Setting {
  const { from: _, ...changes } = setting.changes ?? {};
  return { ...setting, changes };
}
