/** The tracker follows the terms through a user's claims and history variables, so that these need no marks. */
import { describe, expect, test } from "vitest";
import { always } from "../../../spec/claim.ts";
import type { Model } from "../../../spec/model.ts";
import { firstLine } from "./toys.ts";
import { ask, expectRealBug, expectYes, trackToy } from "./tracked.ts";

const ofStates = (predicate: string) => (name: string) =>
  `always("${name}", ({ processes: [{ state: a, leadership, durable }, { state: b, inbox }] }) => ${predicate})`;

const ofSteps = (predicate: string) => (name: string) =>
  `everyStep("${name}", ({ state: a }, { state: b }, _world, { event, effects }) => ${predicate})`;

/** A claim about the history variable `h`, whose function `next` gets the term of each step of a leader. */
const ofHistory =
  (predicate: string, initial: string, next: string, shift?: string) =>
  (name: string): string => {
    const history = `name: "h", words: "h", initial: ${initial}, next: (h, _, { state: { term, role } }) => (role === "leader" ? ${next} : h)`;
    const about =
      shift === undefined ? `history: { ${history} }` : `mayForget: true, history: { ${history}, shift: ${shift} }`;
    return `always("${name}", ({ history: h, processes: [{ state: a }] }) => ${predicate}, { ${about} })`;
  };

const forgetOld = "(h, shift) => (h < 0 ? h : Math.max(-1, shift(h)))";

/** Each is in its own line of one file. In the protocol, process 1 runs ahead of process 2, which stays in term 0. */
const claims = {
  order: ofStates("a.term >= b.term"),
  "order in a step": ofSteps("b.term >= a.term && b.term <= a.term + 1"),
  "latest term": ofHistory("h <= a.term", "-1", "term"),
  "latest term, which may be forgotten": ofHistory("h <= a.term", "-1", "term", forgetOld),
  "small distance": ofStates("a.term - b.term < 7"),
  "small term": ofSteps("b.term !== 7"),
  "small distance from a remembered term": ofHistory("h < 0 || a.term < h + 6", "-1", "(h < 0 ? term : h)"),
  "small distance in a history variable": ofHistory(
    "!h.isFar",
    "{ first: -1, isFar: false }",
    "{ first: h.first < 0 ? term : h.first, isFar: h.first >= 0 && term > h.first + 5 }",
  ),
  size: ofStates("a.term !== 57"),
  distance: ofStates("a.term - b.term < 50"),
  "size of an epoch": ofStates("leadership.epoch !== 57"),
  "size in an inbox": ofStates("inbox.every(({ message }) => message.term !== 57)"),
  "size after a step": ofSteps("b.term !== 57"),
  "size in an event": ofSteps("event.message?.term !== 57"),
  "size in an effect": ofSteps("effects.every(({ message }) => message?.term !== 57)"),
  "size of a remembered term": ofHistory("h !== 57", "-1", "term"),
  "size in a history variable": ofHistory("!h", "false", "h || term === 57"),
  "raise in a history variable": ofHistory("h !== null", "-1", "term + 1"),
  "all terms": ofHistory("h !== null", "[]", "(h.includes(term) ? h : [...h, term])"),
  "shift that misses a term": ofHistory("h <= a.term", "-1", "term", "(h) => h"),
};

type Name = keyof typeof claims;
let loading: Promise<Model> | undefined;

async function select(...names: readonly string[]): Promise<Model> {
  const all = Object.entries(claims).map(([name, write]) => write(name));
  loading ??= trackToy({ top: `const own = [${all.join(",\n")}];`, claims: "...own, atMostOneLeads()" });
  const model = await loading;
  return { ...model, claims: model.claims.filter(({ name }) => names.includes(name)) };
}

test.each<Name>(["order", "order in a step", "latest term", "latest term, which may be forgotten"])(
  "a claim that only compares terms gets a yes: %s",
  async (name) => {
    expect(expectYes(await select(name)).rises).toBe(true);
  },
);

test.each<Name>([
  "small distance",
  "small term",
  "small distance from a remembered term",
  "small distance in a history variable",
])("the graph keeps the terms that a claim tells apart: %s", async (name) => {
  expect(expectRealBug(await select(name))).toEqual([]);
});

describe("the tracker gives up on one claim, and another keeps its yes", () => {
  async function findObstacle(name: Name): Promise<string> {
    const { yeses, obstacles } = ask(await select(name, "at most one leads"));
    expect(yeses).toEqual(["at most one leads"]);
    expect(obstacles).toHaveLength(1);
    return obstacles[0]!;
  }

  const size = "depends on the size of a term";

  test.each<readonly [Name, string, string]>([
    ["size", "a.term !== 57", size],
    ["distance", "a.term - b.term < 50", "depends on the distance between two terms"],
    ["size of an epoch", "leadership.epoch !== 57", size],
    ["size in an inbox", "message.term !== 57", size],
    ["size after a step", "b.term !== 57", size],
    ["size in an event", "event.message?.term !== 57", size],
    ["size in an effect", "message?.term !== 57", size],
    ["size of a remembered term", "h !== 57", size],
    ["size in a history variable", "term === 57", size],
    ["raise in a history variable", "term + 1", "raises a term by 1"],
  ])("%s", async (name, expression, problem) => {
    const line = firstLine + Object.keys(claims).indexOf(name);
    expect(await findObstacle(name)).toBe(`\`${expression}\` in election.ts:${line} ${problem}`);
  });

  test("a history variable that keeps all its terms", { tags: "long" }, async () => {
    expect(await findObstacle("all terms")).toMatch(/^the history variable .* has many epochs/);
  });

  test("a history variable whose own `shift` misses a term", async () => {
    expect(await findObstacle("shift that misses a term")).toMatch(/^shift of the history variable .* misses a term/);
  });

  test("a claim that is not in the file", async () => {
    const model = await select("at most one leads");
    const stranger = always("stranger", ({ processes }) => processes[0]!.leadership.epoch !== 57);
    expect(ask({ ...model, claims: [stranger, ...model.claims] })).toMatchObject({
      yeses: ["at most one leads"],
      obstacles: ["it is not in the file"],
    });
  });
});

test("a history variable without `shift` keeps a term that all processes have left", async () => {
  // Process 1 leads only in term 0, and process 2 follows its terms.
  const model = await trackToy({
    on: `round: (state) => announce({ ...state, role: "retired" }, state.term + 1),
      Round: (_state, { term }) => [{ term, role: "follower" }]`,
    claims: [
      ofHistory("a.role === 'leader' || (h >= 0 && h < a.term)", "-1", "term")("it is remembered"),
      ofHistory("h < 0 || a.term < h + 6", "-1", "term")("it is near"),
    ].join(", "),
  });
  expectYes({ ...model, claims: model.claims.slice(0, 1) });
  expect(expectRealBug({ ...model, claims: model.claims.slice(1) })).toEqual([]);
});
