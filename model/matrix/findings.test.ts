import { expect, test } from "vitest";
import { catalogue } from "../catalogue/index.ts";
import { finish } from "../checker/explore/explore.ts";
import { foundIn, safetyOf, searchedSafetyOf } from "./cell-result.ts";
import { decideEntry } from "./findings.ts";

const limits = { signal: { aborted: false }, memory: () => 0 };

test.each(["raft, partition", "paxos, partition", "paxos, paused process"])(
  "the search for recovery can lift the bounds of fenced, which otherwise only the proof does: %s",
  { tags: "long" },
  (id) => {
    const entry = catalogue.find((one) => one.id === id)!;
    const bounded = [false, true].map((liftsBounds) => {
      const question = {
        safety: true,
        recovery: true,
        isBrief: true,
        isTimed: false,
        triesRequests: false,
        liftsBounds,
      };
      const answer = finish(decideEntry(entry, question, limits));
      const [cell] = foundIn([{ entry, answer }]);
      expect(safetyOf(cell!)).toMatchObject({ word: "fenced", isWithinBounds: false });
      return searchedSafetyOf(cell!).isWithinBounds;
    });
    expect(bounded).toEqual([true, false]);
  },
);
