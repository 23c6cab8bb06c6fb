// biome-ignore-all lint/suspicious/noTemplateCurlyInString: what looks like a template is a piece of code.
/**
 * What a step may do with a term: "A verdict for all terms" in `docs/reference/checker/unfinished.md`.
 *
 * Process 2 stays in the term `own`, which is 0. It gets each `term` from 1 on, and becomes a second leader if a condition
 * is true. All conditions are in one file, each in its own line, and the model's parameter selects one.
 */
import { describe, expect, onTestFinished, test, vi } from "vitest";
import type { Model } from "../../../spec/model.ts";
import { firstLine } from "./toys.ts";
import { expectObstacle, expectRealBug, expectYes, trackToy } from "./tracked.ts";

/** These are never true. */
const harmless = [
  "term < own || term + 1 === own || own - term > 0",
  "Math.max(term, own) !== term || Math.min(term, own) !== own",
  "Math.sign(own - term) > 0 || Math.abs(own - term) < 0",
  "![own, term].includes(term) || [own, term].indexOf(term) !== 1",
  "[term, own].sort((a, b) => a - b)[0] !== own",
  "[term, -1].sort((a, b) => a - b)[0] !== -1",
  "structuredClone({ term }).term !== term",
  "JSON.parse(JSON.stringify({ term })).term !== term",
  "new Set([term, term + 0, own]).size !== 2",
  "new Map([[term, 'new'], [own, 'old']]).get(term + 0) !== 'new'",
  "{ const draft = { term }; draft.term++; draft.term += 2; return draft.term <= term; }",
  "term === 0 || !term",
  "term === -1 || term === null || term < 0 || term >= Infinity",
  "typeof term !== 'number' || !Number.isInteger(term)",
  "match({ term }).with({ term: P.number }, (found) => found.term < own).otherwise(() => true)",
  "match(term).with(own, () => true).with(P.when((one) => one < own), () => true).otherwise(() => false)",
  "produce({ term }, (draft) => void draft.term++).term !== term + 1",
  "new Term(term).valueOf() < new Term(own).number || !(new Term(term) instanceof Term)",
  "{ const log = (line) => line && console.debug; log(`term ${term}` + '!'); log('term ' + term); return false; }",
  "[String(term), term.toString().padStart(3), JSON.stringify({ term }), [term, own].join()].length !== 4",
  "{ const log = () => {}; log(term * term + 1, `${term << 8}`); return false; }",
  "Number(term) !== Math.floor(term) || Math.trunc(+term) < own",
  "{ switch (term) { case own: return true; case 0: return true; default: return false; } }",
  "term * 3 + 2 < own * 3 || (term * 3 + 2) % 3 !== 2",
  "new Term(3) + 1 !== 4 || `${[new Term(term)]}` !== '[object Object]'",
];

const printing = "{ console.log('term', term); return false; }";

/** These become true in a term that the tracker can tell apart. So the graph itself has the bad state. */
const followed = [
  "term === 8",
  "term % 10 === 9",
  "Math.floor(term / 4) === 2",
  "term * 3 + 1 === 22",
  "Number(term) === 7",
  "{ switch (term) { case 7: return true; } return false; }",
  "term > 7",
  "5 < term",
  "term + 3 === 8",
  "term > own + 6",
  "term - own === 7",
  "own - term < -5",
  "1 - term < -5",
  "!(term - 7)",
  "[7].includes(term)",
  "[term].lastIndexOf(7) === 0",
  "new Set([7]).has(term)",
  "new Map([[term, 1]]).has(7)",
  "Object.is(term, 7)",
  "[term - 7].filter((rest) => rest).length === 0",
  "Boolean(term - 7) === false",
  "Math.min(term, 6) === 6",
  "[term, 6].sort((a, b) => a - b)[0] !== term",
  "[term, own + 6].sort((a, b) => a - b)[0] !== term",
  "match(term).with(7, () => true).otherwise(() => false)",
  "{ let rest = term - 7; rest ||= 'none'; return rest === 'none'; }",
  "!({} instanceof { [Symbol.hasInstance]: () => term - 7 })",
  "!('key' in new Proxy({}, { has: () => term - 7 }))",
  "!Reflect.set(Proxy.revocable({}, { set: (all, key, value) => (all[key] = value) }).proxy, 'rest', term - 7)",
];

const size = "depends on the size of a term";
const distance = "depends on the distance between two terms";
const conversion = "uses a term as a text, a key or an amount";
const wrapped = "gets a term from the valueOf or toString of an object";
const unconverted = "throws when the checker follows its terms (TypeError: Cannot convert object to primitive value)";
const unknown = (what: string): string => `${what}, which the checker does not follow`;

