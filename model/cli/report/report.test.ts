import { expect, test } from "vitest";
import { oneLeadsForGood } from "../../../spec/claims/recovery.ts";
import { calm, everythingBut, leaderCrash, lostMessage } from "../../../spec/crisis.ts";
import { addEvidence } from "../../checker/decide/index.ts";
import {
  calmScenario,
  type Decision,
  type Exploration,
  type Scenario,
  type Snapshot,
  type StaysAfter,
  type Trace,
  type Verdict,
} from "../../checker/index.ts";
import { columns } from "../../output/text/layout.ts";
import { plainly } from "../process/terminal.ts";
import { endingLines } from "./ending.ts";
import { reportOf, type Told } from "./report.ts";
import { statusOf } from "./status.ts";
import { type Advice, describeExtent } from "./summary.ts";

const base: Exploration = {
  algorithm: "toy",
  scenario: calmScenario,
  parameters: null,
  symmetry: false,
  relativeEpochs: false,
  reduction: false,
  workers: 1,
  strategy: "breadth",
  states: 2255243,
  initial: 1,
  transitions: 16946124,
  generated: 16946125,
  depth: 24,
  levels: 25,
  cut: 0,
  terminal: 1,
  cells: 5,
  localStates: 4,
  messages: 3,
  reducerCalls: 12,
  exhaustive: true,
  stopped: null,
  verdicts: [],
};
const told: Told = {
  title: "A toy",
  seconds: 1.25,
  words: { safe: "Nothing bad happens." },
  noClaims: "There are no claims. The states were only counted.",
};
const page = { width: 80, paint: plainly };
const verdict = (rest: Partial<Verdict>): Verdict => ({
  claim: "safe",
  kind: "always",
  verdict: "holds",
  claimed: true,
  under: everythingBut(),
  ...rest,
});
const notes = { hasNotes: true };

type Changes = Partial<Omit<Decision, "verdicts"> & Pick<Exploration, "verdicts">>;

/** A verdict without evidence gets the search of the decision, within the bounds that it names. */
function createDecision(changes: Changes = {}): Decision {
  const all = { ...base, ...changes };
  const verdicts = all.verdicts.map((one) => {
    const scenario = { ...all.scenario, bounds: { ...all.scenario.bounds, ...one.bounds } };
    return { ...addEvidence(one, { ...all, scenario }), ...one };
  });
  return { ...all, verdicts };
}

function report(changes: Changes, more: Partial<Told> = {}, width = page.width): string {
  const result = createDecision(changes);
  const advice = { ...told, ...more };
  const ending = endingLines(result, advice, { subject: "toy", options: [] }, { ...page, width });
  return [reportOf(result, advice, { ...page, width }), ...ending].join("\n");
}

/** The paragraph with the result and its limits, on one line. */
function conclude(changes: Changes, more: Partial<Told> = {}): string {
  return onOneLine(report(changes, more).split("\n\n").at(-2)!);
}

const chosen = { "state.term": 11 };
const withinChosenBounds: Changes = {
  exhaustive: false,
  stopped: "states",
  growth: { field: "term", most: 1100, step: null, bound: null },
  covered: { bounds: chosen, states: 40091 },
  verdicts: [
    verdict({ verdict: "holds within bounds", bounds: chosen, decidedBy: "bounded" }),
    verdict({ claim: "somebody leads", kind: "sometimes", witnessOf: ["safe"] }),
  ],
};

test("bounds that the checker has chosen are said once, and the search that it gave up only in the notes", () => {
  expect(report(withinChosenBounds, { hasLimit: false })).toBe(
    `
toy  A toy: 3 processes, no faults

✓ safe: holds within bounds

  explored  40,091 states in 1.3 s

Undecided (exit status 3): no violation was found up to term 11. “term” keeps
growing, so the checker chose this bound. To accept it, add
--bound state.term=11.

Next, try every kind of fault: npx interregnum matrix toy`.slice(1),
  );
  const detailed = report(withinChosenBounds, { hasLimit: false, ...notes });
  expect(detailed).toMatch(/Witnesses reached.*strategy.*given up after 2,255,243 states/s);
  expect(detailed.match(/--bound/g)).toHaveLength(1);
});

