/** Refuses a specification that a solver would misread, or whose result would say nothing about a reducer. */
import { type Declaration, type Formula, relationsIn, type Variable } from "../../spec/proof/formula.ts";
import { type Action, conditionsOf, declarationsOf, type Specification } from "../../spec/proof/specification.ts";
import { InputError } from "../checker/index.ts";
import { findUndecidable } from "./solver/fragment.ts";

/** Words that have a meaning in SMT-LIB. */
const reserved = new Set(
  "and or not xor ite distinct true false let forall exists match as par assert push pop exit reset echo select store".split(
    " ",
  ),
);

/** @throws InputError `proof-invalid`, or `proof-undecidable` with the quantifiers that are the cause */
export function checkSpecification(specification: Specification): void {
  checkParts(specification);
  checkNames(specification);
  const { given, relations, actions, invariants, succeeds } = specification;
  for (const { declaration } of relations) {
    if (declaration.kind === "fixed") refuse(`${declaration.name} is fixed`, "List it in `given`, with its axioms.");
  }
  for (const { relation } of given) {
    if (relation.declaration.kind !== "fixed")
      refuse(`${relation.declaration.name} is given`, 'Declare it as "fixed".');
  }
  for (const { name, formula } of given.flatMap(({ axioms }) => axioms)) {
    checkFormula(specification, formula, [], `the axiom “${name}”`);
    if (relationsIn(formula).some(({ kind }) => kind !== "fixed")) {
      refuse(`the axiom “${name}” reads a relation that actions change`, "Make it an invariant.");
    }
  }
  for (const { name, formula } of invariants) checkFormula(specification, formula, [], `the invariant “${name}”`);
  checkFormula(specification, succeeds, [], "`succeeds`");
  for (const action of actions) checkAction(specification, action);
  const cycle = findUndecidable(specification);
  if (cycle === null) return;
  throw new InputError(
    "proof-undecidable",
    [
      `prove: ${specification.name} is outside the decidable fragment, since these quantifiers form a cycle of sorts:`,
      ...cycle.map(({ from, to, where }) => `∀${from.name} ∃${to.name} in ${where}`),
      "Remove one of them: keep the thing that exists in a relation of its own, and say what is true of all things in it.",
    ].join("\n"),
  );
}

function checkParts(specification: Specification): void {
  for (const part of ["name", "title", "premises"] as const) {
    if (typeof specification[part] !== "string") refuse(`the specification has no \`${part}\``, "Give a text.");
  }
  const keys = { sorts: "letters", given: "axioms", relations: "declaration", actions: "effect", invariants: "name" };
  for (const [part, key] of Object.entries(keys)) {
    const list: unknown = specification[part as keyof typeof keys];
    if (Array.isArray(list) && list.every((one) => one?.[key] !== undefined)) continue;
    refuse(`\`${part}\` is not a list of things with \`${key}\``, "See the type Specification of interregnum/proof.");
  }
  if (specification.invariants.length === 0) refuse("there is no invariant", "Add the claim that you want to prove.");
  if (!specification.sorts.some(({ name }) => name === "process")) {
    refuse("there is no sort “process”", 'Add sort("process", "p q r") to `sorts`.');
  }
}

function checkNames(specification: Specification): void {
  const { sorts, actions, invariants } = specification;
  const relations = declarationsOf(specification);
  const letters = sorts.flatMap((sort) => sort.letters);
  for (const name of [specification.name, ...[...sorts, ...relations].map((one) => one.name), ...letters]) {
    if (/^[a-zA-Z][\w-]*$/.test(name) && !reserved.has(name)) continue;
    refuse(
      `a solver cannot read the name “${name}”`,
      "Use one word of letters and digits that is no keyword of SMT-LIB.",
    );
  }
  for (const [what, list] of Object.entries({ sorts, relations, actions, invariants })) {
    const names = list.map(({ name }) => name);
    const twice = names.find((name, i) => names.indexOf(name) !== i);
    if (twice !== undefined) refuse(`two ${what} are called “${twice}”`, "Rename one.");
  }
  for (const { name, sorts: own } of relations) {
    if (letters.some((letter) => new RegExp(`^${letter}\\d*$`).test(name))) {
      refuse(`the relation ${name} is called like a variable`, "Rename it.");
    }
    const stranger = own.find((sort) => !sorts.includes(sort));
    if (stranger !== undefined) refuse(`${name} uses the sort “${stranger.name}”`, "Add this sort to `sorts`.");
  }
}

