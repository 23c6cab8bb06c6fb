// @module-tag long
/** Mistakes that people make in an election by majority, and changes that keep it safe. */
import { expect, test } from "vitest";
import type { Scenario } from "../../../checker/index.ts";
import { listViolated } from "../../test/tracked.ts";
import { askOneTerm, rivals, slow, yes } from "./ask.ts";
import { announcing, halfIsEnough, offer, trackAuction } from "./auction.ts";

const restart: Partial<Scenario> = { crashes: 1, restarts: 1 };

/** Rules, and the faults and the highest term that a run with two leaders needs. The only request is `resign`. */
const faulty: readonly (readonly [name: string, rules: string, faults: Partial<Scenario>, term: number])[] = [
  ["the choice is not on the disk", "disk: ({ term }) => ({ term })", restart, 1],
  ["the term is not on the disk", "disk: ({ choice }) => ({ choice })", restart, 1],
  [
    "the second restart loses the choice",
    `fields: { lives: 0 },
      disk: ({ term, choice, lives }) => (lives < 2 ? { term, choice, lives } : { term, lives }),
      start: (own, at) => usual.start({ ...own, lives: own.lives < 2 ? own.lives + 1 : 2 }, at)`,
    { crashes: 2, restarts: 2 },
    1,
  ],
  ["backers of any earlier term count", "isStale: (own, at) => at.type === 'Bid' && at.term < own.term", {}, 2],
  ["backers of the last term count", "isStale: (own, at) => at.term < own.term - (at.type === 'Back' ? 1 : 0)", {}, 2],
  [
    "a voter backs any old bid",
    `isStale: (own, at) => at.type === "Back" && at.term < own.term,
      isFree: (own, at) => own.choice === null || at.term < own.term`,
    {},
    2,
  ],
  [
    "an old announcement lowers the term",
    `${announcing},
      isStale: (own, at) => at.type !== "Won" && at.term < own.term,
      isNews: (own, at) => at.term !== own.term`,
    {},
    2,
  ],
  ["an announcement clears the choice", `${announcing}, Won: (own) => [{ ...retire(own), choice: null }]`, {}, 1],
  [
    "a very old bid clears the choice",
    `isStale: (own, at) => at.term < own.term && !(at.type === "Bid" && own.term - at.term > 2),
      Bid: (own, at) => (at.term < own.term ? [{ ...own, choice: null }] : usual.Bid(own, at))`,
    { network: "unordered" },
    4,
  ],
  [
    "a leader that resigns clears its choice",
    "resign: (own) => [own.role === 'leader' ? { ...retire(own), choice: null } : own]",
    { requests: 1 },
    1,
  ],
  [
    "a leader hands over within its term",
    `resign: (own) => (own.role === "leader" ? [retire(own), send(3, { type: "Heir", term: own.term })] : [own]),
      Heir: crown`,
    { requests: 1 },
    1,
  ],
  [
    "a timer of a former leader makes it lead again",
    "timers: { beat: 1 }, win: (own) => [...usual.win(own), setTimer('beat')], beat: crown",
    {},
    2,
  ],
  [
    "a bidder does not note its own choice",
    "choose: (own, choice, at) => (choice === at.self ? own : { ...own, choice })",
    {},
    1,
  ],
  [
    "a voter does not note its choice",
    "choose: (own, choice, at) => (choice === at.self ? { ...own, choice } : own)",
    {},
    1,
  ],
  ["a bid for the same term is news", "isNews: (own, at) => at.type === 'Bid' || at.term > own.term", {}, 1],
  ["a voter changes to a lower name", "isFree: (own, at) => at.from < (own.choice ?? 9)", {}, 1],
  ["a refusal counts", "refuse: (own, at) => [own, send(at.from, { type: 'Back', term: own.term })]", {}, 1],
  [
    "a voter bids for the term that it is in",
    "next: (own, at) => own.term + (own.choice === 3 - at.self ? 0 : 1)",
    {},
    1,
  ],
  ["a voter chooses twice in the term 4", "isFree: (own) => own.choice === null || own.term === 4", {}, 4],
  ["a voter chooses twice after the term 3", "isFree: (own) => own.choice === null || own.term > 3", {}, 4],
  ["a voter chooses twice in each third term", "isFree: (own) => own.choice === null || own.term % 3 === 2", {}, 2],
  ["two terms share an epoch", "epoch: (own) => Math.floor(own.term / 2)", {}, 3],
  ["two processes share their ballots", "epoch: (own, { self }) => own.term * 2 + self * 2", {}, 2],
  ["half of four processes are enough", halfIsEnough, { nodes: 4 }, 1],
  [
    "a backer of four processes counts twice",
    "count: (own) => [...own.backers, 'one'], isEnough: (backers, at) => backers.length > at.processes.length / 2",
    { nodes: 4, duplicates: 2 },
    1,
  ],
  [
    "backers of four processes stay for the next term",
    "enter: (own, term) => ({ ...usual.enter(own, term), backers: own.backers })",
    { nodes: 4 },
    2,
  ],
];

