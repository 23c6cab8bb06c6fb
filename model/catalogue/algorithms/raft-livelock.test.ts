/**
 * Which options a chain of four needs, according to the pinned results: each one alone fails for some leader,
 * both work.
 */
import { expect, test } from "vitest";
import { explore } from "../../checker/index.ts";
import { optionsOf } from "../explore-entry.ts";
import { pinned } from "../pins.ts";
import { raftLivelockEntries } from "./raft-livelock.ts";

/** The verdicts on an entry's claims, without the lengths of traces. */
function told(name: string): Readonly<Record<string, string>> {
  const { cut, verdicts } = pinned[`raft-production (${name})`]!;
  expect(cut).toBe(0);
  return Object.fromEntries(Object.entries(verdicts).map(([claim, verdict]) => [claim, verdict.split(",")[0]!]));
}

test.each(["no option; a chain led from within", "the leader's check alone; a chain led from within"])(
  "no leader stays in any run, although a majority can always follow one again: %s",
  (name) => {
    expect(told(name)).toEqual({
      "a leader comes to stay, whatever is drawn": "violated",
      "no leader stays": "holds",
      "a majority can follow a leader again": "holds",
    });
  },
);

test("the paper's graph of five gives the same verdicts", () => {
  expect(told("no option; two arms for ever")).toEqual(told("no option; a chain led from within"));
});

test("with pre-votes alone a leader inside the chain stays, and one at its end blocks every election", () => {
  expect(told("pre-vote; a chain led from within")["a leader comes to stay, whatever is drawn"]).toBe("holds");
  expect(told("pre-vote; a chain led from its end")["a majority can follow a leader again"]).toBe("violated");
});

test("with both options a leader stays: surely after one inside the chain, almost surely after one at the end", {
  tags: ["long", "gate"],
}, () => {
  expect(told("pre-vote, check-quorum; a chain led from within")["a leader comes to stay, whatever is drawn"]).toBe(
    "holds",
  );
  const fromTheEnd = raftLivelockEntries.find(({ id }) =>
    id.includes("pre-vote, check-quorum; a chain led from its end"),
  )!;
  const options = { ...optionsOf(fromTheEnd), toTheEnd: true };
  const { stopped, cut, verdicts } = explore(fromTheEnd.model, fromTheEnd.scenario, options);
  expect({ stopped, cut }).toEqual({ stopped: null, cut: 0 });
  const stays = verdicts.find(({ claim }) => claim === "a leader that a majority follows comes to stay");
  expect(stays).toMatchObject({ verdict: "holds", liveness: { almostSurely: true } });
});
