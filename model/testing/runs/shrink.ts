/** Proposes smaller runs: with fewer processes, then fewer faults, then fewer steps, then a milder scenario. */
import { Setting } from "../../checker/hunt/setting.ts";
import type { Link, Scenario } from "../../checker/semantics/scenario.ts";
import { InputError } from "../../checker/util/errors.ts";
import { choosingBy } from "../../checker/util/random.ts";
import { checkRun, drawRun } from "./draw.ts";
import { isFault, type Move } from "./moves.ts";
import { fitScenario, listFaults, listMilder, type Plan } from "./scenarios.ts";
import { performLoosely, recordScript, type Script } from "./script.ts";
import { createStage, type Stage, type Stepper } from "./stepper.ts";

/** Where the search for a smaller run continues, so that it does not repeat what has just failed. */
export interface Cursor {
  readonly pass: number;
  readonly index: number;
  /** What is left of the effort, which all smaller runs share. A step costs 1, and more in a large cluster. */
  readonly effort: { left: number };
}

/** A new random run. */
interface Search {
  readonly scenario: Scenario;
  readonly seed: number;
  readonly steps: number | undefined;
}

type Proposal = Script | Search;

/** A list of proposals, each of which is made only when it is needed. */
type Pass = readonly (() => Proposal)[];

const mostEffort = 600_000;

/** Yields smaller runs, each with the cursor to go on with if it is accepted. */
export function* listSmaller(plan: Plan, run: Stepper, from?: Cursor): Generator<readonly [Stepper, Cursor]> {
  const { pass: first = 0, index: firstIndex = 0, effort = { left: mostEffort } } = from ?? {};
  const passes = listPasses(plan, run);
  // An error may have left the tables of the stage half written.
  let stage: Stage | null = run.broken === null ? run.stage : null;
  const search = (on: Stage, { scenario, seed, steps }: Search): Stepper => {
    const setting = new Setting(plan.findTeams(scenario.nodes), scenario, []);
    return checkRun(on, drawRun(setting, choosingBy(seed, scenario.nodes), steps));
  };
  const perform = (proposal: Proposal): Stepper => {
    const { scenario } = proposal;
    if (JSON.stringify(stage?.space.scenario) !== JSON.stringify(scenario)) {
      stage = createStage(plan.model, scenario, plan.parameters, run.stage.claims);
    }
    const other = "moves" in proposal ? performLoosely(stage!, proposal) : search(stage!, proposal);
    if (other.broken !== null) stage = null;
    return other;
  };
  for (let turn = 0; turn <= passes.length; turn++) {
    const pass = (first + turn) % passes.length;
    const proposals = passes[pass]!;
    const end = turn === passes.length ? Math.min(firstIndex, proposals.length) : proposals.length;
    for (let index = turn === 0 ? firstIndex : 0; index < end && effort.left > 0; index++) {
      const other = unlessRefused(() => perform(proposals[index]!()));
      if (other === null) continue;
      const { size } = other.stage.space;
      effort.left -= (other.moves.length + size) * (1 + size / 25);
      if (isSmaller(other, run)) yield [other, { pass, index, effort }];
    }
  }
}

/** Returns a smallest run that still `fails`. */
export function shrinkRun(plan: Plan, run: Stepper, fails: (run: Stepper) => boolean): Stepper {
  let [best, candidates] = [run, listSmaller(plan, run)];
  for (let next = candidates.next(); next.done !== true; next = candidates.next()) {
    if (fails(next.value[0])) [best, candidates] = [next.value[0], listSmaller(plan, ...next.value)];
  }
  return best;
}

/** A model may refuse a smaller cluster. */
function unlessRefused(perform: () => Stepper): Stepper | null {
  try {
    return perform();
  } catch (error) {
    if (error instanceof InputError) return null;
    throw error;
  }
}

function isSmaller(one: Stepper, other: Stepper): boolean {
  const measure = ({ stage: { space }, moves }: Stepper): readonly number[] => [
    space.size,
    moves.filter(isFault).length,
    moves.length,
    listFaults(space.scenario).reduce((sum, [, value]) => sum + (typeof value === "number" ? value : 1), 0),
  ];
  const [a, b] = [measure(one), measure(other)];
  return (a.map((value, i) => value - b[i]!).find((difference) => difference !== 0) ?? 0) < 0;
}

