import { describe, expect, test } from "vitest";
import { and, equal, exists, type Formula, forall, implies, not, or, sort } from "../../spec/proof/formula.ts";
import { relation } from "../../spec/proof/relation.ts";
import { action, type Body, type Specification } from "../../spec/proof/specification.ts";
import { checkSpecification } from "./check-specification.ts";
import { deciding } from "./prove.ts";
import { installedSolver } from "./solver/installed.ts";
import { installedProgram } from "./solver/program.ts";

const [node, term] = [sort("process", "p q"), sort("term", "t u")];
const knows = relation("knows", [node, node], "{1} knows {2}");
const isIn = relation("isIn", [node, term], "{1} is in {2}");
const once = relation("once", [], "it happened", "history");
const sound: Specification = {
  name: "sound",
  title: "",
  premises: "",
  sorts: [node, term],
  given: [],
  relations: [knows, isIn, once],
  actions: [],
  invariants: [{ name: "never", words: "Not\n(assert false)", formula: not(once()) }],
  succeeds: once(),
};
const claiming = (...formulas: readonly Formula[]): Specification => ({
  ...sound,
  invariants: formulas.map((formula, i) => ({ name: `claim ${i + 1}`, words: "", formula })),
});
const acting = (body: Body, base = sound): Specification => ({
  ...base,
  actions: [action("act", [node], "", () => body)],
});
const knowsSomebody = forall([node], (p) => exists([node], (q) => knows(p, q)));
const hasTerm = forall([node], (p) => exists([term], (t) => isIn(p, t)));

describe("the decidable fragment", () => {
  test.each([
    ["an invariant", claiming(knowsSomebody), "∀process ∃process in the invariant “claim 1”"],
    ["a negated invariant", claiming(not(knowsSomebody)), "∀process ∃process in the negation of “claim 1”"],
    ["a condition", acting({ guard: [knowsSomebody], effect: [] }), "∀process ∃process in condition 1 of “act”"],
    [
      "a premise",
      claiming(
        forall([node], (p) =>
          implies(
            forall([node], (q) => knows(p, q)),
            once(),
          ),
        ),
      ),
      "∀process ∃process in the invariant",
    ],
    [
      "two invariants",
      claiming(
        hasTerm,
        forall([term], (t) => exists([node], (p) => isIn(p, t))),
      ),
      "∀process ∃term in the invariant “claim 1”\n∀term ∃process in the invariant “claim 2”",
    ],
    [
      "an effect",
      acting(
        { guard: [], effect: [knows.replace((p) => forall([node], (q) => knows(p, q)))] },
        claiming(exists([node], (p) => knows(p, p))),
      ),
      "∀process ∃process in the negation of “claim 1” after “act”",
    ],
  ])("a cycle through %s is refused", (_, specification, cause) => {
    expect(() => checkSpecification(specification)).toThrow(cause);
  });

  test("alternations without a cycle are accepted, and so is a witness that does not depend on the outer variable", () => {
    const independent = forall([node], (p) =>
      or(
        knows(p, p),
        exists([node], (q) => knows(q, q)),
      ),
    );
    expect(() => checkSpecification(claiming(hasTerm, independent))).not.toThrow();
  });
});

test.each([
  [{ ...sound, relations: [knows] }, "reads once"],
  [{ ...sound, sorts: [node] }, "uses the sort “term”"],
  [{ ...sound, name: "../up" }, "cannot read the name"],
  [{ ...sound, relations: [once, relation("p", [], "")] }, "called like a variable"],
  [{ ...sound, relations: [once, once] }, "two relations"],
  [{ ...sound, invariants: [] }, "no invariant"],
  [{ ...sound, actions: undefined as never }, "`actions` is not a list"],
  [claiming(and(true as never)), "no formula"],
  [claiming(forall([node, term], (p, t) => equal(p, t as never))), "wrong variables"],
  [acting({ guard: [once()], effect: [] }), "depends on the history once"],
  [acting({ guard: [], effect: [once.add(), once.add()] }), "two effects"],
])("a malformed specification is refused: %#", (specification, cause) => {
  expect(() => checkSpecification(specification)).toThrow(cause);
});

test("words are no commands for the solver, and a relation may have no things", { tags: "long" }, async () => {
  const solver = await installedSolver("z3-solver");
  const outcomes: string[] = [];
  for await (const { outcome } of deciding(acting({ guard: [], effect: [once.add()] }), solver)) outcomes.push(outcome);
  await solver.close();
  expect(outcomes).toEqual(["holds", "violated"]);
});

test("a solver gives up at its time limit", { tags: "long" }, async () => {
  // Twenty pigeons in nineteen holes take a solver far longer than any test.
  const [pigeons, holes] = [[...Array(20).keys()], [...Array(19).keys()]];
  const commands = pigeons.flatMap((p) => [
    ...holes.map((h) => `(declare-const in.${p}.${h} Bool)`),
    `(assert (or ${holes.map((h) => `in.${p}.${h}`).join(" ")}))`,
    ...holes.flatMap((h) => pigeons.slice(0, p).map((q) => `(assert (not (and in.${p}.${h} in.${q}.${h})))`)),
  ]);
  for (const solver of [await installedSolver("z3-solver", 0.3), installedProgram("cvc5", 0.3)]) {
    if (solver === null) continue;
    expect((await solver.solve(commands)).answer).toBe("unknown");
    await solver.close();
  }
});
