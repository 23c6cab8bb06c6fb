/**
 * **Raft's election**, for any number of processes and terms.
 *
 * A process votes once in each term, and a leader has the votes of a quorum. Two quorums share a voter, so a
 * term has one leader. The disk only stores the vote of the current term. It may forget older votes, because
 * the process never returns to their terms. Messages are never removed, which means that they may be lost,
 * duplicated and late.
 *
 * Source: Ongaro and Ousterhout 2014, section 5.2.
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
import { type Relation, relation } from "../../../spec/proof/relation.ts";
import { action, harmless, type Specification } from "../../../spec/proof/specification.ts";
import { quorums, totalOrder } from "../../../spec/proof/theories.ts";

export const process: Sort<"process"> = sort("process", "p q r s");
export const term: Sort<"term"> = sort("term", "t u v", 0);
export const quorum: Sort<"quorum"> = sort("quorum", "A B");

const terms = totalOrder(term);
const majorities = quorums(process, quorum);
export const isEarlier: Relation<readonly [typeof term, typeof term]> = terms.relation;
export const isMember: Relation<readonly [typeof process, typeof quorum]> = majorities.relation;

export const past: Relation<readonly [typeof process, typeof term]> = relation(
  "past",
  [process, term],
  "{1} has left {2}",
);
const votedFor = relation("votedFor", [process, process], "the disk of {1} says that it voted for {2} in its term");
export const granted: Relation<readonly [typeof process, typeof term, typeof process]> = relation(
  "granted",
  [process, term, process],
  "{1} granted its vote in {2} to {3}",
);
export const leads: Relation<readonly [typeof process, typeof term]> = relation(
  "leads",
  [process, term],
  "{1} became the leader of {2}",
);
const elected = relation("elected", [term, quorum], "{2} elected the leader of {1}", "history");

type Process = Variable<"process">;
type Term = Variable<"term">;

export const isInTerm = (p: Process, t: Term): Formula =>
  and(
    not(past(p, t)),
    forall([term], (u) => implies(isEarlier(u, t), past(p, u))),
  );
const hasNotReached = (p: Process, t: Term): Formula => exists([term], (u) => and(isEarlier(u, t), not(past(p, u))));
const leaveTermsBefore = (t: Term, p: Process) => past.addAll((q, u) => and(equal(q, p), isEarlier(u, t)));

export const raft: Specification = {
  name: "raft",
  title: "Raft",
  premises:
    "Messages are lost, doubled, late and reordered in any way. Processes crash between steps, and return with their disk.",
  sorts: [process, term, quorum],
  given: [terms, majorities],
  relations: [past, votedFor, granted, leads, elected],

  actions: [
    action("stand", [process, term], "{1} stands for election in {2}", (p, t) => ({
      guard: [hasNotReached(p, t)],
      // A request for votes says that the candidate has voted for itself.
      effect: [
        leaveTermsBefore(t, p),
        votedFor.replace((q, c) => or(and(equal(q, p), equal(c, p)), and(not(equal(q, p)), votedFor(q, c)))),
        granted.add(p, t, p),
      ],
    })),
    action("enter", [process, term], "{1} hears of {2} and enters it", (p, t) => ({
      guard: [hasNotReached(p, t)],
      effect: [leaveTermsBefore(t, p), votedFor.removeAll((q) => equal(q, p))],
    })),
    action("vote", [process, term, process], "{1} votes in {2} for {3}", (p, t, c) => ({
      guard: [
        isInTerm(p, t),
        forall([process], (d) => implies(votedFor(p, d), equal(d, c))),
        harmless(granted(c, t, c), "a vote for somebody who does not stand elects nobody else"),
      ],
      effect: [votedFor.add(p, c), granted.add(p, t, c)],
    })),
    action("win", [process, term, quorum], "{1} wins {2} with the votes of {3}", (c, t, A) => ({
      guard: [
        forall([process], (p) => implies(isMember(p, A), granted(p, t, c))),
        harmless(isInTerm(c, t), "a candidate that wins too late is still the only one that can win that term"),
      ],
      effect: [leads.add(c, t), elected.add(t, A)],
    })),
  ],

  invariants: [
    {
      name: "one leader per term",
      words: "No term has two leaders.",
      formula: forall([process, process, term], (p, q, t) => implies(leads(p, t), leads(q, t), equal(p, q))),
      proves: "one leader per epoch",
    },
    {
      name: "one vote per term",
      words: "No process grants its vote to two candidates in one term.",
      formula: forall([process, term, process, process], (p, t, c, d) =>
        implies(granted(p, t, c), granted(p, t, d), equal(c, d)),
      ),
      proves: "one vote per term",
    },
    {
      name: "terms are left in order",
      words: "Terms are monotonic: a process that has left a term has also left every earlier term.",
      formula: forall([process, term, term], (p, t, u) => implies(past(p, t), isEarlier(u, t), past(p, u))),
    },
    {
      name: "the disk knows the vote",
      words:
        "If a process has voted in a term, it has either left that term or is still in it and has the vote on its disk.",
      formula: forall([process, term, process], (p, t, c) =>
        implies(granted(p, t, c), or(past(p, t), and(isInTerm(p, t), votedFor(p, c)))),
      ),
    },
    {
      name: "leaders were elected",
      words: "A term with a leader has a quorum that elected it.",
      formula: forall([term], (t) =>
        implies(
          exists([process], (p) => leads(p, t)),
          exists([quorum], (A) => elected(t, A)),
        ),
      ),
    },
    {
      name: "electors voted for the leader",
      words: "A term in which a quorum has elected has a leader, and every member of that quorum voted for it.",
      formula: forall([term, quorum], (t, A) =>
        implies(
          elected(t, A),
          and(
            exists([process], (c) => leads(c, t)),
            forall([process, process], (c, p) => implies(leads(c, t), isMember(p, A), granted(p, t, c))),
          ),
        ),
      ),
      proves: "leaders were elected",
    },
  ],
  succeeds: exists([process, term], (p, t) => leads(p, t)),
};
