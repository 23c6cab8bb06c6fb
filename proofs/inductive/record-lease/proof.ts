/**
 * **The lease over a record**, for any number of candidates and epochs, whatever clocks do.
 *
 * A candidate asks the store to replace the record of one epoch by a record of a later one. The store does so only
 * while it is in the first epoch, so each epoch is begun by one write. Within an epoch, only the process that was
 * written there writes again. The proof does not depend on versions: they may even repeat.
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
import { action, type Specification } from "../../../spec/proof/specification.ts";
import { totalOrder } from "../../../spec/proof/theories.ts";

const process = sort("process", "p q r s");
const epoch = sort("epoch", "e f g", 0);

const epochs = totalOrder(epoch);
const isEarlier = epochs.relation;

const past = relation("past", [epoch], "the record has a later epoch than {1}");
const asked = relation("asked", [process, epoch, epoch], "{1} has asked to replace a record of {2} by its own of {3}");
const written = relation("written", [process, epoch], "{1} was written into the record of {2}");
const leads = relation("leads", [process, epoch], "{1} leads in {2}");
const wasPast = relation("wasPast", [epoch], "the record once had a later epoch than {1}", "history");

const isReached = (e: Variable<"epoch">): Formula => forall([epoch], (f) => implies(isEarlier(f, e), past(f)));

export const recordLease: Specification = {
  name: "record-lease",
  title: "The lease over a record",
  premises:
    "Messages are lost, doubled, late and reordered in any way, and clocks may differ. Processes crash between steps. The store returns with the record that it wrote last.",
  sorts: [process, epoch],
  given: [epochs],
  relations: [past, asked, written, leads, wasPast],

  actions: [
    action("take", [process, epoch, epoch], "{1} asks to replace a record of {2} by its own of {3}", (p, e, f) => ({
      guard: [isEarlier(e, f)],
      effect: [asked.add(p, e, f)],
    })),
    action("renew", [process, epoch], "{1} asks to write its record of {2} again, or to give it back", (p, e) => ({
      guard: [written(p, e)],
      effect: [asked.add(p, e, e)],
    })),
    action("write", [process, process, epoch, epoch], "{1}, the store, goes from {3} to {4} for {2}", (_, p, e, f) => ({
      guard: [asked(p, e, f), not(past(e))],
      effect: [past.replace((g) => isEarlier(g, f)), written.add(p, f), wasPast.addAll((g) => isEarlier(g, f))],
    })),
    action("lead", [process, epoch], "{1} leads in {2}", (p, e) => ({
      guard: [written(p, e)],
      effect: [leads.add(p, e)],
    })),
    action("stop", [process], "{1} stops leading", (p) => ({
      guard: [],
      effect: [leads.removeAll((q) => equal(q, p))],
    })),
  ],

  invariants: [
    {
      name: "one leader per epoch",
      words: "One process is written into the record of an epoch, and no other one ever leads in it.",
      formula: forall([process, process, epoch], (p, q, e) =>
        implies(written(p, e), or(written(q, e), leads(q, e)), equal(p, q)),
      ),
      proves: "one leader per epoch",
    },
    {
      name: "leaders were written",
      words: "Nobody leads in an epoch in which it was not written, or that is later than that of the record.",
      formula: forall([process, epoch], (p, e) => implies(leads(p, e), and(written(p, e), isReached(e)))),
      proves: "leaders were written",
    },
    {
      name: "epochs rise",
      words: "The record never returns to an epoch that it has left, and has reached every epoch that was written.",
      formula: and(
        forall([epoch], (e) => and(implies(wasPast(e), past(e)), implies(past(e), wasPast(e)))),
        forall([process, epoch], (p, e) => implies(written(p, e), isReached(e))),
        forall([epoch], (e) => implies(past(e), isReached(e))),
      ),
      proves: "recorded epochs grow",
    },
    {
      name: "writes go forward",
      words: "A write begins a later epoch, or comes from the process that was written in its epoch.",
      formula: forall([process, epoch, epoch], (p, e, f) =>
        implies(asked(p, e, f), or(isEarlier(e, f), and(equal(e, f), written(p, e)))),
      ),
    },
  ],
  succeeds: exists([process, epoch], (p, e) => leads(p, e)),
};
