// @module-tag long
/** Play asks its own questions, so its colours are compared with each recorded cell of the algorithms that are quick. */
import { describe, expect, test } from "vitest";
import { steppingDownClaims } from "../../catalogue/leaders.ts";
import { pinned, pinnedRecoveries, pinnedRequests } from "../../catalogue/pins.ts";
import { recoveryClaims } from "../../catalogue/recoveries.ts";
import { mapOf } from "../../matrix/map.ts";
import { type Answers, chooseTone, findWorst } from "../play/answers.ts";
import { fitSetting, type Setting } from "../play/game.ts";
import { lookAhead } from "../play/lookahead.ts";
import { findIn, type Topic } from "../play/question.ts";
import { oneLeads } from "../play/words.ts";

const map = mapOf(pinned, pinnedRecoveries, pinnedRequests);

/** The answers at the start, without what the map has recorded. */
function ask(setting: Setting, about: Topic, claims: readonly string[]): Answers {
  const start = [...lookAhead({ setting, about, claims, codes: null, maxStates: 20_000 })].at(-1)!;
  return { here: start, start, isReached: true };
}

function isRecoveryGood(setting: Setting): boolean {
  const [recoveries, refusals] = [recoveryClaims(), steppingDownClaims(3)];
  const listNames = (claims: typeof refusals): readonly string[] => claims.map(({ name }) => name);
  const ofRecoveries = ask(setting, "runs", listNames(recoveries));
  if (recoveries.some(({ name }) => chooseTone(ofRecoveries, name) !== "good")) return false;
  const ofRefusals = ask(setting, "refusals", listNames(refusals));
  const { name } = findWorst(ofRefusals, refusals);
  // Without epochs, nobody is refused.
  return chooseTone(ofRefusals, name) === "good" || findIn(ofRefusals.start, name)?.notTested !== undefined;
}

describe.each(["bully", "chang-roberts", "stoller", "token-ring"])("In the row of %s, Play is green", (algorithm) => {
  // Play does not ask about recovery on a network that repeats messages.
  const cells = Object.entries(map[algorithm]!).filter(([fault]) => fault !== "duplicated-message");

  test("for one leader only where the map is", () => {
    const green = cells.filter(([fault]) => {
      return chooseTone(ask(fitSetting(algorithm, [fault], 3), "steps", [oneLeads]), oneLeads) === "good";
    });
    const marks = green.map(([, { marks }]) => `${marks[0].word}, promised: ${marks[0].isPromised}`);
    expect(new Set(marks)).toEqual(new Set(["one, promised: true"]));
  });

  test("for recovery only where the map is", () => {
    const green = cells.filter(([fault]) => isRecoveryGood(fitSetting(algorithm, [fault], 3)));
    expect(new Set(green.map(([, { recovery }]) => recovery))).toEqual(new Set(["recovers"]));
  });
});