function listPasses(plan: Plan, run: Stepper): readonly Pass[] {
  const script = recordScript(run);
  const { scenario, moves } = script;
  const { nodes } = scenario;
  const keep = (kept: readonly Move[]): Script => ({ ...script, moves: kept });
  const times = <T>(length: number, make: (i: number) => T): T[] => Array.from({ length }, (_, i) => make(i));
  const halves = (most: number): number[] => times(32 - Math.clz32(most), (i) => most >> i);
  const search = (other: Scenario, tries: number, steps = plan.steps): Pass =>
    times(tries, (seed) => () => ({ scenario: other, seed, steps }));
  const searchWith = (size: number, tries: number): Pass =>
    search(fitScenario({ ...scenario, nodes: size, links: null }), tries);
  const spare = Math.max(0, nodes - plan.fewest);
  const struck = run.stage.space.environments.struck(run.state[nodes]!);
  const violations = [...run.decided].filter(([claim]) => run.stage.claims[claim]!.kind !== "sometimes");
  return [
    violations.map(
      ([, steps]) =>
        () =>
          keep(moves.slice(0, steps)),
    ),
    halves(moves.length).map((count) => () => keep(moves.slice(0, -count))),
    // Leaving processes out changes quorums and rings. A new run of a small cluster often fails sooner.
    times(Math.min(spare, 4), (i) => searchWith(plan.fewest + i, 30)).flat(),
    halves(spare).flatMap((count) => [
      () =>
        removeProcesses(
          script,
          times(count, (i) => nodes - 1 - i),
        ),
      () => removeProcesses(script, listLeastActive(script).slice(0, count)),
      ...searchWith(nodes - count, 3),
    ]),
    times(spare > 0 && nodes <= 12 ? nodes : 0, (position) => () => removeProcesses(script, [position])),
    moves.flatMap((move, i) => (isFault(move) ? [() => keep(moves.toSpliced(i, 1))] : [])),
    moves.flatMap((move, i) =>
      move.type === "duplicate" ? [() => keep(moves.with(i, { ...move, type: "step" }))] : [],
    ),
    ...times(13, (i) => 2 ** (12 - i)).map((length) =>
      times(Math.floor(moves.length / length), (i) => () => keep(moves.toSpliced(i * length, length))),
    ),
    [fitScenario({ ...scenario, ...struck }), ...listMilder(plan, scenario)].map((milder) => () => ({
      ...script,
      scenario: milder,
    })),
    nodes > 5 ? [] : [scenario, ...listMilder(plan, scenario)].flatMap((other) => search(other, 20, moves.length)),
  ];
}

function listLeastActive({ scenario, moves }: Script): readonly number[] {
  const counts = Array.from({ length: scenario.nodes }, () => 0);
  for (const { position, from = -1 } of moves) for (const each of [position, from]) if (each >= 0) counts[each]! += 1;
  return [...counts.keys()].sort((a, b) => counts[a]! - counts[b]! || b - a);
}

/** The script without some positions and their moves. The others move up. */
function removeProcesses({ scenario, beginning, moves }: Script, gone: readonly number[]): Script {
  const stays = (position: number): boolean => !gone.includes(position);
  const shift = (position: number): number => position - gone.filter((other) => other < position).length;
  const starts = scenario.start === "together" ? beginning.length - scenario.nodes : beginning.length;
  // This takes processes for numbered from 1. With other numbers, the scenario is refused.
  const links = scenario.links
    ?.filter((link) => link.every((process) => stays(process - 1)))
    .map(([from, to]): Link => [shift(from - 1) + 1, shift(to - 1) + 1]);
  return {
    scenario: fitScenario({ ...scenario, nodes: scenario.nodes - gone.length, links: links ?? null }),
    beginning: beginning.filter((_, i) => stays(i - starts)),
    moves: moves
      .filter(({ position, from = -1 }) => stays(position) && stays(from))
      .map(({ position, from = -1, side, ...rest }) => ({
        ...rest,
        position: shift(position),
        from: shift(from),
        ...(side && { side: side.filter(stays).map(shift) }),
      })),
  };
}
