/**
 * **Paxos**, for any number of processes, epochs and ballots.
 *
 * Each epoch has its own synod, which chooses its leader. So every relation, action and invariant of the synod gets
 * an epoch. A process that enters a later epoch forgets its synod. This is safe because it never takes part in an
 * earlier one again.
 */
import {
  and,
  type Declaration,
  equal,
  exists,
  type Formula,
  forall,
  sort,
  type Variable,
  variablesOf,
} from "../../../spec/proof/formula.ts";
import { addedBy, type Effect } from "../../../spec/proof/relation.ts";
import { type Action, action, type Invariant, type Specification } from "../../../spec/proof/specification.ts";
import { totalOrder } from "../../../spec/proof/theories.ts";
import { ballot, left, process, synod } from "../synod/proof.ts";

const epoch = sort("epoch", "e f", 1);
const epochs = totalOrder(epoch);

type Epoch = Variable<"epoch">;

/** For each relation of the synod: the same with an epoch as its last thing. */
const relations = new Map(
  synod.relations.map(({ declaration: own }): [Declaration, Declaration] => [
    own,
    { ...own, sorts: [...own.sorts, epoch], words: `in {${own.sorts.length + 1}}, ${own.words}` },
  ]),
);

/** The formula about the synod of one epoch. */
function inEpoch(formula: Formula, e: Epoch): Formula {
  if (formula.type === "relation") {
    const relation = relations.get(formula.relation);
    return relation === undefined ? formula : { ...formula, relation, terms: [...formula.terms, e] };
  }
  if (formula.type === "equal") return formula;
  if (formula.type === "not") return { ...formula, part: inEpoch(formula.part, e) };
  if ("body" in formula) return { ...formula, body: inEpoch(formula.body, e) };
  return { ...formula, parts: formula.parts.map((part) => inEpoch(part, e)) } as Formula;
}

/** The effect on the synods of some epochs. Effects of the synod only add facts. */
function affectEpochs(effect: Effect, where: (f: Epoch) => Formula): Effect {
  const [f] = variablesOf([epoch]);
  const [relation, variables] = [relations.get(effect.relation)!, [...effect.variables, f]];
  const kept: Formula = { type: "relation", relation, terms: variables };
  return { relation, variables, becomes: { type: "or", parts: [kept, and(where(f), inEpoch(addedBy(effect)!, f))] } };
}

function liftAction({ name, words, parameters, guard, effect }: Action): Action {
  const [e] = variablesOf([epoch]);
  return {
    name,
    words: `in {${parameters.length + 1}}, ${words}`,
    parameters: [...parameters, e],
    guard: guard.map((one) => ("harmless" in one ? { ...one, formula: inEpoch(one.formula, e) } : inEpoch(one, e))),
    effect: effect.map((one) => affectEpochs(one, (f) => equal(f, e))),
  };
}

function liftInvariant(invariant: Invariant): Invariant {
  const formula = forall([epoch], (e) => inEpoch(invariant.formula, e));
  if (invariant.name !== "agreement") return { ...invariant, formula, words: `In each epoch: ${invariant.words}` };
  const name = "one leader per epoch";
  return { name, words: "No two processes are chosen to lead in one epoch.", formula, proves: name };
}

export const paxos: Specification = {
  name: "paxos",
  title: "Paxos: a synod in each epoch",
  premises: synod.premises,
  sorts: [process, epoch, ballot, ...synod.sorts.filter((other) => other !== process && other !== ballot)],
  given: [epochs, ...synod.given],
  relations: [...relations.values()].map((declaration) => ({ declaration })),
  actions: [
    action("enter", [process, epoch], "{1} enters {2}, and takes no part in earlier synods any more", (p, e) => ({
      guard: [],
      effect: [
        affectEpochs(
          left.addAll((q) => equal(q, p)),
          (f) => epochs.relation(f, e),
        ),
      ],
    })),
    ...synod.actions.map(liftAction),
  ],
  invariants: synod.invariants.map(liftInvariant),
  succeeds: exists([epoch], (e) => inEpoch(synod.succeeds, e)),
};
