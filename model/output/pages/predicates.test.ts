import { expect, test } from "vitest";
import { always, leadsTo } from "../../../spec/claim.ts";
import { indexPredicates } from "./predicates.ts";

const few = always("few", ({ processes }) => processes.length < 3);
const find = (files: Readonly<Record<string, string>>) => indexPredicates(new Map(Object.entries(files)));

test("A predicate is shown as it was written, with the declarations that it uses", () => {
  const found = find({
    "a/claims.ts": `import { count } from "./count.js";
const processes = "another one";
function isFew({ processes }: World): boolean {
  return count(processes) < 3; // why
}
export const claims = [always<V>("few", isFew)];`,
    "a/count.ts": "export const count = (all: unknown[]) => all.length;",
  })(few);
  expect(found).toEqual({
    code: "function isFew({ processes }: World): boolean {\n  return count(processes) < 3; // why\n}",
    file: "a/claims.ts",
    helpers: ["const count = (all: unknown[]) => all.length;"],
  });
});

test("Of two claims with one name, it is the one that is checked", () => {
  const files = { "a.ts": 'always("few", (w) => w.size < 4);', "b.ts": 'always("few", (w) => w.size < 3);' };
  expect(find(files)(few).file).toBe("b.ts");
  const ours = { "ours.js": 'always("few", (v) => v.size < 3, { words: "Other words." });' };
  expect(find({ ...ours, ...files })(few).file).toBe("b.ts");
});

test("Without a call that fits, the compiled function is shown", () => {
  const found = find({ "a.ts": 'always("few", (w) => w.size > 3);', "broken.ts": "always((" })(few);
  expect(found).toEqual({ code: String(few.holds), file: null, helpers: [] });
});

test("Both parts of a claim that one state leads to another are shown", () => {
  const claim = leadsTo(
    "next",
    () => true,
    () => false,
  );
  expect(find({ "a.js": 'kit.leadsTo("next", () => true, () => false);' })(claim).code).toBe(
    "() => true,\n() => false",
  );
});

test("A function that the protocol gives to a ready-made claim is shown, unless there are several", () => {
  const files = {
    "kit.ts": 'export function isFew(count) { return always("few", (w) => count(w) < 3); }',
    "a.ts": "isFew((w) => w.a);",
    "b.ts": "isFew((w) => w.b);",
  };
  expect(find(files)(few, (file) => file === "b.ts").helpers).toEqual(["const count = (w) => w.b;"]);
  expect(find(files)(few).helpers).toEqual([]);
});

test("A compiled function is shown without the names that a loader gives to imports", () => {
  const holds = Object.assign(() => true, { toString: () => "view=>!(0,import_chunk_A1.leads)(view)" });
  expect(find({})(always("x", holds)).code).toBe("view=>!leads(view)");
});