const broken = verdict({ claim: "bad", verdict: "violated" });
const untested = verdict({ claim: "idle", notTested: { needs: "a crash" } });
const unseen = verdict({ claim: "seen", kind: "sometimes", verdict: "undecided", claimed: false });
const unfinished = { exhaustive: false, stopped: "states", verdicts: [verdict({ verdict: "undecided" })] } as const;

test.each<[string, Changes, Partial<Told>]>([
  ["Passed (exit status 0): 2 claims hold, 1 was not tested.", { verdicts: [verdict({}), verdict({}), untested] }, {}],
  [
    "Undecided (exit status 3): no violation was found; “idle” was not tested. A pass needs",
    { verdicts: [untested] },
    {},
  ],
  ["was not tested. A claim that --claim names must be tested.", { verdicts: [untested] }, { mustBeTested: ["idle"] }],
  ["Failed (exit status 1): “bad” is violated, 1 claim holds. Every", { verdicts: [verdict({}), broken] }, {}],
  ["Failed (exit status 1): “bad” never happens.", { verdicts: [{ ...broken, kind: "sometimes" }] }, {}],
  ["Passed (exit status 0): “safe” holds, 1 claim is not promised here.", { verdicts: [unseen, verdict({})] }, {}],
  ["Failed (exit status 1): “bad” is violated.", { verdicts: [broken], stopped: "interrupted" }, {}],
  ["Undecided (exit status 3): no violation was found; “safe” is undecided. Not finished", unfinished, {}],
  [
    "Passed (exit status 0): “safe” is undecided. No violation was found, which is enough for --smoke.",
    unfinished,
    { isSmoke: true },
  ],
  ["up to term 11 were explored, too few for a verdict", { ...withinChosenBounds, ...unfinished }, {}],
  ["was checked up to term 11", { ...withinChosenBounds, verdicts: [broken, ...withinChosenBounds.verdicts!] }, {}],
])("the result says: %s", (words, result, more) => {
  expect(conclude(result, more)).toContain(words);
});

const split = verdict({ claim: "at most one leads", verdict: "violated", claimed: false });
const fenced = verdict({ claim: "one leader per epoch" });

test.each<[string, string, readonly Verdict[]]>([
  ["two processes can lead at once, in different epochs", "no promise is broken", [fenced]],
  ["two processes can lead at once", "no promise is broken", [verdict({})]],
  ["two processes can lead at once", "no promise was tested", [{ ...untested, claim: fenced.claim }]],
  ["two processes can lead at once", "the promises are undecided", [{ ...fenced, verdict: "undecided" }]],
  [
    "two processes can lead in the same epoch",
    "no promise is broken",
    [verdict({}), { ...split, claim: fenced.claim }],
  ],
])("outside the premises, the result says that %s, and that %s", (finding, promises, others) => {
  const text = conclude({ scenario: { ...calmScenario, partitions: 1 }, verdicts: [split, ...others] });
  expect(text.slice(0, text.indexOf(";"))).toBe(`Failed (exit status 1): ${finding}`);
  expect(text).toContain(`not promised here, and ${promises}. To count only promises, add --claimed.`);
});

test("a deadlock of a user's protocol is in the first sentence, and the next step shows it", () => {
  const stuck = { verdicts: [verdict({})], deadEnd: trace(1) };
  const own = { isOwn: true };
  expect(conclude(stuck, own)).toMatch(/^Passed \(exit status 0\): the protocol can get stuck .* \(a deadlock\)/);
  expect(conclude({ ...stuck, ...withinChosenBounds }, own)).toMatch(/^[^.]+stuck/);
  expect(conclude({ ...stuck, verdicts: [split] }, own)).toMatch(/^[^.]+two processes[^.]+stuck/);
  expect(report(stuck, own)).toMatch(/check toy --crisis calm --recovers$/);
  expect(conclude(stuck)).toMatch(/^Passed \(exit status 0\): “safe” holds/);
});

