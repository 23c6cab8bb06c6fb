/**
 * Protocols that recover, but for one rare infinite run.
 *
 * @remarks
 * Process 1 leads, counts its beats, and calls the others at each. They answer, and draw timers that mean nothing: this
 * gives many states. If a duplicate of the answer of the last process arrives at one beat, the leader catches a flaw.
 */
import fc from "fast-check";
import { oneCanLeadAgain, oneLeadsAgainAndAgain, oneLeadsForGood } from "../../../../spec/claims/recovery.ts";
import { broadcast, cancelTimer, send, setTimer } from "../../../../spec/effect.ts";
import type { Event } from "../../../../spec/event.ts";
import type { Model } from "../../../../spec/model.ts";
import type { Step } from "../../../../spec/protocol.ts";
import type { ProcessId, Vocabulary } from "../../../../spec/vocabulary.ts";
import { calmScenario, type Scenario } from "../../index.ts";

interface Flawed extends Vocabulary {
  readonly State: { readonly beats: number; readonly answers: number; readonly phase: number; readonly leads: boolean };
  readonly Message: "call" | "answer" | "ping" | "pong" | "stop";
  readonly Timer: "beat" | "noise" | "twin" | "coin" | "even";
}

type Flaw = (state: Flawed["State"], event: Event<Flawed>, last: ProcessId) => Step<Flawed>;

const is = (event: Event<Flawed>, what: Flawed["Timer"] | Flawed["Message"]): boolean =>
  (event.type === "timeout" && event.timer === what) || (event.type === "receive" && event.message === what);

const listOthers = (last: ProcessId): readonly ProcessId[] => Array.from({ length: last - 1 }, (_, i) => i + 2);

/** What the leader does once it has the flaw, and the verdicts on leading for good, again and again, and at all. */
export const flaws = {
  /** It stays away, while the others tick. */
  trap: [(state) => [state], ["violated", "violated", "violated"]],
  /** It stays away, and stops the timers of the others: the run ends. */
  end: [
    (state, event, last) => (is(event, "beat") ? [state, ...broadcast(listOthers(last), "stop" as const)] : [state]),
    ["violated", "violated", "violated"],
  ],
  /** It is away only between two ticks, at every third beat. */
  blink: [
    (state, event, last) => {
      if (!is(event, "beat")) return [is(event, "pong") ? { ...state, leads: true } : state];
      const next = { ...state, phase: (state.phase % 3) + 1, leads: state.phase < 3 };
      return [next, setTimer("beat"), ...(next.leads ? [] : [send(last, "ping" as const)])];
    },
    ["violated", "holds", "holds"],
  ],
  /** It is there only between two ticks. */
  flash: [
    (state, event, last) =>
      is(event, "beat")
        ? [{ ...state, leads: true }, setTimer("beat"), send(last, "ping")]
        : [is(event, "pong") ? { ...state, leads: false } : state],
    ["violated", "holds", "holds"],
  ],
  /** Two messages follow each other forever, and no tick passes. */
  standstill: [
    (state, event, last) => (is(event, "beat") || is(event, "pong") ? [state, send(last, "ping")] : [state]),
    ["violated", "violated", "violated"],
  ],
  /** It is back if the second of two timers runs out first. They are due together, so the adversary decides. */
  duel: [
    (state, event) => {
      if (state.leads || event.type !== "timeout") return [state];
      return is(event, "twin") ? [{ ...state, leads: true }] : [state, setTimer("beat"), setTimer("twin")];
    },
    ["violated", "violated", "holds"],
  ],
  /** It is back after a short and then a long draw: with probability 1, but not if it always draws the same. */
  luck: [
    (state, event) => {
      if (state.leads || event.type !== "timeout") return [state];
      if (is(event, "even") && state.phase === 2) return [{ ...state, leads: true }, cancelTimer("coin")];
      return [{ ...state, phase: is(event, "coin") ? 2 : 1 }, setTimer("coin"), setTimer("even")];
    },
    ["holds", "holds", "holds"],
  ],
} as const satisfies Readonly<Record<string, readonly [Flaw, readonly string[]]>>;

/** A rare run as plain data. */
export interface RareRun {
  readonly flaw: keyof typeof flaws;
  readonly beats: number;
  readonly nodes: number;
}

/** The model with the claims about recovery, and a scenario in which the flaw can be caught. */
export function hideRun({ flaw, beats, nodes }: RareRun): {
  readonly model: Model<Flawed>;
  readonly scenario: Scenario;
} {
  const model: Model<Flawed> = {
    protocol: {
      name: "flawed",
      init: ({ self }) => ({ beats: 0, answers: 0, phase: 0, leads: self === 1 }),
      durable: () => null,
      leadership: ({ self }, { leads }) => ({ leader: leads ? self : null }),
      timers: () => ({ beat: 1, twin: 1, noise: [1, 2], coin: [1, 3], even: 2 }),
      step({ self, processes }, state, event) {
        const last = processes.at(-1)!;
        if (event.type === "start") return [state, setTimer(self === 1 ? "beat" : "noise")];
        if (is(event, "stop")) return [state, cancelTimer("noise")];
        if (self !== 1)
          return is(event, "noise")
            ? [state, setTimer("noise")]
            : [state, send(1, is(event, "ping") ? "pong" : "answer")];
        if (state.phase > 0) return flaws[flaw][0](state, event, last);
        if (is(event, "beat")) {
          const next = { ...state, beats: (state.beats + 1) % (beats + 2), answers: 0 };
          return [next, setTimer("beat"), ...broadcast(processes.slice(1), "call" as const)];
        }
        if (event.type !== "receive" || event.from !== last) return [state];
        const isCaught = state.answers === 1 && state.beats === beats;
        return [isCaught ? { beats: 0, answers: 0, phase: 1, leads: false } : { ...state, answers: 1 }];
      },
    },
    claims: [oneLeadsForGood(), oneLeadsAgainAndAgain(), oneCanLeadAgain()],
  };
  return { model, scenario: { ...calmScenario, nodes, duplicates: 1 } };
}

export const arbitraryRareRun: fc.Arbitrary<RareRun> = fc.record({
  flaw: fc.constantFrom(...(Object.keys(flaws) as RareRun["flaw"][])),
  beats: fc.integer({ min: 1, max: 12 }),
  nodes: fc.integer({ min: 2, max: 4 }),
});
