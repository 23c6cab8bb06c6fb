/**
 * **Chang and Roberts' ring**, for any number of processes in any order.
 *
 * The highest process passes on no id except its own, so no other id returns to its owner. Only a process
 * whose id has returned is elected. A process that has lost passes on every id, but the highest process never
 * loses.
 *
 * Source: Chang and Roberts 1979.
 */
import { equal, type Formula, forall, implies, not, or, sort, type Variable } from "../../../spec/proof/formula.ts";
import { relation } from "../../../spec/proof/relation.ts";
import { action, harmless, type Specification } from "../../../spec/proof/specification.ts";
import { greatest, ring, totalOrder } from "../../../spec/proof/theories.ts";

const process = sort("process", "p q r s");

const ids = totalOrder(process);
const highest = greatest(ids);
const places = ring(process);
const [isLower, isHighest, between] = [ids.relation, highest.relation, places.relation];

const sent = relation("sent", [process, process], "the id of {1} was sent to {2}");
const announced = relation("announced", [process, process], "{2} was told that {1} is elected");
const hasLost = relation("hasLost", [process], "{1} has lost");
const leads = relation("leads", [process], "{1} is elected");
const follows = relation("follows", [process, process], "{1} takes {2} for the leader");

type Process = Variable<"process">;

/** The next process in the ring after `p` is `q`. */
const isNext = (p: Process, q: Process): Formula =>
  forall([process], (r) => or(equal(r, p), equal(r, q), between(p, q, r)));

export const changRoberts: Specification = {
  name: "chang-roberts",
  title: "Chang and Roberts' ring",
  premises:
    "All processes take part. Messages are lost, doubled, late and reordered in any way. Processes crash between steps, and return as candidates.",
  sorts: [process],
  given: [ids, highest, places],
  relations: [sent, announced, hasLost, leads, follows],

  actions: [
    action("start", [process, process], "{1} sends its id to {2}", (p, q) => ({
      guard: [isNext(p, q)],
      effect: [sent.add(p, q)],
    })),
    action("lose", [process, process], "{1} sees the higher id of {2}, and has lost", (p, i) => ({
      guard: [harmless(sent(i, p), "any process but the highest may give up"), isLower(p, i)],
      effect: [hasLost.add(p)],
    })),
    action("pass", [process, process, process], "{1}, which has lost, passes the id of {2} on to {3}", (p, i, q) => ({
      guard: [sent(i, p), hasLost(p), isNext(p, q)],
      effect: [sent.add(i, q)],
    })),
    action("win", [process, process], "the id of {1} has come home, and it tells {2} that it is elected", (p, q) => ({
      guard: [sent(p, p), harmless(isNext(p, q), "it does not matter who is told first")],
      effect: [leads.add(p), announced.add(p, q)],
    })),
    action("follow", [process, process, process], "{1} learns that {2} is elected, and tells {3}", (p, l, q) => ({
      guard: [
        announced(l, p),
        harmless(not(equal(l, p)), "the highest may as well follow itself"),
        harmless(isNext(p, q), "nor who is told next"),
      ],
      effect: [follows.add(p, l), announced.add(l, q)],
    })),
    action("crash", [process], "{1} crashes, and will return as a candidate", (p) => ({
      guard: [],
      effect: [
        hasLost.removeAll((q) => equal(q, p)),
        leads.removeAll((q) => equal(q, p)),
        follows.removeAll((q) => equal(q, p)),
      ],
    })),
  ],

  invariants: [
    {
      name: "at most one leads",
      words: "No two processes are elected.",
      formula: forall([process, process], (p, q) => implies(leads(p), leads(q), equal(p, q))),
      proves: "at most one leads",
    },
    {
      name: "the highest is elected",
      words: "Only the highest process is elected.",
      formula: forall([process], (p) => implies(leads(p), isHighest(p))),
      proves: "the highest is elected",
    },
    {
      name: "followers agree",
      words: "Only the highest process is named as the leader.",
      formula: forall([process, process], (p, l) => implies(follows(p, l), isHighest(l))),
      proves: "followers agree",
    },
    {
      name: "news is true",
      words: "Only the highest process is announced.",
      formula: forall([process, process], (p, l) => implies(announced(l, p), isHighest(l))),
    },
    {
      name: "the highest has not lost",
      words: "The highest process has not lost.",
      formula: forall([process], (p) => implies(hasLost(p), not(isHighest(p)))),
    },
    {
      name: "one id comes home",
      words: "Only the id of the highest process returns to its sender.",
      formula: forall([process], (p) => implies(sent(p, p), isHighest(p))),
    },
    {
      name: "no id gets past the highest",
      words: "No id was sent to a process behind the highest one.",
      formula: forall([process, process, process], (i, p, q) =>
        implies(sent(i, q), between(i, p, q), not(isHighest(p))),
      ),
    },
  ],
  succeeds: forall([process], (p) => or(leads(p), not(isHighest(p)))),
};