test("one violation outside the premises has a short trace, unless a promise is broken", () => {
  const aside = [
    { ...split, trace: trace(2) },
    { ...split, claim: "other", trace: trace(3) },
  ];
  const listRuns = (verdicts: readonly Verdict[]): unknown =>
    report({ verdicts }).match(/Counterexample to “.*”|in the end/g);
  expect(listRuns(aside)).toEqual(["Counterexample to “at most one leads”"]);
  expect(listRuns([...aside, { ...broken, trace: trace(1) }])).toEqual(["Counterexample to “bad”", "in the end"]);
});

test("an unfinished result also names the bounds of its scenario", () => {
  const scenario = { ...calmScenario, bounds: { log: 1 } };
  expect(conclude({ ...withinChosenBounds, scenario })).toMatch(
    /^Undecided .* no violation was found up to log 1 and term 11\..* chose term 11\./,
  );
  const verdicts = [...unfinished.verdicts, verdict({ verdict: "holds within bounds" })];
  expect(conclude({ ...unfinished, scenario, verdicts })).toContain("was checked up to log 1.");
});

test.each(["decided", "interrupted"] as const)(
  "verdicts from the scenario of a page name its bounds: %s",
  (stopped) => {
    const within = (term: number): Partial<Exploration> => ({
      exhaustive: false,
      scenario: { ...calmScenario, bounds: { term } },
    });
    const verdicts = [addEvidence(verdict({ verdict: "holds within bounds" }), { ...base, ...within(4) })];
    const text = conclude({ ...within(9), stopped, verdicts });
    expect([...new Set(text.match(/term (≤ )?\d/g))]).toEqual([expect.stringMatching(/4$/)]);
  },
);

test("an interruption leaves the verdicts provisional", () => {
  expect(report({ verdicts: [verdict({})], stopped: "interrupted" })).toMatch(/only provisional.*let it finish/s);
  expect(conclude({ ...withinChosenBounds, ...unfinished, stopped: "interrupted" })).not.toContain("too few");
});

test("a counterexample says what it needs beyond the given scenario", () => {
  const found = { ...base, scenario: { ...calmScenario, nodes: 4, requests: 1 } };
  const text = report({ verdicts: [addEvidence({ ...broken, trace: trace(2) }, found)] });
  expect(text).toMatch(/Counterexample to “bad”, \d+ steps? with 4 processes/);
  expect(text).toContain("\n“bad” is violated with --requests 1 --nodes 4.");
});

test("beside a violation, only the notes show the run to a witness", () => {
  const witness = verdict({ kind: "sometimes", witnessOf: ["bad"], trace: trace(1) });
  const verdicts = [{ ...broken, trace: trace(2) }, witness];
  expect(report({ verdicts })).not.toContain("Example of");
  expect(report({ verdicts }, notes)).toContain("Example of");
});

test("a claim that may loop is no pass", () => {
  const longWalk = { trace: trace(1), steps: 900, scenario: calmScenario };
  expect(conclude({ verdicts: [verdict({ longWalk })] })).toMatch(
    /^Undecided \(exit status 3\): .* “safe” may loop.* --claim/,
  );
});

test.each([
  [{ same: 1, withinBounds: 2 }, "Runs with 1 request are included. For more, add --requests 2."],
  [{ same: 0, withinBounds: 2 }, "Runs with requests were checked only within bounds. For more, add --requests 1."],
])("one line speaks of requests, and the weakest claim counts: %j", (withRequests, line) => {
  const verdicts = [verdict({ withRequests: { same: 3, withinBounds: 3 } }), verdict({ claim: "b", withRequests })];
  const scenario = { ...calmScenario, bounds: { term: 2 } };
  expect(report({ scenario, verdicts, requests: { explored: 1, tried: 3 } }).match(/Runs with.*/g)).toEqual([line]);
});

test("undecided runs with requests are no pass, and the report says so once", () => {
  const result = {
    verdicts: [verdict({ withRequests: { same: 0, withinBounds: 0 } })],
    requests: { explored: 0, tried: 1 },
  };
  expect(conclude(result)).toMatch(/^Undecided .* Runs with requests are not decided\. .* add --requests 0\./);
  expect(conclude(result).match(/Runs with/g)).toHaveLength(1);
  expect(report(result)).toMatch(/check toy --crisis calm --requests 1$/);
});

