import { describe, expect, test } from "vitest";
import { registry } from "../../catalogue/registry.ts";
import { type Action, canonical, type Snapshot } from "../../checker/index.ts";
import type { Place } from "../../checker/simulate/simulation.ts";
import { choosingBy } from "../../checker/util/random.ts";
import { addressOf, open } from "../play/address.ts";
import { algorithms, faults, gameOf } from "../play/game.ts";
import { lookAhead } from "../play/lookahead.ts";
import { readLog, readLook, readMessage, readProgress } from "../play/looks.ts";
import { leadersIn } from "../play/ordinary.ts";
import type { Report } from "../play/question.ts";
import { beginAtStart, placeOf, snapshotIn } from "../play/run.ts";
import { describeTimer } from "../play/timers.ts";
import { isSameLink } from "../play/wiring.ts";
import { headlineOf } from "../play/words.ts";
import { type Intervention, isCut, type Moment, mostWaiting } from "./cluster.ts";
import { act, type Film, goForward, goForwardWithCrashes, mostFrames, shuffleRing, startFilm } from "./film.ts";
import { recordLesson } from "./lesson.ts";
import { describePremises, makeSetting } from "./question.ts";
import { describeMoment, takeSnapshot } from "./story.ts";

const getFrame = ({ frames, at }: Film) => frames[at]!;
const getMoment = (film: Film): Moment => getFrame(film).moment;
const listLeaders = (film: Film): readonly number[] => leadersIn(takeSnapshot(getMoment(film)));
const isLed = (film: Film): boolean => listLeaders(film).length === 1;

function runOn(from: Film, beats: number, isEnough: (film: Film) => boolean = () => false): Film {
  let film = from;
  for (let beat = 0; beat < beats && !isEnough(film); beat++) film = goForward(film);
  return film;
}

const stopLeader = (film: Film): Film => act(film, { type: "crash", process: listLeaders(film)[0]! });

/** The checker's last report on a moment. */
function ask(film: Film, about: "steps" | "runs", fault = "calm"): Report {
  const setting = makeSetting(film.rules, getMoment(film), fault);
  return [...lookAhead({ setting, codes: ["0"], maxStates: 20_000, about })].at(-1)!;
}

const listWith = ({ findings }: Report, wanted: (verdict: string) => boolean): readonly string[] =>
  findings.filter(({ verdict }) => wanted(verdict)).map(({ claim }) => claim);
const listViolated = (report: Report): readonly string[] => listWith(report, (verdict) => verdict === "violated");
const listOpen = (report: Report): readonly string[] => listWith(report, (verdict) => !verdict.startsWith("holds"));

describe.each(Object.keys(registry))("%s", (algorithm) => {
  test("Five processes elect one leader", () => {
    expect(listLeaders(runOn(startFilm(algorithm, 5), 200, isLed))).toHaveLength(1);
  });

  test("Messages travel only on links of the picture, and the first election is listed", () => {
    const film = runOn(stopLeader(runOn(startFilm(algorithm, 5), 200, isLed)), 30);
    const { links } = film.rules.wiring;
    const flights = film.frames.flatMap(({ moment }) => moment.flights);
    expect(flights.filter(({ from, to }) => from !== to && !links.some((one) => isSameLink(one, [from, to])))).toEqual(
      [],
    );
    const { notes } = getFrame(runOn(startFilm(algorithm, 5), 200, isLed));
    expect(notes.map(({ kind }) => kind)).toContain("leader");
  });

  test("With requests, crashes, restarts, a pause and cut links, each beat is a run of the checker from the moment before", {
    tags: "long",
  }, () => {
    const plan: Readonly<Record<number, Intervention>> = {
      8: { type: "request", process: 2 },
      10: { type: "crash", process: 3 },
      16: { type: "restart", process: 3 },
      19: { type: "pause", process: 1 },
      25: { type: "resume", process: 1 },
      28: { type: "cut", links: [[2, 3]] },
      32: { type: "crash", process: 1 },
      34: { type: "amnesia", process: 1 },
    };
    let film = startFilm(algorithm, 3);
    for (let beat = 0; beat < 40; beat++) {
      const next = plan[beat] === undefined ? goForward(film) : act(film, plan[beat]!);
      if (plan[beat]?.type !== "cut") expectRunOfChecker(film, getMoment(next));
      film = next;
    }
  });
});

