/**
 * `npm run bench -- hunt [TEXT]`: how soon the hunt finds the bugs of the museum without their bounds, beside the
 * strategy `walk` with the same number of moves. `TEXT` selects the exhibits whose names contain it.
 */
import type { Model } from "../../../spec/model.ts";
import { hunt } from "../../checker/hunt/index.ts";
import { explore, type Scenario } from "../../checker/index.ts";
import { exhibits, findClaim, modelFrom, sourcesOf } from "../../museum/index.ts";

const seeds = [1, 2, 3];
const mostMoves = 100_000;
const stepsOfAWalk = 200;

/** One search for one bug. */
interface Outcome {
  readonly moves: number;
  readonly cpuSeconds: number;
  /** The steps of the counterexample; `null` if none was found. */
  readonly steps: number | null;
}

type Search = (model: Model, scenario: Scenario, claim: string, seed: number) => Omit<Outcome, "cpuSeconds">;

const searchByHunt: Search = (model, scenario, claim, seed) => {
  const grounds = [{ scenario, claims: [findClaim(model, claim)] }];
  const task = hunt({ model, parameters: undefined, grounds, least: scenario, moves: mostMoves, seed });
  let moves = 0;
  let next = task.next();
  for (; next.done !== true; next = task.next()) moves = next.value.states;
  const steps = next.value.find(({ kind }) => kind === "catch")?.trace.steps.length ?? null;
  return { moves, steps };
};

const searchByWalks: Search = (model, scenario, claim, seed) => {
  const options = { strategy: "walk", walks: mostMoves / stepsOfAWalk, steps: stepsOfAWalk, seed } as const;
  const { verdicts, transitions } = explore(model, scenario, { ...options, claims: [claim] });
  const verdict = verdicts.find((one) => one.claim === claim)!;
  return { moves: transitions, steps: verdict.verdict === "violated" ? verdict.trace!.steps.length : null };
};

function measure(search: () => Omit<Outcome, "cpuSeconds">): Outcome {
  const begun = process.cpuUsage();
  const outcome = search();
  const { user, system } = process.cpuUsage(begun);
  return { ...outcome, cpuSeconds: (user + system) / 1e6 };
}

function findMedian(values: readonly number[]): number | undefined {
  return values.toSorted((a, b) => a - b)[values.length >> 1];
}

/** How often the bug was found, and the medians of those searches. */
function describe(outcomes: readonly Outcome[]): string {
  const found = outcomes.filter(({ steps }) => steps !== null);
  const moves = findMedian(found.map(({ moves }) => moves));
  const steps = findMedian(found.map(({ steps }) => steps!));
  const medians = found.length === 0 ? "" : `, ${moves} moves, ${steps} steps`;
  return `${found.length} of ${outcomes.length}${medians}`;
}

/** The time includes shrinking and confirming. */
function describeSpeed(outcomes: readonly Outcome[]): string {
  const moves = outcomes.reduce((sum, { moves }) => sum + moves, 0);
  const seconds = outcomes.reduce((sum, { cpuSeconds }) => sum + cpuSeconds, 0);
  return `${seconds.toFixed(1)} s, ${Math.round(moves / seconds)} moves a second`;
}

function printRow(name: string, ...cells: readonly string[]): void {
  console.log(
    [name, ...cells]
      .map((cell) => cell.padEnd(42))
      .join("")
      .trimEnd(),
  );
}

const [text = ""] = process.argv.slice(2);
const byHunt: Outcome[] = [];
const byWalks: Outcome[] = [];
printRow("bug (steps of the shortest run)", "hunt", "walk");
for (const exhibit of exhibits.filter(({ name }) => name.includes(text))) {
  const model = await modelFrom(sourcesOf(exhibit).buggy, exhibit);
  const scenario = { ...exhibit.scenario, bounds: {} };
  const tryAll = (search: Search): Outcome[] =>
    seeds.map((seed) => measure(() => search(model, scenario, exhibit.claim, seed)));
  const hunted = tryAll(searchByHunt);
  const walked = tryAll(searchByWalks);
  printRow(`${exhibit.name} (${exhibit.steps})`, describe(hunted), describe(walked));
  byHunt.push(...hunted);
  byWalks.push(...walked);
}
printRow("all", describe(byHunt), describe(byWalks));
printRow("processor time", describeSpeed(byHunt), describeSpeed(byWalks));
