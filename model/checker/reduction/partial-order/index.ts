/**
 * Partial-order reduction: transitions that no claim observes and that commute with all others are
 * taken immediately.
 *
 * @remarks
 * **Idea.** In many states some transition is *silent*: no claim observes it, nothing can prevent
 * it, and it commutes with everything that may happen before it. Its place in the order of
 * transitions makes no difference. So it is taken at once, and so are the silent transitions after
 * it. Only the state at the end is stored, and it is expanded with all of its transitions.
 *
 * Compared with ample sets: a silent transition alone is an ample set. Its state is not stored, but
 * replaced by the state after it. No cycle condition (C3) is needed, because stored states are
 * expanded in full.
 *
 * The idea is the prioritisation of confluent silent transitions: J. F. Groote and M. P. A.
 * Sellink, "Confluence for process verification" (1996); S. Blom and J. van de Pol, "State space
 * reduction by proving confluence" (2002). Why transitions of different processes commute: P.
 * Godefroid, "Partial-Order Methods for the Verification of Concurrent Systems" (1996).
 *
 * **Conditions.** Let S be a set of transitions. S is silent if both conditions are true of each
 * s →m s′ in S:
 *
 * 1. *Invisible.* m changes no history variable, no projection (status and leadership), and no
 *    local state if a claim about states reads one. Every claim about steps holds for m, whatever
 *    the rest of the state is.
 * 2. *Confluent.* For each other transition s →a s″ there is a state s‴ with s′ →a s‴, and either
 *    s″ →m s‴ is in S or s″ = s‴. If a bound cuts a at s, it cuts a at s′. Claims about steps and
 *    history variables cannot distinguish s′ →a s‴ from s →a s″.
 *
 * "S leads from s to r" means: there is a path from s to r, perhaps empty, whose transitions are
 * all in S.
 *
 * **Theorem.** Let S be silent, and let R, the stored states, be a set of states such that S leads
 * from each initial state to a state in R, and from each successor of a state in R to a state in R.
 * Then S leads from every reachable state to a state in R.
 *
 * **Proof.** By induction on the length of a path to the state. For initial states it is the
 * premise. For the next step, let S lead from s to r in R by s = s₀ →m₁ s₁ … →mₖ sₖ = r, and let
 * s →a t. Apply condition 2 to m₁, m₂, … in turn, until a itself is the next of them. This gives
 * states t = t₀, t₁, … with sⱼ →a tⱼ, and S leads from each of them to the next.
 *
 * - If a is mᵢ, then tᵢ₋₁ = sᵢ. So S leads from t to sᵢ, and from there to r.
 * - Otherwise r →a tₖ, and S leads from t to tₖ. This tₖ is a successor of a state in R, so S leads
 *   from it to a state in R. ∎
 *
 * **What follows for claims.**
 *
 * - *Claims about states.* If S leads from s to r, no such claim distinguishes s from r (condition
 *   1). So a claim that any reachable state decides is decided in R.
 * - *Claims about steps.* A step s →a t is in S, and then these claims hold for it (condition 1).
 *   Or there is a step r →a t′ that they cannot distinguish from it (condition 2).
 * - *History variables* have in R every value that they have anywhere.
 * - *Deadlocks.* S leads from a state without transitions only to itself, so all such states are in
 *   R and are counted.
 * - *Bounds.* A successor that is cut at s is cut at r as well. So if anything is cut, something is
 *   cut in R.
 * - *Traces.* Every state in R is reachable, so every trace is a real run. The shortest trace in R
 *   need not be the shortest of all.
 * - *Cycles.* No transition is postponed forever, because each state in R is expanded with all of
 *   its transitions. A cycle of silent transitions may be left at any of its states.
 *
 * **How S is found.** A transition of a process is silent if all of this is true:
 *
 * - No claim can observe it (`visibility.ts`, condition 1).
 * - It has exactly one outcome, within the bounds, and nothing can prevent it (`confluence.ts`): no
 *   crash is left, and for a delivery no loss, duplicate or partition. Or its process is down for
 *   good, and no loss is left.
 * - It commutes with what other processes do. They only add messages to its inbox, and it only adds
 *   messages to theirs. The network `set` is the exception, because there equal messages in flight
 *   are one: the message that it receives must not be sent again, and the messages that it sends
 *   must not be in flight already.
 * - It commutes with what its own process may do before it (`confluence.ts`): every message that is
 *   in the inbox or may still be sent to the process, every timer and every request. Both orders
 *   are tried. They must lead to the same state, with the same messages to the same processes, and
 *   the transition must be silent there again.
 *
 * `futures.ts` computes what may still be sent: all that processes could send if every message that
 * they may still get arrived again and again. Along a run this set can only shrink, so a silent
 * transition stays silent until it is taken. If a protocol then has infinitely many states, a bound
 * is needed. `silent-steps.ts` takes the silent transitions, which gives R.
 *
 * **Each fault** as the transition a of condition 2, if m is a transition of the process p, and p
 * is up:
 *
 * - A crash of p prevents m, also a crash in the middle of a step or with a lost write. So no crash
 *   may be left. A crash or a return of another process changes that process and adds messages to
 *   inboxes, like any step.
 * - A loss, a duplicate or a partition can remove the message that m receives, or deliver it again.
 *   So none may be left if m receives a message. A time-out has no message to lose.
 * - A request to p is tried before m, like any other event of p.
 * - A tick, or an extra tick of one clock, needs empty inboxes and no timer that is due. While m is
 *   possible, neither can happen.
 * - A late tick needs a message in flight. If m receives the last one, only an ordinary tick is
 *   possible after m. So no late tick may be left.
 * - A missed tick needs nothing from the process that misses it. If p misses it, it can happen
 *   while m is possible: the timers of the others run, and p stays as it is. After m it can happen
 *   as well if m has sent nothing to others. Otherwise it cannot, because a message to one of them
 *   is in flight. So m may send nothing to others while a tick can be missed. What may still be
 *   sent includes what the others send after such ticks.
 *
 * Messages to a process that is down for good are only dropped. A loss is the one fault that can
 * prevent this. A tick that the process misses can happen before and after it. If messages can wait
 * on cut links, ticks can pass before the message is dropped, and then the same message may be sent
 * again. So no partition may be in force or left.
 *
 * **What claims read** is observed by the evaluator of claims, not declared. At first it is assumed
 * that claims read only projections. A claim is a function of what it reads, and its first reads
 * give the same in s and r. So if it reads more in any state, it does so in R as well. Then the
 * exploration starts again with every change of a local state visible. A claim that reads messages
 * is refused, because every transition is visible to it.
 */
