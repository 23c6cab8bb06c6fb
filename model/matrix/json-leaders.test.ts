/** Protocols without messages that have the answers *one*, *fenced* and *two*. */
import { describe, expect, test } from "vitest";
import { setTimer } from "../../spec/effect.ts";
import type { Model } from "../../spec/model.ts";
import type { Protocol } from "../../spec/protocol.ts";
import { isSteppingDown } from "../catalogue/leaders.ts";
import { anyModel } from "../catalogue/registry.ts";
import type { Answer } from "./answer.ts";
import { entriesFor } from "./any-protocol.ts";
import type { CellVerdicts } from "./cell.ts";
import { decideEntry } from "./findings.ts";
import { joinAnswers, type Leaders } from "./json-leaders.ts";

type Leading = { readonly leads: boolean; readonly epoch: number };
interface Kings {
  State: Leading;
  Message: never;
  Durable: null;
  Timer: "later";
  Request: never;
  Parameters: null;
}

/**
 * Process 1 leads from the start. Process 2 starts to lead after one tick. If process 1 retires, it stops
 * after two.
 */
function twoReigns({ epochs, retires }: { epochs: readonly [number?, number?]; retires: boolean }): Model {
  const protocol: Protocol<Kings> = {
    name: "two reigns",
    init: () => ({ leads: false, epoch: 0 }),
    durable: () => null,
    timers: ({ self }) => ({ later: self === 1 ? 2 : 1 }),
    step: ({ self }, state, event) => {
      if (event.type === "start") return self > 2 ? [state] : [{ ...state, leads: self === 1 }, setTimer("later")];
      if (event.type !== "timeout") return [state];
      return [{ ...state, leads: self === 2 || !retires }];
    },
    leadership: ({ self }, { leads }) => {
      const epoch = epochs[self - 1];
      return { leader: leads ? self : null, ...(epoch === undefined ? {} : { epoch }) };
    },
  };
  return anyModel({ protocol, claims: [] });
}

function answersOf(model: Model): ReadonlyMap<string, Leaders> {
  const entries = entriesFor({ name: "two reigns", model, nodes: 3, bounds: {}, parameters: null });
  return new Map(entries.slice(0, 2).map((entry) => [entry.crisis!, answerIn(run(entry))]));
}

function run(entry: Parameters<typeof decideEntry>[0]): Answer {
  const limits = { signal: { aborted: false }, memory: () => 0 };
  const answer = decideEntry(entry, { safety: true, recovery: true }, limits);
  for (;;) {
    const { done, value } = answer.next();
    if (done === true) return value;
  }
}

type Found = CellVerdicts["safety"][number];

function leadersIn(safety: readonly Found[], runs: readonly Found[], isWhole: boolean): Leaders {
  return joinAnswers({ crisis: "calm", safety, runs, isWhole, isUnearned: false });
}

function answerIn({ safety, recovery }: Answer): Leaders {
  const runs = recovery!.exploration.verdicts.filter(({ claim }) => isSteppingDown(claim));
  return leadersIn(safety!.exploration.verdicts, runs, true);
}

describe("two processes whose reigns overlap", () => {
  test.each([
    ["fenced if the later leader has the higher epoch and the older one steps down", [1, 2], true, "fenced"],
    ["two if both stay, although their epochs differ", [1, 2], false, "two"],
    ["two if the leader that stays has the lower epoch: a store refuses it", [2, 1], true, "two"],
    ["two if they share an epoch", [1, 1], true, "two"],
    ["two if they have no epochs", [], true, "two"],
  ] as const)("are %s", (_title, epochs, retires, answer) => {
    expect(answersOf(twoReigns({ epochs, retires })).get("calm")).toBe(answer);
  });
});

test("is one if nobody ever leads", () => {
  const model = twoReigns({ epochs: [], retires: true });
  const nobody = { ...model.protocol, leadership: () => ({ leader: null }) };
  expect(answersOf({ ...model, protocol: nobody }).get("calm")).toBe("one");
});

describe("the answer from verdicts", () => {
  const alone = (verdict: "violated" | "holds within bounds"): Found => ({ claim: "at most one leads", verdict });
  const apart = (verdict: "holds" | "violated"): Found => ({ claim: "epochs tell leaders apart", verdict });
  const staying: Found = { claim: "process 1 does not stay a refused leader", verdict: "undecided" };

  test("is undecided if infinite runs were not explored, or not all of them", () => {
    const safety = [alone("violated"), apart("holds")];
    expect(leadersIn(safety, [], false)).toBe("undecided");
    expect(leadersIn(safety, [staying], false)).toBe("undecided");
  });

  test("is fenced if only the bounds leave it open", () => {
    expect(leadersIn([alone("violated"), apart("holds")], [staying], true)).toBe("fenced");
  });

  test("counts the counterexample of a milder crisis, and nothing that holds within unearned bounds", () => {
    const cell = (crisis: string, safety: readonly Found[]): CellVerdicts => {
      return { crisis, safety, runs: [], isWhole: true, isUnearned: false };
    };
    const slow = cell("slow network", [alone("holds within bounds")]);
    const two = [alone("violated"), apart("violated")];
    expect(joinAnswers(slow, [cell("late messages", two)])).toBe("two");
    expect(joinAnswers(slow, [cell("amnesia", two)])).toBe("one");
    expect(joinAnswers({ ...slow, isUnearned: true })).toBe("undecided");
  });

  test("never takes a proof in place of a search", () => {
    const cell = { crisis: "calm", runs: [], isWhole: true, isUnearned: false, proved: "at most one leads" };
    expect(joinAnswers({ ...cell, safety: [alone("holds within bounds")] })).toBe("one");
    expect(joinAnswers({ ...cell, safety: [] })).toBe("undecided");
  });
});
