/** Finds a declaration of epochs that passes the checker's tests. */
import { runInThisContext } from "node:vm";
import type { Epochs } from "../../../../spec/epochs.ts";
import type { Model } from "../../../../spec/model.ts";
import type { Vocabulary } from "../../../../spec/vocabulary.ts";
import { changed } from "../../../catalogue/entry.ts";
import { calmScenario, type Exploration, exploring, InputError, type Scenario } from "../../../checker/index.ts";
import { testGaps } from "../../../checker/reduction/epochs/index.ts";
import { EpochsCheck } from "../../../checker/reduction/epochs/protocol-check.ts";
import { RelativeEpochs } from "../../../checker/reduction/epochs/relative.ts";
import { openStateSpace } from "../../../checker/state-space/open.ts";
import type { StateSpace } from "../../../checker/state-space/state-space.ts";
import type { Interner } from "../../../checker/util/interner.ts";
import { type Examples, type Guesses, guessEpochs } from "./guess.ts";
import { walkThroughElections } from "./walk.ts";
import { writeBraces } from "./write-shift.ts";

/** Where a claim was left undecided. */
export type Setting = Pick<Exploration, "scenario" | "parameters">;

/** What is known about the epochs of a model. */
export interface Proposal {
  /** The names of the fields that grow. */
  readonly growing: readonly string[];
  /** The value of `epochs`, if one has passed the tests. */
  readonly code?: string;
  readonly hasPeriod?: boolean;
  /** Missing if the test of saturation is unfinished. */
  readonly hasSaturation?: boolean;
  /** Set if it has passed only in runs without restarts. */
  readonly failsAtRestart?: boolean;
}

/** The size of the search that tests a declaration. */
const maxStates = 500;

/**
 * Looks for a declaration. It often yields what is known so far, so the caller can stop at any time.
 *
 * @param settings - at least one; they differ only in their faults
 * @throws InputError if the protocol fails in the walk
 */
export function* proposeEpochs(given: Model, settings: readonly Setting[]): Generator<Proposal, void> {
  const model = changed(given, { claims: [] });
  const { growing, declarations } = yield* reporting({ growing: [] }, observe(model, settings[0]!));
  yield { growing };
  const withoutRestarts = settings.find(({ scenario }) => scenario.restarts === 0);
  for (const restarts of withoutRestarts === undefined ? [1] : [1, 0]) {
    const setting = withoutRestarts ?? settings[0]!;
    for (const members of declarations) {
      // The code that the user will paste is tested itself. Names of fields are quoted in it.
      const code = writeBraces(members);
      const epochs = runInThisContext(`(${code})`) as Epochs;
      const declared = changed(model, { epochs });
      if (!(yield* reporting({ growing }, passes(declared, setting, restarts)))) continue;
      const found = { growing, code, hasPeriod: epochs.period !== undefined, failsAtRestart: restarts === 0 };
      yield found;
      const hasSaturation = !found.hasPeriod && (yield* reporting(found, passes(declared, setting, restarts, 2)));
      yield { ...found, hasSaturation, ...(hasSaturation && { code: writeBraces([...members, "saturation: 2"]) }) };
      return;
    }
  }
}

function* reporting<R>(known: Proposal, work: Generator<unknown, R>): Generator<Proposal, R> {
  for (;;) {
    const { done, value } = work.next();
    if (done === true) return value;
    yield known;
  }
}

/** Timers that run out at any moment stand for most faults, and the declaration should be right for all of them. */
function openForWalk(model: Model, { scenario, parameters }: Setting, restarts: number): StateSpace<Vocabulary> {
  const faults = { crashes: restarts, restarts, requests: model.requests === undefined ? 0 : 2 };
  const hasty: Scenario = { ...calmScenario, nodes: scenario.nodes, timing: "asynchronous", ...faults };
  return openStateSpace("check", model, hasty, () => [], parameters).space;
}

function* observe(model: Model, setting: Setting): Generator<unknown, Guesses> {
  const space = openForWalk(model, setting, 1);
  const list = (all: Interner<unknown>): readonly unknown[] => Array.from({ length: all.size }, (_, i) => all.value(i));
  const { locals, messages, durables } = space.protocol;
  const collect = (): Examples => ({ state: list(locals), message: list(messages), durable: list(durables) });
  const stages: Examples[] = [];
  for (const _ of walkThroughElections(space)) yield stages.push(collect());
  return guessEpochs(stages[Math.floor(stages.length / 2)]!, collect(), space.size);
}

/** Whether the tests accept a declaration: in the walk, and in a small search in the user's scenario. */
function* passes(model: Model, setting: Setting, restarts: number, saturation?: number): Generator<unknown, boolean> {
  try {
    const space = openForWalk(model, setting, restarts);
    const check =
      saturation === undefined
        ? new EpochsCheck(space, model, new RelativeEpochs(space, space.epochs!))
        : testGaps(space, model, saturation);
    for (const _ of walkThroughElections(space)) yield check.run();
    const { scenario, parameters } = setting;
    const options = { parameters, maxStates, relativeEpochs: true, findsGrowth: false };
    yield* exploring(model, { ...scenario, bounds: {} }, { ...options, ...(saturation && { saturation }) });
    return true;
  } catch (error) {
    if (error instanceof InputError) return false;
    throw error;
  }
}