test("a pass says in one sentence what it covers", () => {
  const scenario = { ...calmScenario, crashes: 1, bounds: { term: 2 } };
  const verdicts = [verdict({ verdict: "holds within bounds", withRequests: { same: 2, withinBounds: 2 } })];
  expect(conclude({ scenario, verdicts, requests: { explored: 2, tried: 2 } })).toContain(
    "That covers 3 processes under at most 1 crash, with up to 2 requests, within term ≤ 2.",
  );
  const harsher = { ...calmScenario, network: "unordered", crashes: 2, restarts: 1 } as const;
  expect(conclude({ scenario: harsher, verdicts: [verdict({})] })).toContain(
    "That covers 3 processes under reordered messages and at most 2 crashes and 1 restart.",
  );
  expect(conclude({ verdicts: [verdict({})] })).toContain("That covers 3 processes without faults.");
});

test("the result names only the faults of the run", () => {
  const scenario = { ...calmScenario, crashes: 1, restarts: 1, partitions: 1 };
  const crash = { ...trace(1).steps[0]!, action: { type: "crash", process: 1 } } as const;
  const concludeFor = (run: Trace, claimed = true): string =>
    conclude({ scenario, verdicts: [{ ...broken, trace: run, claimed }] });
  expect(concludeFor(trace(1))).toContain("is violated. The run needs no fault.");
  expect(concludeFor({ ...trace(1), steps: [crash] })).toContain("is violated. The run needs only leader crash.");
  expect(concludeFor({ ...trace(1), steps: [crash] }, false)).toContain(": under leader crash “bad” is violated.");
});

test.each([
  [1, "a run can stop without exactly one leader (a deadlock)"],
  [0, "a run can go on forever without one lasting leader (a livelock)"],
])("a run of one step that repeats from step %i: %s", (repeatsFrom, words) => {
  const endless = { ...broken, claim: oneLeadsForGood().name, trace: { ...trace(1), repeatsFrom } };
  expect(conclude({ verdicts: [endless] })).toContain(words);
});

test("the first line names the settings that are not the usual ones", () => {
  const scenario: Scenario = { ...calmScenario, timing: "asynchronous", crashes: 1 };
  expect(report({ scenario })).toMatch(/^toy {2}A toy: 3 processes, asynchronous timers, at most 1 crash\n/);
});

test("each count has its unit", () => {
  expect(reportOf(createDecision(), { ...told, ...notes }, page)).toBe(
    `
toy  A toy
  3 processes, fifo network, timely timers, started together
  no faults

There are no claims. The states were only counted.

  explored  2,255,243 states, 16,946,124 transitions, depth 24
  time      1.25 s of processor time`.slice(1),
  );
});

test("every verdict has its mark and its text", () => {
  const text = report(
    {
      verdicts: [
        verdict({ claim: "a" }),
        verdict({ claim: "b", verdict: "holds within bounds" }),
        verdict({ claim: "c", verdict: "violated", steps: 1 }),
        verdict({ claim: "d", verdict: "violated", steps: 0 }),
        verdict({ claim: "e", verdict: "undecided" }),
        verdict({ claim: "f", kind: "sometimes", steps: 3, witnessOf: ["a", "b"] }),
        verdict({ claim: "g", kind: "sometimes", verdict: "violated", witnessOf: ["c"] }),
        verdict({ claim: "h", kind: "sometimes", verdict: "undecided" }),
      ],
    },
    notes,
  );
  expect(text).toContain(`
✗ c: violated in 1 step
✗ d: violated in the initial state
✗ g: violated: it never happens; witness of “c”
✓ a: holds
✓ b: holds within bounds
  e: undecided
  h: undecided: it has not happened so far
Witnesses reached: “f”.
`);
});

test("a verdict stands once, and before its counterexample", () => {
  const verdicts = [verdict({ verdict: "violated", steps: 2, trace: trace(2) }), verdict({ claim: "other" })];
  const text = reportOf(createDecision({ verdicts }), told, page);
  expect(text.match(/violated|holds?|the beginning/g)).toEqual(["violated", "holds", "the beginning"]);
});