describe.each(Object.keys(registry).filter((name) => registry[name]!.family === "ring"))("The ring of %s", (name) => {
  const { rules, frames } = runOn(startFilm(name, 5), 60);
  const flights = frames.flatMap(({ moment }) => moment.flights);

  test("has an arrow for each direction that is used, and no other", () => {
    const used = new Set(flights.map(({ from, to }) => [from, to].join()));
    // The token stays with the first leader, whose heartbeats go across the ring.
    const expected = name === "token-ring" ? new Set(["1,2", "2,3", "3,4", "4,5", "5,1"]) : used;
    expect(new Set(rules.wiring.arrows.map((arrow) => arrow.join()))).toEqual(expected);
    expect(rules.wiring.links).toHaveLength(name === "token-ring" ? 10 : 5);
  });

  test("shows the number in each message, and tells their kinds apart", () => {
    const looks = flights.map(({ message }) => readMessage(message, true));
    // The processes of Itai and Rodeh have no names, so the winner announces none.
    const numberless = new Set(looks.filter(({ letters }) => !/^\d+$/.test(letters)).map((look) => look.name));
    expect([...numberless]).toEqual(name === "itai-rodeh" ? ["elected"] : []);
    const kinds = new Set(looks.map((look) => look.name));
    expect(new Set(looks.map(({ colour, isAnswer }) => [colour, isAnswer].join())).size).toBe(kinds.size);
  });
});

test("A request is committed with a majority; that of a leader which is cut off is replaced", {
  tags: ["long", "gate"],
}, () => {
  let film = runOn(runOn(startFilm("raft-log", 3), 50, isLed), 8);
  const [old] = listLeaders(film) as [number];
  const perform = (what: Intervention, beats: number): void => {
    for (let step = 0; step <= beats; step++) {
      const next = step === 0 ? act(film, what) : goForward(film);
      if (step > 0 || what.type === "request") expectRunOfChecker(film, getMoment(next));
      film = next;
    }
  };
  const readLogs = () => getMoment(film).processes.map(readLog);
  perform({ type: "request", process: old }, 8);
  expect(readLogs()).toEqual(Array(3).fill({ compacted: 0, terms: [1, 1], committed: 2 }));
  expect(getFrame(film).notes[0]!.text).toBe(`Process ${old} commits up to entry 2`);
  expect(listViolated(ask(film, "steps"))).toEqual([]);
  const { links } = film.rules.wiring;
  perform({ type: "cut", links: links.filter((link) => link.includes(old)) }, 0);
  perform({ type: "request", process: old }, 20);
  expect(readLogs()[old - 1]).toMatchObject({ terms: [1, 1, 1], committed: 2 });
  perform({ type: "mend", links }, 15);
  expect(readLogs()).toEqual(Array(3).fill({ compacted: 0, terms: [1, 1, 2], committed: 3 }));
});

test("The cluster of the front page elects one leader after another, and has at most one process down", {
  tags: ["long", "gate"],
}, () => {
  let film = startFilm("record-lease", 5);
  for (let beat = 0; beat < 200; beat++) film = goForwardWithCrashes(film);
  const all = film.frames.map(({ moment }) => moment.processes);
  const leaders = all.flat().filter(({ process, leadership }) => leadership.leader === process);
  expect(new Set(leaders.map(({ leadership }) => leadership.epoch)).size).toBeGreaterThan(3);
  expect(Math.max(...all.map((some) => some.filter(({ status }) => status === "down").length))).toBe(1);
});

