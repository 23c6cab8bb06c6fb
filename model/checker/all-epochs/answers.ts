/**
 * What the claims say about the stored states and steps.
 *
 * With symmetry, a stored state stands for the same state under all names of processes: its *images*. A claim may name a
 * process, so it is asked about every image, and the worst answer counts:
 *
 * - An invariant, or a claim about steps, is *doubted* as soon as one image breaks it. So is a `sometimes` as soon as one
 *   image has it: the graph can only show that it never happens. A doubted claim gets no answer from the graph. It need
 *   not be violated, since the graph has runs that the protocol lacks.
 * - What a liveness claim waits for counts as true only if it is true in all images.
 * - The condition of a `leadsTo` counts as true if it is true in one of them.
 *
 * **Invariant.** If a real state is bad for a claim, so is the state that is stored for it.
 *
 * **Example.** "Process 3 leads again and again" is asked about a state in which process 3 leads. One image has process 1
 * as the leader, so the state is not good. The graph never says yes to this claim, and rightly so: if the processes are
 * alike, process 1 may as well lead for good. "Process 3 does not stay a refused leader" becomes the same claim about all
 * processes, and can hold.
 */
import { type Claim, isLiveness } from "../../../spec/claim.ts";
import type { Vocabulary } from "../../../spec/vocabulary.ts";
import { isAboutSteps, questionsOf } from "../state-space/claims.ts";
import { LookMap } from "../state-space/looks.ts";
import { bitsOf } from "../util/int-arrays.ts";
import { PairMap } from "../util/int-maps.ts";
import type { ReducedSpace } from "./reduced-space.ts";

/** Evaluates the claims of a graph. Sets of claims are numbers with a bit for each predicate. */
export class Answers {
  /** The claims about states and steps to which the graph cannot say yes. */
  doubted = 0;
  readonly #reduced: ReducedSpace;
  readonly #aboutStates: number;
  /** The predicates that liveness claims wait for. */
  readonly #goods: number;
  /** The conditions of `leadsTo` claims. */
  readonly #conditions: number;
  readonly #byLook: LookMap<Vocabulary>;
  /** By the values of the history variables and a change: set if no claim needs to see that step again. */
  readonly #closedSteps = new PairMap();

  constructor(reduced: ReducedSpace, claims: readonly Claim[]) {
    const { cells, observations, evaluator } = reduced.space;
    this.#reduced = reduced;
    this.#aboutStates = bitsOf(claims, (claim) => !isLiveness(claim) && !isAboutSteps(claim));
    this.#goods = bitsOf(claims, isLiveness);
    this.#conditions = questionsOf(claims).reduce(
      (bits, { calls }) => (calls === undefined ? bits : bits | (1 << calls)),
      0,
    );
    this.#byLook = new LookMap(cells, observations, evaluator.predicates.reads);
  }

  /** Which predicates of liveness claims count as true in a state. It also notes the claims that the state puts in doubt. */
  readonly ofState = (state: Int32Array): number => {
    const { size, evaluator, saturation } = this.#reduced.space;
    const asked = (this.#aboutStates & ~this.doubted) | this.#goods | this.#conditions;
    const known = this.#byLook.get(state, state[size]!, asked, saturation!.setIn(state));
    if (known >= 0) return known;
    let inSome = 0;
    let inAll = asked;
    for (const { vector, environment } of this.#reduced.listImages({ vector: state, environment: state[size]! })) {
      const found = evaluator.checkedByState(asked, vector, environment);
      inSome |= found;
      inAll &= found;
    }
    this.doubt(inSome & this.#aboutStates);
    const answer = (inAll & this.#goods) | (inSome & this.#conditions);
    this.#byLook.setLast(answer);
    return answer;
  };

  /** Notes the claims about steps that a step puts in doubt. */
  readonly ofStep = (change: number, before: Int32Array, after: Int32Array): void => {
    const { size, evaluator, environments } = this.#reduced.space;
    const asked = evaluator.aboutSteps & ~this.doubted;
    if (asked === 0) return;
    const values = environments.historyValues[after[size]!]!;
    if (this.#closedSteps.get(values, change) >= 0) return;
    const taken = { before, change: evaluator.change(change), number: change };
    const images = this.#reduced.listImages({ vector: after, environment: after[size]!, step: taken });
    for (const { vector, environment, step } of images)
      this.doubt(evaluator.violatedByStep(asked, step!.number, step!.before, vector, environment));
    if (!images.some(({ environment, step }) => evaluator.needsEvaluation(step!.number, environment)))
      this.#closedSteps.add(values, change, 0);
  };

  doubt(claims: number): void {
    if (claims === 0) return;
    this.doubted |= claims;
    this.#reduced.space.evaluator.close(claims);
  }
}
