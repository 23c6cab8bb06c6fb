import { expect, test } from "vitest";
import { addressOf, codesOf, open, placesOf } from "./address.ts";
import { lookAhead } from "./lookahead.ts";
import type { Finding } from "./question.ts";
import { begin, beginAtStart, choicesIn, ordinaryFrom, type Run, take } from "./run.ts";

function findingsFrom(run: Run): readonly Finding[] {
  const question = {
    setting: run.game.setting,
    codes: codesOf(run),
    maxStates: 100_000,
    about: "runs",
  } as const;
  return [...lookAhead(question)].at(-1)!.findings;
}

const verdicts = (findings: readonly Finding[]): readonly string[] => findings.map(({ verdict }) => verdict);

test("A run that ends after a crash is an infinite run without a leader", () => {
  const findings = findingsFrom(begin({ algorithm: "lelann", faults: ["leader-crash"], nodes: 3 }));
  expect(verdicts(findings)).toEqual(["violated", "violated", "violated"]);
  expect(findings[0]!.way).toMatchObject({ codes: [expect.stringMatching(/^c/)], repeatsFrom: 1 });
  expect(verdicts(findingsFrom(begin({ algorithm: "bully", faults: ["leader-crash"], nodes: 3 })))).toEqual([
    "holds",
    "holds",
    "holds",
  ]);
});

test("With missing links, elections of Paxos repeat with later epochs, also from later states", {
  tags: ["long", "gate"],
}, () => {
  const first = begin({ algorithm: "paxos", faults: ["missing-link"], nodes: 3 });
  const [{ way } = {}] = findingsFrom(first);
  const { codes, repeatsFrom } = way!;
  expect(repeatsFrom).toBeLessThan(codes.length);
  // In the middle of the loop, the run can still continue forever, although all epochs are later.
  const places = placesOf(first.game, [...codesOf(first), ...codes]).slice(first.places.length);
  expect(places).toHaveLength(codes.length);
  const later = findingsFrom(take(first, ...places));
  expect(verdicts(later)).toEqual(["violated", "holds", "holds"]);
  expect(later[0]!.way!.repeatsFrom).toBe(0);
});

test("An algorithm's own claims about infinite runs are decided as well", () => {
  const run = begin({ algorithm: "zookeeper", faults: ["leader-crash"], nodes: 3 });
  const own = findingsFrom(take(run, ...ordinaryFrom(run))).find(({ claim }) => claim === "everybody finds the leader");
  expect(own?.verdict).toBe("holds");
});

test("The steps so far count: a ring survives the crash of a follower only after its election", () => {
  const setting = { algorithm: "lelann", faults: ["leader-crash"], nodes: 3 };
  const crashOf = (run: Run, process: number): Run => {
    const moves = choicesIn(run).flatMap(({ outcomes }) => outcomes);
    return take(run, moves.find(({ action }) => action.type === "crash" && action.process === process)!.to);
  };
  expect(verdicts(findingsFrom(crashOf(beginAtStart(setting), 1)))).toEqual(["violated", "violated", "violated"]);
  expect(verdicts(findingsFrom(crashOf(begin(setting), 1)))).toEqual(["holds", "holds", "holds"]);
});

test("Raft is decided in all terms, although these drift apart while a process is down", { tags: "long" }, () => {
  const findings = findingsFrom(begin({ algorithm: "raft", faults: ["crash-and-return"], nodes: 3 }));
  expect(verdicts(findings)).toEqual(["holds", "holds", "holds"]);
});

test("An address can name a claim whose violation is shown", () => {
  const { run, claim, problem } = open("raft/amnesia/3/?one-vote-per-term");
  expect({ claim, problem, at: run.at }).toEqual({ claim: "one vote per term", problem: null, at: 0 });
  expect(addressOf(run)).toMatch(/^raft\/amnesia\/3\/\d+!$/);
  expect(open("raft/amnesia/3/?one-vote-per-turn").problem).toContain("no claim “one-vote-per-turn”");
});