test("a claim stands in brackets outside its premises, unless it was selected by name", () => {
  const verdicts = [
    verdict({ claim: "one leads", verdict: "violated", steps: 9, claimed: false, under: [leaderCrash] }),
    verdict({}),
  ];
  const scenario = { ...calmScenario, partitions: 1 };
  expect(report({ scenario, verdicts }, notes)).toContain(`
(✗) one leads: violated in 9 steps; not promised under partition
 ✓  safe:      holds
( ): outside the claim's premises. --claimed leaves such claims out.
To see a counterexample: --claim one-leads
`);
  const named = reportOf(createDecision({ scenario, verdicts }), { ...told, isNamed: true }, page);
  expect(named).toContain("\n✗ one leads: violated in 9 steps; not promised under partition\n");
});

test("if a search in all epochs has decided everything, the one within bounds is not reported", () => {
  const bounded = { scenario: { ...calmScenario, bounds: { term: 2 } }, exhaustive: false, cut: 7 };
  const whole = addEvidence(verdict({}), { ...base, states: 55, relativeEpochs: true });
  const show = (verdicts: readonly Verdict[]): string => report({ ...bounded, verdicts });
  expect(show([whole])).toContain("explored  55 states");
  expect(show([whole])).not.toMatch(/bounds|≤/);
  expect(show([whole, verdict({ claim: "b", verdict: "holds within bounds" })])).toContain("term ≤ 2");
});

test("if a bound leaves an infinite run undecided, the summary says why, and which option needs no bound", () => {
  const liveness = { fairness: null, almostSurely: false, vacuous: null, staysAfter: null, states: 1, edges: 1 };
  const verdicts = [verdict({ verdict: "undecided", liveness })];
  const summary = (rest: Partial<Exploration>, hasEpochs: boolean): string =>
    conclude({ exhaustive: false, cut: 7, verdicts, ...rest }, { hasEpochs, ...notes });
  const why = "cut 7 successors. States beyond the bounds could decide the undecided claims.";
  expect(summary({}, true)).toContain(`${why} If the protocol only compares epochs by their order`);
  expect(summary({}, true)).toContain(`--saturation 2 needs no bound on epochs.`);
  expect(summary({}, false)).toMatch(/undecided claims\.$/);
  expect(summary({ scenario: { ...calmScenario, crashes: 1, amnesia: 1 } }, true)).toMatch(/undecided claims\.$/);
  expect(summary({ verdicts: [verdict({})] }, true)).toMatch(/successors\.$/);
});

test("a `never` claim is marked as such, and control characters in names are escaped", () => {
  const text = report({ algorithm: "a\u001b[31m\nb", verdicts: [verdict({ claim: "inconsistent", kind: "never" })] });
  expect(text).toContain("✓ never: inconsistent: holds");
  expect(text).toContain("a\\u001b[31m\\u000ab  A toy");
});

test("if there is a trace on a FIFO network, it is shown instead of the original one, and the report says so", () => {
  const violated = verdict({ verdict: "violated", steps: 1, trace: trace(1) });
  const onFifo = { ...base, verdicts: [{ ...violated, steps: 2, trace: trace(2) }] };
  const text = reportOf(createDecision({ verdicts: [violated] }), { ...told, onFifo }, page);
  expect(text).toContain("✗ safe: violated in 1 step\n");
  expect(text).toContain("Counterexample to “safe”, 2 steps (shortest)\n");
  expect(text).toContain("shown on a FIFO network");
});

test("a claim that is not made here is shown with the faults under which it is never made", () => {
  const line = (under: Verdict["under"], faults: Partial<Scenario> = { crashes: 1, losses: 1 }): string | undefined =>
    report({ scenario: { ...calmScenario, ...faults }, verdicts: [verdict({ claimed: false, under })] })
      .split("\n")
      .find((text) => text.includes("(✓) safe"));
  expect(line([calm, leaderCrash])).toBe("(✓) safe: holds; not promised under lost message");
  expect(line([calm], { start: "staggered" })).toBe("(✓) safe: holds; not promised under a staggered start");
  expect(line([calm], { timing: "asynchronous" })).toBe("(✓) safe: holds; not promised under slow network");
  expect(line([leaderCrash, lostMessage])).toBe(
    "(✓) safe: holds; not promised under leader crash and lost message together",
  );
  expect(line([calm, leaderCrash], { crashes: 2, losses: 0 })).toBe(
    "(✓) safe: holds; promised for one fault, not for 2",
  );
  expect(line([])).toBe("(✓) safe: holds; never promised");
});