function checkAction(specification: Specification, action: Action): void {
  const { name, parameters, guard, effect } = action;
  const where = `the action “${name}”`;
  if (!Array.isArray(guard) || !guard.every(isObject) || !effect.every((one) => isObject(one?.relation))) {
    refuse(
      `${where} has no list of conditions and list of effects`,
      "Return { guard: [formulas], effect: [effects] }.",
    );
  }
  if (parameters.length > 0 && parameters[0]!.sort.name !== "process") {
    refuse(`the first parameter of ${where} is no process`, "Begin with the process that takes it.");
  }
  const bind = (variables: readonly Variable[], body: Formula): Formula => ({ type: "exists", variables, body });
  for (const condition of [{ type: "and", parts: [] } as const, ...conditionsOf(action)]) {
    checkFormula(specification, bind(parameters, condition), [], where);
  }
  for (const { relation, variables, becomes } of effect) {
    checkFormula(specification, becomes, [...parameters, ...variables], where);
    if (!specification.relations.some(({ declaration }) => declaration === relation)) {
      refuse(`${where} changes ${relation.name}`, "List this relation in `relations`.");
    }
    if (effect.filter((other) => other.relation === relation).length > 1) {
      refuse(`${where} has two effects on ${relation.name}`, "Join them with addAll or replace.");
    }
  }
  const isHistory = ({ kind }: Declaration): boolean => kind === "history";
  const visible = effect.filter(({ relation }) => !isHistory(relation)).map(({ becomes }) => becomes);
  const read = [...conditionsOf(action), ...visible].flatMap(relationsIn).find(isHistory);
  if (read !== undefined) {
    refuse(`${where} depends on the history ${read.name}`, "Only invariants and effects on a history may read one.");
  }
}

function checkFormula(specification: Specification, formula: Formula, bound: readonly Variable[], where: string): void {
  if (!isObject(formula) || typeof formula.type !== "string") {
    refuse(`${where} has a part that is no formula`, "Use and, or, not and implies instead of &&, || and !.");
  }
  if ("terms" in formula) {
    const sorts = "relation" in formula ? formula.relation.sorts : formula.terms.map(() => formula.terms[0]?.sort);
    const name = "relation" in formula ? formula.relation.name : "equal";
    if ("relation" in formula && !declarationsOf(specification).includes(formula.relation)) {
      refuse(`${where} reads ${name}`, "List this relation in `relations`, or its theory in `given`.");
    }
    const fits = (term: Variable, i: number): boolean => bound.includes(term) && term.sort === sorts[i];
    if (formula.terms.length === sorts.length && formula.terms.every(fits)) return;
    refuse(
      `${where} gives ${name} wrong variables`,
      `Give bound ones of the sorts ${sorts.map((sort) => sort?.name).join(", ")}.`,
    );
  }
  const own = "variables" in formula ? formula.variables : [];
  const stranger = own.find(({ sort }) => !specification.sorts.includes(sort));
  if (stranger !== undefined) refuse(`${where} uses the sort “${stranger.sort?.name}”`, "Add this sort to `sorts`.");
  const parts = "parts" in formula ? formula.parts : ["part" in formula ? formula.part : formula.body];
  for (const part of parts) checkFormula(specification, part, [...bound, ...own], where);
}

function isObject(value: unknown): boolean {
  return typeof value === "object" && value !== null;
}

function refuse(what: string, remedy: string): never {
  throw new InputError("proof-invalid", `prove: ${what}\n${remedy}`);
}
