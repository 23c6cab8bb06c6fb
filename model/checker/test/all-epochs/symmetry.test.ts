/** With symmetry, the graph asks each claim about a state under all names of processes. */
import { describe, expect, test } from "vitest";
import { alwaysEventually, everyStep, leadsTo, never, sometimes } from "../../../../spec/claim.ts";
import { atMostOneLeads } from "../../../../spec/claims/election.ts";
import { broadcast, send, setTimer } from "../../../../spec/effect.ts";
import type { History } from "../../../../spec/history.ts";
import type { World } from "../../../../spec/world.ts";
import { calmScenario, type Scenario } from "../../index.ts";
import { expectRealBug, expectYes, makeToy, marks, type Sketch, someoneIs, type Toy, withSteps } from "./toys.ts";

const asked: Scenario = { ...calmScenario, requests: 1 };

/** The process that gets the request leads in the next term, and the others follow it. */
const appointing: Sketch = {
  isSymmetric: true,
  on: {
    request: ({ term }, { others }) => [
      { term: term + 1, role: "leader" },
      ...broadcast(others, { type: "Follow", term: term + 1 }),
    ],
    Follow: (_state, { theirs }) => [{ term: theirs, role: "follower" }],
  },
};

const withRequests: typeof makeToy = (...given) => ({ ...makeToy(...given), requests: () => [{ term: 0 }] });

const has =
  (process: number, role: string) =>
  ({ processes }: World<Toy>): boolean =>
    processes[process - 1]!.state?.role === role;

test("symmetry leaves fewer states", () => {
  const merged = expectYes(withRequests(appointing, atMostOneLeads()), asked).search;
  const all = expectYes(withRequests({ ...appointing, isSymmetric: false }, atMostOneLeads()), asked).search;
  // After the request, 0, 1 or 2 processes follow. With names there are 3 leaders, each with 4 sets of followers.
  expect(merged).toMatchObject({ symmetry: true, states: 1 + 3 });
  expect(all).toMatchObject({ symmetry: false, states: 1 + 3 * 4 });
});

describe.each([1, 2, 3])("a claim that names process %i", (process) => {
  const leads = has(process, "leader");

  test.each([
    never<Toy>("it never leads", leads),
    sometimes<Toy>("it can lead", leads),
    everyStep<Toy>(
      "no step makes it lead",
      (_before, after) => after.process !== process || after.state!.role !== "leader",
    ),
    everyStep<Toy>(
      "no step makes it follow",
      (_before, after) => after.process !== process || after.state!.role !== "follower",
    ),
    leadsTo<Toy>("if somebody leads, it leads", someoneIs("leader"), leads),
    leadsTo<Toy>("if it leads, it follows", leads, has(process, "follower")),
    alwaysEventually<Toy>("it does not lead for good", (world) => !leads(world)),
  ])("gets no yes if some names break it: $name", (claim) => {
    expectRealBug(withRequests(appointing, claim), asked);
  });

  test("gets a yes if it holds under all names", () => {
    const claim = leadsTo<Toy>(
      "if somebody leads, it has a role",
      someoneIs("leader"),
      (world) => !has(process, "idle")(world),
    );
    expect(expectYes(withRequests(appointing, claim), asked).search.symmetry).toBe(true);
  });
});

test("a claim that reads the other processes sees the same step again in another state", () => {
  const claim = everyStep<Toy>("a step leaves somebody idle", (_before, _after, world) => someoneIs("idle")(world));
  expectRealBug(withRequests(appointing, claim), asked);
});

describe.each([1, 2, 3])("a false declaration of symmetry, in which process %i is special", (special) => {
  const disobeying = (role: string): Sketch =>
    withSteps(appointing, {
      Follow: (state, { self, from }) =>
        self === special ? [state, send(from, { type: "No", term: state.term })] : [state],
      No: (state, { from }) => [state, send(from, { type: "Yours", term: state.term })],
      Yours: (state) => [{ ...state, role }],
    });

  test("hides no bug", () => {
    expectRealBug(withRequests(disobeying("leader"), atMostOneLeads()), asked);
  });

  test("hides no bug in the last call of the search", () => {
    const sketch: Sketch = {
      isSymmetric: true,
      timers: { wait: 1 },
      on: {
        request: (state) => [{ ...state, role: "waiting" }, setTimer("wait")],
        wait: (state, { self }) => (self === special ? [state, setTimer("wait")] : [{ ...state, role: "rebel" }]),
      },
    };
    expectRealBug(withRequests(sketch, never<Toy>("a rebel", someoneIs("rebel"))), asked);
  });

  test("costs only the symmetry", () => {
    expect(expectYes(withRequests(disobeying("rebel"), atMostOneLeads()), asked).search.symmetry).toBe(false);
  });
});

test.each([1, 2])("no yes if a step of process %i breaks a claim by an epoch that is forgotten at once", (process) => {
  type Left = readonly (readonly [term: number, process: number])[];
  const history: History<Toy, Left> = {
    name: "left last",
    words: "who has left which term as a straggler",
    initial: [],
    next: (left, { state }, after) => (after.state!.role === "straggler" ? [[state!.term, after.process]] : left),
    rename: (left, rename) => left.map(([term, who]) => [term, rename(who)]),
    shift: (left, shift) => left.map(([term, who]) => [shift(term), who] as const).filter(([term]) => term >= 0),
  };
  // The random walks that test `mayForget` end before this timer runs out.
  const late = withSteps(
    appointing,
    {
      Follow: (state) => [state, setTimer("wait")],
      wait: ({ term }) => [{ term: term + 1, role: "straggler" }],
    },
    { wait: 400 },
  );
  const about = { ...marks, history, mayForget: true };
  const claim = never<Toy, Left>("it straggles", (world) => world.history.some(([, who]) => who === process), about);
  expectRealBug(withRequests(late, claim), { ...asked, nodes: 2 });
});

test("a history variable without rename costs only the symmetry", () => {
  const history: History<Toy, null> = {
    name: "none",
    words: "nothing",
    initial: null,
    next: () => null,
    shift: () => null,
  };
  const claim = never<Toy, null>("it rebels", someoneIs("rebel"), { ...marks, history, mayForget: true });
  expect(expectYes(withRequests(appointing, claim), asked).search.symmetry).toBe(false);
  const renamed = { ...claim, history: { ...history, rename: () => null } } as typeof claim;
  expect(expectYes(withRequests(appointing, renamed), asked).search.symmetry).toBe(true);
});
