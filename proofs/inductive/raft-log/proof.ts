/**
 * **Raft with its log**: a leader has every committed entry, for any number of processes, terms and entries.
 *
 * An entry is its term and its index. Entries are ordered by these, as the ends of logs are in an election. An entry
 * is *open* as long as some quorum has confirmed it in its term, or still can. A process that confirmed an open entry
 * keeps it, and votes only for candidates whose log ends at least there. So every later leader has it.
 *
 * Source: Ongaro and Ousterhout 2014, section 5.4.3.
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
import { relation } from "../../../spec/proof/relation.ts";
import { type Action, action, type Body, type Specification } from "../../../spec/proof/specification.ts";
import { type TheoryOf, totalOrder } from "../../../spec/proof/theories.ts";
import { granted, isEarlier, isInTerm, isMember, leads, past, process, quorum, raft, term } from "../raft/proof.ts";

/** In a cluster, the number of an entry is its term times this, plus its index. With terms of 2 ** 40, it is a safe integer. */
export const mostEntries = 4096;

const entry = sort("entry", "x y z", 0);
const entries = totalOrder(entry);
const isOf = relation("isOf", [entry, term], "{1} belongs to {2}", "fixed");
const termsOfEntries: TheoryOf<readonly [typeof entry, typeof term]> = {
  relation: isOf,
  holds: ([x, t]) => Math.floor(x! / mostEntries) === t,
  isNumbering: false,
  axioms: [
    {
      name: "entries have terms",
      words: "Each entry belongs to a term.",
      formula: forall([entry], (x) => exists([term], (t) => isOf(x, t))),
    },
    {
      name: "terms order entries",
      words: "An entry of an earlier term comes before one of a later term.",
      formula: forall([entry, term, entry, term], (x, t, y, u) =>
        implies(isOf(x, t), isOf(y, u), isEarlier(t, u), entries.relation(x, y)),
      ),
    },
  ],
};

const has = relation("has", [process, entry], "the log of {1} has {2}");
const held = relation("held", [term, entry], "the leader of {1} had {2} in its log");
const offered = relation("offered", [process, term, entry], "{1} said in {2} that its log ends at {3} or later");
const confirmed = relation("confirmed", [process, entry], "{1} confirmed the place of {2} to the leader of its term");
const committed = relation("committed", [entry, term], "{1} counts as committed in {2}");
// The same with the reason. An invariant cannot say “there is such an entry”: this is outside the decidable fragment.
const backs = relation("backs", [entry, entry, term], "because of {1}, {2} counts as committed in {3}", "history");

type Process = Variable<"process">;
type Term = Variable<"term">;
type Entry = Variable<"entry">;
type Quorum = Variable<"quorum">;

const isUpTo = (x: Entry, y: Entry): Formula => not(entries.relation(y, x));
const hasReached = (p: Process, t: Term): Formula => forall([term], (u) => implies(isEarlier(u, t), past(p, u)));
const isConfirmed = (x: Entry, A: Quorum): Formula =>
  forall([process], (p) => implies(isMember(p, A), confirmed(p, x)));
/** What follows if an entry of a term is open. */
const ifOpen = (then: (x: Entry, t: Term) => Formula): Formula =>
  forall([entry, term, quorum], (x, t, A) =>
    implies(
      isOf(x, t),
      held(t, x),
      forall([process], (p) => implies(isMember(p, A), past(p, t), confirmed(p, x))),
      then(x, t),
    ),
  );
/** A log with an entry has what the leader of its term had up to there. */
const matches = (log: (x: Entry) => Formula): Formula =>
  forall([entry, term], (y, t) =>
    implies(
      log(y),
      isOf(y, t),
      and(
        held(t, y),
        forall([entry], (x) => implies(held(t, x), isUpTo(x, y), log(x))),
      ),
    ),
  );

/** What the log adds to the actions of the election, whose first two parameters are a process and a term. */
const additions: Readonly<Record<string, (p: Process, t: Term, c: Process) => Body>> = {
  vote: (p, t, c) => ({ guard: [forall([entry], (x) => implies(has(p, x), offered(c, t, x)))], effect: [] }),
  win: (c, t) => ({
    guard: [
      isInTerm(c, t),
      not(leads(c, t)),
      or(
        forall([entry], (x) => not(offered(c, t, x))),
        exists([entry], (y) =>
          and(
            has(c, y),
            forall([entry], (x) => implies(offered(c, t, x), isUpTo(x, y))),
          ),
        ),
      ),
    ],
    effect: [held.addAll((u, x) => and(equal(u, t), has(c, x)))],
  }),
};

function addLog(own: Action): Action {
  const added = additions[own.name]?.(...(own.parameters as [Process, Term, Process]));
  const guard = own.guard.filter((condition) => !("harmless" in condition));
  return { ...own, guard: [...guard, ...(added?.guard ?? [])], effect: [...own.effect, ...(added?.effect ?? [])] };
}