import type { Claim } from "../../../../spec/claim.ts";
import type { Vocabulary } from "../../../../spec/vocabulary.ts";
import type { TransitionId } from "../../semantics/transition-kinds.ts";
import type { LimitWatch } from "../../state-space/limits.ts";
import type { SilentSteps } from "../../state-space/representatives.ts";
import type { StateSpace } from "../../state-space/state-space.ts";
import { InputError, shown } from "../../util/errors.ts";
import { type Condition, Confluence } from "./confluence.ts";
import { Cores } from "./cores.ts";
import { Futures } from "./futures.ts";
import { ConfluentSteps } from "./silent-steps.ts";
import { type Depth, Visibility } from "./visibility.ts";

export type { Condition } from "./confluence.ts";
export type { Depth } from "./visibility.ts";

/** The partial-order reduction of one exploration. */
export interface Reduction extends SilentSteps {
  /** The silent transitions of a state: {@link SilentSteps.takeFrom} takes the first one. */
  silent(state: Int32Array): Iterable<TransitionId>;
  /**
   * Whether claims and history variables have read no more than was assumed. If not, the results
   * are invalid: explore again at the depth `observations`.
   *
   * @throws InputError if a claim reads messages
   */
  isRight(): boolean;
}

/**
 * Creates the reduction for a state space.
 *
 * @param depth - what claims are assumed to read
 * @param without - a condition of the theorem to leave out: tests use it to check that they detect
 * the error
 * @param limits - checked during long computations
 * @throws InputError if the scenario has a bound that depends on the order of transitions
 */
export function reductionOf<V extends Vocabulary>(
  space: StateSpace<V>,
  claims: readonly Claim<V>[],
  depth: Depth,
  without: Condition | null = null,
  limits: LimitWatch<V> | null = null,
): Reduction {
  for (const bound of ["depth", "inflight", "spread"]) {
    if (space.scenario.bounds[bound] === undefined) continue;
    throw new InputError(
      "reduction-bound",
      `the bound ${bound} cannot be used with a reduction: it depends on the order of transitions, and a reduction changes that order\n  Use another bound, or explore without reduction.`,
    );
  }
  const cores = new Cores(space, limits);
  const futures = new Futures(space, cores);
  const visibility = new Visibility(space, depth);
  const confluence = new Confluence(space, cores, futures, visibility, without);
  const silentSteps = new ConfluentSteps(space, futures, confluence, limits);
  const { reads } = space.evaluator;
  return {
    silent: (state) => silentSteps.silent(state),
    takeFrom: (state, onStep) => silentSteps.takeFrom(state, onStep),
    isRight: () => {
      if (reads.inboxOf >= 0 && without !== "visibility") {
        throw new InputError(
          "reduction-inbox",
          `the claim ${shown(claims[reads.inboxOf]!.name)} reads messages in flight, so every transition is visible to it\n  Leave the claim out, or explore without reduction.`,
        );
      }
      if (without === "visibility") return true;
      return depth === "observations" || (!reads.states && visibility.isRight());
    },
  };
}
