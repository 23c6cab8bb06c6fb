/**
 * **The token ring with generations**, for any number of processes.
 *
 * Each generation belongs to one process. This process makes the generation's token once, and gives it to one
 * process. Only the receiver leads in that generation, or the maker itself if no other process has taken an
 * earlier token.
 *
 * Source: numbers that belong to their maker are Lamport's, 1998, section 2.2.
 */
import { and, equal, exists, forall, implies, not, or, sort, type Variable } from "../../../spec/proof/formula.ts";
import { type Effect, relation } from "../../../spec/proof/relation.ts";
import { action, harmless, type Specification } from "../../../spec/proof/specification.ts";
import { owners, totalOrder } from "../../../spec/proof/theories.ts";

const process = sort("process", "p q r s");
const generation = sort("generation", "g h i", 1);

const generations = totalOrder(generation);
const makers = owners(process, generation);
const [isOlder, makes] = [generations.relation, makers.relation];

const knows = relation("knows", [process, generation], "{1} has seen {2} or a newer one");
const given = relation("given", [generation, process], "the token of {1} was given to {2}");
const leads = relation("leads", [process, generation], "{1} leads in {2}");

type Process = Variable<"process">;
type Generation = Variable<"generation">;

/** A process never goes back to an earlier generation than it has seen, because that is on its disk. */
const learn = (p: Process, g: Generation): Effect =>
  knows.addAll((q, h) => and(equal(q, p), or(equal(h, g), isOlder(h, g))));

export const tokenRing: Specification = {
  name: "token-ring",
  title: "The token ring with generations",
  premises:
    "Messages are lost, doubled, late and reordered in any way. Processes crash between steps, and return with their disk.",
  sorts: [process, generation],
  given: [generations, makers],
  relations: [knows, given, leads],

  actions: [
    action("give", [process, generation, process], "{1} makes the token of {2} and gives it to {3}", (p, g, q) => ({
      guard: [makes(p, g), not(knows(p, g))],
      effect: [learn(p, g), given.add(g, q)],
    })),
    action("keep", [process, generation], "{1} makes the token of {2}, which nobody else takes, and leads", (p, g) => ({
      guard: [makes(p, g), not(knows(p, g))],
      effect: [learn(p, g), leads.add(p, g)],
    })),
    action("take", [process, generation], "{1} takes the token of {2} and leads", (p, g) => ({
      guard: [given(g, p), harmless(not(knows(p, g)), "an old token makes a leader of an old generation")],
      effect: [leads.add(p, g)],
    })),
    action(
      "learn",
      [process, generation],
      "{1} hears of {2}, whose token it takes or whose leader it follows",
      (p, g) => ({
        guard: [
          harmless(
            exists([process], (q) => leads(q, g)),
            "who knows of a generation makes no token for it",
          ),
        ],
        effect: [learn(p, g)],
      }),
    ),
  ],

  invariants: [
    {
      name: "one leader per generation",
      words: "No generation has two leaders.",
      formula: forall([process, process, generation], (p, q, g) => implies(leads(p, g), leads(q, g), equal(p, q))),
      proves: "one leader per epoch",
    },
    {
      name: "a token is given to one",
      words: "No token is given to two processes.",
      formula: forall([process, process, generation], (p, q, g) => implies(given(g, p), given(g, q), equal(p, q))),
      proves: "a token is given to one",
    },
    {
      name: "makers remember",
      words: "The maker of a token that was given away knows its generation.",
      formula: forall([process, process, generation], (p, q, g) => implies(given(g, q), makes(p, g), knows(p, g))),
    },
    {
      name: "leaders had the token",
      words: "A leader either received the token or made it and gave it to no other process.",
      formula: forall([process, process, generation], (p, q, g) =>
        implies(leads(p, g), makes(q, g), and(knows(q, g), or(given(g, p), equal(p, q)))),
      ),
    },
    {
      name: "a token is kept or given",
      words: "Nobody leads in a generation whose token was given to another process.",
      formula: forall([process, process, generation], (p, q, g) => implies(leads(p, g), given(g, q), equal(p, q))),
    },
  ],
  succeeds: exists([process, generation], (p, g) => leads(p, g)),
};
