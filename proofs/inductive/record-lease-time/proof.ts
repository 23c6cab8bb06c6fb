/**
 * **The lease over a record, in time**: at most one process leads at a time, for any number of candidates.
 *
 * Every write makes a new record. The store lets a process replace its own record, or one that is *free*. A record
 * becomes free when its holder stops leading, or when another process has watched it for a whole lease. A tenure
 * starts before the record is written, the watch starts after that, and the lease is longer. So the tenure ends
 * first. Times are counted from now: each tick reduces all of them by one.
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
const record = sort("record", "x y z");
const tick = sort("tick", "i j k", 0);

const times = totalOrder(tick);
const passing = clocks(tick);
const [isEarlier, becomes] = [times.relation, passing.relation];

const used = relation("used", [record], "{1} was written");
const stored = relation("stored", [record], "the store has {1}");
const names = relation("names", [record, process], "{1} names {2} as the holder");
const free = relation("free", [record], "any process may replace {1}");
const watches = relation("watches", [process, record], "{1} watches {2}");
const waits = relation("waits", [process, tick], "{1} watches longer than until {2}");
const leads = relation("leads", [process, tick], "{1} leads, and may do so until {2}");
const asks = relation("asks", [process, tick], "{1} has sent a write to lead until {2}");
const answered = relation("answered", [process], "the answer to the write of {1} is on its way");

type Process = Variable<"process">;
type Tick = Variable<"tick">;
type Timed = Relation<readonly [typeof process, typeof tick]>;

/** The process leads until then, or will when its answer arrives. */
const mayLead = (p: Process, k: Tick): Formula => or(leads(p, k), and(answered(p), asks(p, k)));
const set = (timed: Timed, p: Process, to: (k: Tick) => Formula): Effect =>
  timed.replace((q, k) => or(and(equal(q, p), to(k)), and(not(equal(q, p)), timed(q, k))));
const forget = (timed: Timed, p: Process): Effect => timed.removeAll((q) => equal(q, p));
const age = (timed: Timed): Effect => timed.replace((p, k) => exists([tick], (j) => and(becomes(j, k), timed(p, j))));

export const recordLeaseInTime: Specification = {
  name: "record-lease-time",
  algorithm: "record-lease",
  title: "The lease over a record, in time",
  premises:
    "Clocks run alike, no process is paused, and no version is used again while a process or a message has it. Messages keep their order. They may be lost, and either late or doubled. Processes crash between steps, and get no answers to what they asked before. The store returns with the record that it wrote last.",
  sorts: [process, record, tick],
  given: [times, passing],
  relations: [used, stored, names, free, watches, waits, leads, asks, answered],

  actions: [
    action("write", [process, record, process], "{1}, the store, writes {2} for {3}", (_, x, p) => ({
      guard: [not(used(x)), forall([record], (y) => implies(stored(y), or(free(y), names(y, p))))],
      effect: [used.add(x), stored.replace((y) => equal(y, x)), names.add(x, p)],
    })),
    action("clear", [process, record], "{1}, the store, writes {2} without a holder", (_, x) => ({
      guard: [forall([record], (y) => implies(stored(y), free(y)))],
      effect: [used.add(x), stored.replace((y) => equal(y, x)), free.add(x)],
    })),
    action("answer", [process, process, record], "{1}, the store, tells {2} that it wrote {3}", (store, p, x) => ({
      guard: [
        stored(x),
        names(x, p),
        not(free(x)),
        forall([process], (q) => not(watches(q, x))),
        harmless(not(equal(store, p)), "it only makes the comparison notice a leader that takes an old answer"),
      ],
      effect: [answered.add(p)],
    })),
    action("lead", [process], "{1} leads for as long as it has asked for", (p) => ({
      guard: [answered(p)],
      effect: [set(leads, p, (k) => asks(p, k)), forget(asks, p), answered.removeAll((q) => equal(q, p))],
    })),
    action("stop", [process], "{1} stops leading and asking", (p) => ({
      guard: [],
      effect: [forget(leads, p), forget(asks, p)],
    })),
    action("give up", [process, record], "{1} gives up its {2}", (p, x) => ({
      guard: [names(x, p), forall([tick], (k) => not(mayLead(p, k)))],
      effect: [free.add(x)],
    })),
    action("run out", [process, record], "{1} has watched {2} for a whole lease", (p, x) => ({
      guard: [watches(p, x), forall([tick], (k) => not(waits(p, k)))],
      effect: [free.add(x)],
    })),
    action("look away", [process, record], "{1} stops watching {2}", (p, x) => ({
      guard: [],
      effect: [watches.removeAll((q, y) => and(equal(q, p), equal(y, x)))],
    })),
    action("rest", [process], "{1} stops waiting", (p) => ({
      guard: [forall([record], (x) => not(watches(p, x)))],
      effect: [forget(waits, p)],
    })),
    action("watch", [process, tick, record], "{1} watches {3} until {2} from now", (p, end, x) => ({
      // The lease runs longer than every tenure.
      guard: [
        used(x),
        forall([process, tick], (q, k) => implies(mayLead(q, k), isEarlier(k, end))),
        harmless(
          exists([tick], (k) => isEarlier(k, end)),
          "if nobody may lead, there is no need to wait",
        ),
      ],
      effect: [watches.add(p, x), set(waits, p, (k) => isEarlier(k, end))],
    })),
    action("ask", [process, tick], "{1} sends a write to lead until {2} from now", (p, end) => ({
      guard: [],
      effect: [set(asks, p, (k) => not(isEarlier(end, k))), answered.removeAll((q) => equal(q, p))],
    })),
    action("tick", [], "a tick passes", () => ({ guard: [], effect: [age(waits), age(leads), age(asks)] })),
  ],

  invariants: [
    {
      name: "at most one leads",
      words: "No two processes lead at the same time.",
      formula: forall([process, process, tick, tick], (p, q, j, k) => implies(leads(p, j), leads(q, k), equal(p, q))),
      proves: "at most one leads",
    },
    {
      name: "leaders are in the store",
      words: "If a process may lead, the store has a record. It names this process, and is not free.",
      formula: forall([process, tick], (p, k) =>
        implies(
          mayLead(p, k),
          and(
            exists([record], (x) => stored(x)),
            forall([record], (x) => implies(stored(x), and(names(x, p), not(free(x))))),
          ),
        ),
      ),
    },
    {
      name: "watchers wait longer",
      words: "A process that watches the record in the store waits longer than any process may lead.",
      formula: forall([process, process, record, tick], (p, q, x, k) =>
        implies(mayLead(p, k), stored(x), watches(q, x), waits(q, k)),
      ),
    },
    {
      name: "one record, one holder",
      words: "The store has one record, and a record names one holder.",
      formula: and(
        forall([record, record], (x, y) => implies(stored(x), stored(y), equal(x, y))),
        forall([record, process, process], (x, p, q) => implies(names(x, p), names(x, q), equal(p, q))),
      ),
    },
    {
      name: "records were written",
      words: "A record that names a holder, is free or is watched has been written.",
      formula: forall([record, process], (x, p) => implies(or(names(x, p), free(x), watches(p, x)), used(x))),
    },
  ],
  succeeds: exists([process, tick], (p, k) => leads(p, k)),
};