function expectRunOfChecker(film: Film, after: Moment): void {
  const setting = makeSetting(film.rules, getMoment(film), "calm");
  const budgets = {
    crashes: 2,
    restarts: 2,
    amnesia: 2,
    missedTicks: 1,
    requests: after.actions[0]?.type === "request" ? 1 : 0,
  };
  const { simulation } = gameOf({ ...setting, changes: { ...setting.changes, ...budgets } });
  const paused = after.processes.find(({ status }) => status === "paused");
  const hasTimers = after.processes.some(({ status, timers }) => status === "up" && Object.keys(timers).length > 0);
  let places: readonly Place[] = simulation.initial();
  for (const done of after.actions) {
    // The checker has no tick that changes nothing.
    if (done.type === "tick" && !hasTimers && after.actions.length === 1) continue;
    const action: Action = done.type === "tick" && paused ? { type: "missedTick", process: paused.process } : done;
    const all = places.flatMap((place) => simulation.successors(place));
    places = all.filter(({ from }) => canonical(from!.taken.action) === canonical(action));
  }
  // Watch loses messages for a paused process when too many wait.
  const describe = ({ processes }: Snapshot): string =>
    canonical(
      processes.map((one) => {
        const inbox = one.inbox
          .filter(({ from }) => !isCut(after, from, one.process))
          .toSorted((a, b) => a.from - b.from);
        return { ...one, inbox: one.process === paused?.process ? inbox.slice(0, 1) : inbox };
      }),
    );
  expect(places.map((place) => describe(simulation.snapshot(place)))).toContain(describe(takeSnapshot(after)));
}

test.each([1, 2, 3, 4, 5])(
  "Five processes of Raft survive two crashes and not three, within 70 beats: seed %i",
  (seed) => {
    let film = startFilm("raft", 5, seed);
    for (const _ of [1, 2, 3]) film = stopLeader(runOn(film, 100, isLed));
    expect(getMoment(film).beat).toBeLessThan(70);
    expect(getFrame(film).survivals).toEqual({ 0: "one leads", 1: "one leads", 2: "one leads", 3: "no majority" });
    film = runOn(film, 100, isLed);
    expect(describeMoment(film.rules, getMoment(film), 0)).toMatchObject({
      title: "Nobody can be elected.",
      text: "Only 2 of 5 can answer, and a leader needs a majority of 3.",
    });
    const { process } = getMoment(film).processes.find(({ status }) => status === "down")!;
    expect(isLed(runOn(act(film, { type: "restart", process }), 100, isLed))).toBe(true);
  },
);

test("A leader that has lost its majority is not shown as a survivor", () => {
  let film = runOn(startFilm("raft", 3), 50, isLed);
  for (const process of [1, 2, 3].filter((one) => !listLeaders(film).includes(one)))
    film = act(film, { type: "crash", process });
  expect(getFrame(film).survivals[2]).toBe("no majority");
  expect(describeMoment(film.rules, getMoment(film), 0).title).toMatch(/still believes that it leads/);
});

test("A crash that spares the leader is not shown as survived", () => {
  const film = act(runOn(startFilm("chang-roberts", 4), 50, isLed), { type: "crash", process: 1 });
  expect(getFrame(runOn(film, 20)).survivals[1]).toBe("same leader");
});

test("No election is shown while the store is stopped", () => {
  const film = act(runOn(startFilm("record-lease", 3), 50, isLed), { type: "crash", process: 1 });
  expect(getFrame(runOn(film, 100, (now) => !isLed(now))).survivals[1]).toBe("no leader");
});

test("Candidates, voters and votes are read from the states", () => {
  const film = runOn(startFilm("raft", 3), 50, (now) =>
    getMoment(now).flights.some(({ message }) => "voteGranted" in (message as object)),
  );
  const looks = takeSnapshot(getMoment(film)).processes.map(readLook);
  const candidate = looks.findIndex(({ role }) => role === "candidate") + 1;
  expect(looks[candidate - 1]!.votes).toEqual([candidate]);
  expect(looks).toContainEqual(expect.objectContaining({ role: "voter", votedFor: candidate }));
});

test("An hour with a paused process and many crashes needs no more room than its first minutes", {
  tags: "long",
}, () => {
  const choose = choosingBy(1);
  let film = act(startFilm("raft", 5), { type: "pause", process: 1 });
  const sizes = Array.from({ length: 14 }, () => {
    for (let turn = 0; turn < 10; turn++) {
      const process = 2 + choose(4);
      film = act(runOn(act(runOn(film, 25), { type: "crash", process }), 25), { type: "restart", process });
    }
    return JSON.stringify(film.frames).length;
  });
  expect(film.frames).toHaveLength(mostFrames);
  expect(getMoment(film).flights.filter(({ to }) => to === 1).length).toBeLessThanOrEqual(4 * mostWaiting);
  expect(sizes.at(-1)).toBeLessThan(1.3 * sizes[2]!);
});

