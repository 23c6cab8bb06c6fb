import { expect, test } from "vitest";
import { steppingDownClaims } from "../../catalogue/leaders.ts";
import { pinned, pinnedRecoveries, pinnedRequests } from "../../catalogue/pins.ts";
import { mapOf } from "../../matrix/map.ts";
import { codesOf, open } from "./address.ts";
import {
  type Answers,
  answerFromHere,
  answerFromStart,
  chooseTone,
  describeKept,
  findWorst,
  holdsAlways,
} from "./answers.ts";
import { fitSetting } from "./game.ts";
import { lookAhead } from "./lookahead.ts";
import { findIn, type Report, type Topic } from "./question.ts";
import { addRecorded, listRecorded } from "./recorded.ts";
import { listViolatedIn } from "./run.ts";
import { oneLeads, toldApart } from "./words.ts";

const map = mapOf(pinned, pinnedRecoveries, pinnedRequests);

function ask(address: string, claim: string | readonly string[], about: Topic = "steps"): Answers {
  const { run } = open(address);
  const question = { setting: run.game.setting, maxStates: 100_000, about, claims: [claim].flat() };
  const [here, start] = [codesOf(run), null].map((codes) => [...lookAhead({ ...question, codes })].at(-1)!);
  return { here: here!, start: start!, isReached: true };
}

/** Expects that the answer from the start links to a run which ends with the violation. */
function expectRun({ start }: Answers, claim: string): void {
  const opened = open(findIn(start, claim)!.address!);
  expect([opened.problem, opened.claim]).toEqual([null, claim]);
  expect(listViolatedIn({ ...opened.run, at: opened.run.places.length - 1 })).toContain(claim);
}

test("An answer that holds only after the first election says so, and gives the one from the start", () => {
  const answers = ask("record-lease/amnesia", oneLeads);
  expect(answerFromHere(answers, oneLeads)).toBe("Not from here on, whatever happens next.");
  expect(answerFromStart(answers, oneLeads, ["yes", "no"])).toBe("From the start: yes, in 10 steps.");
  expect(chooseTone(answers, oneLeads)).toBe("open");
  expectRun(answers, oneLeads);
});

test("The question from the start has requests, as the command has", () => {
  const answers = ask("raft/calm", oneLeads);
  expect(answerFromStart(answers, oneLeads, ["yes", "no"])).toMatch(
    /^From the start: yes, in \d+ steps, with 1 request/,
  );
  expectRun(answers, oneLeads);
});

test("Only a claim that holds from the start is good", () => {
  const answers = ask("bully/calm", oneLeads);
  expect([chooseTone(answers, oneLeads), answerFromHere(answers, oneLeads)]).toEqual([
    "good",
    "No, in no run with these faults.",
  ]);
  expect(chooseTone({ ...answers, start: null }, oneLeads)).toBe("open");
});

test("A claim that holds outside its premises is not good, as the map has it in brackets", () => {
  const answers = ask("lease/fast-clock", oneLeads);
  expect(map["lease"]!["fast-clock"]!.marks[0]).toMatchObject({ word: "one", isPromised: false });
  expect([holdsAlways(answers, oneLeads), chooseTone(answers, oneLeads)]).toEqual([true, "open"]);
  expect(chooseTone(ask("lease/calm", oneLeads), oneLeads)).toBe("good");
});

test("Neither is any other claim of the algorithm outside its premises", () => {
  const claim = "one leader per epoch";
  const answers = ask("token-ring/amnesia", claim);
  expect([chooseTone(answers, claim), describeKept(answers, claim)]).toEqual(["open", expect.stringMatching(/^holds/)]);
  expect(chooseTone(ask("token-ring/calm", claim), claim)).toBe("good");
});

test("A claim that holds because nobody ever leads is not good, as the map says not tested", () => {
  const answers = ask("chang-roberts/missing-link/3", oneLeads);
  expect(map["chang-roberts"]!["missing-link"]!.safety).toBe("not tested");
  expect(chooseTone(answers, oneLeads)).toBe("open");
  expect(answerFromStart(answers, oneLeads, ["yes", "no"])).toMatch(/^From the start: not tested, since its witness/);
});

test("A leader that stays refused is found where the map has one, and its run plays", () => {
  const claims = steppingDownClaims(3);
  const names = claims.map(({ name }) => name);
  const answers = ask("stoller/leader-crash/3", names, "refusals");
  const { name } = findWorst(answers, claims);
  expect([map["stoller"]!["leader-crash"]!.recovery, findIn(answers.start, name)?.verdict]).toEqual([
    "refused",
    "violated",
  ]);
  expect(open(findIn(answers.start, name)!.address!)).toMatchObject({ problem: null, claim: name });
  expect(listRecorded(map, fitSetting("stoller", ["leader-crash"], 3)).map(({ claim }) => claim)).toContain(name);
  const calm = ask("stoller/calm/3", names, "refusals");
  expect(chooseTone(calm, findWorst(calm, claims).name)).toBe("good");
});

test("Raft's writes are not safe with a lost disk", { tags: "long" }, () => {
  const answers = ask("raft/amnesia", toldApart);
  expect(chooseTone(answers, toldApart)).toBe("open");
  expectRun(answers, toldApart);
});

test("No game is good where the map has a violation, even if the browser's searches miss it", () => {
  const findings = [oneLeads, toldApart].map((claim) => ({ claim, verdict: "holds within bounds" }) as const);
  const missed: Report = { isDone: true, states: 1, findings };
  const cells = ["raft", "lease", "bully", "token-ring"].flatMap((algorithm) =>
    Object.entries(map[algorithm]!).map(([fault, { safety }]) => {
      const start = addRecorded(missed, listRecorded(map, fitSetting(algorithm, [fault], 3)));
      const tones = [oneLeads, toldApart].map((claim) => chooseTone({ here: missed, start, isReached: true }, claim));
      return `${safety}: ${tones}`;
    }),
  );
  expect(new Set(cells)).toEqual(new Set(["one: good,good", "fenced: open,good", "two: open,open"]));
});