test("a `sometimes` claim that is not made in the scenario may be unseen", () => {
  const unseen = verdict({
    claim: "a leader after a crash",
    kind: "sometimes",
    verdict: "violated",
    claimed: false,
    under: [leaderCrash],
  });
  const text = report({ verdicts: [verdict({}), unseen] });
  expect(onOneLine(text)).toContain(
    "a leader after a crash: not tested: it never happens here; promised under leader crash",
  );
  expect(statusOf(createDecision({ verdicts: [verdict({}), unseen] }))).toBe(0);
  expect(statusOf(createDecision({ verdicts: [verdict({}), { ...unseen, claimed: true }] }))).toBe(1);
});

test.each<[Partial<Exploration>, string]>([
  [
    { exhaustive: false, cut: 7, scenario: { ...calmScenario, bounds: { term: 2 } } },
    "Every state with term ≤ 2 was explored.",
  ],
  [{ exhaustive: false, stopped: "decided" }, "The exploration ended early, since every claim is decided."],
  [{ exhaustive: false, stopped: "interrupted" }, "Not finished: interrupted after 2,255,243 states, depth 24."],
  [{ exhaustive: false, stopped: "memory" }, "Not finished: the memory was used up after 2,255,243 states, depth 24."],
  [{ exhaustive: false, stopped: "walks" }, "Random walks explored only a part of the states: 2,255,243 states."],
  [
    { exhaustive: false, stopped: "depth" },
    "Not finished: 2,255,243 states, and no path was followed for more than 24 steps.",
  ],
  [{ exhaustive: false, stopped: "cells" }, "Not finished: --max-cells was reached after 2,255,243 states, depth 24."],
  [
    { exhaustive: false, stopped: "states" },
    "Not finished: --max-states was reached after 2,255,243 states, depth 24.",
  ],
  [
    { exhaustive: false, stopped: "states", piledUp: true },
    "Not finished: diagrams were given up after 2,255,243 states, since messages pile up.",
  ],
])("the report says how much was explored: %j", (result, words) => {
  expect(conclude(result)).toContain(words);
});

test("a bound that has no room for the faults is no pass", () => {
  const verdicts = [verdict({ verdict: "holds within bounds" })];
  expect(conclude({ verdicts, boundWithoutRoom: { inflight: 4, needed: 13 } })).toMatch(
    /^Undecided .* inflight ≤ 4 is too low: the faults need 13 messages in flight\. Raise that --bound/,
  );
});

test("the report names the option that allows more memory", () => {
  expect(report({ exhaustive: false, stopped: "memory" })).toMatch(/depth 24\.\s+Raise\s+--memory/);
});

test("after the memory is used up, only options that give more of it are recommended", () => {
  const result = { ...base, verdicts: [], exhaustive: false, stopped: "memory" } as const;
  const advised = (advice: Pick<Advice, "full" | "hasDisk">): string =>
    describeExtent(result, { noClaims: "", ...advice });
  expect(advised({ full: "process" })).toContain("Raise --memory, use --disk, or set a --bound.");
  expect(advised({ full: "process", hasDisk: true })).toContain("Raise --memory, or set a --bound.");
  expect(advised({ full: "heap" })).toContain("The heap of JavaScript was full: set a --bound, or give Node more");
  expect(advised({ full: "heap" })).not.toContain("--memory");
  expect(advised({})).toMatch(/Raise --memory, use --disk, set a --bound, or give Node more/);
});

const snapshot: Snapshot = {
  processes: [{ process: 1, status: "up", state: 0, leadership: { leader: null }, timers: {}, inbox: [] }],
  cut: null,
  histories: {},
};
const trace = (steps: number): Trace => ({
  initial: snapshot,
  parameters: null,
  steps: Array.from({ length: steps }, (_, i) => ({
    step: i + 1,
    action: { type: "tick" },
    effects: [],
    after: snapshot,
  })),
});

