/**
 * **Garcia-Molina's Bully algorithm**, for any number of processes, which crash and return.
 *
 * A process leads after it has found all higher processes down, and has halted all others. If there are two
 * leaders, the lower one found the higher one down, and the higher one halted the lower one. So one of them
 * was wrong about the other, which is impossible with an accurate failure detector.
 *
 * Source: Garcia-Molina 1982, Appendix I.
 */
import { and, equal, forall, implies, not, or, sort } from "../../../spec/proof/formula.ts";
import { relation } from "../../../spec/proof/relation.ts";
import { action, harmless, type Specification } from "../../../spec/proof/specification.ts";
import { premise, totalOrder } from "../../../spec/proof/theories.ts";

const process = sort("process", "p q r s");

const ranks = totalOrder(process);
const detector = premise("isAccurate", "the failure detector is accurate");
const [isLower, isAccurate] = [ranks.relation, detector.relation];

const foundDown = relation("foundDown", [process, process], "{1} has found {2}, which outranks it, down");
const halted = relation("halted", [process, process], "{1} has halted {2}, or found it down");
const leads = relation("leads", [process], "{1} leads");
const wasWrong = relation("wasWrong", [process, process], "{1} was wrong about {2}", "history");

export const garciaMolina: Specification = {
  name: "garcia-molina",
  title: "Bully as published",
  premises:
    "Processes crash between steps, and return. The failure detector is accurate, as it is where messages are in time, unless an invariant says otherwise.",
  sorts: [process],
  given: [ranks, detector],
  relations: [foundDown, halted, leads, wasWrong],

  actions: [
    action("outrank", [process], "{1} gets no answer from those that outrank it", (p) => ({
      // A process that has halted another one is up, and answers it.
      guard: [forall([process], (q) => implies(isAccurate(), not(halted(q, p))))],
      effect: [
        foundDown.addAll((r, q) => and(equal(r, p), isLower(p, q))),
        wasWrong.addAll((r, q) => and(equal(r, p), halted(q, p))),
      ],
    })),
    action("halt", [process, process], "{1} has halted {2}, or gets no answer from it", (p, q) => ({
      // A halted process forgets which processes it has found down or halted.
      guard: [
        harmless(isLower(q, p), "to halt those that outrank it makes no leader"),
        implies(isAccurate(), not(foundDown(q, p))),
      ],
      effect: [halted.add(p, q), wasWrong.addAll((r, s) => and(equal(r, p), equal(s, q), foundDown(q, p)))],
    })),
    action("lead", [process], "{1} leads", (p) => ({
      guard: [
        forall([process], (q) => and(implies(isLower(p, q), foundDown(p, q)), implies(isLower(q, p), halted(p, q)))),
      ],
      effect: [leads.add(p)],
    })),
    action("stop", [process], "{1} is halted, crashes or begins again", (p) => ({
      guard: [],
      effect: [
        foundDown.removeAll((q) => equal(q, p)),
        halted.removeAll((q) => equal(q, p)),
        leads.removeAll((q) => equal(q, p)),
      ],
    })),
  ],

  invariants: [
    {
      name: "at most one leads",
      words: "With an accurate failure detector, no two processes lead.",
      formula: forall([process, process], (p, q) => implies(isAccurate(), leads(p), leads(q), equal(p, q))),
      proves: "at most one leads",
    },
    {
      name: "two leaders are a mistake",
      words: "With any failure detector: if two processes lead, one of them was wrong about the other.",
      formula: forall([process, process], (p, q) =>
        implies(leads(p), leads(q), or(equal(p, q), wasWrong(p, q), wasWrong(q, p))),
      ),
      isResult: true,
    },
    {
      name: "leaders have asked all",
      words: "A leader has detected every higher process as down and has halted all others.",
      formula: forall([process, process], (p, q) =>
        implies(leads(p), and(implies(isLower(p, q), foundDown(p, q)), implies(isLower(q, p), halted(p, q)))),
      ),
    },
    {
      name: "nobody is down and halts",
      words:
        "If a process was detected as down by a process that it has halted, one of them was wrong about the other.",
      formula: forall([process, process], (p, q) =>
        implies(foundDown(p, q), halted(q, p), or(wasWrong(p, q), wasWrong(q, p))),
      ),
    },
    {
      name: "an accurate detector is never wrong",
      words: "With an accurate failure detector, nobody was ever wrong about another process.",
      formula: forall([process, process], (p, q) => implies(isAccurate(), not(wasWrong(p, q)))),
    },
  ],
  succeeds: forall([process], (p) => or(leads(p), not(forall([process], (q) => or(equal(q, p), isLower(q, p)))))),
};
