/**
 * **The synod**, single-decree Paxos, for any number of processes, ballots and values.
 *
 * A proposer needs promises from a quorum to ignore older ballots. If a quorum has already accepted a value,
 * the two quorums share a process, so the proposer learns this value and proposes it again.
 *
 * Sources: Lamport 1998 and 2001. The invariants follow O. Padon, G. Losa, M. Sagiv and S. Shoham, "Paxos
 * Made EPR", OOPSLA 2017.
 */
import {
  and,
  equal,
  exists,
  type Formula,
  forall,
  implies,
  not,
  or,
  type Sort,
  sort,
  type Variable,
} from "../../../spec/proof/formula.ts";
import { type Effect, type Relation, relation } from "../../../spec/proof/relation.ts";
import { action, harmless, type Specification } from "../../../spec/proof/specification.ts";
import { owners, quorums, totalOrder } from "../../../spec/proof/theories.ts";

export const process: Sort<"process"> = sort("process", "p q r s");
export const ballot: Sort<"ballot"> = sort("ballot", "b c d", 1);
const value = sort("value", "v w", 1);
const quorum = sort("quorum", "A B");

const ballots = totalOrder(ballot);
const proposers = owners(process, ballot);
const majorities = quorums(process, quorum);
const [isEarlier, owns, isMember] = [ballots.relation, proposers.relation, majorities.relation];

export const left: Relation<readonly [typeof process, typeof ballot]> = relation(
  "left",
  [process, ballot],
  "{1} accepts nothing in {2} any more",
);
const promised = relation("promised", [process, ballot], "{1} has promised {2}");
const proposed = relation("proposed", [ballot, value], "{2} was proposed in {1}");
const accepted = relation("accepted", [process, ballot], "{1} accepted what was proposed in {2}");
const chosen = relation("chosen", [ballot, value], "{2} is known to be chosen in {1}");

type Process = Variable<"process">;
type Ballot = Variable<"ballot">;
type Quorum = Variable<"quorum">;

const leaveBallotsBefore = (b: Ballot, p: Process): Effect => left.addAll((q, c) => and(equal(q, p), isEarlier(c, b)));
const hasPromises = (A: Quorum, b: Ballot): Formula =>
  forall([process], (p) => implies(isMember(p, A), promised(p, b)));
/**
 * All that the processes of the quorum accepted before ballot `b` was accepted in ballots for which `where`
 * is true.
 */
const acceptedBefore = (b: Ballot, A: Quorum, where: (c: Ballot) => Formula): Formula =>
  forall([process, ballot], (p, c) => implies(isMember(p, A), isEarlier(c, b), accepted(p, c), where(c)));
const isNew = (p: Process, b: Ballot): Formula =>
  and(
    owns(p, b),
    forall([value], (v) => not(proposed(b, v))),
  );

export const synod: Specification = {
  name: "synod",
  title: "The synod (single-decree Paxos)",
  premises:
    "Messages are lost, doubled, late and reordered in any way. Processes crash between steps, and return with their disk.",
  sorts: [process, ballot, value, quorum],
  given: [ballots, proposers, majorities],
  relations: [left, promised, proposed, accepted, chosen],

  actions: [
    action("promise", [process, ballot], "{1} promises to accept nothing before {2}", (p, b) => ({
      guard: [harmless(not(left(p, b)), "a promise that is kept already is kept")],
      effect: [promised.add(p, b), leaveBallotsBefore(b, p)],
    })),
    action(
      "propose",
      [process, ballot, value, quorum],
      "{1} proposes {3} in {2}: of {4} none has accepted anything",
      (p, b, v, A) => ({
        guard: [isNew(p, b), hasPromises(A, b), acceptedBefore(b, A, (c) => not(equal(c, c)))],
        effect: [proposed.add(b, v)],
      }),
    ),
    action(
      "propose again",
      [process, ballot, value, quorum, ballot],
      "{1} proposes {3} in {2}: of {4} somebody has accepted it in {5}, and nobody anything later",
      (p, b, v, A, c) => ({
        guard: [
          isNew(p, b),
          hasPromises(A, b),
          harmless(isEarlier(c, b), "what was proposed later is as good"),
          proposed(c, v),
          harmless(
            exists([process], (q) => and(isMember(q, A), accepted(q, c))),
            "what was proposed last is as good, even if nobody has accepted it",
          ),
          acceptedBefore(b, A, (d) => or(equal(d, c), isEarlier(d, c))),
        ],
        effect: [proposed.add(b, v)],
      }),
    ),
    action("accept", [process, ballot, value], "{1} accepts {3} in {2}", (p, b, v) => ({
      guard: [proposed(b, v), not(left(p, b))],
      effect: [accepted.add(p, b), leaveBallotsBefore(b, p)],
    })),
    action("choose", [process, ballot, value, quorum], "{1} finds {3} accepted in {2} by {4}", (_, b, v, A) => ({
      guard: [proposed(b, v), forall([process], (p) => implies(isMember(p, A), accepted(p, b)))],
      effect: [chosen.add(b, v)],
    })),
    action("learn", [process], "{1} has learned what is chosen, and takes no part any more", (p) => ({
      guard: [],
      effect: [left.addAll((q) => equal(q, p))],
    })),
  ],

  invariants: [
    {
      name: "agreement",
      words: "No two values are chosen.",
      formula: forall([ballot, ballot, value, value], (b, c, v, w) => implies(chosen(b, v), chosen(c, w), equal(v, w))),
      proves: "agreement",
    },
    {
      name: "one value per ballot",
      words: "No two values are proposed in one ballot.",
      formula: forall([ballot, value, value], (b, v, w) => implies(proposed(b, v), proposed(b, w), equal(v, w))),
      proves: "one value per ballot",
    },
    {
      name: "only proposals are accepted",
      words: "No process accepts a value in a ballot without a proposal.",
      formula: forall([process, ballot], (p, b) =>
        implies(
          accepted(p, b),
          exists([value], (v) => proposed(b, v)),
        ),
      ),
    },
    {
      name: "a quorum chooses",
      words: "A chosen value was proposed in a ballot, and a quorum accepted it.",
      formula: forall([ballot, value], (b, v) =>
        implies(
          chosen(b, v),
          and(
            proposed(b, v),
            exists([quorum], (A) => forall([process], (p) => implies(isMember(p, A), accepted(p, b)))),
          ),
        ),
      ),
    },
    {
      name: "promises are kept",
      words: "A process that has promised a ballot accepts nothing in an earlier ballot.",
      formula: forall([process, ballot, ballot], (p, b, c) => implies(promised(p, b), isEarlier(c, b), left(p, c))),
    },
    {
      name: "other values are blocked",
      words:
        "Before a ballot in which a value is proposed, no other value can be chosen any more: each quorum has a process that did not accept it and will not.",
      formula: forall([ballot, ballot, value, value, quorum], (b, c, v, w, A) =>
        implies(
          isEarlier(b, c),
          proposed(c, w),
          not(equal(v, w)),
          exists([process], (p) => and(isMember(p, A), left(p, b), not(and(accepted(p, b), proposed(b, v))))),
        ),
      ),
    },
  ],
  succeeds: exists([ballot, value], (b, v) => chosen(b, v)),
};
