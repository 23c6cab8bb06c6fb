/** Partial-order reduction for costs: takes silent steps at once without changing the worst case. */
import type { Claim } from "../../../spec/claim.ts";
import type { Vocabulary } from "../../../spec/vocabulary.ts";
import { type Depth, type Reduction, reductionOf } from "../reduction/partial-order/index.ts";
import { budgetOf } from "../semantics/scenario.ts";
import type { OnSilentStep } from "../state-space/representatives.ts";
import type { StateSpace } from "../state-space/state-space.ts";
import { InputError } from "../util/errors.ts";
import { labelOfMessages, sentBy } from "./charges.ts";
import type { Counts } from "./options.ts";

/** Takes silent steps at once, without changing the worst case. */
export interface CostPreservingSteps {
  /**
   * Takes silent steps from a state, in place, until none is left or the goal is reached.
   *
   * @returns the label of the messages that they send
   * @throws InputError if they form a cycle
   */
  takeFrom(state: Int32Array, onStep?: OnSilentStep): number;
  /** Whether the assumption about the goal still holds. If not, everything must be computed again at depth `faces`. */
  isRight(): boolean;
}

/**
 * Makes the reduction of `model/checker/reduction/partial-order` usable for costs.
 *
 * @remarks
 * A partial-order reduction may hide a run that costs more. This one does not.
 *
 * **Theorem.** Let S be silent with the goal as the only claim. Let S lead from s, which is no
 * goal, to r. Let ρ be a run from s that reaches a goal no earlier than with its last step. Then a
 * run from r does so as well, and its messages together with those on the way from s to r are at
 * least as many as those of ρ.
 *
 * **Proof.** Let s →m s′ be the first of the silent steps. It is invisible, so it reaches no goal,
 * neither in s nor after any of the steps with which it commutes.
 *
 * - If m is one of the steps of ρ, condition 2 allows moving it to the front. The run then has the
 *   same steps with the same messages in another order, and the part after m is a run from s′.
 * - Otherwise all of ρ can be taken from s′, and the messages of m are added.
 *
 * In both cases each state of the new run is a state of ρ except for m, which the goal does not
 * see. So the goal is reached at the same place. The run from s′ is no longer than ρ, and the rest
 * is by induction. ∎
 *
 * **Consequences.** Each run of all states is matched, step by step, by a run of the stored states
 * that costs at least as much, and each of these is a run of the protocol.
 *
 * - The worst case is the same, and so is the result that there is none.
 * - No silent step is a tick, so the ticks are the same, both the most and the least.
 * - A run without the silent steps may send fewer messages. So the least number of messages is
 *   unknown.
 * - With a cost of 1 for each step the same argument shows that runs end with reduction exactly if
 *   they end without it. A state without transitions represents itself.
 *
 * No silent steps are taken once the goal is reached, because nothing is counted after it. Missing
 * links, partitions and torn steps are refused: messages that are lost as they are sent are counted,
 * but the transitions that the reduction compares do not show them.
 *
 * @throws InputError if the scenario cannot be reduced
 */
export function costPreservingSteps<V extends Vocabulary>(
  space: StateSpace<V>,
  goal: Claim<V>,
  { depth, counts }: { readonly depth: Depth; readonly counts: Counts<V> },
): CostPreservingSteps {
  const { links, partitions, tornSteps, network } = space.scenario;
  if (links !== null || partitions > 0 || tornSteps > 0 || network === "duplicating") {
    throw new InputError(
      "costs-reduction",
      `${space.name}: costs cannot be reduced if messages are lost as they are sent, or never used up\n  Compute them without reduction, or without missing links, partitions and torn steps, over fifo, unordered or set.`,
    );
  }
  const reduction = reductionOf(space, [goal], depth);
  const sent = new Map<string, number>();
  return {
    isRight: () => reduction.isRight(),
    takeFrom(state, onStep) {
      // While a process can still crash, hardly any step is silent, and checking every state takes longer than all the
      // rest.
      if (mayCrash(space, state) || isGoal(space, state)) return 0;
      let messages = 0;
      let transitions = 0;
      const before = state.slice();
      reduction.takeFrom(state, (transition, after) => {
        const { position, index } = transition;
        const cell = before[position]!;
        const key = `${position}/${cell}/${index}`;
        let cost = sent.get(key);
        if (cost === undefined) {
          cost = sentBy(space.cells.transitions(transition.kind as 0, position, cell)[index]!.effects, counts);
          sent.set(key, cost);
        }
        messages += cost;
        transitions++;
        before.set(after);
        onStep?.(transition, after);
      });
      if (transitions > 0) checkNoCycle(space, reduction, state);
      return labelOfMessages(messages);
    },
  };
}

/** Whether the scenario still allows a crash. */
export function mayCrash<V extends Vocabulary>({ size, environments }: StateSpace<V>, state: Int32Array): boolean {
  return (environments.spendable[state[size]!]! & (1 << budgetOf.crashes)) !== 0;
}

function isGoal<V extends Vocabulary>({ size, evaluator }: StateSpace<V>, state: Int32Array): boolean {
  return evaluator.decidedByState(1, state.subarray(0, size), state[size]!) !== 0;
}

/**
 * Checks that silent steps have ended. They do not end in a cycle, and then the last state says
 * nothing about the costs.
 */
function checkNoCycle<V extends Vocabulary>({ name }: StateSpace<V>, reduction: Reduction, state: Int32Array): void {
  for (const _ of reduction.silent(state)) {
    throw new InputError("costs-circle", `${name}: silent steps form a cycle\n  Compute its costs without reduction.`);
  }
}