/** A condition, its problem, and the expression that the report names if that is not the whole condition. */
const refused: readonly (readonly [condition: string, problem: string, expression?: string])[] = [
  ["term === 9", size],
  ["term === 57", size],
  ["1000 < term", size],
  ["term >= 100 && term < 200", size, "term >= 100"],
  ["term % 100 === 99", size],
  ["2 ** term > 1e6", size],
  ["JSON.parse(JSON.stringify([term * term]))[0] === null", size, "term * term"],
  ["[1.01 ** term * 0].includes(NaN)", size, "1.01 ** term * 0"],
  ["[(term - 57) * Infinity].includes(NaN)", size, "(term - 57) * Infinity"],
  ["term * 3 + 1 === 100", size],
  ["term + own === 57", size],
  ["57 - term === 0", distance],
  ["(term & 255) === 255", size],
  ["[57].includes(term)", size],
  ["new Set([57]).has(term)", size],
  ["Array(term).length === 57", size],
  ["[].constructor(term).length === 57", size, "term"],
  ["{ switch (term) { case 57: return true; } return false; }", size, "57"],
  ["match(term).with(57, () => true).otherwise(() => false)", size, "match(term).with(57, () => true)"],
  ["isMatching(P.number.between(57, 59), term)", size],
  ["produce({ term }, (draft) => void (draft.term %= 64)).term < term", conversion, "void (draft.term %= 64)"],
  ["term - own === 8", distance],
  ["term > own + 50", distance],
  ["term - own > own - term + 50", distance],
  ["`term ${term}` === 'term 57'", conversion],
  ["({ 57: true })[term] === true", conversion],
  ["String(term).length === 3", conversion],
  ["term == '57'", conversion],
  ["JSON.stringify({ term }).includes('57')", conversion, "JSON.stringify({ term })"],
  ["[term + 1, term].sort()[0] > term", conversion, "[term + 1, term].sort()"],
  ["JSON.stringify([term], []) === '[57]'", unknown("gives JSON.stringify a list of keys")],
  ["Math.floor(term) === 57", size],
  ["Math.sqrt(term) === 57", conversion],
  ["['57'].includes(`${term}`)", conversion, "${term}"],
  ["new Set([String(term)]).has('57')", conversion, "String(term)"],
  ["{ switch ('term ' + term) { case 'term 57': return true; } return false; }", conversion, "'term ' + term"],
  ["[term].join() > '56'", conversion],
  [
    "Object.keys(Object.defineProperty({}, 'a', { enumerable: term - 57 })).length === 0",
    size,
    "Object.defineProperty({}, 'a', { enumerable: term - 57 })",
  ],
  ["new Term(term) >= 57", wrapped],
  ["+new Term(term) - +new Term(own) > 50", wrapped],
  ["new Ballot(term) == 57", wrapped],
  ["Math.max(new Term(term), 56) > 56", wrapped],
  ["[1].slice(0, new Term(term - 57)).length > 0", wrapped, "[1].slice(0, new Term(term - 57))"],
  ["[new Term(term - 57), new Term(0)].sort((a, b) => a - b)[0].number === 0", wrapped, "a - b"],
  ["({ valueOf: () => term }) > 56", wrapped],
  ["({ ['value' + 'Of']: Math.max.bind(null, term) }) > 56", wrapped],
  ["String({ toString: () => term, valueOf: () => '' }) === '57'", wrapped],
  ["({ [Symbol.toPrimitive]: () => term }) > 56", unconverted],
  ["new Returning(term).number === 57", size],
  ["Reflect.construct(Returning, [term]).number === 57", size, "Reflect.construct(Returning, [term])"],
  ["JSON.stringify([1], null, term - 57) !== '[1]'", size],
  ["JSON.stringify({ toJSON: () => term }) === '57'", conversion],
  ["Array.from({ length: term }).length === 57", conversion, "Array.from({ length: term })"],
  ["process.env.SECOND_LEADER === 'yes'", unknown("uses process")],
  ["new Date(0).getTime() > term", unknown("uses Date")],
  ["Uint8Array.of(57).includes(term)", unknown("uses Uint8Array"), "Uint8Array.of(57)"],
  ["Math.hypot(term) === 57", unknown("uses Math.hypot")],
  ["{ try { return null.term; } catch { return false; } }", unknown("catches an exception"), ""],
  [
    "{ let is = false; try { is = { [Symbol.toPrimitive]: () => term } > 56; } finally { return is; } }",
    unknown("catches an exception"),
    "",
  ],
];

const conditions = [...harmless, printing, ...followed, ...refused.map(([condition]) => condition)];
let loading: Promise<Model> | undefined;

async function select(condition: string): Promise<Model> {
  loading ??= trackToy({
    top: `const conditions = [${conditions.map((one) => `(term, own) => ${one}`).join(",\n")}];
      class Term { constructor(number) { this.number = number; } valueOf() { return this.number; } }
      class Ballot extends Term { toString() { return "a ballot"; } }
      function Returning(number) { return (this.number = number); }
      import { produce } from "immer";
      import { isMatching, match, P } from "ts-pattern";`,
    on: "Round: (state, { term, parameters }) => leadIf(conditions[parameters](term, state.term), state)",
    model: "parameters: 0",
  });
  return { ...(await loading), parameters: conditions.indexOf(condition) };
}

describe("code that only compares, copies and raises its terms", () => {
  test.each(harmless)("gets a yes: %s", async (condition) => {
    expect(expectYes(await select(condition))).toMatchObject({ rises: true, trackedFields: ["term"] });
  });

  test("may print a term, and the tracked copy prints nothing", async () => {
    const log = vi.spyOn(console, "log").mockImplementation(() => {});
    onTestFinished(() => log.mockRestore());
    expectYes(await select(printing));
    // The user's own module prints plain numbers. The copy would print sealed ones.
    expect(new Set(log.mock.calls.map(([, term]) => typeof term))).toEqual(new Set(["number"]));
  });

  test.each(followed)("gets no yes if it fails in a later term: %s", async (condition) => {
    expect(expectRealBug(await select(condition))).toEqual([]);
  });
});

const refusals = refused.map(
  ([condition, problem, expression = condition]) => [condition, problem, expression] as const,
);

test.each(refusals)("the tracker gives up on %s", async (condition, problem, expression) => {
  const line = firstLine + conditions.indexOf(condition);
  const site = expression === "" ? "the code" : `\`${expression}\``;
  expect(expectObstacle(await select(condition))).toBe(`${site} in election.ts:${line} ${problem}`);
});