test("a trace that was already printed is not printed again", () => {
  const text = report({
    verdicts: [
      verdict({ verdict: "violated", steps: 2, trace: trace(2) }),
      verdict({ claim: "same", verdict: "violated", steps: 2, trace: trace(2) }),
      verdict({ claim: "shorter", verdict: "violated", steps: 1, trace: trace(1) }),
      verdict({ claim: "longer", verdict: "violated", steps: 3, trace: trace(3) }),
    ],
  });
  expect(text).toContain("Counterexample to “safe”, 2 steps (shortest)\n  Nothing bad happens.\n\n   0  the beginning");
  expect(text).toContain("See the trace of “safe” above.");
  expect(text).toContain("See the first step of the trace of “safe” above.");
  expect(text.split("the beginning")).toHaveLength(3);
});

test.each([40, 80, 120])("no line is wider than a page of %i columns", (width) => {
  const long = "a claim with a name that somebody thought about for a long time";
  const verdicts = [
    verdict({ claim: long, verdict: "violated", steps: 2, trace: trace(2), claimed: false, under: [] }),
    verdict({ claim: `${long}, twice`, kind: "sometimes", verdict: "violated", witnessOf: [long, long] }),
  ];
  const scenario = {
    ...calmScenario,
    crashes: 1,
    restarts: 1,
    amnesia: 1,
    losses: 1,
    duplicates: 1,
    bounds: { term: 2, inflight: 6 },
  };
  const lines = report({ scenario, verdicts }, {}, width)
    .split("\n")
    .filter((line) => !line.startsWith("  npx "));
  expect(Math.max(...lines.map(columns))).toBeLessThanOrEqual(width);
});

test("the exit status: a violation takes precedence over everything else", () => {
  const violated = verdict({ verdict: "violated" });
  const undecided = verdict({ verdict: "undecided" });
  const status = (verdicts: readonly Verdict[], stopped: Exploration["stopped"] = null): number =>
    statusOf(createDecision({ verdicts, stopped }));
  expect(status([verdict({}), verdict({ verdict: "holds within bounds" })])).toBe(0);
  expect(status([violated], "decided")).toBe(1);
  expect(status([violated, undecided], "states")).toBe(1);
  expect(status([undecided])).toBe(3);
  expect(status([], "states")).toBe(3);
  expect(status([verdict({})], "states")).toBe(3);
  expect(status([violated], "interrupted")).toBe(1);
  expect(status([verdict({})], "interrupted")).toBe(3);
});

const onOneLine = (text: string): string => text.replace(/\s+/g, " ");

test.each<[StaysAfter, string]>([
  [
    { since: "last fault", worst: 6, mean: 3.4142 },
    "permanently true at most 6 ticks after the last fault, 3.4 on average",
  ],
  [{ since: "start", worst: 1, mean: null }, "permanently true at most 1 tick after the start"],
  [{ since: "last fault", worst: 0, mean: null }, "permanently true before a tick passes after the last fault"],
  [
    { since: "last fault", worst: null, mean: 12 },
    "permanently true 12.0 ticks after the last fault on average, without an upper limit",
  ],
])("a claim that becomes true for good says how soon: %j", (staysAfter, words) => {
  const liveness = { fairness: null, almostSurely: false, vacuous: null, staysAfter, states: 1, edges: 1 };
  const told = (rest: object): string =>
    onOneLine(report({ verdicts: [verdict({ kind: "eventuallyAlways", liveness: { ...liveness, ...rest } })] }));
  expect(told({})).toContain(`holds; ${words}`);
  expect(told({ vacuous: "always good" })).not.toContain(words);
});

test("if no process ever led, traces do not mention leaders", () => {
  const process = { process: 1, status: "up", state: 1, leadership: { leader: null }, timers: {}, inbox: [] } as const;
  const initial: Snapshot = { processes: [process], cut: null, histories: {} };
  const trace: Trace = { configuration: 0, parameters: null, initial, steps: [] } as unknown as Trace;
  const verdicts = [verdict({ verdict: "violated", steps: 0, trace })];
  expect(report({ verdicts })).toMatch(/leads: nobody[\s\S]*up, knows no leader/);
  const text = report({ verdicts, leaderless: true });
  expect(text).toMatch(/ 0 {2}the beginning\n {6}process 1 {2}is {6}up\n/);
  expect(text).not.toMatch(/lead/);
});
