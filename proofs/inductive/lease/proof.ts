/**
 * **The lease**, for any number of candidates and epochs.
 *
 * One process, the grantor, numbers its grants. The last number is on its disk, so it never uses a number
 * again, and no process leads without a grant. So an epoch has one leader, whatever clocks do. Only the claim
 * that no two processes lead at the same time depends on clocks. It is not proved here.
 */
import { and, equal, exists, forall, implies, not, or, sort } from "../../../spec/proof/formula.ts";
import { relation } from "../../../spec/proof/relation.ts";
import { action, type Specification } from "../../../spec/proof/specification.ts";
import { totalOrder } from "../../../spec/proof/theories.ts";

const process = sort("process", "p q r s");
const epoch = sort("epoch", "e f", 1);

const epochs = totalOrder(epoch);
const isEarlier = epochs.relation;

const used = relation("used", [epoch], "the grantor has used {1}");
const granted = relation("granted", [process, epoch], "{1} was granted the lease in {2}");
const leads = relation("leads", [process, epoch], "{1} leads in {2}");

export const lease: Specification = {
  name: "lease",
  title: "The lease",
  premises:
    "Messages are lost, doubled, late and reordered in any way, and clocks may differ. Processes crash between steps, and return with their disk.",
  sorts: [process, epoch],
  given: [epochs],
  relations: [used, granted, leads],

  actions: [
    action("grant", [process, epoch, process], "{1} grants the lease in {2} to {3}", (_, e, p) => ({
      guard: [not(used(e))],
      effect: [used.addAll((f) => or(equal(f, e), isEarlier(f, e))), granted.add(p, e)],
    })),
    action("lead", [process, epoch], "{1} leads in {2}", (p, e) => ({
      guard: [granted(p, e)],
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
      words: "The lease is granted to one process in an epoch, and no other one ever leads in it.",
      formula: forall([process, process, epoch], (p, q, e) =>
        implies(granted(p, e), or(granted(q, e), leads(q, e)), equal(p, q)),
      ),
      proves: "one leader per epoch",
    },
    {
      name: "leaders were granted",
      words: "Nobody leads in an epoch that was not granted to it.",
      formula: forall([process, epoch], (p, e) => implies(leads(p, e), and(granted(p, e), used(e)))),
      proves: "leaders were granted",
    },
    {
      name: "grants are counted",
      words: "The grantor has used every epoch that it granted.",
      formula: forall([process, epoch], (p, e) => implies(granted(p, e), used(e))),
    },
  ],
  succeeds: exists([process, epoch], (p, e) => leads(p, e)),
};
