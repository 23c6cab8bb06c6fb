/**
 * **The lease in time**: at most one process leads at a time, for any number of candidates.
 *
 * The tenure of a leader starts when it asks for the lease. The lease starts later, when the grantor answers,
 * and it also runs longer. So the tenure ends first, and no other process gets the lease before. Times are
 * counted from now: each tick reduces all of them by one.
 *
 * Source: Gray and Cheriton 1989, sections 2 and 5.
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
  sort,
  type Variable,
} from "../../../spec/proof/formula.ts";
import { type Effect, type Relation, relation } from "../../../spec/proof/relation.ts";
import { action, harmless, type Specification } from "../../../spec/proof/specification.ts";
import { clocks, totalOrder } from "../../../spec/proof/theories.ts";

const process = sort("process", "p q r s");
const tick = sort("tick", "i j k", 0);

const times = totalOrder(tick);
const passing = clocks(tick);
const [isEarlier, becomes] = [times.relation, passing.relation];

const holds = relation("holds", [process], "{1} holds the lease, says the grantor");
const lease = relation("lease", [tick], "the lease runs longer than until {1}");
const leads = relation("leads", [process, tick], "{1} leads, and may do so until {2}");
const asks = relation("asks", [process, tick], "{1} has asked to lead until {2}");
const answered = relation("answered", [process], "{1} was answered");

type Process = Variable<"process">;
type Tick = Variable<"tick">;

/** A process only has what it was promised while the lease runs. */
const isCovered = (p: Process, k: Tick): Formula => and(holds(p), lease(k));
const forget = (relation: Relation<readonly [typeof process, typeof tick]>, p: Process): Effect =>
  relation.removeAll((q) => equal(q, p));
/** What was `j` ticks away is now one tick nearer. */
const oneTickLater = (k: Tick, was: (j: Tick) => Formula): Formula => exists([tick], (j) => and(becomes(j, k), was(j)));

export const leaseInTime: Specification = {
  name: "lease-time",
  algorithm: "lease",
  title: "The lease in time",
  premises:
    "Clocks run alike, and no process is paused. Messages are lost or late. Processes crash between steps, and return with their disk.",
  sorts: [process, tick],
  given: [times, passing],
  relations: [holds, lease, leads, asks, answered],

  actions: [
    action("grant", [process, process], "{1} grants the lease to {2}", (_, p) => ({
      guard: [forall([process], (q) => not(holds(q)))],
      effect: [holds.add(p)],
    })),
    action("run", [process, tick], "{1} lets the lease run until {2} from now", (_, end) => ({
      // The lease runs longer than every tenure that was requested or promised.
      guard: [
        forall([process, tick], (p, k) => implies(or(leads(p, k), and(answered(p), asks(p, k))), isEarlier(k, end))),
      ],
      effect: [lease.replace((k) => isEarlier(k, end))],
    })),
    action("ask", [process, tick], "{1} asks to lead until {2} from now", (p, end) => ({
      guard: [],
      effect: [
        asks.replace((q, k) =>
          or(and(equal(q, p), or(isEarlier(k, end), equal(k, end))), and(not(equal(q, p)), asks(q, k))),
        ),
        answered.removeAll((q) => equal(q, p)),
      ],
    })),
    action("answer", [process, process], "{1} answers {2}", (grantor, p) => ({
      guard: [
        holds(p),
        forall([tick], (k) => implies(asks(p, k), lease(k))),
        harmless(
          forall([tick], (k) => not(and(equal(grantor, p), leads(p, k)))),
          "it only makes the comparison notice a leader that takes an old answer",
        ),
      ],
      effect: [answered.add(p)],
    })),
    action("lead", [process], "{1} leads for as long as it has asked for", (p) => ({
      guard: [
        answered(p),
        harmless(
          exists([tick], (k) => asks(p, k)),
          "to lead for no time is to stop",
        ),
      ],
      effect: [
        leads.replace((q, k) => or(and(equal(q, p), asks(q, k)), and(not(equal(q, p)), leads(q, k)))),
        forget(asks, p),
        answered.removeAll((q) => equal(q, p)),
      ],
    })),
    action("stop", [process], "{1} stops leading and asking", (p) => ({
      guard: [],
      effect: [forget(leads, p), forget(asks, p)],
    })),
    action("crash", [process], "{1}, the grantor, crashes: the lease cannot run out before it returns", () => ({
      guard: [],
      effect: [lease.replace((k) => equal(k, k))],
    })),
    action("run out", [process], "{1} finds that the lease has run out", () => ({
      guard: [forall([tick], (k) => not(lease(k)))],
      effect: [holds.removeAll((p) => equal(p, p))],
    })),
    action("tick", [], "a tick passes", () => ({
      guard: [],
      effect: [
        lease.replace((k) => oneTickLater(k, (j) => lease(j))),
        leads.replace((p, k) => oneTickLater(k, (j) => leads(p, j))),
        asks.replace((p, k) => oneTickLater(k, (j) => asks(p, j))),
      ],
    })),
  ],

  invariants: [
    {
      name: "at most one leads",
      words: "No two processes lead at the same time.",
      formula: forall([process, process, tick, tick], (p, q, j, k) => implies(leads(p, j), leads(q, k), equal(p, q))),
      proves: "at most one leads",
    },
    {
      name: "leaders hold the lease",
      words: "A leader holds the lease and stops leading before the lease expires.",
      formula: forall([process, tick], (p, k) => implies(leads(p, k), isCovered(p, k))),
    },
    {
      name: "answers are promises",
      words:
        "A process whose renewal was answered holds the lease, and the lease outlasts the tenure that it asked for.",
      formula: forall([process, tick], (p, k) => implies(answered(p), asks(p, k), isCovered(p, k))),
    },
    {
      name: "one holds the lease",
      words: "The grantor knows of one holder.",
      formula: forall([process, process], (p, q) => implies(holds(p), holds(q), equal(p, q))),
    },
  ],
  succeeds: exists([process, tick], (p, k) => leads(p, k)),
};
