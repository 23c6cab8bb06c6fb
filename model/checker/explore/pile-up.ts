/**
 * Tells a search on diagrams when to give up because messages pile up without end.
 *
 * A longer queue adds few states, but makes each operation slower. So such a search would take hours to reach a limit on
 * states. It is given up only if all of this is true:
 *
 * - It has done some seconds of work, so a violation in the first levels is still found.
 * - One link holds a long queue. Other searches without an end are left to their limits.
 * - A walk makes an inbox far longer than that queue. So a long pause or a burst of messages ends no search.
 */
import type { Vocabulary } from "../../../spec/vocabulary.ts";
import { HoldBack } from "../explicit/hold-back.ts";
import { RandomWalker } from "../explicit/random-walk.ts";
import type { Growth } from "../state-space/growth.ts";
import { StateSpace } from "../state-space/state-space.ts";
import type { StateSets } from "../symbolic/state-sets.ts";
import { InputError } from "../util/errors.ts";
import { type Choose, choosingBy } from "../util/random.ts";
import type { Job } from "./options.ts";

/** The least work, in counted milliseconds. */
const leastWork = 5_000;

/** A long queue makes wide nodes, which count as one operation each. So their edges are counted, too. */
const edgesPerMillisecond = 9_000;

/** The least number of messages on one link. */
const longQueue = 64;

/** How often the longest inbox must grow in one walk, at the least. */
const leastRises = 1_000;

const walks = 30;

/** A walk ends after this many steps in which the longest inbox has not grown. */
const mostStepsInVain = 500;

/** Walks get at most this many late or missed ticks. A pile that needs more of them ends with them. */
const mostFaultyTicks = 20;

export class PileWatch<V extends Vocabulary> {
  readonly #job: Job<V>;
  readonly #sets: StateSets<V>;
  /** The length of a queue at which the next walks are taken. */
  #nextLength: number;

  constructor(job: Job<V>, sets: StateSets<V>) {
    const { bounds } = job.space.scenario;
    this.#job = job;
    this.#sets = sets;
    this.#nextLength = "inflight" in bounds || "depth" in bounds ? Number.POSITIVE_INFINITY : longQueue;
  }

  /**
   * The pile, if the search should be given up; otherwise `null`.
   *
   * @param work - that of the search so far, in counted milliseconds
   */
  findPile(work: number): Growth | null {
    const { fields, diagrams } = this.#sets;
    const { longestQueue } = fields;
    if (longestQueue < this.#nextLength || work + diagrams.edgesMade / edgesPerMillisecond < leastWork) return null;
    this.#nextLength = 2 * longestQueue;
    if (!pilesUp(this.#job, Math.max(leastRises, 2 * longestQueue))) return null;
    return { field: null, most: longestQueue, step: null, bound: "inflight" };
  }
}

/** Whether the longest inbox grows this often in some walk. The walks have their own state space, so no count changes. */
function pilesUp<V extends Vocabulary>({ model, configurations, space: { scenario } }: Job<V>, rises: number): boolean {
  const lateTicks = Math.min(mostFaultyTicks, scenario.lateTicks ?? 0);
  const missedTicks = Math.min(mostFaultyTicks, scenario.missedTicks);
  const { spread: _, ...bounds } = scenario.bounds;
  try {
    for (let seed = 0; seed < walks; seed++) {
      const space = new StateSpace(model, configurations, { ...scenario, lateTicks, missedTicks, bounds }, []);
      if (risesInWalk(space, choosingBy(seed), rises)) return true;
    }
  } catch (error) {
    // The search reports a faulty protocol, with a run, if it gets that far.
    if (!(error instanceof InputError)) throw error;
  }
  return false;
}

function risesInWalk<V extends Vocabulary>(space: StateSpace<V>, choose: Choose, rises: number): boolean {
  const walker = new RandomWalker(space, new HoldBack(space));
  let state = walker.begin(choose);
  let longest = 0;
  let risen = 0;
  for (let inVain = 0; inVain < mostStepsInVain && risen < rises; inVain++) {
    const step = walker.step(state, choose);
    if (step === null || step === "quiet") break;
    state = step.state;
    const length = Math.max(...space.cells.tables.map(({ inFlight }, position) => inFlight[state[position]!]!));
    if (length <= longest) continue;
    longest = length;
    risen++;
    inVain = 0;
  }
  return risen === rises;
}