test("Doing something in the past replaces what came later", () => {
  const film = act({ ...runOn(startFilm("bully", 3), 20), at: 5 }, { type: "crash", process: 1 });
  expect([film.frames.length, getMoment(film).beat]).toEqual([7, 5]);
});

test("Messages that multiply end the run with an error", () => {
  const { protocol } = registry["bully"]!.model;
  const step = (_cluster: unknown, state: unknown) =>
    [state, ...[1, 2].map((to) => ({ type: "send", to, message: 0 }) as const)] as const;
  algorithms["flood"] = { title: "", line: "", bounds: {}, model: { claims: [], protocol: { ...protocol, step } } };
  try {
    expect(() => runOn(startFilm("flood", 2), 20)).toThrow("more than 500 messages are in flight");
  } finally {
    delete algorithms["flood"];
  }
});

describe("The question to the checker", () => {
  const elected = runOn(runOn(startFilm("raft", 3), 50, isLed), 6);
  const [leader] = listLeaders(elected) as [number];
  const others = [1, 2, 3].filter((process) => process !== leader);

  test("Nothing goes wrong in a calm cluster, but a leader that is cut off gets a rival", () => {
    expect(listOpen(ask(elected, "steps"))).toEqual([]);
    const cut = act(elected, { type: "cut", links: others.map((other) => [leader, other]) });
    expect(listViolated(ask(cut, "steps"))).toEqual(["at most one leads"]);
  });

  test("One of three may stop, but not two", { tags: ["long", "gate"] }, () => {
    const verdictOf = (film: Film) =>
      ask(film, "runs").findings.find(({ claim }) => claim === "one can lead again")!.verdict;
    const one = stopLeader(elected);
    expect([one, act(one, { type: "crash", process: others[0]! })].map(verdictOf)).toEqual(["holds", "violated"]);
  });

  test.each(["raft", "record-lease"])("%s: every further fault can be chosen", (algorithm) => {
    const film = stopLeader(runOn(startFilm(algorithm, 3), 200, isLed));
    const offered = [...faults.keys()].filter((fault) => fault !== "missing-link");
    for (const fault of offered) {
      const run = beginAtStart(makeSetting(film.rules, getMoment(film), fault));
      const statuses = ({ processes }: Snapshot) => processes.map(({ status, leadership }) => [status, leadership]);
      expect(statuses(snapshotIn(run)), fault).toEqual(statuses(takeSnapshot(getMoment(film))));
    }
  });

  test("The answer names what is explored, and an address holds the moment", () => {
    const film = act(act(act(elected, { type: "crash", process: 1 }), { type: "pause", process: 2 }), {
      type: "cut",
      links: [[2, 3]],
    });
    const run = beginAtStart(makeSetting(film.rules, getMoment(film), "lost-message"));
    expect(describePremises(film.rules, getMoment(film), run.game)).toBe(
      "Every order of events from this moment on. Process 1 stays stopped. Process 2 goes on at once. The link 2–3 stays cut. Messages arrive before the next tick. One message may get lost.",
    );
    expect(snapshotIn(open(addressOf(run)).run)).toEqual(snapshotIn(run));
    expect(open(addressOf(run).replace(/"from":"..../, '"from":"')).problem).toContain("Its first state is damaged");
  });

  test.each(Object.keys(registry))(
    "%s: no claim about safety is violated only because the past is missing",
    (algorithm) => {
      const film = runOn(runOn(startFilm(algorithm, 3), 200, isLed), 20);
      const run = beginAtStart(makeSetting(film.rules, getMoment(film), "calm"));
      expect(run.game.simulation.violatedAt(placeOf(run))).toBe(0);
      expect(listViolated(ask(film, "steps"))).toEqual([]);
    },
  );
});

test.each(Object.keys(registry))("The timers of %s say what will happen", (algorithm) => {
  let film = startFilm(algorithm, 3);
  for (let beat = 0; beat < 80; beat++) film = goForwardWithCrashes(film);
  const { protocol, clusters } = film.rules;
  for (const is of film.frames.flatMap(({ moment }) => takeSnapshot(moment).processes)) {
    const cluster = clusters.get(is.process)!;
    for (const timer of Object.keys(is.timers)) {
      const words = describeTimer(algorithm, is, timer, 0);
      const { state, messages } = protocol.step(cluster, is.state, { type: "timeout", timer });
      const leads = JSON.parse(protocol.leadership(cluster, JSON.parse(state))).leader === is.process;
      expect(words).not.toContain("timeout");
      if (/^(takes over|leads alone)/.test(words)) expect(leads, words).toBe(true);
      if (/^(steps down|gives up)/.test(words)) expect(leads, words).toBe(false);
      expect(describeTimer(algorithm, is, timer, 3).endsWith(" unless answered")).toBe(words === "steps down now");
      if (/^(asks|calls|campaigns|makes|proposes|renews|repeats|tries)/.test(words))
        expect(messages, words).not.toEqual([]);
    }
  }
});

test.each([3, 5])("A shuffled ring of %i has another order, which the checker and the address keep", (nodes) => {
  const listOrder = ({ processes }: Moment | Snapshot): readonly number[] => processes.map(({ process }) => process);
  let film = startFilm("chang-roberts", nodes);
  for (const _ of [1, 2, 3]) {
    const before = listOrder(getMoment(film));
    film = shuffleRing(film);
    const order = listOrder(getMoment(film));
    expect(order).not.toEqual(before);
    expect(listLeaders(runOn(film, 50, isLed))).toEqual([nodes]);
    const { run } = open(addressOf(beginAtStart(makeSetting(film.rules, getMoment(film), "calm"))));
    expect(listOrder(snapshotIn(run))).toEqual(order);
  }
  expect(listOpen(ask(film, "steps"))).toEqual([]);
});

test.each([3, 4, 5, 6, 7, 8, 9])("The lesson on the log shows what it tells, with %i processes", (nodes) => {
  const ends = recordLesson(nodes).frames.filter(({ chapter, moment }) => chapter?.end === moment);
  const snapshots = ends.map(({ moment }) => takeSnapshot(moment));
  const [first] = leadersIn(snapshots[0]!);
  const shown = snapshots.map((snapshot) => {
    const leaders = leadersIn(snapshot);
    const latest = leaders.find((process) => process !== first) ?? first!;
    const follower = latest === first ? (first % nodes) + 1 : first!;
    const { nextIndex, matchIndex } = readProgress(snapshot.processes[latest - 1]!)!;
    const { terms, committed } = readLog(snapshot.processes[first! - 1]!)!;
    const log = terms.map((term) => "abc"[[...new Set(terms)].indexOf(term)]).join("");
    return `${leaders.length} lead, ${log}, ${committed} committed, next ${nextIndex[follower]}, match ${matchIndex[follower]}`;
  });
  expect(shown).toEqual([
    "1 lead, a, 0 committed, next 1, match 0",
    "1 lead, a, 1 committed, next 2, match 1",
    "1 lead, aa, 2 committed, next 3, match 2",
    "1 lead, aaaa, 2 committed, next 3, match 2",
    "2 lead, aaaa, 2 committed, next 3, match 0",
    "2 lead, aaaa, 2 committed, next 4, match 0",
    "1 lead, aaaa, 2 committed, next 3, match 0",
    "1 lead, aabc, 4 committed, next 5, match 4",
  ]);
});

test("A process that asks for pre-votes is not called a candidate of the term before", () => {
  const notes = JSON.stringify(getFrame(runOn(startFilm("raft-production", 3), 200, isLed)).notes);
  expect(notes).toContain("for pre-votes");
  expect(notes).not.toContain("in term 0");
});

test("No election is announced while the store is down", () => {
  const { store } = algorithms["record-lease"]!.model;
  const film = act(startFilm("record-lease", 3), { type: "crash", process: store! });
  const { text } = headlineOf(takeSnapshot(getMoment(film)), film.rules.names, true, store);
  expect(text).toContain("Nobody can be elected until");
});