export const raftLog: Specification = {
  name: "raft-log",
  title: "Raft with its log",
  premises: `${raft.premises} The members are fixed, and no log is compacted.`,
  sorts: [...raft.sorts, entry],
  given: [...raft.given, entries, termsOfEntries],
  relations: [...raft.relations, has, held, offered, confirmed, committed, backs],

  actions: [
    ...raft.actions.map(addLog),
    action("offer", [process, term, entry], "{1} says in {2} that its log ends at {3}", (p, t, y) => ({
      guard: [],
      effect: [offered.addAll((q, u, x) => and(equal(q, p), equal(u, t), isUpTo(x, y)))],
    })),
    action("append", [process, term, entry], "{1}, the leader of {2}, appends {3}", (p, t, x) => ({
      guard: [
        and(leads(p, t), not(past(p, t)), isOf(x, t)),
        forall([entry], (y) => implies(held(t, y), entries.relation(y, x))),
        forall([process], (q) => not(confirmed(q, x))),
      ],
      effect: [held.add(t, x), has.add(p, x)],
    })),
    action("copy", [process, term, entry], "{1} takes the log of the leader of {2} up to {3}", (p, t, y) => ({
      guard: [isInTerm(p, t), held(t, y), forall([entry], (x) => implies(has(p, x), held(t, x), isUpTo(x, y)))],
      effect: [has.replace((q, x) => or(and(equal(q, p), held(t, x), isUpTo(x, y)), and(not(equal(q, p)), has(q, x))))],
    })),
    action("confirm", [process, term, entry], "{1} confirms in {2} that it has the log up to {3}", (p, t, y) => ({
      guard: [
        and(isInTerm(p, t), isOf(y, t)),
        forall([entry], (x) => implies(isOf(x, t), held(t, x), isUpTo(x, y), has(p, x))),
      ],
      effect: [confirmed.addAll((q, x) => and(equal(q, p), isOf(x, t), isUpTo(x, y)))],
    })),
    action("commit", [process, term, entry, quorum], "{1} commits {3} of {2}, which {4} confirmed", (_, t, x, A) => {
      const isCovered = (y: Entry, u: Term): Formula => and(held(t, y), isUpTo(y, x), not(isEarlier(u, t)));
      return {
        guard: [isOf(x, t), held(t, x), isConfirmed(x, A)],
        effect: [committed.addAll(isCovered), backs.addAll((z, y, u) => and(equal(z, x), isCovered(y, u)))],
      };
    }),
  ],

  invariants: [
    {
      name: "leaders have what is committed",
      words: "An entry that counts as committed in a term is in the log of every leader of a later term.",
      formula: forall([entry, entry, term, process, term], (x, y, t, p, u) =>
        implies(backs(x, y, t), isEarlier(t, u), leads(p, u), not(past(p, u)), has(p, y)),
      ),
      proves: "leaders have what is committed",
    },
    ...raft.invariants.map(({ proves, ...invariant }) =>
      proves === "one leader per epoch"
        ? { ...invariant, proves }
        : { ...invariant, ...(proves === "one vote per term" ? { isResult: true as const } : {}) },
    ),
    {
      name: "commits were confirmed",
      words:
        "An entry counts as committed because a quorum confirmed it, or a later one of that leader, in its own term.",
      formula: forall([entry, entry, term], (x, y, u) =>
        implies(
          backs(x, y, u),
          and(
            exists([quorum], (A) => isConfirmed(x, A)),
            forall([term], (t) => implies(isOf(x, t), and(held(t, x), held(t, y), isUpTo(y, x), not(isEarlier(u, t))))),
          ),
        ),
      ),
    },
    {
      name: "logs match",
      words: "A log that has an entry also has all earlier entries of the leader that wrote it.",
      formula: and(
        forall([process], (p) => matches((x) => has(p, x))),
        forall([term], (u) => matches((x) => held(u, x))),
      ),
    },
    {
      name: "leaders keep their log",
      words: "The log of a term is that of its leader, which keeps it as long as it is in this term.",
      formula: and(
        forall([term, entry], (t, x) =>
          implies(
            held(t, x),
            exists([process], (p) => leads(p, t)),
          ),
        ),
        forall([process, term, entry], (p, t, x) => implies(leads(p, t), not(past(p, t)), held(t, x), has(p, x))),
      ),
    },
    {
      name: "nobody is ahead of its term",
      words: "A process has reached each term in which it led or confirmed an entry.",
      formula: forall([process, term, entry], (p, t, x) =>
        implies(or(leads(p, t), and(confirmed(p, x), isOf(x, t))), hasReached(p, t)),
      ),
    },
    {
      name: "open entries are kept",
      words:
        "An entry is open if a quorum has confirmed it in its term or still can. A process that confirmed an open entry still has it. In later terms, it has voted for another process only if that candidate reported a log that reaches the entry.",
      formula: ifOpen((x, t) =>
        forall([process, term, process], (p, u, c) =>
          implies(
            confirmed(p, x),
            and(has(p, x), implies(granted(p, u, c), isEarlier(t, u), or(equal(p, c), offered(c, u, x)))),
          ),
        ),
      ),
    },
    {
      name: "leaders have open entries",
      words: "The leader of a later term has every open entry.",
      formula: ifOpen((x, t) => forall([process, term], (p, u) => implies(leads(p, u), isEarlier(t, u), held(u, x)))),
    },
  ],
  succeeds: exists([entry, term], (x, t) => and(committed(x, t), backs(x, x, t))),
};
