/** What a claim about one process sees, and its predicate as a callee. */
import type { Claim } from "../../../spec/claim.ts";
import { findLemma, type Lemma } from "../../../spec/lemmas.ts";
import { said } from "../../checker/util/errors.ts";
import type { Call } from "../calls.ts";
import type { TrackedCopy } from "../copy/tracked-copy.ts";
import { giveUp } from "../learner.ts";
import { testTruth } from "../operators.ts";
import { elsewhere, roots } from "../places.ts";
import type { Process } from "./functions.ts";
import type { Callee } from "./paths.ts";
import type { Shapes } from "./shapes.ts";

/** The parts of a view that can have terms. A process that is `gone` is down for good. */
const partsOfViews = {
  up: ["state", "leadership"],
  waiting: ["state"],
  down: ["durable", "state"],
  gone: [],
} as const;

export type Status = "up" | "waiting" | "down" | "gone";

/** Brings a part of a view into the realm of a call. */
type Enter = (value: unknown, part: "cluster" | "state" | "leadership" | "durable" | "event" | "effect") => unknown;

/**
 * The predicate for one view, or for the two views of a step. It gets the parts of all, in their order, and answers whether
 * the claim is kept. A lemma also gets the event and the effects of a step.
 */
export function describePredicate(
  claim: Claim,
  statuses: readonly Status[],
  { cluster }: Process,
  { copy, shapes }: { readonly copy: TrackedCopy; readonly shapes: Shapes },
): Callee {
  const lemma = findLemma(claim);
  const listArguments = (
    given: readonly unknown[],
    enter: Enter,
    makeList = (all: readonly unknown[]): unknown => all,
    makeEffects = (all: readonly unknown[]): unknown => all,
  ) => {
    const common = { process: cluster.self, cluster: enter(cluster, "cluster") };
    const left = [...given];
    const views = statuses.map((status) => {
      const parts = Object.fromEntries(partsOfViews[status].map((part) => [part, enter(left.shift(), part)]));
      const leadership = status === "up" ? {} : { leadership: enter(Object.freeze({ leader: null }), "leadership") };
      const view = { ...common, ...leadership, ...parts, status: status === "gone" ? "down" : status };
      return Object.defineProperty(view, "inbox", { get: () => refuse("inbox"), enumerable: true });
    });
    if (views.length === 1) return [{ processes: makeList(views) }];
    if (lemma === undefined) return [...views, unseen, unseen];
    const [event, ...effects] = left.map((part, i) => enter(part, i === 0 ? "event" : "effect"));
    return [...views, { event: event ?? null, effects: makeEffects(effects) }];
  };
  const call: Callee["call"] = (given) => {
    const real = listArguments(given, (value) => value);
    const answer = askReally(lemma ?? claim, real);
    const tracked: Call = {
      kind: "claim",
      name: "a claim",
      answer,
      repeat({ decode, findTwin }, border) {
        const enter: Enter = (value, part) =>
          part === "state" ? decode(border.enter(value, roots.state)) : border.enter(value, roots[part]);
        const entered = listArguments(given, enter, (views) => watchList(views, copy), border.makeList);
        return border.leave(findTwin((lemma ?? claim).holds)!(...entered), elsewhere);
      },
    };
    const uses = copy.check(tracked, shapes.epochs);
    if (copy.findChangedVariable(true) !== undefined) throw giveUp(changesVariable);
    if (uses.obstacle !== null) throw giveUp(copy.describe(tracked, shapes.epochs, uses));
    if (uses.hasComparedObjects) throw giveUp("the claim compares two stored objects by identity");
    const { shape } = shapes.split(answer === (claim.kind !== "never"), elsewhere);
    return { terms: uses.epochs, tests: uses.tests, answer: [{ shape, terms: [] }] };
  };
  return { trees: new Map(), call };
}

/** A list for the forms of `one-process.ts`. A variable that one callback sets and the next one clears would link processes. */
function watchList(views: readonly unknown[], copy: TrackedCopy): object {
  const select = (callback: (view: unknown) => unknown): readonly unknown[] =>
    views.filter((view) => {
      const answer = testTruth(callback(view));
      if (copy.findChangedVariable(true) !== undefined) throw giveUp(changesVariable);
      return answer;
    });
  return {
    filter: (callback: (view: unknown) => unknown) => watchList(select(callback), copy),
    every: (callback: (view: unknown) => unknown) => select(callback).length === views.length,
    some: (callback: (view: unknown) => unknown) => select(callback).length > 0,
  };
}

const changesVariable = "the claim changes a variable";

/** The tracker notices if the predicate catches this. */
function refuse(part: unknown): never {
  throw new Error(`it reads ${typeof part === "string" ? part : "the world or the step"}`);
}

/** Stands for the world and for the step. Even which fields these have depends on the scenario. */
const unseen: object = new Proxy({}, new Proxy({}, { get: () => (_: object, part: unknown) => refuse(part) }));

function askReally(claim: Claim | Lemma, given: readonly unknown[]): boolean {
  let answer: unknown;
  try {
    answer = Reflect.apply(claim.holds, claim, given);
  } catch (error) {
    throw giveUp(`the claim cannot be asked of one process alone (${said(error)})`);
  }
  if (typeof answer !== "boolean") throw giveUp("the claim gives no boolean");
  return answer;
}