test.for(faulty)("there is a bad run, and no yes, if %s", async ([, rules, faults, term]) => {
  const model = await trackAuction({ rules, model: rules.includes("resign") ? offer("resign") : "" });
  const scenario = { ...slow, ...faults };
  expect(askOneTerm(model, { nodes: scenario.nodes })).toBe(rivals);
  expect(listViolated(model, scenario, term)).toContain("one leader per epoch");
});

test("there is no yes if a voter chooses twice in a far term", async () => {
  const model = await trackAuction({ rules: "isFree: (own) => own.choice === null || own.term === 300" });
  expect(askOneTerm(model)).toMatch(/own\.term === 300.* depends on the size of a term/);
});

test.for<readonly [name: string, rules: string]>([
  ["nothing is changed", ""],
  ["all processes bid", "mayBid: () => true"],
  ["a winner tells the others", announcing],
  ["a voter repeats its answer", "isFree: (own, at) => (own.choice ?? at.from) === at.from"],
  ["bids skip a term", "next: (own) => own.term + 2"],
  ["a process abstains after a restart", "disk: ({ term }) => ({ term, choice: 'nobody' })"],
  ["a process enters the next term after a restart", "disk: ({ term }) => ({ term: term + 1 })"],
  [
    "a voter keeps the term of its last choice",
    `fields: { choseIn: 0 },
      disk: ({ term, choseIn }) => ({ term, choseIn }),
      isFree: (own) => own.term > own.choseIn,
      choose: (own) => ({ ...own, choseIn: own.term })`,
  ],
  ["each process has epochs of its own", "isFree: () => true, epoch: (own, { self }) => own.term * 3 + self - 1"],
  [
    "each term has one bidder",
    "isFree: () => true, leader: (own, at) => (own.term % 3 === at.self ? usual.leader(own, at) : null)",
  ],
  ["half of three processes are enough", halfIsEnough],
  ["a step writes its term to a log", "next: (own) => (((line) => line)('bid after ' + own.term), own.term + 1)"],
])("there is a yes if %s", async ([, rules]) => {
  expect(askOneTerm(await trackAuction({ rules }))).toBe(yes);
});

test("there is a yes for four processes", async () => {
  expect(askOneTerm(await trackAuction(), { nodes: 4 })).toBe(yes);
});

// The ranks cannot tell these from faulty ones. A finer search may turn them into yeses.
test.for<readonly [name: string, rules: string, term: number]>([
  ["the epoch is the next term", "epoch: (own) => own.term + 1", 2],
  ["a voter without a choice answers an old bid", "isStale: (own, at) => at.type === 'Back' && at.term < own.term", 2],
  ["a backer of a later term counts", "isNews: (own, at) => at.type === 'Bid' && at.term > own.term", 2],
])("there is no bad run in the first terms, but no yes, if %s", async ([, rules, term]) => {
  const model = await trackAuction({ rules });
  expect(askOneTerm(model)).toBe(rivals);
  expect(listViolated(model, slow, term)).not.toContain("one leader per epoch");
});
